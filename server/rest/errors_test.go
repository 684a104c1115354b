package rest

import (
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/telemetry"
)

func TestEveryRefusalHasAStatus(t *testing.T) {
	t.Parallel()
	for _, kind := range []procedure.Refusal{
		procedure.Invalid, procedure.Conflict, procedure.Forbidden, procedure.NotFound,
	} {
		require.NotZero(t, statuses[kind], kind)
		require.NotEmpty(t, titles[statuses[kind]])
	}
}

// What the calendar refuses is input that is wrong, and said in its words.
func TestExplain(t *testing.T) {
	t.Parallel()
	_, err := calendar.ParseDate("2026-02-30")
	p := Explain(t.Context(), slog.New(slog.DiscardHandler), fmt.Errorf("read: %w", err))
	require.Equal(t, http.StatusUnprocessableEntity, p.Status)
	require.True(t, chinese(p.Detail), p.Detail)
	ctx, observed := telemetry.Observe(t.Context(), "")
	p = Explain(ctx, slog.New(slog.DiscardHandler), errors.New("disk"))
	require.Equal(t, http.StatusInternalServerError, p.Status)
	require.Len(t, p.Reference, 12)
	require.Equal(t, observed.Reference, p.Reference)
	require.NotContains(t, p.Detail, "disk")
}
