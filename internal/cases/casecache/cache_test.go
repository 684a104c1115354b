package casecache

import (
	"context"
	"io"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestCacheRepeatsAFailureForAMinute(t *testing.T) {
	t.Parallel()
	var cache Cache[int]
	calls := 0

	callsAfter := func(ctx context.Context, later time.Duration, version int) int {
		_, err := cache.Load(ctx, time.Unix(0, 0).Add(later), "a", version, func() (int, error) {
			calls++
			return 0, io.EOF
		})
		require.ErrorIs(t, err, io.EOF)
		return calls
	}

	abandoned, cancel := context.WithCancel(t.Context())
	cancel()
	require.Equal(t, 1, callsAfter(abandoned, 0, 1))
	require.Equal(t, 2, callsAfter(t.Context(), 0, 1), "an abandoned request says nothing about the case")
	require.Equal(t, 2, callsAfter(t.Context(), time.Second, 1))
	require.Equal(t, 3, callsAfter(t.Context(), time.Minute, 1))
	require.Equal(t, 4, callsAfter(t.Context(), time.Minute, 2))
}

func TestCachePostponesOnlyNewValuesWhenItsBudgetIsSpent(t *testing.T) {
	t.Parallel()
	var cache Cache[int]
	budget := &Budget{left: time.Hour}
	ctx := context.WithValue(t.Context(), budgetKey{}, budget)

	load := func(key string) error {
		_, err := cache.Load(ctx, time.Time{}, key, 1, func() (int, error) { return 1, nil })
		return err
	}
	require.NoError(t, load("a"))

	budget.left = 0
	require.NoError(t, load("a"))
	require.False(t, budget.hasPostponed)
	require.ErrorIs(t, load("b"), errPostponed)
	require.True(t, budget.hasPostponed)

	budget.left = time.Hour
	require.NoError(t, load("b"))
}

func TestCacheKeepsAllThatSweepsLoadAndDropsTheRest(t *testing.T) {
	t.Parallel()
	var cache Cache[int]
	derived := 0
	sweep := func(now time.Time, prefix string) {
		for i := range maxCached + 100 {
			_, _ = cache.Load(t.Context(), now, prefix+strconv.Itoa(i), 1, func() (int, error) {
				derived++
				return i, nil
			})
		}
	}

	start := time.Unix(0, 0)
	sweep(start, "old")
	sweep(start.Add(time.Minute), "old")
	require.Equal(t, maxCached+100, derived, "the second sweep derives nothing")

	sweep(start.Add(2*useLife), "new")
	require.Less(t, len(cache.byKey), maxCached*3/2)
}
