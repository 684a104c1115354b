package servertest

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/server/rest"
)

// Get sends a GET request for any path of the site, without a session.
func (w *World) Get(path string) *httptest.ResponseRecorder {
	w.T.Helper()
	r := httptest.NewRequestWithContext(w.T.Context(), http.MethodGet, path, nil)
	r.RemoteAddr = "127.0.0.1:1"
	rec := httptest.NewRecorder()
	w.App.Server.Handler().ServeHTTP(rec, r)
	return rec
}

// RefusedWithin is like RefusedWith, but also accepts the code on one of the
// problem's fields.
func RefusedWithin(t *testing.T, r interface {
	Result() *http.Response
}, status int, code string) rest.Problem {
	t.Helper()
	res := r.Result()
	defer res.Body.Close()
	require.Equal(t, status, res.StatusCode)
	var p rest.Problem
	require.NoError(t, json.NewDecoder(res.Body).Decode(&p))
	codes := []string{p.Code}
	for _, e := range p.Errors {
		require.True(t, Chinese(e.Message), e.Message)
		codes = append(codes, e.Code)
	}
	require.Contains(t, codes, code, "%+v", p)
	require.True(t, Chinese(p.Detail), p.Detail)
	return p
}
