package auth

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// TestSessionCodec: what one request puts into its session no other one sees, and what is remembered stays small.
func TestSessionCodec(t *testing.T) {
	t.Parallel()
	var c sessionCodec
	ends := time.Date(2026, 12, 1, 8, 0, 0, 0, time.UTC)
	for n := range int64(maxKnownSessions + 5) {
		stored, err := c.Encode(ends, map[string]any{keyLastUsed: n})
		require.NoError(t, err)
		for range 3 {
			deadline, values, err := c.Decode(stored)
			require.NoError(t, err)
			require.Equal(t, ends, deadline)
			require.Equal(t, map[string]any{keyLastUsed: n}, values)
			values[keyProved] = n
		}
	}

	require.Len(t, c.known, 5)
	for range 2 {
		_, _, err := c.Decode([]byte("no session"))
		require.Error(t, err)
	}
}
