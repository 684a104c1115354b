package procedure

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/rules"
)

func TestQuorumIsExact(t *testing.T) {
	t.Parallel()
	for ratio, needed := range map[rules.Ratio][]int64{ // of 3, 4 and 6
		rules.MoreThanHalf: {2, 3, 4},
		rules.AtLeastHalf:  {2, 2, 3},
		rules.AtLeast2of3:  {2, 3, 4},
		rules.MoreThan2of3: {3, 3, 5},
	} {
		q := Quorum{Share: &ratio}
		require.Equal(t, needed, []int64{q.Needed(3), q.Needed(4), q.Needed(6)}, q.String())
	}
}

func TestOwnRole(t *testing.T) {
	t.Parallel()
	first := OwnRole(Street, "出纳-1.组", nil)
	second := OwnRole(Street, "出纳-1.组", []Role{first})
	require.NotEqual(t, first, second)
	for _, r := range []Role{first, second} {
		require.Equal(t, "出纳-1.组", r.Title())
		require.Equal(t, Street, r.Level())
		require.True(t, r.ReadsOwnCasesOnly())
	}
	for _, r := range []Role{OwnersCommittee, AnyOwnRole, "own.city.出纳", "own.street."} {
		require.False(t, r.Own(), r)
	}
}
