// Package findingtest compares the findings of a check with those that a test expects.
package findingtest

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
)

// Require requires exactly the findings in want, in their order. Each is written as "level code field: words", where
// the level is block, warn, doubt or ok, and the message must contain the words. The field and the words are optional.
func Require(t testing.TB, found []procedure.Finding, want ...string) {
	t.Helper()
	require.Len(t, found, len(want))
	for i, f := range found {
		level := string(f.Level)
		if f.Doubt {
			level = "doubt"
		}
		head, words, _ := strings.Cut(want[i], ": ")
		require.Equal(t, head, strings.TrimSpace(fmt.Sprint(level, " ", f.Code, " ", f.Field)), f.Message)
		require.Contains(t, f.Message, words)
	}
}
