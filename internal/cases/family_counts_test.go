package cases

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

func TestChildCountsNameWhatNeedsAttention(t *testing.T) {
	require.Equal(t, "子办件办结（共 4 件，未办结 3 件，1 件无人可办，1 件超期）", describeChildCounts([]record.Case{
		{State: procedure.Running},
		{State: procedure.Running, Unmanned: true},
		{State: procedure.Running, Card: procedure.CardRed},
		{State: procedure.Completed, Unmanned: true},
	}))
}
