package elections

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/elections/election"
	"gongzhi/internal/elections/party"
	"gongzhi/internal/elections/recall"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
	wt "gongzhi/workflows/workflowtest"
)

// learns is the scene in which the server tells a case that its subject has gone.
func learns(moment, stage, why string) wt.Scene {
	return wt.Does(moment, "", procedure.Command{
		Action: procedure.ActReseat,
		Actor:  procedure.SystemEngine,
		Gone:   &procedure.Gone{Stage: stage, Why: why},
	})
}

// goneScripts: each kind of vote is ended after a merger, and a recall is moved and loses its members.
func goneScripts() (all []wt.Script) {
	const merged = "社区已经合并"
	for _, s := range []wt.Script{plainElection(), plainByElection(), recallScripts()[0], partyScripts()[0]} {
		decider := office
		if s.Filing.Kind == party.Kind {
			decider = streetParty
		}

		s.Name = string(s.Filing.Kind) + "-merged"
		s.State = procedure.Terminated
		s.Until = ""
		s.Scenes = []wt.Scene{
			learns(s.Start, election.Merged.Name, merged),
			wt.Refused("seat.stale", learns(s.Start, election.Merged.Name, merged)),
			wt.Says(s.Start, election.Merged.Name, procedure.Object, decider),
		}
		all = append(all, s)
	}

	left := recallScripts()[0]
	moved := recallFacts(func(f *recall.Form) {
		f.Mode = rules.AllVoters
		f.Voters = 2400
		f.Day = wt.Date("2027-04-18")
	})

	left.Name = "recall-left"
	left.State = procedure.Terminated
	left.Scenes = append(
		left.Scenes[:3:3],
		wt.Does("2027-03-22 09:00", "", procedure.Command{
			Action: procedure.ActAmend,
			Stage:  recall.MoveDay.Name,
			Actor:  office,
		}),
		wt.Does("2027-03-22 10:00", recall.MoveDay.Name, procedure.Command{
			Action:  procedure.ActAnswer,
			Actor:   office,
			Answer:  procedure.Submit,
			Amended: &procedure.Amended{Title: "潮声社区居民委员会成员罢免", Facts: moved},
		}),
		learns("2027-04-12 09:00", recall.Vacated.Name, "被提出罢免的成员中有 1 人已不再任职"),
		wt.Says("2027-04-12 10:00", recall.Vacated.Name, procedure.Agree, office),
		learns("2027-04-14 09:00", "", "被提出罢免的成员已不再任职"),
	)

	return append(all, left, mergedDuringAmendment())
}

// mergedDuringAmendment ends an election while the move of its day waits for the hearing of a renewed roll.
func mergedDuringAmendment() wt.Script {
	s := dayMovedBack(plainElection())
	facts := wt.SetFacts(electionForm(listedVoters), map[string]any{"day": "2026-12-27"})

	s.Scenes = append(
		s.Scenes[:len(s.Scenes)-3],
		wt.Does("2026-11-10 09:00", election.Roll.Name, procedure.Command{
			Action: procedure.ActAnswer,
			Actor:  organiser,
			Answer: procedure.Submit,
			Amended: &procedure.Amended{
				Title: "选举",
				Facts: wt.SetFacts(facts, map[string]any{"days": map[string]string{"objection": "2026-11-16"}}),
			},
		}),
		wt.Says("2026-11-10 10:00", "preselection", procedure.Submit, organiser),
		learns("2026-11-11 09:00", election.Merged.Name, "社区已经合并"),
		wt.Says("2026-11-11 10:00", election.Merged.Name, procedure.Object, wt.Street(s.Street)),
	)

	s.Name = "election-merged-during-amendment"
	s.State = procedure.Terminated
	s.Until = ""
	return s
}

func TestElection_EndsAfterTheHearingOfARenewedRoll(t *testing.T) {
	t.Parallel()
	events := family.Perform(t, mergedDuringAmendment()).Events
	require.Equal(t, procedure.CaseClosed, events[len(events)-1].Type)
}
