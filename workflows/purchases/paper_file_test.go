package purchases

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/grant/project"
	"gongzhi/internal/purchases/small"
	wt "gongzhi/workflows/workflowtest"
)

// paperFileScripts are small purchases and a grant project whose steps were taken before their cases were filed.
func paperFileScripts(set wt.ScriptSet) []wt.Script {
	clerk := wt.Street("XW-01")
	repair := func(name string, yuan int64, scenes func(small.Facts) []wt.Scene) wt.Script {
		facts := smallFacts(yuan, "2026-08-26")
		facts.Title, facts.Begun = "水管抢修", true
		return wt.Script{
			Name:   name,
			Start:  wt.Monday,
			Filing: smallFiling(facts),
			State:  procedure.Completed,
			Scenes: append([]wt.Scene{wt.Says("2026-09-07 10:00", "approval", procedure.Agree, streetHead)},
				scenes(facts)...),
		}
	}

	paidFirst := repair("small-purchase-paid-first", 3000, func(facts small.Facts) []wt.Scene {
		facts.AcceptedOn = wt.Date("2026-08-31")
		accepted := amends("2026-09-07 11:00", "acceptance", procedure.Submit, facts.Title, wt.Marshalled(facts))
		return []wt.Scene{
			accepted.HappenedOn("2026-08-31"),
			wt.Says("2026-09-07 11:10", "payment", procedure.Paid, clerk).HappenedOn("2026-08-27"),
		}
	})
	signedFirst := repair("small-purchase-signed-first", 40_000, func(small.Facts) []wt.Scene {
		return []wt.Scene{
			wt.Says("2026-09-07 11:00", "meeting", procedure.Agree, streetHead).HappenedOn("2026-08-28"),
			wt.Passes("2026-09-11 01:00"), // the display runs in full
			wt.Says("2026-09-11 10:00", "signing", procedure.Submit, clerk).HappenedOn("2026-08-27"),
			wt.Says("2026-09-11 11:00", "performance", procedure.Paid, clerk),
		}
	})
	return []wt.Script{paidFirst, signedFirst, endedProjectScript(set)}
}

// endedProjectScript is a project that is entered after its last day.
func endedProjectScript(set wt.ScriptSet) wt.Script {
	office := wt.Street("XW-01")
	b := newHelping()
	agreed := b.fills("2026-09-22 10:00", "agreement", procedure.Submit, func(f *project.Form) {
		f.From = wt.Date("2026-07-01")
		f.Mid = wt.Date("2026-08-03")
		f.Until = wt.Date("2026-08-31")
		f.First, f.Rest = 25_000_00, 25_000_00
	})

	return set.Get("grant-project").Branch("grant-project-afterwards", "2026-09-22", procedure.Terminated,
		agreed.HappenedOn("2026-06-30"),
		wt.Says("2026-09-22 11:00", "first", procedure.Paid, office).HappenedOn("2026-07-06"),
		wt.Says("2026-09-22 14:00", "midterm", procedure.Agree, office).HappenedOn("2026-08-05"),
		wt.Terminates("2026-09-23 10:00"))
}

func TestAPaperFileKeepsItsDaysAndWaitsForNothingPast(t *testing.T) {
	t.Parallel()
	for _, script := range paperFileScripts(wt.NewScriptSet(family.AllScripts())) {
		opened := map[string]procedure.Opened{}
		for _, e := range family.Perform(t, script).Events {
			switch e.Type {
			case procedure.TaskOpened:
				task := wt.Payload[procedure.Opened](e)
				opened[task.Task] = task
			case procedure.TaskAnswered:
				if a := wt.Payload[procedure.Answered](e); a.Happened != nil {
					earliest := opened[a.Task].Reached
					require.False(
						t,
						earliest.IsZero() || a.Happened.Day.Before(earliest),
						"%s: %s",
						script.Name,
						a.Stage,
					)
				}
			case procedure.WaitOpened:
				until := wt.Payload[procedure.Waiting](e).Until
				require.True(t, until == nil || until.After(e.At), script.Name)
			}
		}
	}
}
