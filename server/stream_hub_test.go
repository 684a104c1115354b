package server

import (
	"context"
	"log/slog"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/record"
)

// silent is a store in which nothing happens.
type silent struct{ Reader }

func (silent) LastChange(context.Context) (int64, error)                    { return 0, nil }
func (silent) LastMessage(context.Context) (int64, error)                   { return 0, nil }
func (silent) Changes(context.Context, int64, int) ([]record.Change, error) { return nil, nil }

func (silent) MessagesAfter(context.Context, int64) (map[string]bool, int64, error) {
	return nil, 0, nil
}

// TestSlowStream fills the buffer of a stream that nobody reads: it is ended, and the others go on.
func TestSlowStream(t *testing.T) {
	t.Parallel()
	h := newHub(silent{}, silent{}, time.Hour, slog.New(slog.DiscardHandler))
	t.Cleanup(h.close)
	slow, err := h.subscribe(t.Context(), "a")
	require.NoError(t, err)
	fast, err := h.subscribe(t.Context(), "b")
	require.NoError(t, err)
	for i := range maxWaiting + 1 {
		h.broadcast(update{changes: []record.Change{{ID: int64(i)}}})
		<-fast.ch
	}

	got := 0
	for range slow.ch {
		got++
	}
	require.Equal(t, maxWaiting, got)
	require.Len(t, h.streams, 1)

	for range maxStreamsPerUser {
		_, err = h.subscribe(t.Context(), "c")
		require.NoError(t, err)
	}
	_, err = h.subscribe(t.Context(), "c")
	require.ErrorIs(t, err, errTooManyStreams)
}
