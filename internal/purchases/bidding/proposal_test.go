package bidding_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/purchases/bidding"
)

func TestReadLinesAmounts(t *testing.T) {
	t.Parallel()
	for typed, want := range map[string]bidding.Line{
		"补贴 1.5万元":      {Name: "补贴", Fen: 15000_00},
		"补贴 12 万 元":     {Name: "补贴", Fen: 120000_00},
		"补贴：￥ １，２００．５０": {Name: "补贴", Fen: 1200_50},
		"讲座 3 场 200 元":  {Name: "讲座 3 场", Fen: 200_00},
		"讲座 3 1200":     {Name: "讲座 3", Fen: 1200_00},
	} {
		lines, err := bidding.ReadLines(typed)
		require.NoError(t, err, typed)
		require.Equal(t, []bidding.Line{want}, lines, typed)
	}
	for typed, question := range map[string]string{
		"补贴 1200,50": "是 1,200.50 元，还是 120,050.00 元？",
		"讲座 3 200":   "是 200.00 元还是 3,200.00 元",
		"补贴":         "每行一项",
		"12 万":       "每行一项",
	} {
		_, err := bidding.ReadLines(typed)
		require.ErrorContains(t, err, question, typed)
	}
}
