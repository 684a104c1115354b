package ballot_test

import (
	"math/bits"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/ballot"
	"gongzhi/rules"
)

// candidates tries every set of voters, and groups the sets by their size and total area.
func candidates(areas []int64) map[rules.Weight][]uint {
	sets := map[rules.Weight][]uint{}
	for set := range uint(1) << len(areas) {
		w := rules.Weight{Heads: int64(bits.OnesCount(set))}
		for i, a := range areas {
			w.Area += a * int64(set>>i&1)
		}
		sets[w] = append(sets[w], set)
	}
	return sets
}

// TestExposureAgainstSubsetSums compares the analysis with a search of every result. A result reveals a choice if it
// is not unanimous and some voter is in all sets that fit it, or in none.
func TestExposureAgainstSubsetSums(t *testing.T) {
	t.Parallel()
	random, safe := rand.New(rand.NewPCG(1, 2)), 0
	for range 500 {
		areas, kinds := make([]int64, 2+random.IntN(9)), 1+random.Int64N(8)
		for i := range areas {
			areas[i] = 6_000 + 250*random.Int64N(kinds)
		}

		everybody := uint(1)<<len(areas) - 1
		reveals := false
		unique := 0
		rarest := len(areas)
		for w, sets := range candidates(areas) {
			always, ever := everybody, uint(0)
			for _, set := range sets {
				always, ever = always&set, ever|set
			}
			reveals = reveals || (w.Heads > 0 && int(w.Heads) < len(areas) && (always != 0 || ever != everybody))
			if w.Heads == 1 {
				rarest = min(rarest, len(sets))
				unique += bits.OnesCount(always)
			}
		}

		e := ballot.ExposureOf(slices.Clone(areas))
		p := ballot.Poll{Terms: ballot.Terms{Options: rules.RollOptions{Counting: rules.ByOwner}}, Exposure: &e}
		require.Equal(t, reveals, p.Reveals(), areas)
		require.Equal(t, unique, e.Unique, areas)
		require.Equal(t, rarest, e.Rarest, areas)
		if !reveals {
			safe++
		}
	}

	require.Greater(t, safe, 20, "both answers occur")
	require.Less(t, safe, 250)
}

func TestExposureOfAMillion(t *testing.T) {
	t.Parallel()
	areas := make([]int64, 1_000_000)
	for i := range areas {
		areas[i] = 6_000 + int64(i%50)
	}
	areas[0] = 12_000 // an owner of two homes
	require.Equal(t, ballot.Exposure{Areas: 51, Unique: 1, Rarest: 1}, ballot.ExposureOf(areas))
}

func TestDisclosure(t *testing.T) {
	t.Parallel()
	const warning, running = "他人可能据此推算出您的表决意见", "前后对比"
	p := ballot.Poll{
		Terms: ballot.Terms{Options: rules.RollOptions{Counting: rules.ByOwner}, Sealed: true, Hidden: true},
	}
	require.Contains(t, p.Disclosure(), warning, "a roll of an earlier release was not analysed")
	require.NotContains(t, p.Disclosure(), running)
	p.Options.Counting, p.Hidden = rules.ByHousehold, false
	require.NotContains(t, p.Disclosure(), warning)
	require.Contains(t, p.Disclosure(), running)
	require.Contains(t, p.Disclosure(), "意见一致")
}
