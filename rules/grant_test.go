package rules

import (
	"math/big"
	"testing"

	"github.com/stretchr/testify/require"
)

// ranked are proposals by their points, which ask for so much.
func rankedProposals(t *testing.T, pairs ...int64) []Scored {
	t.Helper()
	var offers []Offer
	points := map[string]*big.Rat{}
	for i := 0; i < len(pairs); i += 2 {
		name := string(rune('A' + i/2))
		offers = append(offers, Offer{Bidder: name, Fen: pairs[i+1]})
		points[name] = big.NewRat(pairs[i], 1)
	}
	ranked, err := Scoring{Channel: Grant}.Rank(offers, points)
	require.NoError(t, err)
	return ranked
}

func TestSpread(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		of     []int64 // points and fen
		budget int64
		want   []int64
	}{
		"all fit":                         {[]int64{90, 50, 80, 50}, 100, []int64{50, 50}},
		"a fen too little ends the list":  {[]int64{90, 50, 80, 50, 70, 10}, 99, []int64{50, 0, 0}},
		"just good enough":                {[]int64{90, 50, 60, 50, 59, 1}, 200, []int64{50, 50, 0}},
		"equal points: who asks for less": {[]int64{80, 60, 80, 40}, 60, []int64{40, 0}},
		"the first asks for too much":     {[]int64{90, 101, 80, 1}, 100, []int64{0, 0}},
	} {
		require.Equal(t, c.want, Spread(rankedProposals(t, c.of...), c.budget, 60), name)
	}
	require.Empty(t, Spread(nil, 100, 60))
}

// A third of a point below the mark is below it, whatever two decimals say.
func TestReaches_Exactly(t *testing.T) {
	t.Parallel()
	require.False(t, Scored{Total: "179999/3000"}.Reaches(60))
	require.True(t, Scored{Total: "60"}.Reaches(60))
	require.False(t, Scored{}.Reaches(0), "nobody has scored it")
}

// No law says how a grant is scored: its table makes 100 points, and what is wrong with a sheet is said
// without an article.
func TestGrantScoring(t *testing.T) {
	t.Parallel()
	s := Scoring{Channel: Grant, Criteria: []Criterion{{Name: "需求", Most: 60_00}, {Name: "方案", Most: 40_00}}}
	require.NoError(t, s.CheckTable())
	s.Criteria[1].Most = 39_99
	requireCode(t, s.CheckTable(), CodeScoring)
	s.Criteria[1] = s.Criteria[0]
	requireCode(t, s.CheckTable(), CodeScoring)
	s.Criteria = s.Criteria[:1]
	faults := s.CheckSheets([]string{"甲"}, []string{"乙"}, []ScoreSheet{
		{Expert: "甲", Bidder: "乙", Marks: []int64{10_00}, Total: 11_00},
	})
	require.Len(t, faults, 1)
	require.Equal(t, "甲对乙的各项评分之和为 10.00 分，所填合计为 11.00 分", faults[0].Text)
}
