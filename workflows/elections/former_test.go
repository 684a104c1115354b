package elections

import (
	"encoding/json"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/elections/election"
	"gongzhi/internal/elections/party"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
	wt "gongzhi/workflows/workflowtest"
)

// This file has the scripts of cases that were filed under earlier versions of the steps: at least one for each
// version, and together one for each difference that a workflow asks. The histories cover their other paths.

func formerScripts(set wt.ScriptSet) []wt.Script {
	return slices.Concat(formerElections(), formerByElections(), formerPartyElections(set.Get("party")), []wt.Script{
		inVersion(1, "election-programme-v1-both", set.Get("election-programme-both")),
		inVersion(2, "election-programme-v2-both", set.Get("election-programme-both")),
		inVersion(3, "election-programme-v3-both", set.Get("election-programme-both")),
		inVersion(1, "recall-short-v1", set.Get("recall-short")),
		inVersion(2, "recall-short-v2", set.Get("recall-short")),
		inVersion(1, "departure-short-v1", set.Get("departure-short")),
		inVersion(2, "departure-short-v2", set.Get("departure-short")),
	})
}

// inVersion returns s under another name, filed in a version of the steps.
func inVersion(version procedure.StepsVersion, name string, s wt.Script) wt.Script {
	s.Name = name
	return s.WithFacts("", map[string]any{procedure.VersionField: version})
}

// withTasksOfVersion1 has the election committee publish the nominees, the places and the proxies in tasks of their
// own, and record the handover.
func withTasksOfVersion1(s wt.Script) wt.Script {
	s = wt.WithScenes(s,
		wt.Says("2026-11-06 10:00", "nominees", procedure.Publish, organiser),
		brings("2026-11-17 10:00", "place", organiser, listedVoters),
		brings("2026-11-19 10:00", "proxies", organiser, listedVoters))

	for i, scene := range s.Scenes {
		if scene.Stage == election.Handover.Name {
			s.Scenes[i] = wt.Says(scene.At, scene.Stage, procedure.Submit, organiser)
		}
	}
	return s
}

// plainElectionOfVersion1 also has a task for objections to the roll, although there are none.
func plainElectionOfVersion1() wt.Script {
	s := wt.WithScenes(plainElection(), wt.Says("2026-11-03 09:00", "decision", procedure.Submit, organiser))
	return inVersion(1, "election-v1-plain", withTasksOfVersion1(s))
}

func formerElections() []wt.Script {
	// The final list lowers the number of voters.
	cut := plainElectionOfVersion1().WithFacts("2026-11-16", map[string]any{"voters": 640, "cut_from": 2400})

	// The task for withdrawals opens again after each.
	withdrawals := plainElectionOfVersion1().Branch("", "2026-11-17 11:00", procedure.Terminated,
		brings("2026-11-17 12:00", "stand_down", organiser, listedVoters),
		brings("2026-11-18 12:00", "stand_down", organiser, listedVoters),
		brings("2026-11-20 10:00", "stand_down", organiser, listedVoters),
		wt.Terminates("2026-11-20 11:00"))

	// Optional tasks take a changed place and more proxies, and both are asked again for a new day.
	proxies := plainElection().Branch("", "2026-11-17", procedure.Terminated,
		brings("2026-11-17 09:00", "place", organiser, listedVoters),
		brings("2026-11-17 10:00", "proxies", organiser, listedVoters),
		movesDay("2026-11-18 09:00", office),
		brings("2026-11-18 10:00", "move_day", office, votingOn("2026-11-29")),
		brings("2026-11-23 10:00", "place", organiser, votingOn("2026-11-29")),
		brings("2026-11-25 10:00", "proxies", organiser, votingOn("2026-11-29")),
		wt.Terminates("2026-11-26 10:00"))

	// The new chair is appointed after the review, and records a handover that took place meanwhile.
	appointed := electionOfANewChair().Branch("", "2026-11-23", procedure.Completed,
		wt.Says("2026-11-24 10:00", "review", procedure.Agree, office),
		wt.Says("2026-11-26 10:00", "appointment", procedure.Submit, procedure.SystemEngine),
		wt.Says("2026-11-27 10:00", "handover", procedure.Submit, chairman).HappenedOn("2026-11-24"),
		brings("2026-12-04 10:00", "leaders", chairman, listedVoters))

	// A recount ends the first wait. The street ends the second, and leaves the work to the present director.
	standIn := electionOfANewChair().Branch("", "2026-11-23", procedure.Completed,
		wt.Says("2026-11-24 10:00", "review", election.Recount, office),
		wt.Says("2026-11-25 10:00", "count", procedure.Submit, procedure.SystemEngine),
		wt.Says("2026-11-25 11:00", "witness", procedure.Agree, witness),
		wt.Says("2026-11-26 10:00", "appointment", election.StandIn, office),
		wt.Says("2026-11-27 10:00", "handover", procedure.Submit, chairman),
		brings("2026-11-27 11:00", "leaders", chairman, listedVoters),
		wt.Says("2026-11-30 10:00", "review", procedure.Agree, office))

	return []wt.Script{
		inVersion(1, "election-v1", withTasksOfVersion1(electionWithTwoBallots())),
		inVersion(1, "election-v1-roll-cut", cut),
		inVersion(1, "election-v1-stand-down", withdrawals),
		inVersion(2, "election-v2-plain", plainElection()),
		inVersion(2, "election-v2-proxies", proxies.WithFacts("2026-11-16", map[string]any{"proxies": 2})),
		inVersion(3, "election-v3-appointed", appointed),
		inVersion(3, "election-v3-stand-in", standIn),
	}
}

