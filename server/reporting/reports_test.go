package reporting

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

// The quantiles are those of the sorted list.
func TestSpread(t *testing.T) {
	t.Parallel()
	require.Zero(t, spread{}.at(50))
	require.Equal(t, 2, spread{1: 1, 2: 1, 3: 1}.at(50))
	require.Equal(t, 1, spread{1: 1, 2: 1}.at(50), "the lower of two: a length that occurred")
	rapid.Check(t, func(t *rapid.T) {
		list := rapid.SliceOfN(rapid.IntRange(0, 40), 1, 200).Draw(t, "days")
		percent := rapid.IntRange(1, 100).Draw(t, "percent")
		s := spread{}
		for _, days := range list {
			s[days]++
		}
		slices.Sort(list)
		first := slices.IndexFunc(list, func(days int) bool { // the first that percent of all do not exceed
			below := 0
			for _, other := range list {
				if other <= days {
					below++
				}
			}
			return below*100 >= percent*len(list)
		})
		require.Equal(t, list[first], s.at(percent))
	})
}
