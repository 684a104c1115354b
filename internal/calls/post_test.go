package calls

import (
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	standardwebhooks "github.com/standard-webhooks/standard-webhooks/libraries/go"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/notify/channel"
	"gongzhi/internal/record"
)

const testSecret = "whsec_MDEyMzQ1Njc4OTAxMjM0NTY3ODkwMTIz"

// send posts one message to a local receiver. hosts is the allow-list, with $ for the receiver.
func send(t *testing.T, hosts string, limit time.Duration, receiver http.HandlerFunc) error {
	t.Helper()
	server := httptest.NewServer(receiver)
	defer server.Close()
	allowed, err := channel.ParseAllowed(strings.ReplaceAll(hosts, "$", server.URL))
	require.NoError(t, err)
	to := record.Connection{
		Endpoint: record.Endpoint{URL: server.URL + "/in?key=hidden", Secret: testSecret, Token: "hidden"},
	}
	m := Message{Type: "case.call", Timestamp: time.Date(2020, 1, 2, 3, 4, 5, 0, time.UTC), Data: Data{Case: "XW-1"}}
	return newPoster(allowed, time.Now, limit).post(t.Context(), to, "call_1", m)
}

const local = "$, 127.0.0.1/32"

func TestARequestIsSignedAndCarriesTheToken(t *testing.T) {
	t.Parallel()
	var body []byte
	var header http.Header
	require.NoError(t, send(t, local, timeout, func(_ http.ResponseWriter, r *http.Request) {
		body, _ = io.ReadAll(r.Body)
		header = r.Header
	}))

	verifier, err := standardwebhooks.NewWebhook(testSecret)
	require.NoError(t, err)
	require.NoError(t, verifier.Verify(body, header), "the signature has the time of the attempt")
	require.Contains(t, string(body), `"timestamp":"2020-01-02T03:04:05Z"`)
	require.Equal(t, []string{"call_1", "Bearer hidden"}, []string{
		header.Get("webhook-id"),
		header.Get("Authorization"),
	})
}

func TestWhatAReceiverCanDoWrong(t *testing.T) {
	t.Parallel()
	answer := func(status int, body string, header ...string) http.HandlerFunc {
		return func(w http.ResponseWriter, _ *http.Request) {
			if len(header) > 0 {
				w.Header().Set(header[0], header[1])
			}
			w.WriteHeader(status)
			_, _ = io.WriteString(w, body)
		}
	}

	endless := func(w http.ResponseWriter, _ *http.Request) {
		for err := error(nil); err == nil; {
			_, err = w.Write(make([]byte, 1<<16))
		}
	}
	require.NoError(t, send(t, local, timeout, endless))

	for says, c := range map[string]struct {
		hosts     string
		limit     time.Duration
		receiver  http.HandlerFunc
		transient bool
		wait      time.Duration
	}{
		"转至其他地址":   {local, timeout, answer(307, "", "Location", "/hidden"), false, 0},
		"未通过验证":    {local, timeout, answer(401, "hidden"), false, 0},
		"不接收":      {local, timeout, answer(410, ""), false, 0},
		"拒绝接收":     {local, timeout, answer(422, "hidden"), false, 0},
		"网页":       {local, timeout, answer(200, "\n<!DOCTYPE html><p>hidden"), false, 0},
		"429":      {local, timeout, answer(429, "", "Retry-After", "90"), true, 90 * time.Second},
		"500":      {local, timeout, answer(500, "hidden", "Retry-After", "-1"), true, 0},
		"不在允许范围内":  {"127.0.0.1/32", timeout, answer(200, ""), false, 0},
		"内部网络":     {"$", timeout, answer(200, ""), false, 0},
		"不符合 HTTP": {local, timeout, garbage, true, 0},
		"超时":       {local, 50 * time.Millisecond, hang, true, 0},
	} {
		var f *record.CallFailure
		require.ErrorAs(t, send(t, c.hosts, c.limit, c.receiver), &f, says)
		require.Contains(t, f.Reason, says)
		require.NotContains(t, f.Reason, "hidden")
		require.Equal(t, c.transient, f.Transient, says)
		require.Equal(t, c.wait, f.RetryAfter, says)
	}
}

func hang(_ http.ResponseWriter, r *http.Request) {
	_, _ = io.Copy(io.Discard, r.Body)
	<-r.Context().Done()
}

func garbage(w http.ResponseWriter, r *http.Request) {
	_, _ = io.Copy(io.Discard, r.Body)
	if conn, _, err := http.NewResponseController(w).Hijack(); err == nil {
		_, _ = io.WriteString(conn, "hidden garbage\r\n\r\n")
		_ = conn.Close()
	}
}
