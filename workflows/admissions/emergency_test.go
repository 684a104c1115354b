package admissions

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/procedure"
	wt "gongzhi/workflows/workflowtest"
)

// emergency returns an emergency that starts on 7 September. It lapses after the 20th, or after the 28th if it has
// reached the meeting.
func emergency(end string) procedure.Filing {
	return two(func(f *admission.Facts) {
		f.Urgent = true
		f.Start, f.End = wt.Date("2026-09-07"), wt.Date(end)
	})
}

func emergencyScripts() []wt.Script {
	paid := []wt.Scene{
		wt.Says("2026-09-22 10:00", "funding", procedure.Paid, wt.Clerk),
		wt.Says("2026-09-23 10:00", "handover", procedure.Received, wt.Director("0101"), wt.Director("0102")),
	}
	supplement := wt.Says("2026-09-07 10:00", "formal-review", procedure.Supplement, wt.Office)
	elsewhere := wt.SetFacts(emergency("2026-09-09").Facts, map[string]any{"communities": []string{"0101", "0103"}})

	moved := wt.Does("2026-09-07 11:00", "correction", procedure.Command{
		Action:  procedure.ActAnswer,
		Actor:   wt.Clerk,
		Answer:  procedure.Submit,
		Amended: &procedure.Amended{Facts: elsewhere},
	})

	chosen := func(end string, reports admission.Reports) procedure.Filing {
		filing := emergency(end)
		filing.Facts = wt.SetFacts(filing.Facts, map[string]any{"reports": reports})
		return filing
	}
	return []wt.Script{
		{
			Name:   "admission-emergency-over",
			Start:  wt.Monday,
			Filing: chosen("2026-09-09", admission.NoReports),
			State:  procedure.Completed,
			Scenes: admitted(),
		},
		{
			Name:   "admission-emergency-unpaid",
			Start:  wt.Monday,
			Filing: chosen("2026-09-16", admission.NoReports),
			State:  procedure.Completed,
			Scenes: admitted(),
		},
		{
			Name:   "admission-emergency-running",
			Start:  wt.Monday,
			Filing: emergency("2026-09-24"),
			Until:  "2026-10-10 00:00",
			State:  procedure.Completed,
			Scenes: admitted(),
		},
		{
			Name:   "admission-emergency-supplement",
			Start:  wt.Monday,
			Filing: emergency("2026-09-09"),
			State:  procedure.Lapsed,
			Scenes: slices.Concat([]wt.Scene{
				supplement,
				wt.Says("2026-09-18 10:00", "correction", procedure.Submit, wt.Clerk),
				wt.Says("2026-09-18 11:00", "formal-review", procedure.Accept, wt.Office),
			}, paid),
		},
		{
			Name:   "admission-emergency-refused",
			Start:  wt.Monday,
			Filing: emergency("2026-09-16"),
			State:  procedure.Refused,
			Scenes: slices.Concat([]wt.Scene{
				supplement,
				moved,
				wt.Says("2026-09-08 10:00", "formal-review", procedure.Refuse, wt.Office),
			}, paid, []wt.Scene{wt.Says("2026-09-23 11:00", "handover", admission.NotBegun, wt.Director("0103"))}),
		},
		{
			Name:   "admission-emergency-reported",
			Start:  wt.Monday,
			Filing: chosen("2026-09-09", admission.FinalReport),
			Until:  "2026-10-10 00:00",
			State:  procedure.Completed,
			Scenes: admitted(),
		},
		{
			Name:   "admission-emergency-withdrawn-paid",
			Start:  wt.Monday,
			Filing: emergency("2026-09-09"),
			State:  procedure.Withdrawn,
			Scenes: slices.Concat([]wt.Scene{
				supplement,
				moved,
				wt.Does("2026-09-07 15:00", "", wt.Withdrawing(wt.Clerk)),
			}, paid, []wt.Scene{wt.Says("2026-09-23 11:00", "handover", procedure.Received, wt.Director("0103"))}),
		},
	}
}

func TestEmergency_NoTaskIsDueAfterTheLapse(t *testing.T) {
	t.Parallel()
	for _, s := range emergencyScripts() {
		for _, task := range wt.All[procedure.Opened](family.PerformOnce(t, s), procedure.TaskOpened) {
			if !slices.Contains([]string{"funding", "handover", "progress"}, task.Stage) {
				require.NotEmpty(t, task.Day, "%s: %s", s.Name, task.Title)
				require.LessOrEqual(t, task.Day, "2026-09-20", "%s: %s", s.Name, task.Title)
			}
		}
	}
}
