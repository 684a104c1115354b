package sim

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"slices"
	"strings"
	"time"

	"gongzhi/internal/apiclient"
	"gongzhi/test/sim/memengine"
)

// Client is a browser with its cookies. Paths are those of the API without its prefix; a path that begins with "//"
// is a page: "//gys".
type Client struct {
	W       *World
	name    string
	API     *apiclient.Client // sends the requests
	cookies cookieJar
	Token   string // the token of a service account
	signIn  func() // opens a session when there is none; nil: a stranger
}

// Response is what a request was answered.
type Response struct {
	apiclient.Response
	Problem apiclient.Problem // the body of a refusal
	W       *World
	Request string           // describes the request, for findings
	Repeat  func() *Response // sends the request again, with its idempotency key
}

// File is a file of a multipart request.
type File = apiclient.File

// transport hands requests to the world's program, without a network.
type transport struct {
	w       *World
	address string // the address of the client
}

// RoundTrip implements http.RoundTripper.
func (t transport) RoundTrip(sent *http.Request) (*http.Response, error) {
	r := sent.WithContext(memengine.AsOneCaller(sent.Context()))
	r.Host = "example.com"
	r.RemoteAddr = t.address
	r.RequestURI = r.URL.RequestURI()
	recorder := httptest.NewRecorder()
	t.w.Program.Handler.ServeHTTP(recorder, r)
	body := recorder.Body
	return &http.Response{
		StatusCode:    recorder.Code,
		Header:        recorder.Header(),
		Body:          io.NopCloser(body),
		ContentLength: int64(body.Len()),
	}, nil
}

// cookieJar keeps cookies by name. Unlike the standard jar it ignores their expiry, which would need the wall clock.
type cookieJar map[string]string

// SetCookies implements http.CookieJar.
func (j cookieJar) SetCookies(_ *url.URL, cookies []*http.Cookie) {
	for _, cookie := range cookies {
		j[cookie.Name] = cookie.Value
		if cookie.Value == "" {
			delete(j, cookie.Name)
		}
	}
}

// Cookies implements http.CookieJar.
func (j cookieJar) Cookies(*url.URL) []*http.Cookie {
	var cookies []*http.Cookie
	for name, value := range j {
		cookies = append(cookies, &http.Cookie{Name: name, Value: value})
	}
	return cookies
}

// Stranger is a client without an account, at an address of its own. name stands in the trace.
func (w *World) Stranger(name string) *Client {
	w.Requests++
	n := w.Requests
	cookies := cookieJar{}
	browser := &http.Client{
		Transport:     transport{w: w, address: fmt.Sprintf("127.%d.%d.%d:1", n>>16&255, n>>8&255, n&255)},
		Jar:           cookies,
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
	return &Client{W: w, name: name, API: &apiclient.Client{HTTP: browser}, cookies: cookies}
}

// Get reads.
func (c *Client) Get(path string) *Response { return c.Send(http.MethodGet, path, nil, "") }

// Post sends JSON.
func (c *Client) Post(path string, body any) *Response { return c.Do(http.MethodPost, path, body) }

// Do sends JSON with any method; body may be nil.
func (c *Client) Do(method, path string, body any) *Response {
	summary, _ := json.Marshal(body) // for the trace; apiclient reports a body that cannot be encoded
	return c.Send(method, path, body, string(summary))
}

// PostForm sends the form of a page.
func (c *Client) PostForm(path string, values url.Values) *Response {
	return c.Send(http.MethodPost, path, apiclient.Form(values), fmt.Sprint(values))
}

// Upload sends a multipart form.
func (c *Client) Upload(path string, fields map[string]string, files ...File) *Response {
	return c.Send(http.MethodPost, path, apiclient.Multipart(fields, files...), fmt.Sprint(fields))
}

// Attach uploads a small file and returns its id.
func (c *Client) Attach() string {
	var a struct{ ID string }
	c.Upload("/attachments", nil, File{
		Field:   "file",
		Name:    "材料.txt",
		Content: fmt.Appendf(nil, "材料 %d", c.W.Requests),
	}).Into(&a)
	return a.ID
}

// IsStranger reports whether the client has no account with which it could open a session.
func (c *Client) IsStranger() bool { return c.signIn == nil }

// signInPaths are the requests that open a session.
var signInPaths = []string{"/session", "/session/post"}

// unlogged are the writes that say nothing about a case.
var unlogged = append([]string{"/attachments"}, signInPaths...)

// Send makes one request. A write takes a second of the world's time, after which signals between cases are delivered.
func (c *Client) Send(method, path string, body any, summary string) *Response {
	if method != http.MethodGet {
		if c.W.BeforeWrite != nil {
			c.W.BeforeWrite(c, path, body)
		}
		c.tryAsLeader(method, path, body, summary)
		c.W.Requests++
	}
	key := fmt.Sprintf("sim-%020d-%08d", c.W.Seed, c.W.Requests)
	return c.sendWithKey(apiclient.Request{Method: method, Path: path, Key: key, Body: body}, summary)
}

func (c *Client) sendWithKey(q apiclient.Request, summary string) *Response {
	w := c.W
	if c.signIn != nil && len(c.cookies) == 0 && q.Path != "/session" {
		c.signIn()
	}
	c.API.Token = c.Token
	taped := w.Tape.begin(c, q)
	response, err := c.API.Send(context.Background(), q)
	if err != nil {
		w.Fatalf("sim.request", "", "%s %s: %v", q.Method, q.Path, err)
	}

	r := &Response{Response: response, Problem: response.Refusal(), W: w, Request: q.Method + " " + q.Path}
	w.Tape.finish(taped, r)
	r.Repeat = func() *Response { return c.sendWithKey(q, summary) }
	isSessionOld := r.Status == http.StatusUnauthorized || r.Says("proof.password")
	if isSessionOld && c.signIn != nil && !slices.Contains(signInPaths, q.Path) {
		c.signIn()
		return r.Repeat()
	}
	if r.Says("definition.rehearsing") { // a request waits for the rehearsal in real time, which a busy machine exceeds
		return r.Repeat()
	}

	if q.Method != http.MethodGet && !slices.Contains(unlogged, q.Path) {
		w.Logf("%s  %s %s → %s", c.name, r.Request, summary, r)
		if !w.racing {
			w.advance(w.Now().Add(time.Second))
		}
	}

	w.checkResponse(r)
	return r
}

// OK tells whether the request was accepted.
func (r *Response) OK() bool { return r.Status < 400 }

// Says tells whether a refusal, or one of its parts, has a code.
func (r *Response) Says(code string) bool { return r.Problem.HasCode(code) }

// Must ends the seed unless the request was accepted.
func (r *Response) Must() *Response {
	if !r.OK() {
		r.W.Fatalf("request.refused", "", "%s → %s", r.Request, r)
	}
	return r
}

// Into reads the JSON of a request that must have been accepted.
func (r *Response) Into(v any) {
	if err := json.Unmarshal(r.Must().Body, v); err != nil {
		r.W.Fatalf("sim.response", "", "%s: %v", r.Request, err)
	}
}

// String is the status, with the reasons of a refusal.
func (r *Response) String() string {
	s := strings.TrimSpace(fmt.Sprintf("%d %s %s", r.Status, r.Problem.Code, r.Problem.Detail))
	for _, e := range r.Problem.Errors {
		s += fmt.Sprintf(" [%s %s: %s]", e.Path, e.Code, e.Message)
	}
	return s
}
