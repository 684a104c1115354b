package elections

import (
	"gongzhi/features/elections/count"
	"gongzhi/procedure"
	"gongzhi/procedure/election"
	wt "gongzhi/workflows/workflowtest"
)

// shortElectionScript plays an election of version 2 in which one candidate withdraws. method and listed
// fill in its form.
func shortElectionScript(start string, method, listed func(*election.Form), result count.Judged) wt.Script {
	short := func(fill func(*election.Form)) func(*election.Form) {
		return func(f *election.Form) {
			f.Version = 2
			fill(f)
		}
	}
	filed := short(func(*election.Form) {})
	chairman := wt.Director("0201")
	office := wt.Street("XW-02")
	return wt.Script{
		Name:   "election-short",
		Start:  start,
		Filing: electionFiling(filed),
		State:  procedure.Completed,
		Street: "XW-02",
		Fake:   &fakeCount{judged: []count.Judged{result}},
		Scenes: []wt.Scene{
			wt.Says("2026-09-24 10:00", "audit", procedure.Publish, office),
			brings("2026-10-13 10:00", "committee", chairman, filed),
			brings("2026-10-16 10:00", "method", organiser, short(method)),
			wt.Passes("2026-10-28 01:00"),
			brings("2026-10-28 10:00", "roll", organiser, short(listed)),
			brings("2026-10-30 10:00", "nomination", organiser, short(listed)),
			wt.Says("2026-11-04 10:00", "vetting", procedure.Agree, office),
			brings("2026-11-16 10:00", "final", organiser, short(listed)),
			wt.Does("2026-11-17 10:00", "", procedure.Command{
				Action: procedure.ActAmend,
				Stage:  election.StandDown.Name,
				Actor:  organiser,
			}),
			brings("2026-11-17 11:00", "stand_down", organiser, short(listed)),
			wt.Says("2026-11-20 20:00", "candidates_meeting", procedure.Submit, organiser),
			wt.Passes("2026-11-22 01:00"),
			wt.Says("2026-11-22 20:00", "count", procedure.Submit, procedure.SystemEngine),
			wt.Says("2026-11-22 20:10", "witness", procedure.Agree, wt.Person("骆监", "0201", procedure.Witness)),
			wt.Says("2026-11-24 10:00", "review", procedure.Agree, office),
			wt.Says("2026-11-27 10:00", "handover", procedure.Submit, chairman),
			brings("2026-12-04 10:00", "leaders", chairman, short(listed)),
		},
	}
}
