package elections

import (
	"slices"

	"gongzhi/internal/elections"
	"gongzhi/internal/elections/count"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
	wt "gongzhi/workflows/workflowtest"
)

// rareElectionScripts returns the paths of an election that its main scripts do not take.
func rareElectionScripts() []wt.Script {
	plain := plainElection()

	// An objection to the roll is typed after its period.
	late := plain.Branch("election-late-objection", "2026-11-13", procedure.Terminated,
		wt.Says("2026-11-13 10:00", "decision", procedure.Publish, organiser),
		wt.Terminates("2026-11-13 11:00"))
	editCount(&late).challengedFrom = 2

	// The election is put off for long while late objections are awaited, so the roll is published again.
	putOff := plain.Branch("election-put-off", "2026-11-03", procedure.Terminated,
		movesDay("2026-11-03 09:00", office),
		brings("2026-11-03 10:00", "move_day", office, votingOn("2026-12-27")),
		brings("2026-12-02 10:00", "roll", organiser, votingOn("2026-12-27")),
		wt.Passes("2026-12-08 01:00"),
		wt.Passes("2026-12-12 01:00"),
		wt.Terminates("2026-12-12 10:00"))

	return slices.Concat(
		repeatedElectionScripts(plain),
		furtherBallotScripts(plain),
		[]wt.Script{late, putOff, dayMovedBack(plain)},
	)
}

// repeatedElectionScripts repeat a void election from each step that a ruling can name.
func repeatedElectionScripts(plain wt.Script) (all []wt.Script) {
	for _, from := range []struct {
		step     elections.Step
		firstDay string
	}{
		{elections.FromCommittee, "2026-10-13"},
		{elections.FromCandidates, "2026-10-30"},
		{elections.FromVote, "2026-11-16"},
	} {
		s := plain.WithFacts("", map[string]any{
			"repeat": election.Repeat{From: from.step, RollFor: wt.Date("2026-11-22")},
		})
		s.Name = "election-repeated-from-" + string(from.step)
		s.Scenes = slices.DeleteFunc(s.Scenes, func(c wt.Scene) bool { return c.At < from.firstDay })
		all = append(all, s)
	}
	return all
}

// furtherBallotScripts have a tie, a void ballot, and a second ballot for which more people must be nominated.
func furtherBallotScripts(plain wt.Script) []wt.Script {
	full := countOf(plain).judged[0]
	arranged := procedure.Command{
		Action: procedure.ActAnswer,
		Actor:  organiser,
		Answer: procedure.Submit,
		Amended: &procedure.Amended{
			Title: "选举",
			Facts: wt.SetFacts(electionForm(listedVoters), map[string]any{"next": "2026-11-29"}),
		},
	}

	votesAgain := func(suffix string, next rules.ElectionNext, before ...wt.Scene) wt.Script {
		s := plain.Branch("election"+suffix, "2026-11-23", procedure.Terminated, append(before,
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
func dayMovedBack(plain wt.Script) wt.Script {
	movedTo := func(moment, day string) wt.Scene {
		return wt.Does(moment, election.MoveDay.Name, procedure.Command{
			Action: procedure.ActAnswer,
			Actor:  office,
			Answer: procedure.Submit,
			Amended: &procedure.Amended{
				Title: "选举",
				Facts: wt.SetFacts(electionForm(listedVoters), map[string]any{"day": day}),
			},
		})
	}
	return plain.Branch("election-moved-back", "2026-11-09", procedure.Terminated,
		movesDay("2026-11-09 09:00", office),
		movedTo("2026-11-09 10:00", "2026-12-27"),
		movesDay("2026-11-10 09:00", office),
		movedTo("2026-11-10 10:00", "2026-11-22"),
		wt.Terminates("2026-11-11 10:00"))
}