func electionOfANewChair() wt.Script {
	s := plainElection()
	editCount(&s).chairIsNew = true
	return s
}

func formerByElections() []wt.Script {
	all := fillingASeat("2027-05-16", rules.AllVoters)
	first := wt.WithScenes(plainByElection(),
		wt.Says("2027-04-29 10:00", "nominees", procedure.Publish, organiser),
		bringsScheme("2027-05-11 10:00", "place", organiser, all),
		bringsScheme("2027-05-12 10:00", "proxies", organiser, all))

	return []wt.Script{
		inVersion(1, "by-election-v1", first),
		inVersion(2, "by-election-v2-few", byElectionByRepresentatives()),
	}
}

// formerPartyElections returns s in versions 1 and 2. In version 1 the street's community office decides, nobody enters
// a count a second time, and the secretary records the handover.
func formerPartyElections(s wt.Script) []wt.Script {
	first := wt.WithScenes(s.WithoutStages(party.Recheck.Name),
		wt.Says("2026-10-26 10:00", party.Handover.Name, procedure.Submit, partySecretary))
	for i, scene := range first.Scenes {
		first.Scenes[i] = scene.WithCommands(func(cmd *procedure.Command) {
			if cmd.Actor.Role == procedure.StreetParty {
				cmd.Actor = wt.Street("XW-01")
			}
		})
	}

	return []wt.Script{inVersion(1, "party-v1", first), inVersion(2, "party-v2", s)}
}

func TestFormer_InVersion3TheNewCommitteesTasksWaitForItsChair(t *testing.T) {
	t.Parallel()
	for name, row := range map[string]struct {
		story wt.Script
		want  []string
	}{
		"a new chair": {family.Script("election-v3-appointed"), []string{"appointment", "handover", "leaders"}},
		"a recount": {
			family.Script("election-v3-stand-in"),
			[]string{"appointment", "appointment", "handover", "leaders"},
		},
		"a re-elected chair": {inVersion(3, "re-elected", plainElection()), []string{"handover", "leaders"}},
		"version 2":          {inVersion(2, "new chair", electionOfANewChair()), []string{"handover", "leaders"}},
	} {
		var stages []string
		for _, o := range wt.All[procedure.Opened](family.Perform(t, row.story), procedure.TaskOpened) {
			if slices.Contains([]string{"appointment", "handover", "leaders"}, o.Stage) {
				stages = append(stages, o.Stage)
			}
		}
		require.ElementsMatch(t, row.want, stages, name)
		require.NotContains(t, stages[len(stages)-2:], "appointment", name)
	}
}

// Facts that are not timed come from a release in which withdrawals ended three days before the poll.
func TestFormer_WithdrawalsStayOpenUntilThePollOnlyIfTheFactsAreTimed(t *testing.T) {
	t.Parallel()
	s := plainElectionOfVersion1().Branch("no-withdrawal", "2026-11-22 02:00", procedure.Terminated,
		wt.Terminates("2026-11-22 07:00"))
	for timed, lastDay := range map[bool]string{true: "2026-11-21", false: "2026-11-19"} {
		c := family.Perform(t, s.WithFacts("", map[string]any{"timed": timed}))

		var ended time.Time
		for _, e := range c.Events {
			var left struct{ Stage string }
			require.NoError(t, json.Unmarshal(e.Data, &left))
			if e.Type == procedure.StageLeft && left.Stage == election.StandDown.Name {
				ended = e.At
			}
		}
		require.WithinDuration(t, wt.Date(lastDay).End(), ended, 0, "timed: %t", timed)
	}
}
