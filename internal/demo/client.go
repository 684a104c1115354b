package demo

import (
	"context"
	"net/http"
	"net/url"

	"gongzhi/internal/apiclient"
)

// SignIn opens a session at a running demo.
func SignIn(ctx context.Context, base, login, password string) (*apiclient.Client, error) {
	c := apiclient.New(base)
	c.HTTP.Jar = wholeHost{c.HTTP.Jar}
	return c, c.SignIn(ctx, login, password)
}

// wholeHost keeps cookies for the whole host, so that a server with a base path can be addressed without it.
type wholeHost struct{ http.CookieJar }

// SetCookies implements http.CookieJar.
func (j wholeHost) SetCookies(u *url.URL, cookies []*http.Cookie) {
	for _, c := range cookies {
		c.Path = "/"
	}
	j.CookieJar.SetCookies(u, cookies)
}
