package released

import (
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/consent"
	"gongzhi/internal/procedure"
	"gongzhi/internal/sampleform"
	"gongzhi/test/system/systemtest"
)

// openVoteStory is the vote that is open on KeptOn.
const openVoteStory = "vote 3 with a receipt"

// vote has a vote whose first voter has cast his ballot on KeptOn.
func (s *Script) vote() {
	const story = openVoteStory
	form := sampleform.Override(sampleform.OwnersVote("电梯更新", "工期 20 日，预算 30 万元，从住宅专项维修资金列支。"),
		fields{"version": 3, "vote_only": true})
	importsOwners := func(t *testing.T, c ScriptCase) { importOwners(t, c.Town, c.Number()) }

	s.on(story, Civil("2026-11-09"), Files(Organiser, consent.Kind, form), Says("sq0103.fu", "advice", "agree"),
		reaches(Organiser, "roll"), importsOwners, Says(Organiser, "roll", "publish"))
	s.on(story, Civil("2026-11-30"), Says(Organiser, "roll-objections", "submit"), Says(Organiser, "scheme", "submit"))
	s.on(story, eve, castsFirstBallot)

	s.endsVote(story)
}

// endsVote has the first voter change his ballot, with the receipt that the release gave him. The others vote, and the
// vote passes.
func (s *Script) endsVote(story string) {
	s.on(story, KeptOn, changesFirstBallot, castsOtherBallots)
	s.on(story, Civil("2027-01-18"), Says(Organiser, "count", "submit"), Says(witness, "witness", "agree"))
	s.on(story, Civil("2027-02-01"), Says(Organiser, "settle", "submit"))
	s.on(story, Civil("2027-03-01"), endsWith(procedure.Completed, "通过"))
}

// castsFirstBallot has the first voter say no. It notes his receipt, and the codes of all voters.
func castsFirstBallot(t *testing.T, c ScriptCase) {
	codes := votingCodes(t, c.Town, c.Number())
	c.Numbers[c.Story+" codes"] = strings.Join(codes, ",")
	c.Numbers[c.Story+" receipt"] = Cast(t, c.Town, codes[0], ballot.No).Tracker
}

// changesFirstBallot has the first voter say yes instead, which his code alone cannot do.
func changesFirstBallot(t *testing.T, c ScriptCase) {
	code, _, _ := strings.Cut(c.Numbers[c.Story+" codes"], ",")
	voter, vote := systemtest.Stranger(c.Base), fields{"code": code, "choice": ballot.Yes}
	refused := voter.Do(t, request{Method: http.MethodPost, Path: "/vote/cast", Body: vote})
	require.True(t, refused.Says(ballot.CodeNeedsReceipt), "%s", refused)

	vote["receipt"] = c.Numbers[c.Story+" receipt"]
	var changed ballot.Receipt
	voter.Post(t, "/vote/cast", vote, &changed)
	require.True(t, changed.Replaces)
}

// castsOtherBallots has all voters but the first say yes.
func castsOtherBallots(t *testing.T, c ScriptCase) {
	for _, code := range strings.Split(c.Numbers[c.Story+" codes"], ",")[1:] {
		Cast(t, c.Town, code, ballot.Yes)
	}
}
