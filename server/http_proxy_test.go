package server

import (
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAProxyThatTheSettingsLack(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		trusted        []string
		from, forwards string
		named          string
	}{
		"on this machine":          {nil, "127.0.0.1:1", "203.0.113.1", "127.0.0.1"},
		"it is in the settings":    {[]string{"127.0.0.1"}, "127.0.0.1:1", "203.0.113.1", ""},
		"no proxy":                 {nil, "127.0.0.1:1", "", ""},
		"a stranger says he is it": {nil, "203.0.113.9:1", "203.0.113.1", ""},
	} {
		w := newWorld(t, func(o *Options) { o.TrustedProxies, o.Operations.Version = c.trusted, "1.2" })
		visitor := w.client()
		visitor.addr = c.from
		for range 2 {
			visitor.do(http.MethodGet, "/me", nil, "X-Forwarded-For", c.forwards)
		}
		health := read[HealthView](t, w.as("operator").do(http.MethodGet, "/ops/health", nil))
		require.Equal(t, []string{c.named, "1.2"}, []string{health.Proxy, health.Version}, name)
		require.Equal(t, min(len(c.named), 1), strings.Count(w.log.String(), "GONGZHI_TRUSTED_PROXIES"), name)
	}
}

func TestHTTPSBindsOnlyOurName(t *testing.T) {
	t.Parallel()
	h := http.Header{}
	secure(h, true)
	require.Equal(t, "max-age=31536000", h.Get("Strict-Transport-Security"))
}

func TestAKeyInQuotes(t *testing.T) {
	t.Parallel()
	w, key := newWorld(t), newKey()
	for _, sent := range []string{`"` + key + `"`, key} {
		status, body := w.answer(w.as("member"), sent, map[string]any{"answer": "agree"})
		require.Equal(t, http.StatusOK, status, body)
	}
	require.Len(t, w.commands, 1)
}
