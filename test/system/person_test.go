package system

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"regexp"
	"strings"
	"testing"
	"time"
	"unicode"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/apiclient"
	"gongzhi/internal/demo"
)

// person is a client with assertions.
type person struct {
	*apiclient.Client
	seat demo.Seat
}

// request is one call. A write without a key gets a random one.
type request struct {
	method, path string
	body         any // []byte and string go as they are, everything else as JSON
	key          string
	header       map[string]string
}

// noKey as a request's key leaves the header out.
const noKey = apiclient.NoKey

// reply is an answer.
type reply struct {
	status int
	header http.Header
	body   []byte
}

// stranger is somebody without a session.
func stranger(base string) *person {
	c := apiclient.New(base)
	c.HTTP.Timeout = time.Minute
	return &person{Client: c}
}

// signIn opens a session.
func signIn(base, login, password string) (*person, error) {
	p := stranger(base)
	for _, known := range demo.People() {
		if known.Login == login {
			p.seat = known.Posts[0]
		}
	}
	if err := p.SignIn(context.Background(), login, password); err != nil {
		return nil, fmt.Errorf("sign in %s: %w", login, err)
	}
	return p, nil
}

// at is the same person, with the same session, at another server.
func (p *person) at(base string) *person {
	client := *p.Client
	client.Site = base
	return &person{Client: &client, seat: p.seat}
}

// send makes a call. Its error means that no answer came.
func (p *person) send(q request) (reply, error) {
	switch body := q.body.(type) {
	case []byte:
		q.body = apiclient.Content{Type: "application/json", Data: body}
	case string:
		q.body = apiclient.Content{Type: "application/json", Data: []byte(body)}
	}
	r, err := p.Send(context.Background(), apiclient.Request{Method: q.method, Path: q.path, Body: q.body, Key: q.key, Header: q.header})
	return reply{r.Status, r.Header, r.Body}, err
}

// do makes a call that has to be answered, and checks what holds for every answer.
func (p *person) do(t *testing.T, q request) reply {
	t.Helper()
	r, err := p.send(q)
	require.NoError(t, err, "%s %s", q.method, q.path)
	if fault := r.fault(); fault != "" {
		t.Fatalf("%s %s %.2000s: %s", q.method, q.path, fmt.Sprint(q.body), fault)
	}
	return r
}

// get reads what must be there.
func (p *person) get(t *testing.T, path string, into any) {
	t.Helper()
	r := p.do(t, request{method: "GET", path: path})
	require.Equal(t, http.StatusOK, r.status, "%s: %s", path, r)
	r.read(t, into)
}

// post writes what must be taken.
func (p *person) post(t *testing.T, path string, body, into any) reply {
	t.Helper()
	r := p.do(t, request{method: "POST", path: path, body: body})
	require.Less(t, r.status, 300, "%s: %s", path, r)
	if into != nil {
		r.read(t, into)
	}
	return r
}

func (r reply) read(t *testing.T, into any) {
	t.Helper()
	require.NoError(t, json.Unmarshal(r.body, into), "%s", r)
}

func (r reply) String() string { return fmt.Sprintf("%d %.1000s", r.status, r.body) }

// refusal is the problem of an answer; a zero one when it is none.
func (r reply) refusal() apiclient.Problem {
	return apiclient.Response{Status: r.status, Body: r.body}.Refusal()
}

var stableCode = regexp.MustCompile(`^[a-z][a-z0-9_]*(\.[a-z0-9_]+)*$`)

// fault says what is wrong with an answer whatever was asked: 5xx, or a refusal that is not a problem in Chinese with a code.
func (r reply) fault() string {
	if r.status < 400 {
		return ""
	}
	p := r.refusal()
	switch {
	case r.status >= 500:
		return "a fault: " + r.String()
	case !strings.HasPrefix(r.header.Get("Content-Type"), "application/problem+json"):
		return "a refusal as " + r.header.Get("Content-Type") + ": " + r.String()
	case p.Status != r.status || p.Title == "" || !stableCode.MatchString(p.Code) || p.Type != "urn:gongzhi:"+p.Code:
		return "a refusal without status, title, type and code: " + r.String()
	case !chinese(p.Detail):
		return "a refusal without a Chinese sentence: " + r.String()
	}
	for _, e := range p.Errors {
		if !stableCode.MatchString(e.Code) || !chinese(e.Message) {
			return "a part of a refusal without code or Chinese message: " + r.String()
		}
	}
	return ""
}

func chinese(s string) bool {
	return strings.ContainsFunc(s, func(r rune) bool { return unicode.Is(unicode.Han, r) })
}

// says tells whether a refusal, or a part of it, has a code.
func (r reply) says(code string) bool { return r.refusal().HasCode(code) }

// upload is the request that uploads an attachment.
func upload(name string, content []byte) request {
	return request{method: "POST", path: "/attachments", body: apiclient.Multipart(nil, apiclient.File{Field: "file", Name: name, Content: content})}
}
