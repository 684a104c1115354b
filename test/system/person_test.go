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

	"github.com/stretchr/testify/require"

	"gongzhi/app/demo"
	"gongzhi/internal/apiclient"
	"gongzhi/server/servertest"
)

// person is a client with assertions.
type person struct {
	*apiclient.Client
	seat demo.Seat
}

// request is one call. A body of type []byte or string is sent as it is.
type request = apiclient.Request

// reply is a response with assertions.
type reply struct{ apiclient.Response }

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
	switch body := q.Body.(type) {
	case []byte:
		q.Body = apiclient.Content{Type: "application/json", Data: body}
	case string:
		q.Body = apiclient.Content{Type: "application/json", Data: []byte(body)}
	}
	r, err := p.Send(context.Background(), q)
	return reply{r}, err
}

// do makes a call that has to be answered, and checks what holds for every answer.
func (p *person) do(t *testing.T, q request) reply {
	t.Helper()
	r, err := p.send(q)
	require.NoError(t, err, "%s %s", q.Method, q.Path)
	if fault := r.fault(); fault != "" {
		t.Fatalf("%s %s %.2000s: %s", q.Method, q.Path, fmt.Sprint(q.Body), fault)
	}
	return r
}

// expect makes a call, and requires the status of its answer.
func (p *person) expect(t *testing.T, status int, q request) reply {
	t.Helper()
	r := p.do(t, q)
	require.Equal(t, status, r.Status, "%s %s: %s", q.Method, q.Path, r)
	return r
}

// get reads what must be there.
func (p *person) get(t *testing.T, path string, into any) {
	t.Helper()
	p.expect(t, http.StatusOK, request{Method: "GET", Path: path}).read(t, into)
}

// post writes what must be taken.
func (p *person) post(t *testing.T, path string, body, into any) reply {
	t.Helper()
	r := p.do(t, request{Method: "POST", Path: path, Body: body})
	require.Less(t, r.Status, 300, "%s: %s", path, r)
	if into != nil {
		r.read(t, into)
	}
	return r
}

func (r reply) read(t *testing.T, into any) {
	t.Helper()
	require.NoError(t, json.Unmarshal(r.Body, into), "%s", r)
}

func (r reply) String() string { return fmt.Sprintf("%d %.1000s", r.Status, r.Body) }

var stableCode = regexp.MustCompile(`^[a-z][a-z0-9_]*(\.[a-z0-9_]+)*$`)

// fault says what is wrong with an answer whatever was asked: 5xx, or a refusal that is not a problem in
// Chinese with a code.
func (r reply) fault() string {
	if r.Status < 400 {
		return ""
	}

	p := r.Refusal()
	switch {
	case r.Status >= 500:
		return "a fault: " + r.String()
	case !strings.HasPrefix(r.Header.Get("Content-Type"), "application/problem+json"):
		return "a refusal as " + r.Header.Get("Content-Type") + ": " + r.String()
	case p.Status != r.Status || p.Title == "" || !stableCode.MatchString(p.Code) || p.Type != "urn:gongzhi:"+p.Code:
		return "a refusal without status, title, type and code: " + r.String()
	case !servertest.Chinese(p.Detail):
		return "a refusal without a Chinese sentence: " + r.String()
	}

	for _, e := range p.Errors {
		if !stableCode.MatchString(e.Code) || !servertest.Chinese(e.Message) {
			return "a part of a refusal without code or Chinese message: " + r.String()
		}
	}

	return ""
}

// says tells whether a refusal, or a part of it, has a code.
func (r reply) says(code string) bool { return r.Refusal().HasCode(code) }

// upload is the request that uploads an attachment.
func upload(name string, content []byte) request {
	return request{
		Method: "POST",
		Path:   "/attachments",
		Body:   apiclient.Multipart(nil, apiclient.File{Field: "file", Name: name, Content: content}),
	}
}
