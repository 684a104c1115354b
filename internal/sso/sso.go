// Package sso is the OpenID Connect client for a city's identity provider (统一身份认证): the authorisation code flow
// with PKCE, and logout in both directions. It authenticates only; permissions do not come from the provider.
package sso

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"
	"golang.org/x/oauth2"
	"golang.org/x/sync/singleflight"

	"gongzhi/internal/platform/outbound"
)

// Config is the client's registration with the provider.
type Config struct {
	Issuer           string
	ClientID, Secret string
	Scopes           string // beside openid, with spaces between them
	LoginClaim       string // the one whose value is the name of the account
	Create           string // for whom a missing account is made: "yes" or claim=value; empty: for nobody
}

// Provider is an OpenID Connect provider. Discovery runs at each sign-in and never at startup, so the program works
// while the provider is down.
type Provider struct {
	Config
	client    *http.Client
	discovery singleflight.Group
}

// ErrDown is the cause when discovery fails.
var ErrDown = errors.New("the identity provider does not answer")

// New validates the configuration and returns a Provider.
func New(c Config, proxy outbound.Proxy) (*Provider, error) {
	u, err := url.Parse(c.Issuer)
	claim, value, _ := strings.Cut(c.Create, "=")
	switch {
	case err != nil || !isSecureURL(u):
		return nil, errors.New("GONGZHI_OIDC_ISSUER 应写作 https://sso.example.cn")
	case c.ClientID == "":
		return nil, errors.New("没有设置 GONGZHI_OIDC_CLIENT_ID")
	case c.Create != "" && c.Create != "yes" && (claim == "" || value == ""):
		return nil, errors.New("GONGZHI_OIDC_CREATE 只能是 yes，或者写作 groups=gongzhi")
	}
	return &Provider{Config: c, client: &http.Client{Timeout: 5 * time.Second, Transport: proxy.Transport()}}, nil
}

// isSecureURL reports whether a URL is https, or http on the loopback address.
func isSecureURL(u *url.URL) bool {
	return (u.Scheme == "https" && u.Host != "") ||
		(u.Scheme == "http" && (u.Hostname() == "localhost" || net.ParseIP(u.Hostname()).IsLoopback()))
}

// discover fetches the provider's OpenID configuration. Its error wraps ErrDown.
func (p *Provider) discover() (*oidc.Provider, error) {
	// shared by concurrent callers, so it uses no caller's context
	found, err, _ := p.discovery.Do("", func() (any, error) {
		return oidc.NewProvider(oidc.ClientContext(context.Background(), p.client), p.Issuer)
	})
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrDown, err)
	}
	return found.(*oidc.Provider), nil
}

// Attempt is one sign-in. Its secret is kept in the browser tab and no server keeps state, so any server can finish
// it.
type Attempt struct {
	Secret string // random; state, nonce and verifier come from it
	Back   string // where the provider sends the browser
	Fresh  bool   // the provider must authenticate the user again, even within its session
}

// derive returns the attempt's state, nonce or PKCE verifier: a hash of purpose and the attempt's secret.
func (a Attempt) derive(purpose string) string {
	sum := sha256.Sum256([]byte(purpose + " " + a.Secret))
	return base64.RawURLEncoding.EncodeToString(sum[:])
}

func (p *Provider) oauthConfig(at *oidc.Provider, a Attempt) *oauth2.Config {
	return &oauth2.Config{
		ClientID:     p.ClientID,
		ClientSecret: p.Secret,
		Endpoint:     at.Endpoint(),
		RedirectURL:  a.Back,
		Scopes:       append([]string{oidc.ScopeOpenID}, strings.Fields(p.Scopes)...),
	}
}

