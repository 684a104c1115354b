package admissions

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/procedure"
	wt "gongzhi/workflows/workflowtest"
)

// reporting returns the sample, which starts on 26 October, with a choice of reports and a last day.
func reporting(reports admission.Reports, end string) procedure.Filing {
	return two(func(f *admission.Facts) { f.Reports, f.End = reports, wt.Date(end) })
}

// requireReports plays a filing whose communities never report. It expects the days on which the reports of one of
// them are due, and the day on which the case closes.
func requireReports(t *testing.T, filing procedure.Filing, due []string, closed string) {
	c := wt.NewParallel(t)
	admit(c)
	receive(c)

	require.Equal(t, procedure.Completed, c.Play(Admission, filing).State)

	var days []string
	for _, task := range c.OpenedAt("progress", "0101") {
		days = append(days, task.Day)
	}
	require.Equal(t, due, days)
	require.Equal(t, closed+" 00:00", wt.When(c.Events[len(c.Events)-1]))
}

func TestReports_FollowTheChoiceOfTheMeeting(t *testing.T) {
	for name, tc := range map[string]struct {
		reports     admission.Reports
		end, closed string
		due         []string
	}{
		"none": {reports: admission.NoReports, end: "2026-12-27", closed: "2026-12-28", due: nil},
		"at the end": {
			reports: admission.FinalReport,
			end:     "2026-12-20",
			closed:  "2026-12-26",
			due:     []string{"2026-12-25"},
		},
		"a short remainder joins": {
			reports: admission.MonthlyReports,
			end:     "2026-12-09",
			closed:  "2026-12-17",
			due:     []string{"2026-12-16"},
		},
		"a longer one is a period": {
			reports: admission.MonthlyReports,
			end:     "2026-12-10",
			closed:  "2026-12-18",
			due:     []string{"2026-11-25", "2026-12-17"},
		},
	} {
		t.Run(name, func(t *testing.T) { requireReports(t, reporting(tc.reports, tc.end), tc.due, tc.closed) })
	}
}

func TestReports_ALateOneIsTakenInANewRun(t *testing.T) {
	c := wt.NewParallel(t)
	admit(c)
	receive(c)
	c.At("2026-11-20 11:00", func() { c.SetContinueAsNewSuggested(true) })
	filing := rollover(c, two(func(f *admission.Facts) {
		f.Reports = admission.MonthlyReports
		f.Start = calendar.Date{Year: 2026, Month: 10, Day: 23} // the first period ends on a Sunday
	}))
	require.Equal(t, "2026-11-23", c.OpenedAt("progress", "0101")[0].Day)

	second := wt.New(t, "2026-11-23 00:00")
	second.Events = c.Events
	second.ListVersion = c.ListVersion
	second.Sent = 1000
	report := procedure.Command{Action: procedure.ActAnswer, Actor: wt.Director("0101"), Answer: procedure.Report}
	second.Again("2026-12-01 10:00", "progress", "0101", 0, report, "")

	require.Equal(t, procedure.Outcome{State: procedure.Completed, Result: "到期自动退出"}, second.Play(Admission, filing))
	answers := wt.All[procedure.Answered](second, procedure.TaskAnswered)
	require.True(t, answers[len(answers)-1].Late)
	require.Len(t, second.OpenedAt("progress", "0101"), 2)
}
