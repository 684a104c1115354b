package workflows

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/features/polls/ballot"
	"gongzhi/procedure"
	"gongzhi/procedure/consent"
	"gongzhi/procedure/consent/polling"
)

func (p *fakePoll) FinishRuledPoll(context.Context, string) (ballot.Finished, error) {
	return ballot.Finished{}, p.tell("finish as ruled")
}

// contestedVoteScripts are two votes that pass and have an upheld objection. The street voids one and lets the other stand.
func contestedVoteScripts() []script {
	contested := func(name string, state procedure.CaseState, scenes ...scene) script {
		s := script{start: monday, street: "XW-01", filing: consentFiling(func(f *consent.Form) {
			ofResidents(f)
			f.AffectsAll = false
		}), scenes: residentsVote()}
		s.fake = &fakePoll{tallies: []ballot.Tally{passed}, missing: map[procedure.Precondition][]string{procedure.OnObjections: {ballot.CodeUpheld}}}
		return s.branch(name, "2026-11-18 09:00", state, append([]scene{
			refused(ballot.CodeUpheld, says("2026-11-18 09:00", "settle", procedure.Submit, host)),
			says("2026-11-18 10:00", "settle", consent.Refer, host),
		}, scenes...)...)
	}
	return []script{
		contested("consent-void", consent.VoidState, says("2026-11-19 09:00", "ruling", consent.Annul, street("XW-01"))),
		contested("consent-stands", procedure.Withdrawn,
			says("2026-11-19 09:00", "ruling", procedure.Keep, street("XW-01")), // 居务公开 until 12-04
			passes("2026-12-05 01:00"),
			says("2026-12-07 09:00", "permit", procedure.Abandon, host)),
	}
}

func TestConsent_TheStreetRulesOnAnUpheldObjection(t *testing.T) {
	t.Parallel()
	for name, want := range map[string]struct {
		told, decision, lastNotice string
		projects                   int
	}{
		"consent-void":   {"void", "本次表决无效", polling.RulingNotice, 0},
		"consent-stands": {"finish as ruled", "表决结果有效", consent.NoticeResult, 1},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c := pollFamily.perform(t, pollFamily.script(name))
			require.Equal(t, []string{"count", want.told}, pollOf(c).told[len(pollOf(c).told)-2:])
			require.Equal(t, want.projects, c.count(procedure.CasePhased))
			notices := map[string]procedure.Posted{}
			last := ""
			for _, n := range all[procedure.Posted](c, procedure.NoticePosted) {
				notices[n.What], last = n, n.What
			}
			require.Equal(t, want.lastNotice, last)
			require.Contains(t, notices[polling.RulingNotice].Text, want.decision)
			require.Equal(t, "梧桐里街道", notices[polling.RulingNotice].Signed)
		})
	}
}
