package admissions

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"go.temporal.io/sdk/workflow"

	"gongzhi/calendar"
	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/admissions/refusal"
	"gongzhi/internal/procedure"
	wt "gongzhi/workflows/workflowtest"
)

// The cases that earlier releases have filed or decided.

// inVersion returns a filing with an earlier version of the steps.
func inVersion(version procedure.StepsVersion, f procedure.Filing) procedure.Filing {
	f.Facts = wt.SetFacts(f.Facts, map[string]any{procedure.VersionField: version})
	return f
}

// firstRelease returns the sample as the first release has filed it: without a version, an amount or reports.
func firstRelease() procedure.Filing {
	return two(func(f *admission.Facts) {
		f.Version = 0
		f.Fen = 0
		f.Reports = ""
	})
}

// formerScripts returns the paths on which the earlier versions differ from today's steps.
func formerScripts() []wt.Script {
	both := []procedure.Actor{wt.Director("0101"), wt.Director("0102")}
	punctual := wt.Actors(wt.Member, wt.Members[1:]...)
	begunWithoutMoney := withAmount(0)
	begunWithoutMoney.Facts = wt.SetFacts(begunWithoutMoney.Facts, map[string]any{"start": "2026-09-10"})

	return []wt.Script{
		{
			// The formal review runs through a suspension, the joint review waits for its last member, and the reports
			// that nobody has chosen close with their periods.
			Name:   "admission-v1",
			Start:  wt.Monday,
			Filing: firstRelease(),
			Until:  "2026-12-21 00:00",
			State:  procedure.Completed,
			Scenes: []wt.Scene{
				wt.Does("2026-09-07 11:00", "", wt.Suspending),
				wt.Does("2026-09-09 10:00", "", wt.Continuing),
				wt.Says("2026-09-09 11:00", "formal-review", procedure.Accept, wt.Office),
				wt.Says("2026-09-10 10:00", "street-hearing", procedure.Agree, wt.Actors(wt.Street, wt.Streets...)...),
				wt.Says("2026-09-10 11:00", "community-hearing", procedure.Agree, both...),
				wt.Says("2026-09-11 10:00", "joint-review", procedure.Agree, punctual...),
				wt.Says("2026-10-09 10:00", "joint-review", procedure.Agree, wt.Member(wt.Members[0])),
				wt.Says("2026-10-09 11:00", "decision", procedure.Agree, wt.Meeting),
				wt.Says("2026-10-09 12:00", "publication", procedure.Publish, wt.Office),
				wt.Says("2026-10-12 10:00", "funding", procedure.Paid, wt.Clerk),
				wt.Says("2026-10-13 10:00", "handover", procedure.Received, both...),
				wt.Says("2026-11-20 10:00", "progress", procedure.Report, wt.Director("0101")),
			},
		},
		{
			// Work without money passes the funding, which is due on a first day that has passed.
			Name:   "admission-v2-no-money",
			Start:  wt.Monday,
			Filing: inVersion(2, begunWithoutMoney),
			Until:  "2026-12-21 00:00",
			State:  procedure.Completed,
			Scenes: append(admitted()[:7], wt.Says("2026-09-16 10:00", "handover", procedure.Received, both...)),
		},
		{
			// The case closes on the work's last day, although a report is open.
			Name:   "admission-v3-final-report",
			Start:  wt.Monday,
			Filing: inVersion(3, two(withFinalReport)),
			Until:  "2026-12-21 00:00",
			State:  procedure.Completed,
			Scenes: append(admitted(), wt.Says("2026-12-18 10:00", "progress", procedure.Report, wt.Director("0101"))),
		},
		{
			// An emergency lapses after 20 September, although it has reached the meeting.
			Name:   "admission-v3-emergency-lapsed",
			Start:  wt.Monday,
			Filing: inVersion(3, emergency("2026-10-30")),
			State:  procedure.Lapsed,
			Scenes: slices.Concat(admitted()[:4], []wt.Scene{
				wt.Says("2026-09-22 10:00", "funding", procedure.Paid, wt.Clerk),
				wt.Says("2026-09-23 10:00", "handover", procedure.Received, both...),
			}),
		},
		{
			Name:  "refusal-v1",
			Start: wt.Monday,
			State: procedure.Completed,
			Filing: filing(refusal.Kind, wt.Director("0101"), refusal.Facts{
				Title:      "拒绝商户扫码率",
				Community:  "0101",
				Department: "XW-TJJ",
				Receipt:    "不在清单",
			}),
			Scenes: []wt.Scene{
				wt.Says("2026-09-07 10:00", "office-knows", procedure.Known, wt.Office),
				wt.Says("2026-09-07 11:00", "department-knows", procedure.Known, wt.Clerk),
				wt.Says("2026-09-08 10:00", "supervision-knows", procedure.Known,
					wt.Person("郑七", "XW-DC", procedure.Supervision)),
			},
		},
	}
}

