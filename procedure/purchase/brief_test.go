package purchase

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAFailedRoundCountsSuppliersOnlyForThoseWhoReadThem(t *testing.T) {
	t.Parallel()
	failed := State{Setback: TooFewQualified}
	var f Form
	require.Equal(t, "符合要求的供应商不足", f.describeSetback(failed))
	f.Bidders = []Bidder{{Passed: true}, {Passed: true}, {}}
	require.Equal(t, "合格的供应商不足，有 2 家", f.describeSetback(failed))
}
