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
	require.Zero(t, histogram{}.percentile(50))
	require.Equal(t, 2, histogram{1: 1, 2: 1, 3: 1}.percentile(50))
	require.Equal(t, 1, histogram{1: 1, 2: 1}.percentile(50), "the lower of two: a length that occurred")
	rapid.Check(t, func(t *rapid.T) {
		list := rapid.SliceOfN(rapid.IntRange(0, 40), 1, 200).Draw(t, "days")
		percent := rapid.IntRange(1, 100).Draw(t, "percent")
		s := histogram{}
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
		require.Equal(t, list[first], s.percentile(percent))
	})
}
