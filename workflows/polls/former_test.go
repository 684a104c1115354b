package polls

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/consent"
	"gongzhi/internal/procedure"
	wt "gongzhi/workflows/workflowtest"
)

// This file has one script for each earlier version, as a running case of that version goes on.

func formerScripts() []wt.Script {
	return []wt.Script{firstVoteScript(), secondVoteScript(), firstConventionScript(), secondConventionScript()}
}

// firstVoteScript is an owners' vote that waits for the residents' committee, and whose notice follows a roll that is
// shown three times. The witness and the organiser each have the count checked again, and the vote fails.
func firstVoteScript() wt.Script {
	s := wt.Script{
		Name:   "consent-v1",
		Start:  wt.Monday,
		Filing: consentFiling(func(f *consent.Form) { f.Version = 0 }), // its filing names none
		State:  procedure.Rejected,
		Fake:   &fakePoll{few: 1, tallies: []ballot.Tally{failed}},
		Scenes: []wt.Scene{
			wt.Says("2026-09-07 09:30", "committee-advice", procedure.Agree, wt.Director("0103")),
			wt.Says("2026-09-07 10:00", "advice", procedure.Agree, secretary),
			wt.Says("2026-09-07 11:00", "roll", procedure.Publish, chair),
			imports("2026-09-08 10:00"), // on display until 09-23
			wt.Passes("2026-09-24 01:00"),
			wt.Says("2026-09-24 09:00", "roll-objections", consent.Renew, chair), // shown again until 10-09
			wt.Passes("2026-10-10 01:00"),
			wt.Says("2026-10-10 09:00", "roll-objections", procedure.Submit, chair),
			// The notice is up until 10-26, and the vote lasts until 11-26. It is extended until 12-03.
			wt.Says("2026-10-10 10:00", "scheme", procedure.Submit, chair),
			wt.Passes("2026-10-27 01:00"),
			wt.Passes("2026-11-27 01:00"),
			wt.Passes("2026-12-04 01:00"),
			wt.Says("2026-12-04 09:00", "count", procedure.Submit, chair),
			wt.Says("2026-12-04 10:00", "witness", consent.Recount, watcher),
			wt.Says("2026-12-04 11:00", "count", procedure.Submit, chair),
			wt.Says("2026-12-04 12:00", "witness", procedure.Agree, watcher), // 异议期 until 12-11
			wt.Passes("2026-12-12 01:00"),
			wt.Says("2026-12-14 09:00", "settle", consent.Recount, chair),
			wt.Says("2026-12-14 10:00", "count", procedure.Submit, chair),
			wt.Says("2026-12-14 11:00", "witness", procedure.Agree, watcher), // 异议期 until 12-21
			wt.Passes("2026-12-22 01:00"),
			wt.Says("2026-12-22 09:00", "settle", procedure.Submit, chair),
		},
	}
	return s.WithFacts("", map[string]any{"entry_days": 0})
}

// secondVoteScript is a residents' vote whose result the street lets stand, and whose permit waits for its display.
func secondVoteScript() wt.Script {
	return wt.Script{
		Name:   "consent-v2",
		Start:  wt.Monday,
		Street: "XW-01",
		Filing: consentFiling(func(f *consent.Form) {
			ofResidents(f)
			f.AffectsAll = false
			f.Version = 2
		}),
		State: procedure.Withdrawn,
		Fake:  &fakePoll{tallies: []ballot.Tally{passedWithCalls(0, 0), passedWithCalls(8, 0), passedWithCalls(9, 1)}},
		Scenes: []wt.Scene{
			wt.Says("2026-09-07 10:00", "advice", procedure.Agree, secretary),
			wt.Says("2026-09-08 10:00", "deliberation", procedure.Submit, host),
			wt.Says("2026-09-08 11:00", "roll", procedure.Publish, host), // on display until 09-23
			wt.Passes("2026-09-24 01:00"),
			wt.Says("2026-09-24 09:00", "roll-objections", procedure.Submit, host),
			// Seven days end with 10-01, a day off, so the notice is up until 10-08. The vote lasts until 11-09.
			wt.Says("2026-09-24 10:00", "scheme", procedure.Submit, host),
			wt.Passes("2026-10-09 01:00"),
			wt.Passes("2026-11-10 01:00"),
			wt.Says("2026-11-10 09:00", "count", procedure.Submit, host),
			wt.Says("2026-11-10 10:00", "witness", procedure.Agree, watcher), // 异议期 until 11-17
			wt.Passes("2026-11-18 01:00"),
			wt.Says("2026-11-18 10:00", "settle", consent.Refer, host),
			wt.Says("2026-11-19 09:00", "ruling", procedure.Keep, wt.Street("XW-01")), // 居务公开 until 12-04
			wt.Passes("2026-12-05 01:00"),
			wt.Says("2026-12-07 09:00", "permit", procedure.Abandon, host),
		},
	}
}

// firstConventionScript ends as soon as a meeting has rejected the convention.
func firstConventionScript() wt.Script {
	return draftedScript("convention-v1", procedure.Rejected,
		wt.Passes("2026-09-29 01:00"), // the tenth day of the notice is in a holiday, and moves to 09-28
		fills("2026-09-29 20:00", "assembly", rejectingMeeting),
	).WithFacts("", map[string]any{procedure.VersionField: 0})
}

// secondConventionScript waits for the notice of its meeting, and is sent to the street in a task of its own.
func secondConventionScript() wt.Script {
	s := draftedScript("convention-v2", procedure.Completed,
		wt.Passes("2026-09-29 01:00"),
		fills("2026-09-29 20:00", "assembly", adoptingMeeting),
		wt.Says("2026-09-30 10:00", "report", procedure.Submit, wt.Director("0101")),
		wt.Says("2026-10-09 10:00", "filing", procedure.Accept, wt.Street("XW-01")),
		wt.Says("2026-10-12 10:00", "publication", procedure.Publish, wt.Director("0101")),
	)
	s.Until = "2026-11-05 00:00"
	return s.WithFacts("", map[string]any{procedure.VersionField: 2})
}

func TestConsent_AnEarlierVoteWaitsForTheCommitteeOnlyFiveDays(t *testing.T) {
	t.Parallel()
	s := family.Script("consent-v1")
	s.State = procedure.Withdrawn

	s.Scenes = []wt.Scene{
		wt.Says("2026-09-07 10:00", "advice", procedure.Agree, secretary),
		wt.Passes("2026-09-15 01:00"),
		wt.Says("2026-09-15 10:00", "roll", procedure.Publish, chair),
		wt.Does("2026-09-15 11:00", "", wt.Withdrawing(chair)),
	}

	c := family.Perform(t, s)
	silent := false
	for _, e := range c.Events {
		if e.Type == procedure.StageLeft && wt.Payload[procedure.Left](e).Stage == "committee-advice" {
			silent = wt.Payload[procedure.Left](e).Answer == procedure.Silent
			require.Equal(t, wt.At("2026-09-15 00:00"), e.At.In(wt.At(wt.Monday).Location()))
		}
	}

	require.True(t, silent)
}
