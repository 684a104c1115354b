package polls

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/consent"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/voting"
	wt "gongzhi/workflows/workflowtest"
)

// voidScript is an owners' vote with whose proposal the residents' committee disagrees. The witness disputes the count,
// and the street voids the vote.
func voidScript() wt.Script {
	s := wt.WithScenes(openedScript("consent-void").WithoutStages("committee-opinion"),
		wt.Says("2026-11-03 10:00", "committee-opinion", procedure.Object, wt.Director("0103")),
		wt.Passes("2026-12-19 01:00"),
		wt.Says("2026-12-21 09:00", "count", procedure.Submit, chair),
		wt.Says("2026-12-21 10:00", "witness", polls.Dispute, watcher),
		wt.Passes("2026-12-29 01:00"),
		wt.Says("2026-12-29 09:00", "settle", consent.Refer, chair),
		wt.Says("2026-12-30 09:00", "ruling", consent.Annul, wt.Street("XW-01")),
	)

	s.State, s.Street = consent.VoidState, "XW-01"
	return s
}

// standingScript is a vote in which the witness asks eight web voters during his task, and a ninth, who denies having
// voted, after it. The street lets the result stand.
func standingScript() wt.Script {
	s := residentsScript().Branch("consent-stands", "2026-12-21", procedure.Withdrawn,
		wt.Refused(ballot.CodeUpheld, wt.Says("2026-12-21 09:00", "settle", procedure.Submit, host)),
		wt.Says("2026-12-21 10:00", "settle", consent.Refer, host),
		wt.Says("2026-12-22 09:00", "ruling", procedure.Keep, wt.Street("XW-01")),
		wt.Says("2026-12-23 09:00", "permit", procedure.Abandon, host),
	)

	s.Street = "XW-01"
	s.Fake = &fakePoll{
		tallies: []ballot.Tally{passedWithCalls(0, 0), passedWithCalls(8, 0), passedWithCalls(9, 1)},
		missing: map[procedure.Precondition][]string{voting.OnObjections: {ballot.CodeUpheld}},
	}
	return s.WithFacts("", map[string]any{"affects_all": false})
}

// passedWithCalls returns the count of a vote that has passed, after the witness has asked some web voters.
func passedWithCalls(asked, denied int) ballot.Tally {
	t := passed
	t.Marks = ballot.CallCounts{Drawn: 10, Asked: asked, Denied: denied}.Text()
	t.Text += "。" + t.Marks
	return t
}

func TestConsent_EachResultNoticeHasTheWitnessesCalls(t *testing.T) {
	t.Parallel()
	texts := map[string]string{}
	c := family.Perform(t, family.Script("consent-stands"))
	for _, notice := range wt.All[procedure.Posted](c, procedure.NoticePosted) {
		texts[notice.What] = notice.Text
	}
	require.Contains(t, texts[consent.NoticeProvisional], "已询问 8 名，其中 0 名否认")
	require.Contains(t, texts[consent.NoticeResult], "已询问 9 名，其中 1 名否认")
}

func TestConsent_TheStreetRulesOnAnUpheldObjection(t *testing.T) {
	t.Parallel()
	for name, want := range map[string]struct {
		told, decision, lastNotice string
		projects                   int
	}{
		"consent-void":   {"void", "本次表决无效", polls.RulingNotice, 0},
		"consent-stands": {"finish as ruled", "表决结果有效", consent.NoticeResult, 1},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c := family.Perform(t, family.Script(name))
			require.Contains(t, pollOf(c).told, want.told)
			require.NotContains(t, pollOf(c).told, "finish")
			require.Equal(t, want.projects, c.Count(procedure.CasePhased))
			notices := map[string]procedure.Posted{}
			last := ""
			for _, notice := range wt.All[procedure.Posted](c, procedure.NoticePosted) {
				notices[notice.What], last = notice, notice.What
			}
			require.Equal(t, want.lastNotice, last)
			require.Contains(t, notices[polls.RulingNotice].Text, want.decision)
			require.Equal(t, "梧桐里街道", notices[polls.RulingNotice].Signed)
		})
	}
}
