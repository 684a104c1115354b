package workflows

import (
	"gongzhi/features/elections/count"
	"gongzhi/procedure"
	"gongzhi/procedure/election"
	"gongzhi/procedure/election/byelection"
	"gongzhi/rules"
)

// shortMidtermScripts plays version 2 of a departure and a recall that open a by-election, and of a by-election in which
// the representatives vote and the vetting is late. The vetting of an election is late too.
func shortMidtermScripts(set scriptSet) (all []script) {
	withVersion := func(facts []byte) []byte { return append([]byte(`{"version":2,`), facts[1:]...) }
	for _, name := range []string{"departure-short", "recall-short"} {
		s := set.get(name)
		s.name, s.filing.Facts = name+"-v2", withVersion(s.filing.Facts)
		all = append(all, s)
	}

	scheme := byElectionFacts(func(f *byelection.Form) {
		f.Version, f.Enrolled, f.Mode, f.Members, f.Voters, f.Day = 2, false, rules.ResidentReps, 1, 60, date("2027-05-16")
	})
	takes := func(moment, stage string) scene {
		return does(moment, stage, procedure.Command{Action: procedure.ActAnswer, Actor: organiser, Answer: procedure.Submit,
			Amended: &procedure.Amended{Title: "潮声社区居民委员会补选", Facts: scheme}})
	}
	result := procedure.Counted{State: rules.ElectionValid, Next: rules.NextCompleted, Voters: 60, Issued: 55, Returned: 55, Seats: 1, Filled: 1, Sitting: 5}
	s, office := set.get("by-election"), street("XW-02")
	s.name, s.filing.Facts, s.fake = "by-election-v2", withVersion(s.filing.Facts), &fakeCount{judged: []count.Judged{{Counted: result}}}
	head := person("街道负责人", "XW-02", procedure.StreetHead)
	s.scenes = []scene{
		takes("2027-04-15 10:00", "scheme"),
		takes("2027-04-23 10:00", "nomination"),
		does("2027-05-03 09:00", "", procedure.Command{Action: procedure.ActAmend, Stage: election.LateVetting.Name, Actor: head}),
		says("2027-05-03 09:30", election.LateVetting.Name, procedure.Submit, head),
		says("2027-05-03 10:00", "vetting", procedure.Agree, office),
		takes("2027-05-10 10:00", "final"),
		says("2027-05-14 20:00", "candidates_meeting", procedure.Submit, organiser),
		passes("2027-05-16 01:00"),
		says("2027-05-16 19:00", "count", procedure.Submit, procedure.SystemEngine),
		says("2027-05-16 22:00", "witness", procedure.Agree, person("骆监", "0201", procedure.Witness)),
		says("2027-05-17 10:00", "review", procedure.Agree, office),
	}
	late := set.get("election-v2-plain").branch("election-v2-late-vetting", "2026-11-02 09:00", procedure.Terminated,
		does("2026-11-08 09:00", "", procedure.Command{Action: procedure.ActAmend, Stage: election.LateVetting.Name, Actor: head}),
		says("2026-11-08 09:30", election.LateVetting.Name, procedure.Submit, head),
		terminates("2026-11-08 10:00"))
	return append(all, s, late)
}
