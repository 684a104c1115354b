package slicex

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestListHelpersKeepTheOrder(t *testing.T) {
	t.Parallel()
	words := []string{"a", "bb", "c", "dd"}
	isLong := func(w string) bool { return len(w) > 1 }

	require.Equal(t, []string{"bb", "dd"}, Filter(words, isLong))
	require.Equal(t, []string{"BB", "DD"}, FilterMap(words, func(w string) (string, bool) {
		return strings.ToUpper(w), isLong(w)
	}))
	require.Equal(t, []byte("abbcdd"), FlatMap(words, func(w string) []byte { return []byte(w) }))
	require.Equal(t, "bb", First(words, isLong))
	require.Equal(t, 2, Count(words, isLong))
	require.Equal(t, 6, Sum(words, func(w string) int { return len(w) }))
	require.Equal(t, map[int]string{1: "c", 2: "dd"}, Index(words, func(w string) (int, string) { return len(w), w }))
	word, found := Find(words, isLong)
	require.True(t, found)
	require.Equal(t, "bb", word)
}

// Events are hashed as JSON, in which a nil list differs from an empty one.
func TestListHelpersWithoutResults(t *testing.T) {
	t.Parallel()
	words := []string{"a"}
	never := func(string) bool { return false }

	require.Nil(t, Filter(words, never))
	require.Nil(t, FilterMap(words, func(w string) (string, bool) { return w, false }))
	require.Nil(t, FlatMap(words, func(string) []int { return []int{} }))
	require.Empty(t, First(words, never))
	require.NotNil(t, Index(words[:0], func(w string) (string, bool) { return w, true }))
	word, found := Find(words, never)
	require.False(t, found)
	require.Empty(t, word)
}
