package admissions

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"go.temporal.io/sdk/workflow"

	"gongzhi/calendar"
	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
	wt "gongzhi/workflows/workflowtest"
)

// narrowing is the joint meeting's answer that admits the sample for one community, until 20 November.
func narrowing() procedure.Command {
	decided := two(func(f *admission.Facts) {
		f.Communities = []string{"0101"}
		f.End = calendar.Date{Year: 2026, Month: 11, Day: 20}
	})
	return procedure.Command{
		Action:  procedure.ActAnswer,
		Actor:   wt.Meeting,
		Answer:  procedure.AgreeIf,
		Amended: &procedure.Amended{Facts: decided.Facts},
	}
}

func longTerm(f *admission.Facts) { f.End = calendar.Date{} }

func TestHandover_ASilentCommunityHoldsUpNobody(t *testing.T) {
	c := wt.NewParallel(t)
	admit(c)
	c.Say("2026-10-13 10:00", "handover", wt.Director("0101"), procedure.Received, "")
	c.Order("2026-11-02 10:00", complaining(wt.Director("0102")), "complain.not_concerned")
	c.Order("2026-11-02 11:00", complaining(wt.Director("0101")), "")
	c.Say("2026-11-04 10:00", "inquiry", wt.Office, procedure.Keep, "")

	o := c.Play(Admission, two(unchanged))

	require.Equal(t, procedure.Completed, o.State)
	require.Equal(t, "到期自动退出；石榴巷社区未确认经费到位，未执行，涉及经费 2,000.00 元，请申请单位核对", o.Result)
	require.Equal(t, "到期自动退出；石榴巷社区未确认经费到位，未执行", o.Brief, "the communities are told this")
	require.Equal(t, "2 个社区，合计 4,000.00 元", c.OpenedAt("funding", "")[0].Subject)
	require.Equal(t, []string{
		"09-18 10:00 community.director",
		"09-18 10:00 community.director",
		"10-26 00:00 " + string(procedure.DepartmentClerk),
		"10-26 00:00 " + string(procedure.AdmissionOffice),
		"11-02 11:00 supervision",
	}, wt.Moments(c.Events, procedure.CaseCopied, func(p procedure.Copied) string { return string(p.To.Role) }))
	require.Contains(t, wt.All[procedure.Copied](c, procedure.CaseCopied)[2].Why, "石榴巷社区尚未确认")
	require.Len(t, c.OpenedAt("progress", "0101"), 2)
	require.Empty(t, c.OpenedAt("progress", "0102"))
	require.Equal(t, "2026-12-26 00:00", wt.When(c.Events[len(c.Events)-1]), "the last report is awaited")
	require.Zero(t, listedItems(c))
}

func TestHandover_WorkWithoutFundsEndsWithoutAnAmountToCheck(t *testing.T) {
	c := wt.NewParallel(t)
	publish(c)
	c.Say("2026-10-13 10:00", "handover", wt.Director("0101"), procedure.Received, "")

	o := c.Play(Admission, withAmount(0))

	require.Equal(t, procedure.Outcome{State: procedure.Completed, Result: "到期自动退出；石榴巷社区未接收任务，未执行"}, o)
}

func TestHandover_ReportsBeginWithTheRunningPeriod(t *testing.T) {
	c := wt.NewParallel(t)
	admit(c)
	c.Say("2026-11-30 10:00", "handover", wt.Director("0101"), procedure.Received, "")
	c.Say("2026-12-10 10:00", "handover", wt.Director("0102"), procedure.Received, "")

	o := c.Play(Admission, two(unchanged))

	require.Equal(t, procedure.Outcome{State: procedure.Completed, Result: "到期自动退出"}, o)
	for _, unit := range []string{"0101", "0102"} {
		reports := c.OpenedAt("progress", unit)
		require.Len(t, reports, 1)
		require.Contains(t, reports[0].Subject, "第 2 期")
	}
}

func TestHandover_ARevocationClosesTheOpenHandovers(t *testing.T) {
	c := wt.NewParallel(t)
	admit(c)
	c.Say("2026-10-13 10:00", "handover", wt.Director("0101"), procedure.Received, "")
	c.Say("2026-10-13 11:00", "handover", wt.Director("0102"), procedure.Missing, "")
	c.Order("2026-11-02 11:00", complaining(wt.Director("0101")), "")
	c.Say("2026-11-04 10:00", "inquiry", wt.Office, procedure.Revoke, "")

	require.Equal(t, procedure.Revoked, c.Play(Admission, two(unchanged)).State)
	require.Equal(t, "2026-11-04 10:00", wt.When(c.Events[len(c.Events)-1]))
}

