package released

import (
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"testing"
	"time"

	webhooks "github.com/standard-webhooks/standard-webhooks/libraries/go"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/events"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/test/system/systemtest"
)

// Receiver is another system's endpoint for pushed events.
type Receiver struct {
	url    string
	pushes chan push
}

type push struct {
	header http.Header
	body   []byte
}

// NewReceiver starts a receiver, which stops at the end of the test.
func NewReceiver(t *testing.T) *Receiver {
	t.Helper()
	r := &Receiver{pushes: make(chan push, 10)}
	server := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, q *http.Request) {
		body, _ := io.ReadAll(q.Body) // a part fails the signature
		r.pushes <- push{q.Header, body}
	}))
	t.Cleanup(server.Close)
	r.url = server.URL
	return r
}

// Settings let a program push to the receiver.
func (r *Receiver) Settings() []string {
	return []string{"GONGZHI_WEBHOOK_HOSTS=" + r.url + ",127.0.0.1/32"}
}

// Next waits for an event, and verifies its signature.
func (r *Receiver) Next(t *testing.T, secret string) (e events.FeedEvent) {
	t.Helper()
	select {
	case got := <-r.pushes:
		verifier, err := webhooks.NewWebhook(secret)
		require.NoError(t, err)
		require.NoError(t, verifier.Verify(got.body, got.header))
		require.NoError(t, json.Unmarshal(got.body, &e))
	case <-time.After(systemtest.SettleLimit):
		t.Fatal("no event was pushed")
	}
	return e
}

// hotline is what a system that files residents' reports has been given.
type hotline struct {
	Token        string `json:"token"`
	Subscription string `json:"subscription"`
	Secret       string `json:"secret"`
}

// ConnectHotline makes a service account with a token, and subscribes it to the ends of its cases.
func ConnectHotline(t *testing.T, w *systemtest.Town, to *Receiver) hotline {
	t.Helper()
	w.As(t, "admin.shui").Post(t, "/service-accounts", fields{
		"code":        "hotline",
		"name":        "12345 热线",
		"unit":        "XW-CY",
		"responsible": "cy.ye",
		"scopes":      []string{record.ScopeStart},
		"kinds":       []string{"xw-report"},
	}, nil)

	var token struct{ Token string }
	w.As(t, "cy.ye").Post(t, "/service-accounts/hotline/tokens", fields{}, &token)
	var subscription struct{ ID, Secret string }
	w.As(t, "cy.ye").Post(t, "/service-accounts/hotline/subscriptions",
		fields{"url": to.url, "types": []string{"case.closed"}}, &subscription)
	return hotline{Token: token.Token, Subscription: subscription.ID, Secret: subscription.Secret}
}

// call sends a request with the token. It must succeed.
func (h hotline) call(t *testing.T, w *systemtest.Town, q request, into any) {
	t.Helper()
	account := systemtest.Stranger(w.Base)
	account.Token = h.Token
	r := account.Do(t, q)
	require.Less(t, r.Status, 300, "%s", r)
	r.Read(t, into)
}

// renewTokens keeps the tokens of a stopped program valid: they expire by the machine's clock.
func renewTokens(t *testing.T, data string) {
	t.Helper()
	systemtest.ExecOn(t, filepath.Join(data, "gongzhi.db"), "UPDATE service_tokens SET expires = $1",
		time.Now().AddDate(0, 0, 90).UnixMicro())
}

// finishReport ends the report that the hotline filed with a release. The release's token must still read the feed, and
// its secret must still sign the push.
func (h hotline) finishReport(t *testing.T, w *systemtest.Town, number string, to *Receiver) {
	t.Helper()
	moved := w.As(t, "cy.ye").Do(t, request{
		Method: "PUT",
		Path:   "/service-accounts/hotline/subscriptions/" + h.Subscription,
		Body:   fields{"url": to.url},
	})
	require.Less(t, moved.Status, 300, "%s", moved)

	w.Answer(t, "wg0101.gu", number, "grid", "solved", "已更换灯泡")
	w.Answer(t, "cy.ye", number, "callback", "satisfied", "")
	pushed := to.Next(t, h.Secret)
	require.Equal(t, number, pushed.Data.Case)
	require.Equal(t, procedure.Completed, pushed.Data.State)

	var feed struct{ Items []events.FeedEvent }
	h.call(t, w, request{Method: "GET", Path: "/events?type=case.closed"}, &feed)
	require.Contains(t, feed.Items, pushed)
}
