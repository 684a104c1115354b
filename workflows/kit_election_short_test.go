package workflows

import (
	"gongzhi/features/elections/count"
	"gongzhi/procedure"
	"gongzhi/procedure/election"
)

// shortElectionScript plays an election of version 2 in which one candidate withdraws. method and listed fill in its form.
func shortElectionScript(start string, method, listed func(*election.Form), result count.Judged) script {
	short := func(fill func(*election.Form)) func(*election.Form) {
		return func(f *election.Form) {
			f.Version = 2
			fill(f)
		}
	}
	filed, chairman, office := short(func(*election.Form) {}), director("0201"), street("XW-02")
	return script{name: "election-short", start: start, filing: electionFiling(filed), state: procedure.Completed, street: "XW-02",
		fake: &fakeCount{judged: []count.Judged{result}}, scenes: []scene{
			says("2026-09-24 10:00", "audit", procedure.Publish, office),
			brings("2026-10-13 10:00", "committee", chairman, filed),
			brings("2026-10-16 10:00", "method", organiser, short(method)),
			passes("2026-10-28 01:00"),
			brings("2026-10-28 10:00", "roll", organiser, short(listed)),
			brings("2026-10-30 10:00", "nomination", organiser, short(listed)),
			says("2026-11-04 10:00", "vetting", procedure.Agree, office),
			brings("2026-11-16 10:00", "final", organiser, short(listed)),
			does("2026-11-17 10:00", "", procedure.Command{Action: procedure.ActAmend, Stage: election.StandDown.Name, Actor: organiser}),
			brings("2026-11-17 11:00", "stand_down", organiser, short(listed)),
			says("2026-11-20 20:00", "candidates_meeting", procedure.Submit, organiser),
			passes("2026-11-22 01:00"),
			says("2026-11-22 20:00", "count", procedure.Submit, procedure.SystemEngine),
			says("2026-11-22 20:10", "witness", procedure.Agree, person("骆监", "0201", procedure.Witness)),
			says("2026-11-24 10:00", "review", procedure.Agree, office),
			says("2026-11-27 10:00", "handover", procedure.Submit, chairman),
			brings("2026-12-04 10:00", "leaders", chairman, short(listed)),
		}}
}
