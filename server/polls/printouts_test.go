package polls

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/ballot"
	"gongzhi/rules"
)

func TestALetterSaysHowManyMustAgree(t *testing.T) {
	t.Parallel()
	poll := ballot.Poll{All: rules.Weight{Heads: 48}}
	poll.Options.Counting = rules.ByHousehold
	var err error
	poll.Rule, err = rules.FindConsentRule("seed75.of_all")
	require.NoError(t, err)
	require.Contains(t, describeRuleInNumbers(poll), "同意至少 36 户（全体 48 户）。未交表决票的，视为未参与表决。")
}
