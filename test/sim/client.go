package sim

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"mime/multipart"
	"net/http"
	"net/http/httptest"
	"net/url"
	"slices"
	"strings"
	"time"

	"gongzhi/server/rest"
)

// Client is a browser with its cookies. Paths are those of the API without its prefix; a path that begins with "//" is a page: "//gys".
type Client struct {
	w       *World
	name    string
	address string
	cookies map[string]string
	token   string // of a service account
	signIn  func() // opens a session when there is none; nil: a stranger
}

// Response is what a request was answered.
type Response struct {
	Status  int
	Header  http.Header
	Body    []byte
	Problem rest.Problem // of a refusal
	w       *World
	request string
	repeat  func() *Response // sends the request again, with its idempotency key
}

// File is a file of a multipart request.
type File struct {
	Field, Name string
	Content     []byte
}

// Stranger is a client without an account, at an address of its own. name stands in the trace.
func (w *World) Stranger(name string) *Client {
	w.requests++
	n := w.requests
	return &Client{w: w, name: name, address: fmt.Sprintf("127.%d.%d.%d:1", n>>16&255, n>>8&255, n&255), cookies: map[string]string{}}
}

// Get reads.
func (c *Client) Get(path string) *Response { return c.send(http.MethodGet, path, "", nil, "") }

// Post sends JSON.
func (c *Client) Post(path string, body any) *Response { return c.Do(http.MethodPost, path, body) }

// Do sends JSON with any method; body may be nil.
func (c *Client) Do(method, path string, body any) *Response {
	var raw []byte
	if body != nil {
		var err error
		if raw, err = json.Marshal(body); err != nil {
			c.w.Fatalf("sim.request", "", "%s %s: %v", method, path, err)
		}
	}
	return c.send(method, path, "application/json", raw, string(raw))
}

// PostForm sends the form of a page.
func (c *Client) PostForm(path string, values url.Values) *Response {
	return c.send(http.MethodPost, path, "application/x-www-form-urlencoded", []byte(values.Encode()), fmt.Sprint(values))
}

// Upload sends a multipart form.
func (c *Client) Upload(path string, fields map[string]string, files ...File) *Response {
	var body bytes.Buffer // writing to it cannot fail
	form := multipart.NewWriter(&body)
	for _, name := range slices.Sorted(maps.Keys(fields)) {
		_ = form.WriteField(name, fields[name])
	}
	for _, f := range files {
		part, _ := form.CreateFormFile(f.Field, f.Name)
		_, _ = part.Write(f.Content)
	}
	_ = form.Close()
	return c.send(http.MethodPost, path, form.FormDataContentType(), body.Bytes(), fmt.Sprint(fields))
}

// Attach uploads a small file and returns its id.
func (c *Client) Attach() string {
	var a struct{ ID string }
	c.Upload("/attachments", nil, File{"file", "材料.txt", fmt.Appendf(nil, "材料 %d", c.w.requests)}).Into(&a)
	return a.ID
}

// unlogged are the writes that say nothing about a case.
var unlogged = []string{"/session", "/session/post", "/attachments"}

// send makes one request. A write takes a second of the world's time, after which signals between cases are delivered.
func (c *Client) send(method, path, contentType string, body []byte, summary string) *Response {
	if method != http.MethodGet {
		c.tryAsLeader(method, path, contentType, body, summary)
		c.w.requests++
	}
	return c.sendAs(fmt.Sprintf("sim-%020d-%08d", c.w.Seed, c.w.requests), method, path, contentType, body, summary)
}

func (c *Client) sendAs(key, method, path, contentType string, body []byte, summary string) *Response {
	w := c.w
	if c.signIn != nil && len(c.cookies) == 0 && path != "/session" {
		c.signIn()
	}
	target, page := strings.CutPrefix(path, "//")
	if target = "/" + target; !page {
		target = rest.Prefix + path
	}
	req := httptest.NewRequest(method, target, bytes.NewReader(body))
	req.RemoteAddr = c.address
	if method != http.MethodGet {
		req.Header.Set("Content-Type", contentType)
		req.Header.Set("Idempotency-Key", key)
	}
	if c.token != "" {
		req.Header.Set("Authorization", "Bearer "+c.token)
	}
	for name, value := range c.cookies {
		req.AddCookie(&http.Cookie{Name: name, Value: value})
	}
	recorder := httptest.NewRecorder()
	w.program.Handler.ServeHTTP(recorder, req)
	for _, cookie := range recorder.Result().Cookies() {
		if c.cookies[cookie.Name] = cookie.Value; cookie.Value == "" {
			delete(c.cookies, cookie.Name)
		}
	}
	r := &Response{Status: recorder.Code, Header: recorder.Header(), Body: recorder.Body.Bytes(), w: w, request: method + " " + path}
	r.repeat = func() *Response { return c.sendAs(key, method, path, contentType, body, summary) }
	if r.Status >= 400 {
		_ = json.Unmarshal(r.Body, &r.Problem) // a page refuses in HTML
	}
	if r.Status == http.StatusUnauthorized && c.signIn != nil && !slices.Contains(unlogged[:2], path) { // the session has ended
		c.signIn()
		return r.repeat()
	}
	if method != http.MethodGet && !slices.Contains(unlogged, path) {
		w.Logf("%s  %s %s → %s", c.name, r.request, summary, r)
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
func (r *Response) Says(code string) bool {
	return r.Problem.Code == code || slices.ContainsFunc(r.Problem.Errors, func(e rest.ProblemError) bool { return e.Code == code })
}

// Must ends the seed unless the request was accepted.
func (r *Response) Must() *Response {
	if !r.OK() {
		r.w.Fatalf("request.refused", "", "%s → %s", r.request, r)
	}
	return r
}

// Into reads the JSON of a request that must have been accepted.
func (r *Response) Into(v any) {
	if err := json.Unmarshal(r.Must().Body, v); err != nil {
		r.w.Fatalf("sim.response", "", "%s: %v", r.request, err)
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
