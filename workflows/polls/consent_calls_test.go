package polls

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/features/polls/ballot"
	"gongzhi/procedure"
	"gongzhi/procedure/consent"
	wt "gongzhi/workflows/workflowtest"
)

// passedWithCalls returns the count of a vote that has passed, after the witness has asked some web voters.
func passedWithCalls(asked, denied int) ballot.Tally {
	t := passed
	t.Marks = ballot.CallCounts{Drawn: 10, Asked: asked, Denied: denied}.Text()
	t.Text += "。" + t.Marks
	return t
}

// deniedBallotScript is a vote in which the witness asks eight web voters during his task, and a ninth, who denies
// having voted, after it. The street lets the result stand.
func deniedBallotScript() wt.Script {
	s := wt.Script{
		Start:  wt.Monday,
		Street: "XW-01",
		Filing: consentFiling(func(f *consent.Form) {
			ofResidents(f)
			f.AffectsAll = false
			f.Version = 2
		}),
		Scenes: residentsVote(),
		Fake:   &fakePoll{tallies: []ballot.Tally{passedWithCalls(0, 0), passedWithCalls(8, 0), passedWithCalls(9, 1)}},
	}
	return s.Branch("consent-denied", "2026-11-18 09:00", procedure.Withdrawn,
		wt.Says("2026-11-18 10:00", "settle", consent.Refer, host),
		wt.Says("2026-11-19 09:00", "ruling", procedure.Keep, wt.Street("XW-01")),
		wt.Passes("2026-12-05 01:00"),
		wt.Says("2026-12-07 09:00", "permit", procedure.Abandon, host))
}

func TestConsent_EachResultNoticeHasTheWitnessesCalls(t *testing.T) {
	t.Parallel()
	texts := map[string]string{}
	c := family.Perform(t, family.Script("consent-denied"))
	for _, notice := range wt.All[procedure.Posted](c, procedure.NoticePosted) {
		texts[notice.What] = notice.Text
	}
	require.Contains(t, texts[consent.NoticeProvisional], "已询问 8 名，其中 0 名否认")
	require.Contains(t, texts[consent.NoticeResult], "已询问 9 名，其中 1 名否认")
}
