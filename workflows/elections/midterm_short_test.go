package elections

import (
	"gongzhi/features/elections/count"
	"gongzhi/procedure"
	"gongzhi/procedure/election"
	"gongzhi/procedure/election/byelection"
	"gongzhi/rules"
	wt "gongzhi/workflows/workflowtest"
)

// shortMidtermScripts plays version 2 of a departure and a recall that open a by-election, and of a by-election in
// which the representatives vote and the vetting is late. The vetting of an election is late too.
func shortMidtermScripts(set wt.ScriptSet) (all []wt.Script) {
	withVersion := func(facts []byte) []byte { return append([]byte(`{"version":2,`), facts[1:]...) }
	for _, name := range []string{"departure-short", "recall-short"} {
		s := set.Get(name)
		s.Name, s.Filing.Facts = name+"-v2", withVersion(s.Filing.Facts)
		all = append(all, s)
	}

	scheme := byElectionFacts(func(f *byelection.Form) {
		f.Version = 2
		f.Enrolled = false
		f.Mode = rules.ResidentReps
		f.Members = 1
		f.Voters = 60
		f.Day = wt.Date("2027-05-16")
	})
	takes := func(moment, stage string) wt.Scene {
		return wt.Does(moment, stage, procedure.Command{
			Action:  procedure.ActAnswer,
			Actor:   organiser,
			Answer:  procedure.Submit,
			Amended: &procedure.Amended{Title: "潮声社区居民委员会补选", Facts: scheme},
		})
	}
	result := procedure.Counted{
		State:    rules.ElectionValid,
		Next:     rules.NextCompleted,
		Voters:   60,
		Issued:   55,
		Returned: 55,
		Seats:    1,
		Filled:   1,
		Sitting:  5,
	}
	s, office := set.Get("by-election"), wt.Street("XW-02")
	s.Name = "by-election-v2"
	s.Filing.Facts = withVersion(s.Filing.Facts)
	s.Fake = &fakeCount{
		judged: []count.Judged{{Counted: result}},
	}
	head := wt.Person("街道负责人", "XW-02", procedure.StreetHead)
	s.Scenes = []wt.Scene{
		takes("2027-04-15 10:00", "scheme"),
		takes("2027-04-23 10:00", "nomination"),
		wt.Does("2027-05-03 09:00", "", procedure.Command{
			Action: procedure.ActAmend,
			Stage:  election.LateVetting.Name,
			Actor:  head,
		}),
		wt.Says("2027-05-03 09:30", election.LateVetting.Name, procedure.Submit, head),
		wt.Says("2027-05-03 10:00", "vetting", procedure.Agree, office),
		takes("2027-05-10 10:00", "final"),
		wt.Says("2027-05-14 20:00", "candidates_meeting", procedure.Submit, organiser),
		wt.Passes("2027-05-16 01:00"),
		wt.Says("2027-05-16 19:00", "count", procedure.Submit, procedure.SystemEngine),
		wt.Says("2027-05-16 22:00", "witness", procedure.Agree, wt.Person("骆监", "0201", procedure.Witness)),
		wt.Says("2027-05-17 10:00", "review", procedure.Agree, office),
	}
	late := set.Get("election-v2-plain").Branch(
		"election-v2-late-vetting",
		"2026-11-02 09:00",
		procedure.Terminated,
		wt.Does("2026-11-08 09:00", "", procedure.Command{
			Action: procedure.ActAmend,
			Stage:  election.LateVetting.Name,
			Actor:  head,
		}),
		wt.Says("2026-11-08 09:30", election.LateVetting.Name, procedure.Submit, head),
		wt.Terminates("2026-11-08 10:00"),
	)
	return append(all, s, late)
}
