package system

import (
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/features/polls/ballot"
	"gongzhi/internal/sampleform"
	"gongzhi/procedure"
	"gongzhi/procedure/consent"
)

// secondVote has a vote of version 2 that is open on keptOn. Its first voter then changes his ballot, with the receipt
// that the release gave him.
func (s *script) secondVote() {
	const story = "vote 2 with a receipt"
	form := sampleform.OwnersVote("门禁改造", "工期 20 日，预算 30 万元，从住宅专项维修资金列支。")
	form.Version, form.VoteOnly = 2, true
	filesVote := func(t *testing.T, c scriptCase) { c.numbers[c.story] = c.file(t, organiser, consent.Kind, form) }
	importsOwners := func(t *testing.T, c scriptCase) { c.importOwners(t, c.number()) }

	s.on(story, civil("2026-11-09"), filesVote, says("sq0103.qi", "committee-advice", "agree"),
		says("sq0103.fu", "advice", "agree"), reaches(organiser, "roll"), importsOwners,
		says(organiser, "roll", "publish"))
	s.on(story, civil("2026-11-30"), says(organiser, "roll-objections", "submit"), says(organiser, "scheme", "submit"))
	s.on(story, civil("2026-12-21"), castsFirstBallot)
	s.on(story, keptOn, changesFirstBallot, castsOtherBallots)
	s.on(story, civil("2027-01-18"), says(organiser, "count", "submit"), says(witness, "witness", "agree"))
	s.on(story, civil("2027-02-01"), says(organiser, "settle", "submit"))
	s.on(story, civil("2027-03-01"), endsWith(procedure.Completed, "通过"))
}

// castsFirstBallot has the first voter say no. It notes his receipt, and the codes of all voters.
func castsFirstBallot(t *testing.T, c scriptCase) {
	codes := c.votingCodes(t, c.number())
	c.numbers[c.story+" codes"] = strings.Join(codes, ",")
	c.numbers[c.story+" receipt"] = c.cast(t, codes[0], ballot.No).Tracker
}

// changesFirstBallot has the first voter say yes instead, which his code alone cannot do.
func changesFirstBallot(t *testing.T, c scriptCase) {
	code, _, _ := strings.Cut(c.numbers[c.story+" codes"], ",")
	voter, vote := stranger(c.base), fields{"code": code, "choice": ballot.Yes}
	refused := voter.do(t, request{Method: http.MethodPost, Path: "/vote/cast", Body: vote})
	require.True(t, refused.says(ballot.CodeNeedsReceipt), "%s", refused)

	vote["receipt"] = c.numbers[c.story+" receipt"]
	var changed ballot.Receipt
	voter.post(t, "/vote/cast", vote, &changed)
	require.True(t, changed.Replaces)
}

// castsOtherBallots has all voters but the first say yes.
func castsOtherBallots(t *testing.T, c scriptCase) {
	for _, code := range strings.Split(c.numbers[c.story+" codes"], ",")[1:] {
		c.cast(t, code, ballot.Yes)
	}
}
