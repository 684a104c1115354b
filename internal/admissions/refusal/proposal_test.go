package refusal

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestANearMatchLeavesTheGroundToThePerson(t *testing.T) {
	t.Parallel()
	for _, matter := range []string{"满意度问卷", "入户开展台风受灾情况排查"} {
		check, _ := refuse(t, "0101", matter, "")
		require.NotContains(t, check.Proposed, "reason", matter)
		require.Contains(t, listCodes(check), "block refusal.reason", matter)

		check, receipt := refuse(t, "0101", matter, OffList)
		require.NotContains(t, listCodes(check), "block refusal.reason", matter)
		require.Contains(t, receipt, OffList.Text())
	}
}
