// Package apiclient calls the API as the console does. The demo, the simulator, the system tests and the
// benchmarks use it.
package apiclient

import (
	"bytes"
	"context"
	"crypto/rand"
	"net/http"
	"net/http/cookiejar"
	"strings"
	"time"
)

// NoKey as the key of a request leaves out the header Idempotency-Key.
const NoKey = "-"

// Client is one user of the API, with or without a session.
type Client struct {
	Site  string       // URL of the site, with its base path if it has one
	HTTP  *http.Client // its cookie jar holds the session
	Token string       // the token of a service account, or empty

	// Login and Name are set by SignIn.
	Login, Name string
	password    string
}

// Request is one call.
type Request struct {
	Method string
	Path   string // below /api/v1; with two leading slashes it is a page of the site, such as "//gys"
	Body   any    // nil, a Content, or a value to encode as JSON
	Key    string // idempotency key of a write; if it is empty, a random one is sent
	Header map[string]string
}

// New returns a client without a session.
func New(site string) *Client {
	jar, _ := cookiejar.New(nil) // cannot fail without options
	return &Client{Site: strings.TrimRight(site, "/"), HTTP: &http.Client{Jar: jar, Timeout: 30 * time.Second}}
}

// SignIn opens a session.
func (c *Client) SignIn(ctx context.Context, login, password string) error {
	var session struct{ User struct{ Name string } }
	if err := c.Post(ctx, "/session", map[string]string{"login": login, "password": password}, &session); err != nil {
		return err
	}
	c.Login, c.Name = login, session.User.Name
	c.password = password
	return nil
}

// Get reads JSON. See Do.
func (c *Client) Get(ctx context.Context, path string, into any) error {
	return c.Do(ctx, http.MethodGet, path, nil, into)
}

// Post sends a body and reads JSON. See Do.
func (c *Client) Post(ctx context.Context, path string, body, into any) error {
	return c.Do(ctx, http.MethodPost, path, body, into)
}

// Do sends a request and decodes the response; into may be nil. A status of 400 or above is returned as a *Problem.
func (c *Client) Do(ctx context.Context, method, path string, body, into any) error {
	r, err := c.Send(ctx, Request{Method: method, Path: path, Body: body})
	if err != nil {
		return err
	}
	return r.Decode(into)
}

// Download reads a file. A status of 400 or above is returned as a *Problem.
func (c *Client) Download(ctx context.Context, path string) ([]byte, error) {
	r, err := c.Send(ctx, Request{Method: http.MethodGet, Path: path})
	if err != nil {
		return nil, err
	}
	return r.Body, r.Err()
}

// Send sends a request and reads the whole response, whatever its status. An error means that no complete
// response arrived. If the server asks for the password again, Send gives it and repeats the request, as a person does.
func (c *Client) Send(ctx context.Context, q Request) (Response, error) {
	r, err := c.sendOnce(ctx, q)
	if err != nil || c.password == "" || r.Refusal().Code != "proof.password" {
		return r, err
	}

	if err := c.Post(ctx, "/session/proof", map[string]string{"password": c.password}, nil); err != nil {
		return r, err
	}
	return c.sendOnce(ctx, q)
}

func (c *Client) sendOnce(ctx context.Context, q Request) (Response, error) {
	request, err := c.newRequest(ctx, q)
	if err != nil {
		return Response{}, err
	}
	response, err := c.HTTP.Do(request)
	if err != nil {
		return Response{}, err
	}
	defer response.Body.Close()
	expected := min(max(response.ContentLength, 0), 1<<20)
	body := bytes.NewBuffer(make([]byte, 0, expected+bytes.MinRead))
	_, err = body.ReadFrom(response.Body)
	return Response{Status: response.StatusCode, Header: response.Header, Body: body.Bytes()}, err
}

// Stream sends a request whose response is endless or large. It has no time limit, and the caller closes the body.
func (c *Client) Stream(ctx context.Context, q Request) (*http.Response, error) {
	request, err := c.newRequest(ctx, q)
	if err != nil {
		return nil, err
	}
	unlimited := *c.HTTP
	unlimited.Timeout = 0
	return unlimited.Do(request)
}

func (c *Client) newRequest(ctx context.Context, q Request) (*http.Request, error) {
	content, err := encodeBody(q.Body)
	if err != nil {
		return nil, err
	}

	address := c.Site + "/api/v1" + q.Path
	if strings.HasPrefix(q.Path, "//") {
		address = c.Site + q.Path[1:]
	}
	r, err := http.NewRequestWithContext(ctx, q.Method, address, bytes.NewReader(content.Data))
	if err != nil {
		return nil, err
	}

	if content.Type != "" {
		r.Header.Set("Content-Type", content.Type)
	}

	if q.Method != http.MethodGet && q.Key != NoKey {
		if q.Key == "" {
			q.Key = rand.Text()
		}
		r.Header.Set("Idempotency-Key", q.Key)
	}

	if c.Token != "" {
		r.Header.Set("Authorization", "Bearer "+c.Token)
	}
	for name, value := range q.Header {
		r.Header.Set(name, value)
	}

	return r, nil
}
