package rules

import (
	"math/big"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestConsortiumDeduction(t *testing.T) {
	t.Parallel()
	pack, err := Load("purchase")
	require.NoError(t, err)
	rule, err := NewPurchaseRule(pack.Values())
	require.NoError(t, err)
	for rate, lawful := range map[int64]bool{0: true, 3: false, 4: true, 6: true, 7: false} {
		require.Equal(t, lawful, rule.CheckDeduction(Scoring{Deduction: 10, ConsortiumDeduction: rate}) == nil, rate)
	}
	require.Error(t, rule.CheckDeduction(Scoring{Reserved: true, ConsortiumDeduction: 4}))

	ranked, err := Scoring{Price: fullMarks, Deduction: 10, ConsortiumDeduction: 5}.Rank([]Offer{
		{Bidder: "甲", Fen: 9600},
		{Bidder: "乙", Fen: 10000, Mixed: true},
		{Bidder: "丙", Fen: 10000, Small: true, Mixed: true},
	}, map[string]*big.Rat{"甲": {}, "乙": {}, "丙": {}})
	require.NoError(t, err)
	require.Equal(t, []string{"9000", "9500", "9600"}, []string{
		ranked[0].Evaluated,
		ranked[1].Evaluated,
		ranked[2].Evaluated,
	})
}
