package demo

import (
	"context"
	"fmt"
	"net/http"
	"net/url"

	"gongzhi/internal/apiclient"
	"gongzhi/internal/procedure"
	"gongzhi/internal/sampleform"
)

// SignIn returns a client that is signed in at the demo whose URL is base. Its cookies apply to the whole host.
func SignIn(ctx context.Context, base, login, password string) (*apiclient.Client, error) {
	c := apiclient.New(base)
	c.HTTP.Jar = hostWideJar{c.HTTP.Jar}
	return c, c.SignIn(ctx, login, password)
}

// givenPassword is the one with which the administrator creates an account during the demo.
const givenPassword = "Chu-shi-mi-ma-2026"

// replaceGivenPassword has the holder of a new account choose Password, so that no visitor is asked to change it.
func (p *player) replaceGivenPassword(login string) error {
	c, err := SignIn(p.ctx, p.base, login, givenPassword)
	if err != nil {
		return err
	}

	change := map[string]string{"old": givenPassword, "new": Password}
	return c.Do(p.ctx, http.MethodPut, "/session/password", change, nil)
}

// clientFor returns the client of an account, which signs in on first use.
func (p *player) clientFor(login string) (*apiclient.Client, error) {
	if c := p.clients[login]; c != nil {
		return c, nil
	}
	c, err := SignIn(p.ctx, p.base, login, Password)
	if err != nil {
		return nil, fmt.Errorf("登录 %s：%w", login, err)
	}
	p.clients[login] = c
	return c, nil
}

// send sends a request as an account, and decodes the response; into may be nil.
func (p *player) send(login, method, path string, body, into any) error {
	c, err := p.clientFor(login)
	if err != nil {
		return err
	}
	return c.Do(p.ctx, method, path, body, into)
}

func (p *player) get(login, path string, into any) error {
	return p.send(login, http.MethodGet, path, nil, into)
}

func (p *player) post(login, path string, body, into any) error {
	return p.send(login, http.MethodPost, path, body, into)
}

// file files a case as an account, and returns its number.
func (p *player) file(login string, kind procedure.Kind, form any) (string, error) {
	c, err := p.clientFor(login)
	if err != nil {
		return "", err
	}
	return c.File(p.ctx, kind, form)
}

// uploadSamplePDF uploads a sample PDF under a name as a user, and returns the attachment's id.
func (p *player) uploadSamplePDF(login, name string) (string, error) {
	c, err := p.clientFor(login)
	if err != nil {
		return "", err
	}
	id, err := c.Attach(p.ctx, name, []byte(sampleform.PDF))
	if err != nil {
		return "", fmt.Errorf("上传%s：%w", name, err)
	}
	return id, nil
}

// hostWideJar stores cookies for the whole host, so that a server with a base path can be addressed without it.
type hostWideJar struct{ http.CookieJar }

// SetCookies stores the cookies with the path "/".
func (j hostWideJar) SetCookies(u *url.URL, cookies []*http.Cookie) {
	for _, c := range cookies {
		c.Path = "/"
	}
	j.CookieJar.SetCookies(u, cookies)
}
