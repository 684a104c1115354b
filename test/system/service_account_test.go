package system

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
	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// receiver is another system's endpoint for pushed events.
type receiver struct {
	url    string
	pushes chan push
}

type push struct {
	header http.Header
	body   []byte
}

func newReceiver(t *testing.T) *receiver {
	t.Helper()
	r := &receiver{pushes: make(chan push, 10)}
	server := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, q *http.Request) {
		body, _ := io.ReadAll(q.Body) // a part fails the signature
		r.pushes <- push{q.Header, body}
	}))
	t.Cleanup(server.Close)
	r.url = server.URL
	return r
}

// settings let a program push to the receiver.
func (r *receiver) settings() []string {
	return []string{"GONGZHI_WEBHOOK_HOSTS=" + r.url + ",127.0.0.1/32"}
}

// next waits for an event, and verifies its signature.
func (r *receiver) next(t *testing.T, secret string) (e events.FeedEvent) {
	t.Helper()
	select {
	case got := <-r.pushes:
		verifier, err := webhooks.NewWebhook(secret)
		require.NoError(t, err)
		require.NoError(t, verifier.Verify(got.body, got.header))
		require.NoError(t, json.Unmarshal(got.body, &e))
	case <-time.After(settleLimit):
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

// connectHotline makes a service account with a token, and subscribes it to the ends of its cases.
func (w *town) connectHotline(t *testing.T, to *receiver) hotline {
	t.Helper()
	w.as(t, "admin.shui").post(t, "/service-accounts", fields{
		"code":        "hotline",
		"name":        "12345 热线",
		"unit":        "XW-CY",
		"responsible": "cy.ye",
		"scopes":      []string{record.ScopeStart},
		"kinds":       []string{"xw-report"},
	}, nil)

	var token struct{ Token string }
	w.as(t, "cy.ye").post(t, "/service-accounts/hotline/tokens", fields{}, &token)
	var subscription struct{ ID, Secret string }
	w.as(t, "cy.ye").post(t, "/service-accounts/hotline/subscriptions",
		fields{"url": to.url, "types": []string{"case.closed"}}, &subscription)
	return hotline{Token: token.Token, Subscription: subscription.ID, Secret: subscription.Secret}
}

// call sends a request with the token. It must succeed.
func (h hotline) call(t *testing.T, w *town, q request, into any) {
	t.Helper()
	account := stranger(w.base)
	account.Token = h.Token
	r := account.do(t, q)
	require.Less(t, r.Status, 300, "%s", r)
	r.read(t, into)
}

// fileReport files a report, and returns its number.
func (h hotline) fileReport(t *testing.T, w *town) string {
	t.Helper()
	form := fields{
		"topic":     "路灯、楼道灯不亮",
		"what":      "门口的路灯不亮。",
		"community": "0101",
		"place":     "3 号楼",
		"phone":     "13900000001",
	}
	var filed result
	h.call(t, w, request{Method: "POST", Path: "/cases", Body: filing("xw-report", form)}, &filed)
	return filed.Number
}

// renewTokens keeps the tokens of a stopped program valid: they expire by the machine's clock.
func renewTokens(t *testing.T, data string) {
	t.Helper()
	execOn(t, filepath.Join(data, "gongzhi.db"), "UPDATE service_tokens SET expires = $1",
		time.Now().AddDate(0, 0, 90).UnixMicro())
}

// finishReport ends the report that the hotline filed with a release. The release's token must still read the feed, and
// its secret must still sign the push.
func (h hotline) finishReport(t *testing.T, w *town, number string, to *receiver) {
	t.Helper()
	moved := w.as(t, "cy.ye").do(t, request{
		Method: "PUT",
		Path:   "/service-accounts/hotline/subscriptions/" + h.Subscription,
		Body:   fields{"url": to.url},
	})
	require.Less(t, moved.Status, 300, "%s", moved)

	w.answer(t, "wg0101.gu", number, "grid", "solved", "已更换灯泡")
	w.answer(t, "cy.ye", number, "callback", "satisfied", "")
	pushed := to.next(t, h.Secret)
	require.Equal(t, number, pushed.Data.Case)
	require.Equal(t, procedure.Completed, pushed.Data.State)

	var feed struct{ Items []events.FeedEvent }
	h.call(t, w, request{Method: "GET", Path: "/events?type=case.closed"}, &feed)
	require.Contains(t, feed.Items, pushed)
}
