package ballot

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/rules"
)

func TestTheCautionFollowsWhatIsPublished(t *testing.T) {
	t.Parallel()
	for want, terms := range map[string]Terms{
		"将公布每户的表决意见": {Options: rules.RollOptions{Counting: rules.ByHousehold}},
		"他人可能推算出":    {Options: rules.RollOptions{Counting: rules.ByOwner}, Sealed: true},
		"公布的结果中不予列出": {Options: rules.RollOptions{Counting: rules.ByHousehold}, Sealed: true},
	} {
		require.Contains(t, Poll{Terms: terms}.Caution(), want)
	}
}
