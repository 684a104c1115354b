package server

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestALargeTableWaitsForItsTurnUntilItsRequestEnds(t *testing.T) {
	t.Parallel()
	s := &Server{tableTurn: make(chan struct{}, 1)}
	ended, cancel := context.WithCancel(t.Context())

	cancel()
	require.NoError(t, s.inTurn(t.Context(), func() {
		for range 20 { // select chooses at random if the turn is free
			require.ErrorIs(t, s.inTurn(ended, func() {
				t.Error("two tables are read at once")
			}), context.Canceled)
		}
	}))
	require.Panics(t, func() {
		_ = s.inTurn(t.Context(), func() { panic("a fault of the reader") })
	})
	require.Empty(t, s.tableTurn, "the next table has its turn")
}
