package authtests

import (
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/access"
	"gongzhi/internal/record"
	"gongzhi/server/auth"
	"gongzhi/server/servertest"
)

func vouched(c *servertest.Client, who, code string) *httptest.ResponseRecorder {
	return c.Do(http.MethodPost, "/sso/session", auth.SSOInput{Secret: "s", Grant: who, Code: code})
}

func TestSSOAccounts(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	c := w.Client()
	require.Equal(t, "clerk", servertest.Read[auth.Me](t, vouched(c, "1,a,Clerk", "")).User.ID)
	require.Equal(t, "clerk", servertest.Read[auth.Me](t, vouched(c, "1,a,admin", "")).User.ID,
		"another name there is no other account here")
	servertest.RefusedWith(t, vouched(c, "2,a,clerk", ""), 409, "sso.taken")
	// the Kelvin sign, whose lower case is k
	servertest.RefusedWith(t, vouched(c, "2,a,cler\u212a", ""), 403, "sso.login")
	servertest.RefusedWith(t, vouched(c, "2,a,nobody", ""), 403, "sso.no_account")
	servertest.RefusedWith(t, vouched(c, "forged", ""), 401, "sso.failed")

	servertest.RefusedWith(t, vouched(c, "3,a,newcomer", ""), 403, "login.no_post")
	require.Equal(t, 401, c.Do(http.MethodGet, "/session", nil).Code)
	servertest.RefusedWith(t, servertest.Login(c, "newcomer", "x"), 401, "login.failed")
	require.Equal(t, 2, w.Number("SELECT count(*) FROM deeds WHERE what = '绑定统一身份认证'"))

	w.Shuts("clerk")
	servertest.RefusedWith(t, vouched(c, "1,a,clerk", ""), 403, "sso.no_account")
	require.NoError(t, w.ChangeUser(t.Context(), "clerk", record.UserChange{Disabled: new(false)}))
	w.Exec("UPDATE users SET password_given = TRUE")
	me := servertest.Read[auth.Me](t, vouched(c, "2,a,clerk", ""))
	require.Equal(t, []string{"clerk", ""}, []string{me.User.ID, me.First})
	require.Equal(t, access.FirstPassword,
		servertest.Read[auth.Me](t, servertest.Login(c, "clerk", servertest.Password)).First)

	servertest.RefusedWith(t,
		vouched(servertest.New(t, func(o *servertest.Config) { o.SSO = nil }).Client(), "1,a,clerk", ""),
		404,
		"not_found",
	)
}

func TestSSOKeepsOurRules(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	secret, _ := w.WithFactor(w.As("operator"))
	c := w.Client()
	servertest.RefusedWith(t, vouched(w.As("clerk"), "1,a,operator", w.Code(secret)), 401, "sso.failed")
	servertest.RefusedWith(t, vouched(c, "1,a,operator", ""), 401, "login.code")
	require.Equal(t, 401, c.Do(http.MethodGet, "/session", nil).Code)
	servertest.RefusedWith(t, vouched(c, "", "12345"), 401, "login.code_wrong")
	w.After(ssoCodeTimeout + time.Second)
	servertest.RefusedWith(t, vouched(c, "", w.Code(secret)), 401, "sso.failed")
	vouched(c, "1,a,operator", "")
	require.Equal(t, 200, vouched(c, "", w.Code(secret)).Code)

	vouched(c, "2,a,admin", "")
	require.Equal(t, 200, c.Do(http.MethodPut, "/session/rules", auth.SignInRules{}).Code)
	w.After(auth.ProofLifetime)
	servertest.RefusedWith(t, c.Do(http.MethodPut, "/session/rules", auth.SignInRules{}), 403, "proof.signin")

	servertest.Expect(t, 200, vouched(c, "2,stale,admin", "")) // the provider has not asked him again
	servertest.RefusedWith(t, c.Do(http.MethodPut, "/session/rules", auth.SignInRules{}), 403, "proof.signin")
	servertest.Expect(t, 200, vouched(c, "2,a,admin", ""))
	servertest.Expect(t, 200, c.Do(http.MethodPut, "/session/rules", auth.SignInRules{}))
}

func TestSSOSignOut(t *testing.T) {
	t.Parallel()
	// its answer; then two sessions of his, that of another, and his by password
	for token, want := range map[string][]int{
		"1,a,":   {200, 401, 200, 200, 200},
		",a,":    {200, 401, 200, 200, 200},
		"1,,":    {200, 401, 401, 200, 200},
		"forged": {400, 200, 200, 200, 200},
	} {
		w := servertest.New(t)
		all := []*servertest.Client{w.Client(), w.Client(), w.Client(), w.As("clerk")}
		for i, who := range []string{"1,a,clerk", "1,b,clerk", "2,,office"} {
			vouched(all[i], who, "")
		}
		q := httptest.NewRequest(http.MethodPost, "/sso/logout",
			strings.NewReader("logout_token="+url.QueryEscape(token)))
		r := httptest.NewRecorder()
		q.Header.Set("Content-Type", "application/x-www-form-urlencoded")
		w.App.Server.Handler().ServeHTTP(r, q)
		got := []int{r.Code}
		for _, c := range all {
			got = append(got, c.Do(http.MethodGet, "/session", nil).Code)
		}
		require.Equal(t, want, got, token)
	}
}
