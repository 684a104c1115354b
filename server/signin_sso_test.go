package server

import (
	"context"
	"errors"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/record"
	"gongzhi/internal/sso"
)

// obliging vouches for «subject,session,login», and welcomes those whose login begins with "new". A real one is in web/e2e/sso.spec.mjs.
type obliging struct{}

func (obliging) Begin(a sso.Attempt) (string, error)  { return a.Back, nil }
func (obliging) Leave(_, back string) (string, error) { return back, nil }

func (o obliging) Finish(ctx context.Context, _ sso.Attempt, _, code string) (sso.Identity, error) {
	return o.Left(ctx, code)
}

func (obliging) Left(_ context.Context, token string) (sso.Identity, error) {
	p := strings.Split(token, ",")
	if len(p) != 3 {
		return sso.Identity{}, errors.New("not signed")
	}
	return sso.Identity{Issuer: "city", Subject: p[0], Session: p[1], Login: p[2], Name: "示例-新", Welcome: strings.HasPrefix(p[2], "new"), Token: token}, nil
}

func ssoSamples() map[string]sample {
	return map[string]sample{
		"offerSSO":  {path: "/sso"},
		"beginSSO":  {path: "/sso/attempts"},
		"finishSSO": {path: "/sso/session", body: `{"secret":"s","state":"s","grant":"1,a,clerk"}`},
		"leaveSSO":  {path: "/sso/session", by: "clerk"},
	}
}

func vouched(c *client, who, code string) *httptest.ResponseRecorder {
	return c.do(http.MethodPost, "/sso/session", SSOInput{Secret: "s", Grant: who, Code: code})
}

func TestSSOAccounts(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	c := w.client()
	require.Equal(t, "clerk", read[Me](t, vouched(c, "1,a,Clerk", "")).User.ID)
	require.Equal(t, "clerk", read[Me](t, vouched(c, "1,a,admin", "")).User.ID, "another name there is no other account here")
	refusedWith(t, vouched(c, "2,a,clerk", ""), 409, "sso.taken")
	refusedWith(t, vouched(c, "2,a,cler\u212a", ""), 403, "sso.login") // the Kelvin sign, whose lower case is k
	refusedWith(t, vouched(c, "2,a,nobody", ""), 403, "sso.no_account")
	refusedWith(t, vouched(c, "forged", ""), 401, "sso.failed")

	refusedWith(t, vouched(c, "3,a,newcomer", ""), 403, "login.no_post")
	require.Equal(t, 401, c.do(http.MethodGet, "/session", nil).Code)
	refusedWith(t, login(c, "newcomer", "x"), 401, "login.failed")
	require.Equal(t, 2, w.number("SELECT count(*) FROM deeds WHERE what = '绑定统一身份认证'"))

	w.shuts("clerk")
	refusedWith(t, vouched(c, "1,a,clerk", ""), 403, "sso.no_account")
	require.NoError(t, w.ChangeUser(t.Context(), "clerk", record.UserChange{Disabled: new(false)}))
	w.exec("UPDATE users SET password_given = TRUE")
	me := read[Me](t, vouched(c, "2,a,clerk", ""))
	require.Equal(t, []string{"clerk", ""}, []string{me.User.ID, me.First})
	require.Equal(t, firstPassword, read[Me](t, login(c, "clerk", testPassword)).First)

	refusedWith(t, vouched(newWorld(t, func(o *Options) { o.SSO = nil }).client(), "1,a,clerk", ""), 404, "not_found")
}

func TestSSOKeepsOurRules(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	secret, _ := w.withFactor(w.as("operator"))
	c := w.client()
	refusedWith(t, vouched(w.as("clerk"), "1,a,operator", w.code(secret)), 401, "sso.failed")
	refusedWith(t, vouched(c, "1,a,operator", ""), 401, "login.code")
	require.Equal(t, 401, c.do(http.MethodGet, "/session", nil).Code)
	refusedWith(t, vouched(c, "", "12345"), 401, "login.code_wrong")
	w.after(vouchedFor + time.Second)
	refusedWith(t, vouched(c, "", w.code(secret)), 401, "sso.failed")
	vouched(c, "1,a,operator", "")
	require.Equal(t, 200, vouched(c, "", w.code(secret)).Code)

	vouched(c, "2,a,admin", "")
	require.Equal(t, 200, c.do(http.MethodPut, "/session/rules", SignInRules{Again: true}).Code)
	w.after(provenFor)
	refusedWith(t, c.do(http.MethodPut, "/session/rules", SignInRules{}), 403, "proof.signin")
	refusedWith(t, vouched(c, "2,a,admin", ""), 401, "sso.failed") // the provider has not asked him again
}

func TestSSOSignOut(t *testing.T) {
	t.Parallel()
	for token, want := range map[string][]int{ // its answer; then two sessions of his, that of another, and his by password
		"1,a,": {200, 401, 200, 200, 200}, ",a,": {200, 401, 200, 200, 200}, "1,,": {200, 401, 401, 200, 200}, "forged": {400, 200, 200, 200, 200},
	} {
		w := newWorld(t)
		all := []*client{w.client(), w.client(), w.client(), w.as("clerk")}
		for i, who := range []string{"1,a,clerk", "1,b,clerk", "2,,office"} {
			vouched(all[i], who, "")
		}
		q, r := httptest.NewRequest(http.MethodPost, ssoLogoutPath, strings.NewReader("logout_token="+url.QueryEscape(token))), httptest.NewRecorder()
		q.Header.Set("Content-Type", "application/x-www-form-urlencoded")
		w.s.Handler().ServeHTTP(r, q)
		got := []int{r.Code}
		for _, c := range all {
			got = append(got, c.do(http.MethodGet, "/session", nil).Code)
		}
		require.Equal(t, want, got, token)
	}
}
