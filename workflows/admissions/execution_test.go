package admissions

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/procedure"
	wt "gongzhi/workflows/workflowtest"
)

// What follows an admission: money, execution, complaints, the end.

// two is the sample for two communities only.
func two(change func(*admission.Facts)) procedure.Filing {
	return sampleWith(func(f *admission.Facts) {
		f.Communities = []string{"0101", "0102"}
		change(f)
	})
}

func unchanged(*admission.Facts) {}

// publish plays the sample for two communities up to its publication on 18 September.
func publish(c *wt.Harness) {
	c.Say("2026-09-07 10:00", "formal-review", wt.Office, procedure.Accept, "")
	c.Say("2026-09-16 10:00", "joint-review", wt.Member("XW-JW"), procedure.Object, "")
	c.Say("2026-09-17 10:00", "decision", wt.Meeting, procedure.Agree, "")
	c.Say("2026-09-18 10:00", "publication", wt.Office, procedure.Publish, "")
}

// admit is publish with the first payment on 12 October.
func admit(c *wt.Harness) {
	publish(c)
	c.Say("2026-10-12 10:00", "funding", wt.Clerk, procedure.Paid, "")
}

func receive(c *wt.Harness) {
	c.Say("2026-10-13 10:00", "handover", wt.Director("0101"), procedure.Received, "")
	c.Say("2026-10-13 10:00", "handover", wt.Director("0102"), procedure.Received, "")
}

func complaining(by procedure.Actor) procedure.Command {
	return procedure.Command{Action: procedure.ActComplain, Actor: by}
}

func TestExecution_NoCommunityTakesTheMatterBeforeTheMoney(t *testing.T) {
	c := wt.NewParallel(t)
	admit(c)
	c.Say("2026-10-13 10:00", "handover", wt.Director("0101"), procedure.Received, "")
	c.Say("2026-10-13 11:00", "handover", wt.Director("0102"), procedure.Missing, "")
	c.At("2026-10-13 12:00", func() { require.Equal(t, "补拨：石榴巷社区", c.Task("funding", "").Subject) })
	c.Say("2026-10-20 10:00", "funding", wt.Clerk, procedure.Paid, "")
	c.Say("2026-10-21 10:00", "handover", wt.Director("0102"), procedure.Missing, "") // still not
	c.Say("2026-10-28 10:00", "funding", wt.Clerk, procedure.Paid, "")
	c.At("2026-10-28 11:00", func() { require.Empty(t, c.OpenedAt("progress", "0102"), "it has no money yet") })
	c.Say("2026-10-29 10:00", "handover", wt.Director("0102"), procedure.Received, "")

	o := c.Play(Admission, two(unchanged))

	require.Equal(t, procedure.Completed, o.State)
	require.Equal(t, "2026-10-13 10:00", wt.When(c.Of(procedure.CasePhased)[0]))
	require.Len(t, c.OpenedAt("progress", "0102"), 2, "it joins the period that is running")
	require.Len(t, c.OpenedAt("funding", ""), 3)
	late := map[int]bool{}
	for _, a := range wt.All[procedure.Answered](c, procedure.TaskAnswered) {
		if a.Stage == "funding" {
			late[a.Round] = a.Late
		}
	}
	require.Equal(t, map[int]bool{1: false, 2: false, 3: true}, late, "the money was due on the day the matter began")
}

func TestExecution_EndsByItself(t *testing.T) {
	c := wt.NewParallel(t)
	admit(c)
	receive(c)

	o := c.Play(Admission, two(unchanged))

	require.Equal(t, procedure.Outcome{State: procedure.Completed, Result: "到期自动退出"}, o)
	require.Equal(t, "第 1 期：2026年10月26日（周一）至11月25日（周三）", c.OpenedAt("progress", "0101")[0].Subject,
		"printed: with its year")
	require.Equal(t, "2026-12-26 00:00", wt.When(c.Events[len(c.Events)-1]), "the last reports are awaited")
	require.Zero(t, listedItems(c))
	require.Equal(t, 0, len(c.Of(procedure.CaseComplained)))
	for _, left := range wt.All[procedure.Left](c, procedure.StageLeft) {
		if left.Stage == "progress" {
			require.NotEqual(t, procedure.Report, left.Answer, "no report is invented")
		}
	}
}

