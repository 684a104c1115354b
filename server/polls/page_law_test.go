package polls

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/ballot"
	"gongzhi/rules"
)

func TestAVoteOfHouseholdsMentionsArticle278OnlyIfItHasPassed(t *testing.T) {
	t.Parallel()
	var page noticePage
	page.Poll.Result = &ballot.Result{}
	page.Poll.Result.Verdict = rules.Verdict{Outcome: rules.Rejected, Art278: &rules.Art278{Text: "无法判断"}}
	require.Empty(t, page.Art278Note())

	page.Poll.Result.Verdict.Outcome = rules.Passed
	require.Contains(t, page.Art278Note(), "须另行组织业主表决。")

	page.Poll.State = ballot.Void
	require.Empty(t, page.Art278Note())
}
