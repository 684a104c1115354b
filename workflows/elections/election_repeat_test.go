package elections

import (
	"slices"

	"gongzhi/features/elections/count"
	"gongzhi/procedure"
	"gongzhi/procedure/election"
	"gongzhi/procedure/election/electing"
	"gongzhi/rules"
	wt "gongzhi/workflows/workflowtest"
)

// rareElectionScripts returns the paths of an election that its main scripts do not take. name is "election" or
// "election-v2".
func rareElectionScripts(set wt.ScriptSet, name string) []wt.Script {
	plain := set.Get(name + "-plain")
	return slices.Concat(
		repeatedElectionScripts(plain, name),
		furtherBallotScripts(plain, name),
		[]wt.Script{dayMovedBack(plain, name)},
	)
}

// repeatedElectionScripts repeat a void election from each step that a ruling can name.
func repeatedElectionScripts(plain wt.Script, name string) (all []wt.Script) {
	for _, from := range []struct {
		step     electing.Step
		firstDay string
	}{
		{electing.FromCommittee, "2026-10-13"},
		{electing.FromCandidates, "2026-10-30"},
		{electing.FromVote, "2026-11-16"},
	} {
		s := plain.WithFacts("", map[string]any{
			"repeat": election.Repeat{From: from.step, RollFor: wt.Date("2026-11-22")},
		})
		s.Name = name + "-repeated-from-" + string(from.step)
		s.Scenes = slices.DeleteFunc(s.Scenes, func(c wt.Scene) bool { return c.At < from.firstDay })
		if from.step != electing.FromCommittee { // objections are answered only for a new roll
			s = s.WithoutStages(election.Objections.Name)
		}
		all = append(all, s)
	}
	return all
}

// furtherBallotScripts have a tie, a void ballot, and a second ballot for which more people must be nominated.
func furtherBallotScripts(plain wt.Script, name string) []wt.Script {
	office, witness := wt.Street("XW-02"), wt.Person("骆监", "0201", procedure.Witness)
	full := countOf(plain).judged[0]
	arranged := procedure.Command{
		Action: procedure.ActAnswer,
		Actor:  organiser,
		Answer: procedure.Submit,
		Amended: &procedure.Amended{
			Title: "选举",
			Facts: wt.SetFacts(listedFacts(plain), map[string]any{"next": "2026-11-29"}),
		},
	}

	votesAgain := func(suffix string, next rules.ElectionNext, before ...wt.Scene) wt.Script {
		s := plain.Branch(name+suffix, "2026-11-23", procedure.Terminated, append(before,
			wt.Does("2026-11-25 10:00", "arrange", arranged),
			wt.Passes("2026-11-29 01:00"),
			wt.Says("2026-11-29 19:00", "count", procedure.Submit, organiser),
			wt.Says("2026-11-29 19:10", "witness", procedure.Agree, witness),
			wt.Says("2026-11-30 10:00", "review", procedure.Agree, office),
			wt.Terminates("2026-11-30 11:00"))...)
		first := full
		first.Next, first.TooFewCandidates = next, len(before) > 0
		editCount(&s).judged = []count.Judged{first, full}
		return s
	}

	return []wt.Script{
		votesAgain("-tie", rules.NextRevote),
		votesAgain("-void-ballot", rules.NextAnew),
		votesAgain("-second-nominated", rules.NextSecond,
			wt.Says("2026-11-23 10:00", "arrange", election.Nominate, organiser),
			wt.Says("2026-11-24 10:00", "renomination", procedure.Submit, organiser),
			wt.Says("2026-11-24 15:00", "revetting", procedure.Agree, office)),
	}
}

// dayMovedBack puts an election off for so long that its roll is reopened, and then returns to the first day.
func dayMovedBack(plain wt.Script, name string) wt.Script {
	office := wt.Street("XW-02")
	movedTo := func(moment, day string) wt.Scene {
		return wt.Does(moment, election.MoveDay.Name, procedure.Command{
			Action: procedure.ActAnswer,
			Actor:  office,
			Answer: procedure.Submit,
			Amended: &procedure.Amended{
				Title: "选举",
				Facts: wt.SetFacts(listedFacts(plain), map[string]any{"day": day}),
			},
		})
	}
	return plain.Branch(name+"-moved-back", "2026-11-09", procedure.Terminated,
		movesDay("2026-11-09 09:00", office),
		movedTo("2026-11-09 10:00", "2026-12-27"),
		movesDay("2026-11-10 09:00", office),
		movedTo("2026-11-10 10:00", "2026-11-22"),
		wt.Terminates("2026-11-11 10:00"))
}

// rollIsCut has the final list of an election lower the number of voters, which only version 1 allows.
func rollIsCut(plain wt.Script) wt.Script {
	s := plain.WithFacts("2026-11-16", map[string]any{"voters": 640, "cut_from": 2400})
	s.Name = "election-roll-cut"
	return s
}
