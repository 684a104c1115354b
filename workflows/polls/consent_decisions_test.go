package polls

import (
	"context"
	"slices"

	"gongzhi/features/polls/ballot"
	"gongzhi/procedure"
	"gongzhi/procedure/consent"
	"gongzhi/procedure/consent/polling"
	wt "gongzhi/workflows/workflowtest"
)

// decisionScripts are in version 3. In the first, the residents' committee disagrees with an owners' proposal, the
// witness disputes the count, and the street voids the vote. In the second, a director who is also the Party secretary
// files a vote in which too few take part.
func decisionScripts() []wt.Script {
	disputed := announcedScript("consent-v3-disputed",
		wt.Says("2026-11-03 10:00", "committee-opinion", procedure.Object, wt.Director("0103")),
		wt.Passes("2026-11-18 01:00"),
		wt.Says("2026-11-18 09:00", "roll-objections", procedure.Submit, chair),
		wt.Passes("2026-11-19 01:00"),
		wt.Passes("2026-12-19 01:00"),
		wt.Says("2026-12-21 09:00", "count", procedure.Submit, chair),
		wt.Says("2026-12-21 10:00", "witness", polling.Dispute, watcher),
		wt.Passes("2026-12-29 01:00"),
		wt.Says("2026-12-29 09:00", "settle", consent.Refer, chair),
		wt.Says("2026-12-30 09:00", "ruling", consent.Annul, wt.Street("XW-01")),
	)
	disputed.Scenes = slices.DeleteFunc(disputed.Scenes, func(s wt.Scene) bool {
		return s.Stage == "committee-opinion" && s.At < "2026-11-03"
	})
	disputed.State, disputed.Street = consent.VoidState, "XW-01"
	disputed.Fake = &fakePoll{tallies: []ballot.Tally{passed}}

	few := weekScript(wt.Date("2026-11-02"))
	few.Name, few.State = "consent-v3-no-quorum", procedure.Rejected
	few.Filing.Figures[consent.VotingPeriod] = 7
	few.Scenes = slices.DeleteFunc(
		few.Scenes,
		func(s wt.Scene) bool { return s.Stage == "advice" || s.Stage == "permit" },
	)
	few.Fake = &fakePoll{tallies: []ballot.Tally{{Text: "不成立：参与 11/48 户", Short: "参与 11/48 户", LacksQuorum: true}}}

	return []wt.Script{disputed, few.WithFacts("", map[string]any{"filer_is_secretary": true})}
}

func (p *fakePoll) DisputePoll(context.Context, ballot.Dispute) error { return p.tell("dispute") }

// HasPaperBallots says that every scripted vote is held on the web alone.
func (*fakePoll) HasPaperBallots(context.Context, string) (bool, error) { return false, nil }

// HasResultObjections knows of no objection but the witness's.
func (p *fakePoll) HasResultObjections(context.Context, string) (bool, error) {
	return slices.Contains(p.told, "dispute"), nil
}
