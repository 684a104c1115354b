package small

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
)

func TestOnlyAChangedTotalIsStatedAgain(t *testing.T) {
	t.Parallel()
	filed := total{item: "活动服务", year: 2026, own: 1_800_00, fen: 4_600_00, with: []string{"XE-1"}}
	f := Form{Assessment: filed.beforeTier()}
	isStated := func(level procedure.Weight, sum string) bool {
		message := "经重新核算：本次 1,800.00 元，连同同一年度的“活动服务”" + sum
		return f.statesTotal(procedure.Finding{Level: level, Message: message})
	}

	require.True(t, isStated(procedure.Warn, "（XE-1）合计 4,600.00 元"))
	require.False(t, isStated(procedure.Warn, "（XE-1）合计 4,700.00 元"))
	require.False(t, isStated(procedure.Warn, "（XE-1、XE-3）合计 5,600.00 元"))
	require.False(t, isStated(procedure.Block, "（XE-1）合计 4,600.00 元"), "a block refuses the approval")
}