// Begin returns the provider's authorisation URL, to which the browser goes to start the sign-in a. It
// fails if discovery does.
func (p *Provider) Begin(a Attempt) (string, error) {
	at, err := p.discover()
	if err != nil {
		return "", err
	}
	options := []oauth2.AuthCodeOption{oidc.Nonce(a.derive("nonce")), oauth2.S256ChallengeOption(a.derive("verifier"))}
	if a.Fresh { // with max_age the token must have auth_time (OpenID Connect Core, 3.1.2.1)
		options = append(options, oauth2.SetAuthURLParam("max_age", "60"))
	}
	return p.oauthConfig(at, a).AuthCodeURL(a.derive("state"), options...), nil
}

// Identity is a user whom the provider has authenticated.
type Identity struct {
	Issuer, Subject string
	Session         string // the provider's session id, if it sends one
	Login, Name     string
	Welcome         bool      // an account is created if the user has none
	Asked           time.Time // when the user last authenticated with the provider
	Token           string    // the ID token, which is sent back at logout
}

// Finish checks the state, exchanges the authorisation code, verifies the ID token, and returns the user
// with any user info.
func (p *Provider) Finish(ctx context.Context, a Attempt, state, code string) (Identity, error) {
	if state != a.derive("state") {
		return Identity{}, errors.New("the answer is for another attempt")
	}

	at, err := p.discover()
	if err != nil {
		return Identity{}, err
	}
	ctx = oidc.ClientContext(ctx, p.client)
	granted, err := p.oauthConfig(at, a).Exchange(ctx, code, oauth2.VerifierOption(a.derive("verifier")))
	if err != nil {
		return Identity{}, err
	}

	raw, _ := granted.Extra("id_token").(string)
	token, err := at.Verifier(&oidc.Config{ClientID: p.ClientID}).Verify(ctx, raw)
	if err != nil {
		return Identity{}, err
	}
	if token.Nonce != a.derive("nonce") || token.Subject == "" {
		return Identity{}, errors.New("the token is for another attempt, or of nobody")
	}

	said := claims{}
	if at.UserInfoEndpoint() != "" { // where the standard has names and groups
		info, err := at.UserInfo(ctx, oauth2.StaticTokenSource(granted))
		if err != nil {
			return Identity{}, err
		}
		if info.Subject != token.Subject {
			return Identity{}, errors.New("the user info is of somebody else")
		}
		if err := info.Claims(&said); err != nil {
			return Identity{}, err
		}
	}

	err = token.Claims(&said)
	asked, _ := said["auth_time"].(float64)
	return Identity{
		Issuer:  token.Issuer,
		Subject: token.Subject,
		Session: said.stringClaim("sid"),
		Token:   raw,
		Asked:   time.Unix(int64(asked), 0),
		Login:   said.stringClaim(p.LoginClaim),
		Name:    cmp.Or(said.stringClaim("name"), said.stringClaim(p.LoginClaim)),
		Welcome: said.satisfy(p.Create),
	}, err
}

type claims map[string]any

func (c claims) stringClaim(name string) string { s, _ := c[name].(string); return s }

// satisfy reports whether c meets a rule of Config.Create: "yes" always, "" never, and claim=value if the claim is
// or lists the value.
func (c claims) satisfy(rule string) bool {
	name, value, _ := strings.Cut(rule, "=")
	list, _ := c[name].([]any)
	return rule == "yes" || (value != "" && (c.stringClaim(name) == value || slices.Contains(list, any(value))))
}

// LogoutURL returns the URL that ends the session of an ID token and redirects to back; "" if the provider
// has no secure one.
func (p *Provider) LogoutURL(token, back string) (string, error) {
	at, err := p.discover()
	if err != nil {
		return "", err
	}

	var said claims
	if err := at.Claims(&said); err != nil {
		return "", err
	}
	u, err := url.Parse(said.stringClaim("end_session_endpoint"))
	if err != nil || !isSecureURL(u) {
		return "", err
	}

	q := u.Query()
	q.Set("client_id", p.ClientID)
	q.Set("id_token_hint", token)
	q.Set("post_logout_redirect_uri", back)
	u.RawQuery = q.Encode()
	return u.String(), nil
}
