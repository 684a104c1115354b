package systemtest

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

	"gongzhi/internal/apiclient"
	"gongzhi/internal/app/demo"
	"gongzhi/internal/store/storetest"
	"gongzhi/server/servertest"
)

// Person is a client with assertions.
type Person struct {
	*apiclient.Client
	seat demo.Seat
}

// Reply is a response with assertions.
type Reply struct{ apiclient.Response }

// Stranger is somebody without a session.
func Stranger(base string) *Person {
	c := apiclient.New(base)
	c.HTTP.Timeout = time.Minute
	return &Person{Client: c}
}

// SignIn opens a session.
func SignIn(base, login, password string) (*Person, error) {
	p := Stranger(base)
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

// At is the same person, with the same session, at another server.
func (p *Person) At(base string) *Person {
	client := *p.Client
	client.Site = base
	return &Person{Client: &client, seat: p.seat}
}

// Send makes a call. A body of type []byte or string is sent as it is. Its error means that no answer came.
func (p *Person) Send(q apiclient.Request) (Reply, error) {
	switch body := q.Body.(type) {
	case []byte:
		q.Body = apiclient.Content{Type: "application/json", Data: body}
	case string:
		q.Body = apiclient.Content{Type: "application/json", Data: []byte(body)}
	}
	r, err := p.Client.Send(context.Background(), q)
	return Reply{r}, err
}

// Do makes a call that has to be answered, and checks what holds for every answer.
func (p *Person) Do(t *testing.T, q apiclient.Request) Reply {
	t.Helper()
	r, err := p.Send(q)
	require.NoError(t, err, "%s %s", q.Method, q.Path)
	if fault := r.Fault(); fault != "" {
		t.Fatalf("%s %s %.2000s: %s", q.Method, q.Path, fmt.Sprint(q.Body), fault)
	}
	return r
}

// Expect makes a call, and requires the status of its answer.
func (p *Person) Expect(t *testing.T, status int, q apiclient.Request) Reply {
	t.Helper()
	r := p.Do(t, q)
	require.Equal(t, status, r.Status, "%s %s: %s", q.Method, q.Path, r)
	return r
}

// Get reads what must be there.
func (p *Person) Get(t *testing.T, path string, into any) {
	t.Helper()
	p.Expect(t, http.StatusOK, apiclient.Request{Method: "GET", Path: path}).Read(t, into)
}

// Post writes what must be taken.
func (p *Person) Post(t *testing.T, path string, body, into any) Reply {
	t.Helper()
	r := p.Do(t, apiclient.Request{Method: "POST", Path: path, Body: body})
	require.Less(t, r.Status, 300, "%s: %s", path, r)
	if into != nil {
		r.Read(t, into)
	}
	return r
}

// Read decodes the body as JSON.
func (r Reply) Read(t *testing.T, into any) {
	t.Helper()
	require.NoError(t, json.Unmarshal(r.Body, into), "%s", r)
}

func (r Reply) String() string { return fmt.Sprintf("%d %.1000s", r.Status, r.Body) }

var stableCode = regexp.MustCompile(`^[a-z][a-z0-9_]*(\.[a-z0-9_]+)*$`)

// Fault says what is wrong with an answer whatever was asked: 5xx, or a refusal that is not a problem in
// Chinese with a code.
func (r Reply) Fault() string {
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

// Says tells whether a refusal, or a part of it, has a code.
func (r Reply) Says(code string) bool { return r.Refusal().HasCode(code) }

// Upload is the request that uploads an attachment.
func Upload(name string, content []byte) apiclient.Request {
	return apiclient.Request{
		Method: "POST",
		Path:   "/attachments",
		Body:   apiclient.Multipart(nil, apiclient.File{Field: "file", Name: name, Content: content}),
	}
}

// Together sends requests at the same moment and returns their answers in order.
func Together(t *testing.T, calls ...func() (Reply, error)) []Reply {
	t.Helper()
	replies := make([]Reply, len(calls))
	storetest.RunConcurrently(t, len(calls), func(i int) (err error) {
		replies[i], err = calls[i]()
		return err
	})
	for _, r := range replies {
		require.Empty(t, r.Fault())
	}
	return replies
}
