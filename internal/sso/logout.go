package sso

import (
	"context"
	"errors"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"
)

const (
	logoutEvent = "http://schemas.openid.net/event/backchannel-logout"
	// logoutFresh is how far from now the iat of a logout token without exp may be. It allows for clocks that differ.
	logoutFresh = 5 * time.Minute
)

// Left verifies a logout token of OpenID Connect Back-Channel Logout (2.6), and returns the subject, the session or
// both that logged out. Unlike the standard and the library's VerifyLogout, it accepts a recent token without exp,
// because Glewlwyd and Hydra send none.
func (p *Provider) Left(ctx context.Context, raw string) (Identity, error) {
	at, err := p.discover()
	if err != nil {
		return Identity{}, err
	}

	token, err := at.Verifier(&oidc.Config{ClientID: p.ClientID, SkipExpiryCheck: true}).Verify(ctx, raw)
	if err != nil {
		return Identity{}, err
	}
	var said claims
	if err := token.Claims(&said); err != nil {
		return Identity{}, err
	}

	events, _ := said["events"].(map[string]any)
	_, hasNonce := said["nonce"]
	switch {
	case events[logoutEvent] == nil || hasNonce || said.stringClaim("jti") == "":
		return Identity{}, errors.New("not a logout token: it needs the logout event and jti, and no nonce")
	case token.Subject == "" && said.stringClaim("sid") == "":
		return Identity{}, errors.New("the logout token has neither sub nor sid")
	//gongzhi:wallclock the provider's token has real times
	case token.Expiry.IsZero() && time.Since(token.IssuedAt).Abs() > logoutFresh:
		return Identity{}, errors.New(
			"the logout token has no exp, and its iat is not within five minutes: compare the clocks",
		)
	case !token.Expiry.IsZero() && time.Now().After(token.Expiry): //gongzhi:wallclock as above
		return Identity{}, errors.New("the logout token has expired")
	}

	return Identity{Issuer: token.Issuer, Subject: token.Subject, Session: said.stringClaim("sid")}, nil
}
