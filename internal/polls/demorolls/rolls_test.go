package demorolls_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/demorolls"
	"gongzhi/rules"
)

// TestTingyu holds the estate of the worked example to its figures, under both ways to tell the same buyer.
func TestTingyu(t *testing.T) {
	t.Parallel()
	lines := demorolls.TingyuRoll()
	require.Len(t, lines, 100)
	for _, key := range []rules.BuyerKey{rules.ExactSet, rules.AnySharedOwner} {
		count, err := ballot.CountVoters(lines, rules.RollOptions{Counting: rules.ByOwner, BuyerKey: key})
		require.NoError(t, err)
		assert.Equal(t, rules.Weight{Heads: 87, Area: 800000}, count.Total, key)
		assert.Empty(t, count.Excluded)
		areas := append(slices.Repeat([]int64{8000}, 85), 40000, 80000)
		assert.Equal(t, ballot.ExposureOf(areas), *count.Exposure)
	}
}

// TestHuaiyin holds the roll of the community to its 1,640 households, each its own, the same each time.
func TestHuaiyin(t *testing.T) {
	t.Parallel()
	lines := demorolls.HuaiyinHouseholds()
	count, err := ballot.CountVoters(lines, rules.RollOptions{Counting: rules.ByHousehold})
	require.NoError(t, err)
	assert.Equal(t, rules.Weight{Heads: 1640}, count.Total)

	names, buildings := map[string]bool{}, map[string]int{}
	for _, l := range lines {
		require.Len(t, l.Owners, 1)
		names[l.Owners[0].Name] = true
		buildings[l.Building]++
	}

	assert.Len(t, names, 1640, "no two people have one name")
	assert.Less(t, buildings["42"], ballot.SmallCell)
	assert.Less(t, buildings["43"], ballot.SmallCell)
	assert.Equal(t, ballot.Fingerprint(lines), ballot.Fingerprint(demorolls.HuaiyinHouseholds()))
}
