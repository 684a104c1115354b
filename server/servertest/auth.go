package servertest

import (
	"context"
	"crypto/hmac"
	"crypto/sha1"
	"encoding/base32"
	"encoding/binary"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/sso"
	"gongzhi/server/admin"
	"gongzhi/server/auth"
)

// After advances engine time.
func (w *World) After(d time.Duration) {
	defer w.Lock()()
	w.Now = w.Now.Add(d)
}

// Login sends a sign-in request.
func Login(c *Client, login, password string) *httptest.ResponseRecorder {
	c.T.Helper()
	return c.Keyed("", http.MethodPost, "/session", map[string]string{"login": login, "password": password})
}

// obliging is a fake identity provider. It accepts tokens of the form "subject,session,login", and lets logins that
// begin with "new" register. web/e2e/sso.spec.mjs has a real one.
type obliging struct{ now func() time.Time }

func (obliging) Begin(a sso.Attempt) (string, error) { return a.Back, nil }

func (obliging) LogoutURL(_, back string) (string, error) { return back, nil }

func (o obliging) Finish(ctx context.Context, _ sso.Attempt, _, code string) (sso.Identity, error) {
	who, err := o.Left(ctx, code)
	if who.Session != "stale" { // in that session the provider does not ask the person again
		who.Asked = o.now()
	}
	return who, err
}

func (obliging) Left(_ context.Context, token string) (sso.Identity, error) {
	p := strings.Split(token, ",")
	if len(p) != 3 {
		return sso.Identity{}, errors.New("not signed")
	}
	return sso.Identity{
		Issuer:  "city",
		Subject: p[0],
		Session: p[1],
		Login:   p[2],
		Name:    "示例-新",
		Welcome: strings.HasPrefix(p[2], "new"),
		Token:   token,
	}, nil
}

// Code returns the current TOTP code (RFC 6238) of a secret.
func (w *World) Code(secret string) string {
	key, err := base32.StdEncoding.WithPadding(base32.NoPadding).DecodeString(secret)
	require.NoError(w.T, err)
	defer w.Lock()()
	mac := hmac.New(sha1.New, key)
	mac.Write(binary.BigEndian.AppendUint64(nil, uint64(w.Now.Unix()/30)))
	sum := mac.Sum(nil)
	return fmt.Sprintf("%06d", binary.BigEndian.Uint32(sum[sum[len(sum)-1]&15:])&(1<<31-1)%1e6)
}

// WithFactor enrols the client's user in TOTP, and returns the secret and the recovery codes.
func (w *World) WithFactor(c *Client) (secret string, recoveries []string) {
	w.T.Helper()
	offer := Read[auth.FactorOffer](w.T, c.Do(http.MethodPost, "/me/factor", nil))
	return offer.Key, ReadOK[auth.Recoveries](w.T,
		c.Do(http.MethodPut, "/me/factor", map[string]string{"code": w.Code(offer.Key)})).Codes
}

// TakesOver has the administrator reset an account's password alone. Whoever then signs in sets the
// shared Password again.
func (w *World) TakesOver(login string) {
	w.T.Helper()
	const given = "Lingqi-2026-ab"
	r := w.As("admin").Do(http.MethodPut, "/users/"+login, map[string]string{"password": given})
	require.Equal(w.T, http.StatusOK, r.Code, r.Body.String())
	c := w.Client()
	require.Equal(w.T, http.StatusOK, Login(c, login, given).Code)
	r = c.Do(http.MethodPut, "/session/password", map[string]string{"old": given, "new": Password})
	require.Less(w.T, r.Code, 300, r.Body.String())
}

// Verifies has an officer confirm that accounts are in their holders' hands, and returns the response.
func (w *World) Verifies(officer string, logins ...string) *httptest.ResponseRecorder {
	w.T.Helper()
	c, body := w.As(officer), admin.AccountVerification{Reason: "电话核实"}
	for _, a := range Read[admin.AccountChecks](w.T, c.Do(http.MethodGet, "/account-checks", nil)).Accounts {
		for _, change := range a.Changes {
			if slices.Contains(logins, a.User) {
				body.Changes = append(body.Changes, change.ID)
			}
		}
	}
	return c.Do(http.MethodPost, "/account-checks", body)
}
