package ballot

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/rules"
)

func TestTheCautionFollowsWhatIsPublished(t *testing.T) {
	t.Parallel()
	for want, terms := range map[string]Terms{
		"会公布每户的选择": {Options: rules.RollOptions{Counting: rules.ByHousehold}},
		"别人可能推算出":  {Options: rules.RollOptions{Counting: rules.ByOwner}, Sealed: true},
		"公布的结果里不写": {Options: rules.RollOptions{Counting: rules.ByHousehold}, Sealed: true},
	} {
		require.Contains(t, Poll{Terms: terms}.Caution(), want)
	}
}
