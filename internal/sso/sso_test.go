package sso

import (
	"crypto/ed25519"
	"encoding/json"
	"maps"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"
	"github.com/coreos/go-oidc/v3/oidc/oidctest"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/platform/outbound"
)

// TestWrongTokens has what no honest provider sends. A real one is met in web/e2e/sso.spec.mjs.
func TestWrongTokens(t *testing.T) {
	t.Parallel()
	public, key, _ := ed25519.GenerateKey(nil)
	_, other, _ := ed25519.GenerateKey(nil)
	keys := &oidctest.Server{
		Algorithms: []string{oidc.EdDSA},
		PublicKeys: []oidctest.PublicKey{{PublicKey: public, KeyID: "k", Algorithm: oidc.EdDSA}},
	}
	mux := http.NewServeMux()
	mux.Handle("/", keys)
	mux.HandleFunc("/token", func(w http.ResponseWriter, r *http.Request) { // the code is the token
		w.Header().Set("Content-Type", "application/json")
		_ = json.NewEncoder(w).Encode(claims{"access_token": "a", "id_token": r.FormValue("code")})
	})
	at := httptest.NewServer(mux)
	defer at.Close()
	keys.SetIssuer(at.URL)
	p, err := New(Config{Issuer: at.URL, ClientID: "us", LoginClaim: "uid", Create: "groups=a"}, outbound.Proxy{})
	require.NoError(t, err)
	a := Attempt{Secret: "s"}
	token := func(key ed25519.PrivateKey, change claims) string {
		c := claims{
			"iss":   at.URL,
			"aud":   "us",
			"sub":   "7",
			"uid":   "li",
			"nonce": a.derive("nonce"),
			"exp":   time.Now().Add(time.Hour).Unix(),
		}
		maps.Copy(c, change)
		maps.DeleteFunc(c, func(_ string, value any) bool { return value == nil })
		text, _ := json.Marshal(c)
		return oidctest.SignIDToken(key, "k", oidc.EdDSA, string(text))
	}
	for welcome, all := range map[bool][]any{true: {"a", []string{"b", "a"}}, false: {nil, "ab", []any{claims{}}}} {
		for _, groups := range all {
			who, err := p.Finish(t.Context(), a, a.derive("state"), token(key, claims{"groups": groups}))
			require.NoError(t, err)
			require.Equal(t, "7", who.Subject)
			require.Equal(t, "li", who.Login)
			require.Equal(t, welcome, who.Welcome)
		}
	}
	for _, wrong := range []claims{{"iss": "https://x"}, {"aud": "them"}, {"sub": ""}, {"nonce": "n"}, {"exp": 1}} {
		_, err = p.Finish(t.Context(), a, a.derive("state"), token(key, wrong))
		require.Error(t, err, wrong)
	}
	_, err = p.Finish(t.Context(), a, a.derive("state"), token(other, nil))
	require.ErrorContains(t, err, "signature")
	_, err = p.Finish(t.Context(), a, "another", token(key, nil))
	require.ErrorContains(t, err, "another attempt")
	_, err = p.Left(t.Context(), token(key, nil))
	require.Error(t, err, "a token for signing in signs nobody out")

	logout := func(key ed25519.PrivateKey, change claims) error {
		c := claims{
			"nonce":  nil,
			"exp":    nil,
			"iat":    time.Now().Unix(),
			"jti":    "j",
			"sid":    "s",
			"events": claims{logoutEvent: claims{}},
		}
		maps.Copy(c, change)
		_, err := p.Left(t.Context(), token(key, c))
		return err
	}
	early, late := time.Now().Add(-time.Hour).Unix(), time.Now().Add(time.Hour).Unix()
	for _, right := range []claims{nil, {"exp": late, "iat": early}, {"sub": ""}, {"sid": ""}} {
		require.NoError(t, logout(key, right), right)
	}
	for _, wrong := range []claims{
		{"iat": early},
		{"iat": late},
		{"iat": nil},
		{"exp": early},
		{"nonce": "n"},
		{"jti": ""},
		{"events": claims{}},
		{"sub": "", "sid": ""},
		{"iss": "https://x"},
		{"aud": "them"},
	} {
		require.Error(t, logout(key, wrong), wrong)
	}
	require.ErrorContains(t, logout(other, nil), "signature")

	for name, c := range map[string]Config{
		"ISSUER":    {Issuer: "http://sso.example.cn", ClientID: "us"},
		"CLIENT_ID": {Issuer: at.URL},
		"CREATE":    {Issuer: at.URL, ClientID: "us", Create: "no"},
	} {
		_, err = New(c, outbound.Proxy{})
		require.ErrorContains(t, err, name)
	}
}