func TestExecution_AComplaintIsExamined(t *testing.T) {
	c := wt.NewParallel(t)
	c.Order("2026-09-08 10:00", complaining(wt.Director("0101")), "complain.early")
	admit(c)
	receive(c)
	c.Order("2026-11-02 10:00", complaining(wt.Street("XW-01")), "auth.forbidden")
	c.Order("2026-11-02 10:10", complaining(wt.Director("0103")), "complain.not_concerned")
	c.Order("2026-11-02 11:00", complaining(wt.Director("0101")), "")
	c.Say("2026-11-04 10:00", "inquiry", wt.Office, procedure.Keep, "")
	c.Order("2026-11-30 10:00", complaining(wt.Director("0102")), "")
	c.Order("2026-11-30 11:00", complaining(wt.Director("0101")), "")
	c.Say("2026-12-02 10:00", "inquiry", wt.Office, procedure.Revoke, "")

	o := c.Play(Admission, two(unchanged))

	require.Equal(t, procedure.Outcome{State: procedure.Revoked, Result: "查实加码，撤销准入"}, o)
	require.Equal(t, "2026-12-02 10:00", wt.When(c.Events[len(c.Events)-1]))
	require.Equal(t, 3, c.Count(procedure.CaseComplained))
	require.Zero(t, listedItems(c), "the matter is off the list")
	for _, e := range c.Of(procedure.CaseCopied)[2:] { // after the two of the publication
		require.Equal(t, procedure.Supervision, wt.Payload[procedure.Copied](e).To.Role)
	}
	c.LastIsClose(procedure.SystemEngine)
}

func TestExecution_KeptOnItRunsToItsEnd(t *testing.T) {
	c := wt.NewParallel(t)
	admit(c)
	receive(c)
	c.Order("2026-11-02 11:00", complaining(wt.Director("0101")), "")
	c.Say("2026-11-04 10:00", "inquiry", wt.Office, procedure.Keep, "")
	c.Order("2026-12-18 11:00", complaining(wt.Director("0101")), "") // not examined when the matter ends

	o := c.Play(Admission, two(unchanged))

	require.Equal(t, procedure.Completed, o.State)
	c.LastIsClose(procedure.SystemSchedule)
}

func TestExecution_ALongTermMatterLastsUntilItIsRevoked(t *testing.T) {
	c := wt.NewParallel(t)
	admit(c)
	receive(c)
	c.Order("2028-10-31 10:00", complaining(wt.Director("0102")), "")
	c.Say("2028-11-01 10:00", "inquiry", wt.Office, procedure.Revoke, "")

	o := c.Play(Admission, two(func(f *admission.Facts) { f.End = calendar.Date{} }))

	require.Equal(t, procedure.Revoked, o.State)
	reports := c.OpenedAt("progress", "0101")
	require.Len(t, reports, 25, "one report a month for two years, and the one under way")
	for i, r := range reports {
		require.Equal(t, i+1, r.Round)
	}
	require.Equal(t, fmt.Sprint([]string{"2026-11-25", "2026-12-25"}),
		fmt.Sprint([]string{reports[0].Day, reports[1].Day}))
	require.Equal(t, "2028-11-27", reports[24].Day, "the period ends on a Saturday")
}

func TestExecution_WithdrawnWhileItIsCarriedOut(t *testing.T) {
	c := wt.NewParallel(t)
	admit(c)
	receive(c)
	c.Order("2026-11-02 10:00", wt.Withdrawing(wt.Clerk), "")

	o := c.Play(Admission, two(unchanged))

	require.Equal(t, procedure.Cancelled, o.State)
	require.Zero(t, listedItems(c))
	c.LastIsClose(wt.Clerk)
}

func TestExecution_CancelledInTheEngine(t *testing.T) {
	c := wt.NewParallel(t)
	admit(c)
	receive(c)
	c.At("2026-11-02 10:00", c.CancelWorkflow)

	o := c.Play(Admission, two(unchanged))

	require.Equal(t, procedure.Terminated, o.State)
	require.Zero(t, listedItems(c))
	c.LastIsClose(procedure.SystemEngine)
}
