package auth_test

import (
	"context"
	"fmt"
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/record"
	"gongzhi/server/auth"
	"gongzhi/server/servertest"
)

func TestCodesAreNotGuessedFromManyPlaces(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.App.Auth.SetPause(func(context.Context, time.Duration) error { return nil })
	secret, _ := w.WithFactor(w.As("operator"))
	w.After(time.Minute)
	for n := range auth.MaxCodes {
		c := w.Client()
		c.Addr = fmt.Sprintf("192.0.2.%d:4000", n+1)
		require.NotEqual(t, http.StatusTooManyRequests, loginWith(w, c, "operator", "00000").Code)
	}
	require.Equal(t, http.StatusTooManyRequests, loginWith(w, w.Client(), "operator", w.Code(secret)).Code)
}

func TestAFactorWhoseKeyIsLost(t *testing.T) {
	t.Parallel()
	require.ErrorIs(t, servertest.New(t).App.Auth.AcceptCode(t.Context(), "operator", record.Factor{Lost: true}, "123456"), auth.ErrFactorLost)
}
