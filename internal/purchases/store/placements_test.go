package store_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/purchases/placement"
)

func testPlacements(t *testing.T, b bundle) {
	first := placement.Placement{
		ID:     "z",
		Notice: "n1",
		Medium: "政府采购网",
		Where:  "第 1 号",
		Day:    calendar.Date{Year: 2026, Month: 9, Day: 1},
	}

	retracted := placement.Placement{ID: "a", Notice: "n1", Why: "登记错了公告"}
	for _, p := range []placement.Placement{first, retracted, first} {
		require.NoError(t, b.AddPlacement(t.Context(), "CG-1", "采购意向", p))
	}
	all, err := b.Placements(t.Context(), "CG-1")
	require.NoError(t, err)
	require.Equal(t, []placement.Placement{first, retracted}, all)
	require.Empty(t, placement.Current(all))

	other, err := b.Placements(t.Context(), "CG-2")
	require.NoError(t, err)
	require.Empty(t, other)
}