func TestHandover_TheLastDayEndsAMatterThatNobodyAccepts(t *testing.T) {
	steps := []func(*wt.Harness){
		func(c *wt.Harness) { c.Say("2026-09-18 10:00", "publication", wt.Office, procedure.Publish, "") },
		func(c *wt.Harness) { c.Say("2026-10-12 10:00", "funding", wt.Clerk, procedure.Paid, "") },
		func(c *wt.Harness) { c.Say("2026-10-13 10:00", "handover", wt.Director("0102"), procedure.Missing, "") },
	}
	for taken, want := range []string{"仍未公布", "仍未拨付经费", "尚无社区确认", "尚无社区确认"} {
		t.Run(fmt.Sprint(taken), func(t *testing.T) {
			c := wt.NewParallel(t)
			c.Say("2026-09-07 10:00", "formal-review", wt.Office, procedure.Accept, "")
			c.Say("2026-09-16 10:00", "joint-review", wt.Member("XW-JW"), procedure.Object, "")
			c.Say("2026-09-17 10:00", "decision", wt.Meeting, procedure.Agree, "")
			for _, step := range steps[:taken] {
				step(c)
			}

			o := c.Play(Admission, two(unchanged))

			require.Equal(t, procedure.Lapsed, o.State)
			require.Contains(t, o.Result, want)
			require.Equal(t, "2026-12-21 00:00", wt.When(c.Events[len(c.Events)-1]))
			require.Zero(t, listedItems(c))
		})
	}
}

func TestDecision_AllThatFollowsHasTheDecidedScope(t *testing.T) {
	c := wt.NewParallel(t)
	c.Say("2026-09-07 10:00", "formal-review", wt.Office, procedure.Accept, "")
	c.Say("2026-09-16 10:00", "joint-review", wt.Member("XW-JW"), procedure.Object, "")
	c.On("2026-09-17 10:00", "decision", "", narrowing(), "")
	c.Say("2026-09-18 10:00", "publication", wt.Office, procedure.Publish, "")
	c.Say("2026-10-12 10:00", "funding", wt.Clerk, procedure.Paid, "")
	c.Say("2026-10-13 10:00", "handover", wt.Director("0101"), procedure.Received, "")

	o := c.Play(Admission, two(unchanged))

	require.Equal(t, procedure.Outcome{State: procedure.Completed, Result: "到期自动退出"}, o)
	require.Equal(t, "2026-11-28 00:00", wt.When(c.Events[len(c.Events)-1]), "the last report is awaited")
	require.Empty(t, c.OpenedAt("handover", "0102"))
	copies := wt.All[procedure.Copied](c, procedure.CaseCopied)
	require.Len(t, copies, 2)
	require.Equal(t, "0101", copies[1].To.Unit)
	require.Equal(t, "准入的范围不含石榴巷社区，无需承担该项工作", copies[0].Why)
}

func TestDecision_ASendBackOnAnAdvisersTaskIsNoAdmission(t *testing.T) {
	c := wt.NewParallel(t)
	c.Say("2026-09-07 10:00", "formal-review", wt.Office, procedure.Accept, "")
	c.Say("2026-09-16 10:00", "joint-review", wt.Member("XW-JW"), procedure.Object, "")
	c.On("2026-09-17 10:00", "decision", "", wt.Handing(procedure.ActAddBefore, wt.Meeting, wt.Named(wt.Helper)), "")
	sendBack := procedure.Command{
		Action:   procedure.ActSendBack,
		Actor:    wt.Ops,
		ReturnTo: "joint-review",
		Mode:     procedure.Rerun,
	}
	c.On("2026-09-17 11:00", "decision", wt.Helper.Unit, sendBack, "")
	c.Order("2026-09-17 12:00", wt.Withdrawing(wt.Clerk), "")

	require.Equal(t, procedure.Withdrawn, c.Play(Admission, two(unchanged)).State)
	require.Empty(t, c.OpenedAt("publication", ""))
	require.Len(t, c.OpenedAt("joint-review", "XW-JW"), 2)
}

