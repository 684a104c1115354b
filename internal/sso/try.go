package sso

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"

	"github.com/coreos/go-oidc/v3/oidc"
	"golang.org/x/oauth2"
)

// ErrClient means that the provider refuses the client's id or secret.
var ErrClient = errors.New("the identity provider does not know the client")

// Try tests the configuration without a user: discovery, signing keys, and the exchange of a made-up code. It
// returns ErrClient if the provider answers invalid_client or the like; a client that it knows gets
// invalid_grant (RFC 6749, 5.2).
func (p *Provider) Try(ctx context.Context) error {
	at, err := p.discover()
	if err != nil {
		return err
	}
	if err := p.checkSigningKeys(ctx, at); err != nil {
		return fmt.Errorf("jwks_uri: %w", err)
	}

	a := Attempt{Secret: rand.Text()}
	// a provider may take only one
	for _, style := range []oauth2.AuthStyle{oauth2.AuthStyleInHeader, oauth2.AuthStyleInParams} {
		flow := p.oauthConfig(at, a)
		flow.Endpoint.AuthStyle = style
		_, err := flow.Exchange(oidc.ClientContext(ctx, p.client), a.derive("code"),
			oauth2.VerifierOption(a.derive("verifier")))
		var answer *oauth2.RetrieveError
		switch {
		case !errors.As(err, &answer), answer.Response.StatusCode == http.StatusNotFound,
			answer.Response.StatusCode >= http.StatusInternalServerError:
			return err
		case answer.ErrorCode != "invalid_client" && answer.ErrorCode != "unauthorized_client" &&
			answer.Response.StatusCode != http.StatusUnauthorized:
			return nil
		}
	}

	return ErrClient
}

// checkSigningKeys returns an error unless the provider's jwks_uri serves at least one key.
func (p *Provider) checkSigningKeys(ctx context.Context, at *oidc.Provider) error {
	var said claims
	if err := at.Claims(&said); err != nil {
		return err
	}

	request, err := http.NewRequestWithContext(ctx, http.MethodGet, said.stringClaim("jwks_uri"), nil)
	if err != nil {
		return err
	}
	answer, err := p.client.Do(request)
	if err != nil {
		return err
	}
	defer answer.Body.Close()

	var set struct{ Keys []json.RawMessage }
	if json.NewDecoder(io.LimitReader(answer.Body, 1<<20)).Decode(&set) != nil || len(set.Keys) == 0 {
		return fmt.Errorf("no keys in the answer (%s)", answer.Status)
	}
	return nil
}
