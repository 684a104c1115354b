package server_test

import (
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/server/opsapi"
	"gongzhi/server/servertest"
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
		w := servertest.New(t, func(o *servertest.Config) { o.TrustedProxies, o.Version = c.trusted, "1.2" })
		visitor := w.Client()
		visitor.Addr = c.from
		for range 2 {
			visitor.Do(http.MethodGet, "/me", nil, "X-Forwarded-For", c.forwards)
		}
		health := servertest.Read[opsapi.HealthView](t, w.As("operator").Do(http.MethodGet, "/ops/health", nil))
		require.Equal(t, []string{c.named, "1.2"}, []string{health.Proxy, health.Version}, name)
		require.Equal(t, min(len(c.named), 1), strings.Count(w.Log.String(), "GONGZHI_TRUSTED_PROXIES"), name)
	}
}

func TestAKeyInQuotes(t *testing.T) {
	t.Parallel()
	w, key := servertest.New(t), servertest.NewKey()
	for _, sent := range []string{`"` + key + `"`, key} {
		status, body := w.Answer(w.As("member"), sent, map[string]any{"answer": "agree"})
		require.Equal(t, http.StatusOK, status, body)
	}
	require.Len(t, w.Commands(), 1)
}
