package server

import (
	"context"
	"fmt"
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/record"
)

func TestCodesAreNotGuessedFromManyPlaces(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.s.pause = func(context.Context, time.Duration) error { return nil }
	secret, _ := w.withFactor(w.as("operator"))
	w.after(time.Minute)
	for n := range mostCodes {
		c := w.client()
		c.addr = fmt.Sprintf("192.0.2.%d:4000", n+1)
		require.NotEqual(t, http.StatusTooManyRequests, w.loginWith(c, "operator", "00000").Code)
	}
	require.Equal(t, http.StatusTooManyRequests, w.loginWith(w.client(), "operator", w.code(secret)).Code)
}

func TestAFactorWhoseKeyIsLost(t *testing.T) {
	t.Parallel()
	require.ErrorIs(t, newWorld(t).s.acceptCode(t.Context(), "operator", record.Factor{Lost: true}, "123456"), errFactorLost)
}