// The open tasks of a silent community and of a silent applicant go on in the next run as they were.
func TestRollover_OpenHandoversGoOn(t *testing.T) {
	c := wt.NewParallel(t)
	admit(c)
	c.Say("2026-10-13 10:00", "handover", wt.Director("0101"), procedure.Received, "")
	c.Say("2026-10-13 11:00", "handover", wt.Director("0103"), procedure.Missing, "")
	c.On("2026-10-14 10:00", "handover", "0102",
		wt.Handing(procedure.ActAddBefore, wt.Director("0102"), wt.Named(wt.Helper)), "")
	c.At("2028-10-20 11:00", func() { c.SetContinueAsNewSuggested(true) })
	filing := rollover(c, two(func(f *admission.Facts) {
		longTerm(f)
		f.Communities = []string{"0101", "0102", "0103"}
	}))
	require.Equal(t, 25, filing.Resume.Period)

	second := wt.New(t, "2028-10-26 00:00")
	second.Events = c.Events
	second.ListVersion = c.ListVersion
	second.Sent = 1000
	second.Say("2028-10-27 09:00", "handover", wt.Director("0102"), procedure.Received, "task.blocked")
	second.Say("2028-10-27 10:00", "handover", wt.Helper, procedure.Agree, "")
	second.Say("2028-10-27 11:00", "handover", wt.Director("0102"), procedure.Received, "")
	second.Say("2028-10-30 10:00", "funding", wt.Clerk, procedure.Paid, "")
	second.Say("2028-10-30 11:00", "handover", wt.Director("0103"), procedure.Received, "")
	second.Order("2028-10-31 10:00", complaining(wt.Director("0103")), "")
	second.Say("2028-11-01 10:00", "inquiry", wt.Office, procedure.Revoke, "")

	require.Equal(t, procedure.Revoked, second.Play(Admission, filing).State)
	require.Len(t, second.OpenedAt("handover", "0102"), 1, "nobody is asked again")
	require.Len(t, second.OpenedAt("funding", ""), 2)
	for _, unit := range []string{"0102", "0103"} {
		require.Contains(t, second.OpenedAt("progress", unit)[0].Subject, "第 25 期")
	}
}

// An answer that arrives while the old run writes its last events is acted on, and not asked for again.
func TestRollover_AHandoverAnsweredAtTheLastMoment(t *testing.T) {
	c := wt.NewParallel(t)
	admit(c)
	c.Say("2026-10-13 10:00", "handover", wt.Director("0101"), procedure.Received, "")
	c.Say("2026-11-20 10:00", "progress", wt.Director("0101"), procedure.Report, "")
	c.At("2026-11-25 23:59", func() {
		c.SetContinueAsNewSuggested(true)
		c.FailingAppends = 7    // nothing can be written for some seconds after the period has ended
		c.FailingCalendars = 12 // and the due day of the next task takes still longer
		missing := procedure.Command{
			ID:     "missing",
			Action: procedure.ActAnswer,
			Task:   c.Task("handover", "0102").Task,
			Actor:  wt.Director("0102"),
			Answer: procedure.Missing,
		}
		c.RegisterDelayedCallback(func() { c.Send(missing, c.Must) }, 65*time.Second)
	})
	filing := rollover(c, two(unchanged))

	second := wt.New(t, "2026-11-27 00:00")
	second.Events = c.Events
	second.ListVersion = c.ListVersion
	second.Sent = 1000
	require.Equal(t, procedure.Completed, second.Play(Admission, filing).State)
	require.Len(t, second.OpenedAt("handover", "0102"), 1)
	require.Len(t, second.OpenedAt("funding", ""), 2)
}

// The most open rounds that a new run gets stay far below the engine's 2 MiB for an input, even if the application
// names the most communities that it may.
func TestRollover_TheMostOpenRoundsFit(t *testing.T) {
	c := wt.NewParallel(t)
	admit(c)
	c.Say("2026-10-13 10:00", "handover", wt.Director("0101"), procedure.Received, "")
	c.Say("2026-10-13 11:00", "handover", wt.Director("0102"), procedure.Missing, "")
	c.At("2026-11-20 11:00", func() { c.SetContinueAsNewSuggested(true) })

	one := len(rollover(c, two(longTerm)).Resume.Open) / 2 // a report and a payment are open

	require.Positive(t, one)
	ownCodes := 200 * len(`"3201020010001",`) // the request of its clock lists the communities
	require.Less(t, maxCarriedRounds*(one+ownCodes), 1<<20)
}

func TestRollover_MoreOpenRoundsThanFitAreNotCarried(t *testing.T) {
	for open, isCarried := range map[int]bool{maxCarriedRounds: true, maxCarriedRounds + 1: false} {
		t.Run(fmt.Sprint(open), func(t *testing.T) {
			c := wt.NewParallel(t)
			c.SetContinueAsNewSuggested(true)
			var continues bool

			c.ExecuteWorkflow(func(ctx workflow.Context) error {
				kase, err := openAdmissionCase(ctx, sample())
				if err != nil {
					return err
				}

				kase.run.lanes.All = append(slices.Repeat([]*caserun.UnitLane{{}}, open), &caserun.UnitLane{Done: true})
				continues = kase.shouldContinueAsNew()
				return nil
			})

			require.NoError(t, c.GetWorkflowError())
			require.Equal(t, isCarried, continues)
		})
	}
}
