package rules

import (
	"math/big"
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/require"
)

// rival is a bidder as the referee sees him: whole numbers only. His total is weight×lowest/evaluated +
// sum/(100×experts) points.
type rival struct {
	fen, evaluated int64 // evaluated is in hundredths of a fen
	sum            int64 // of all experts, in hundredths of a point
}

// points returns the total as numerator and denominator.
func (a rival) points(weight, lowest int64, experts int) (num, den *big.Int) {
	n := func(factors ...int64) *big.Int {
		p := big.NewInt(1)
		for _, f := range factors {
			p.Mul(p, big.NewInt(f))
		}
		return p
	}
	return n(weight, lowest, 100, int64(experts)).Add(n(weight, lowest, 100, int64(experts)),
		n(a.sum, a.evaluated)), n(a.evaluated, 100, int64(experts))
}

// beats compares two bidders by the sentences of the law, without a fraction: by cross multiplication, or by counted
// hundredths of a point.
func (a rival) beats(b rival, weight, lowest int64, experts int, rounded bool) bool {
	an, ad := a.points(weight, lowest, experts)
	bn, bd := b.points(weight, lowest, experts)
	order := new(big.Int).Mul(an, bd).Cmp(new(big.Int).Mul(bn, ad))
	if rounded {
		order = hundredths(an, ad).Cmp(hundredths(bn, bd))
	}
	return order > 0 || (order == 0 && a.fen < b.fen)
}

// hundredths rounds num/den half up: the most hundredths that exceed the number by no more than half of one.
func hundredths(num, den *big.Int) *big.Int {
	twice := new(big.Int).Mul(num, big.NewInt(200))
	return twice.Add(twice, den).Div(twice, new(big.Int).Mul(den, big.NewInt(2)))
}

// TestRankAgainstReferee scores many random purchases in both ways. Amounts and marks are drawn from few values, so
// that many are equal.
func TestRankAgainstReferee(t *testing.T) {
	t.Parallel()
	r := rand.New(rand.NewPCG(14, 2026))
	ties, turned := 0, 0
	for range 4000 {
		weight := int64(10 + r.IntN(21))
		deduction := int64(10 + r.IntN(11))
		experts := 3 + 2*r.IntN(3)
		s := Scoring{
			Channel:   Talks,
			Price:     weight * 100,
			Deduction: deduction,
			Criteria:  []Criterion{{Name: "方案", Most: (100 - weight) * 100}},
		}

		var names, judges []string
		var sheets []ScoreSheet
		var offers []Offer
		all, lowest := map[string]rival{}, int64(0)
		for e := range experts {
			judges = append(judges, string(rune('a'+e)))
		}

		step := []int64{1, 10_000_00}[r.IntN(2)]
		for i := range 2 + r.IntN(5) {
			name := string(rune('甲' + i))
			o := Offer{Bidder: name, Fen: 800_000_00 + step*int64(r.IntN(12)), Small: r.IntN(3) == 0}
			rv := rival{fen: o.Fen, evaluated: o.Fen * 100}
			if o.Small {
				rv.evaluated = o.Fen * (100 - deduction)
			}
			for _, judge := range judges {
				mark := 60_00 + int64(r.IntN(4))*[]int64{1, 50}[r.IntN(2)]
				sheets = append(sheets, ScoreSheet{Expert: judge, Bidder: name, Marks: []int64{mark}, Total: mark})
				rv.sum += mark
			}
			if lowest == 0 || rv.evaluated < lowest {
				lowest = rv.evaluated
			}
			names = append(names, name)
			offers = append(offers, o)
			all[name] = rv
		}

		other, err := s.Average(judges, names, sheets)
		require.NoError(t, err)
		var first [2]string
		for i, rounded := range []bool{false, true} {
			s.Rounded = rounded
			ranked, err := s.Rank(offers, other)
			require.NoError(t, err)
			require.Len(t, ranked, len(offers))
			for _, got := range ranked {
				before := 0
				for name, rv := range all {
					if name != got.Bidder && rv.beats(all[got.Bidder], weight, lowest, experts, rounded) {
						before++
					}
				}
				require.Equal(t, before+1, got.Rank, "%s of %+v", got.Bidder, ranked)
			}
			ties += len(Tied(ranked))
			first[i] = ranked[0].Bidder
		}

		if first[0] != first[1] {
			turned++
		}
	}

	require.Greater(t, ties, 50, "equal ranks were drawn")
	require.Greater(t, turned, 10, "rounding has decided who is first")
}
