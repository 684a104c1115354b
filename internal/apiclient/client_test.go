package apiclient

import (
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/require"
)

// handlerTransport serves requests without a network.
type handlerTransport http.HandlerFunc

func (h handlerTransport) RoundTrip(r *http.Request) (*http.Response, error) {
	w := httptest.NewRecorder()
	h(w, r)
	return w.Result(), nil
}

func newTestClient(h handlerTransport) *Client {
	c := New("http://gongzhi.test/base/")
	c.HTTP.Transport = h
	return c
}

func TestSendBuildsTheRequest(t *testing.T) {
	t.Parallel()
	for want, q := range map[string]Request{
		`^/base/api/v1/cases\|\|\|$`:                            {Method: "GET", Path: "/cases"},
		`^/base/api/v1/cases\|application/json\|\w{26}\|\[1\]$`: {Method: "POST", Path: "/cases", Body: []int{1}},
		`^/base/api/v1/drafts/1\|\|chosen\|$`:                   {Method: "DELETE", Path: "/drafts/1", Key: "chosen"},
		`^/base/gys\|application/x-www-form-urlencoded\|\|a=b$`: {
			Method: "POST",
			Path:   "//gys",
			Key:    NoKey,
			Body:   Form(url.Values{"a": {"b"}}),
		},
	} {
		r, err := newTestClient(func(w http.ResponseWriter, r *http.Request) {
			_, _ = io.WriteString(w,
				r.URL.Path+"|"+r.Header.Get("Content-Type")+"|"+r.Header.Get("Idempotency-Key")+"|")
			_, _ = io.Copy(w, r.Body)
		}).Send(t.Context(), q)
		require.NoError(t, err)
		require.Regexp(t, want, string(r.Body))
	}
}

func TestErrReturnsTheProblem(t *testing.T) {
	t.Parallel()
	err := Response{
		Status: 422,
		Body:   []byte(`{"code":"form.invalid","detail":"有误","errors":[{"code":"form.date"}]}`),
	}.Err()
	require.EqualError(t, err, "422 form.invalid：有误")
	require.True(t, IsRefusal(err, "form.date"))
	require.False(t, IsRefusal(err, "form.money"))
	require.EqualError(t, Response{Status: 502, Body: []byte("Bad Gateway\n")}.Err(), "502 ：Bad Gateway")
}

func TestActFollowsAPendingCommand(t *testing.T) {
	t.Parallel()
	for end, want := range map[string]string{
		`{"state":"done"}`: "",
		`{"state":"refused","code":"task.closed","reason":"已办"}`: "409 task.closed：已办",
		`{"state":"pending"}`: "操作 c1：等待超时",
	} {
		synctest.Test(t, func(t *testing.T) {
			polls := 0
			err := newTestClient(func(w http.ResponseWriter, r *http.Request) {
				body := `{"command":"c1","state":"pending"}`
				if r.URL.Path == "/base/api/v1/commands/c1" {
					polls++
				}
				if polls > 1 {
					body = end
				}
				_, _ = io.WriteString(w, body)
			}).Act(t.Context(), "task", nil)
			require.Greater(t, polls, 1)
			if want == "" {
				require.NoError(t, err)
			} else {
				require.EqualError(t, err, want)
			}
		})
	}
}