func TestReports_ADecisionWithoutAChoiceMeansMonthly(t *testing.T) {
	unchosen := reporting("", "2026-12-27")

	t.Run("today's steps", func(t *testing.T) {
		requireReports(t, unchosen, []string{"2026-11-25", "2026-12-25", "2027-01-04"}, "2027-01-05")
	})
	t.Run("version 3", func(t *testing.T) {
		requireReports(t, inVersion(3, unchosen), []string{"2026-11-25", "2026-12-25", "2026-12-27"}, "2026-12-28")
	})
}

func TestSuspend_AJointReviewOfVersion1KeepsItsDays(t *testing.T) {
	c := wt.NewParallel(t)
	c.Say("2026-09-07 10:00", "formal-review", wt.Office, procedure.Accept, "")
	c.Order("2026-09-22 10:00", wt.Suspending, "")
	c.Order("2026-10-20 10:00", wt.Continuing, "")
	c.Order("2026-10-21 10:00", procedure.Command{Action: procedure.ActTerminate, Actor: wt.Operator}, "")
	c.Play(Admission, firstRelease())

	require.Equal(t, "2026-10-23", lastDays(c)["joint-review"], "three working days were left")
}

func TestSuspend_AFormalReviewOfVersion1KeepsItsDeadlineAndIsNotLate(t *testing.T) {
	c := wt.NewParallel(t)
	c.Order("2026-09-07 11:00", wt.Suspending, "")
	c.Order("2026-09-17 10:00", wt.Continuing, "")
	c.Say("2026-09-18 17:00", "formal-review", wt.Office, procedure.Accept, "")
	c.Order("2026-09-21 10:00", procedure.Command{Action: procedure.ActTerminate, Actor: wt.Operator}, "")
	c.Play(Admission, firstRelease())

	require.Equal(t, "2026-09-18 00:00", wt.When(c.Of(procedure.TaskRedated)[0]))
	require.False(t, wt.One[procedure.Answered](c, procedure.TaskAnswered).Late)
}

// A case that waits for all its communities under the earlier code goes on with its first event under this
// one, such as a nudge.
func TestHandover_AWaitingCaseIsFreedByItsNextEvent(t *testing.T) {
	for name, by := range map[string]procedure.Actor{"applicant": wt.Clerk, "operator": wt.Ops} {
		t.Run(name, func(t *testing.T) { testNudgeFreesWaitingCase(t, by) })
	}
}

func testNudgeFreesWaitingCase(t *testing.T, by procedure.Actor) {
	c := wt.NewParallel(t)
	c.RegisterWorkflowWithOptions(Admission, workflow.RegisterOptions{Name: string(admission.Kind)})
	for day := wt.At("2026-09-17 00:00"); day.Month() < time.November; day = day.AddDate(0, 0, 1) {
		c.OnGetVersion("separate-starts@"+calendar.DateOf(day).String(), workflow.DefaultVersion, 1).
			Return(workflow.DefaultVersion).Maybe()
	}
	admit(c)
	c.Say("2026-10-13 10:00", "handover", wt.Director("0101"), procedure.Received, "")
	c.At("2026-11-30 09:00", func() { require.Zero(t, c.Count(procedure.CasePhased)) })
	c.On("2026-11-30 10:00", "handover", "0102", procedure.Command{Action: procedure.ActUrge, Actor: by}, "")

	c.ExecuteWorkflow(string(admission.Kind), firstRelease())

	require.NoError(t, c.GetWorkflowError())
	require.Equal(t, "2026-11-30 10:00", wt.When(c.Of(procedure.CasePhased)[0]))
	require.Len(t, c.OpenedAt("progress", "0101"), 1)
}
