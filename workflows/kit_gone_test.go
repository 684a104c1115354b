package workflows

import (
	"gongzhi/procedure"
	"gongzhi/procedure/election"
	"gongzhi/procedure/election/recall"
	"gongzhi/rules"
)

// learns is the scene in which the server tells a case that its subject has gone.
func learns(moment, stage, why string) scene {
	return does(moment, "", procedure.Command{Action: procedure.ActReseat, Actor: procedure.SystemEngine, Gone: &procedure.Gone{Stage: stage, Why: why}})
}

// goneScripts: each kind of vote is ended after a merger, and a recall is moved and loses its members.
func goneScripts() (all []script) {
	const merged = "社区已经合并"
	plain := script{start: "2026-09-23 09:00", filing: electionFiling(func(*election.Form) {}), street: "XW-02"}
	for _, s := range []script{plain, byElectionScripts()[0], recallScripts()[0], partyScripts()[0]} {
		s.name, s.state, s.until = string(s.filing.Kind)+"-merged", procedure.Terminated, ""
		s.scenes = []scene{
			learns(s.start, election.Merged.Name, merged),
			refused("seat.stale", learns(s.start, election.Merged.Name, merged)),
			says(s.start, election.Merged.Name, procedure.Object, street(s.street)),
		}
		all = append(all, s)
	}
	left, office := recallScripts()[0], street("XW-02")
	moved := recallFacts(func(f *recall.Form) { f.Mode, f.Voters, f.Day = rules.AllVoters, 2400, date("2027-04-18") })
	left.name, left.state, left.scenes = "recall-left", procedure.Terminated, append(left.scenes[:3:3],
		does("2027-03-22 09:00", "", procedure.Command{Action: procedure.ActAmend, Stage: recall.MoveDay.Name, Actor: office}),
		does("2027-03-22 10:00", recall.MoveDay.Name, procedure.Command{Action: procedure.ActAnswer, Actor: office, Answer: procedure.Submit,
			Amended: &procedure.Amended{Title: "潮声社区居民委员会成员罢免", Facts: moved}}),
		learns("2027-04-12 09:00", recall.Vacated.Name, "被提出罢免的成员里有 1 人已经不再任职"),
		says("2027-04-12 10:00", recall.Vacated.Name, procedure.Agree, office),
		learns("2027-04-14 09:00", "", "被提出罢免的成员已经不再任职"))
	return append(all, left)
}
