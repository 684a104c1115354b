package authtests

import (
	"net/http"
	"net/http/httptest"
	"net/url"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/record"
	"gongzhi/server/auth"
	"gongzhi/server/servertest"
	mock "gongzhi/test/workplacetest"
)

func withApp(t *testing.T, vendor string) (*servertest.World, *mock.Server) {
	w := servertest.New(t, servertest.WithWorkplace)
	members := []mock.Member{{Account: "Unbound"}, {Account: "Member", Closed: true}}
	for _, login := range []string{"Clerk", "Admin", "Operator"} {
		members = append(members, mock.Member{Account: login})
	}
	for _, login := range []string{"clerk", "admin", "operator", "member"} {
		require.NoError(t, w.ChangeContact(t.Context(), login, record.ContactChange{Workplace: &login}))
	}
	return w, w.Vendor(vendor, members...)
}

// attempt returns what a page sends after the app has given it a code.
func attempt(c *servertest.Client, code string) auth.SSOInput {
	way := servertest.Read[auth.WorkplaceWay](c.T, c.Do(http.MethodPost, "/workplace/attempts", nil))
	to, err := url.Parse(way.URL)
	require.NoError(c.T, err)
	return auth.SSOInput{Secret: way.Secret, State: to.Query().Get("state"), Grant: code}
}

func inApp(c *servertest.Client, code string) *httptest.ResponseRecorder {
	return c.Do(http.MethodPost, "/workplace/session", attempt(c, code))
}

func TestWorkplaceAccounts(t *testing.T) {
	t.Parallel()
	for vendor, stranger := range map[string]string{
		mock.WeCom:    "workplace.outsider",
		mock.DingTalk: "workplace.no_member",
	} {
		w, v := withApp(t, vendor)
		c := w.Client()
		for account, code := range map[string]string{
			mock.Outsider: stranger,
			mock.Linked:   stranger,
			"Member":      "workplace.no_member",
			"Unbound":     "workplace.no_account",
		} {
			servertest.RefusedWith(t, inApp(c, v.Code(account)), 403, code)
		}
		require.Equal(t, 401, c.Do(http.MethodGet, "/session", nil).Code)

		w.Exec("UPDATE users SET password_given = TRUE")
		code := v.Code("Clerk")
		me := servertest.Read[auth.Me](t, inApp(c, code))
		require.Equal(t, []string{"clerk", ""}, []string{me.User.ID, me.First})
		servertest.RefusedWith(t, inApp(w.Client(), code), 401, "workplace.failed")

		w.Shuts("clerk")
		servertest.RefusedWith(t, inApp(c, v.Code("Clerk")), 403, "workplace.disabled")
		v.With(func(s *mock.State) { s.Untrusted = true })
		servertest.RefusedWith(t, inApp(c, v.Code("Admin")), 409, "workplace.down")
		require.Contains(t, w.Log.String(), "60020")
		require.NotRegexp(t, "token-|"+mock.Secret, w.Log.String())
	}
	servertest.RefusedWith(t, servertest.New(t).Client().Do(http.MethodPost, "/workplace/attempts", nil), 409,
		"workplace.off")
}

func TestWorkplaceStateBelongsToOneBrowser(t *testing.T) {
	t.Parallel()
	w, v := withApp(t, mock.WeCom)
	c := w.Client()
	own, planted := attempt(c, v.Code("Clerk")), attempt(w.Client(), v.Code("Admin"))
	planted.Secret = own.Secret
	servertest.RefusedWith(t, c.Do(http.MethodPost, "/workplace/session", planted), 401, "workplace.failed")
	require.Equal(t, 200, c.Do(http.MethodPost, "/workplace/session", own).Code)
}

func TestWorkplaceKeepsOurRules(t *testing.T) {
	t.Parallel()
	w, v := withApp(t, mock.WeCom)
	secret, _ := w.WithFactor(w.As("operator"))
	c := w.Client()
	servertest.RefusedWith(t, inApp(c, v.Code("Operator")), 401, "login.code")
	require.Equal(t, 401, c.Do(http.MethodGet, "/session", nil).Code)
	w.After(ssoCodeTimeout / 2)
	require.Equal(t, 200,
		c.Do(http.MethodPost, "/workplace/session", auth.SSOInput{Secret: "-", Code: w.Code(secret)}).Code)
	require.Equal(t, 200, c.Do(http.MethodPost, "/me/factor/recoveries", nil).Code, "he has just given a code")

	require.Equal(t, 200, w.As("admin").Do(http.MethodPut, "/session/rules", auth.SignInRules{}).Code)
	require.Equal(t, 200, inApp(c, v.Code("Admin")).Code)
	servertest.RefusedWith(t, c.Do(http.MethodPut, "/session/rules", auth.SignInRules{}), 403, "proof.password")
	require.Less(t, c.Do(http.MethodPost, "/session/proof", auth.ProofInput{Password: servertest.Password}).Code, 300)
	require.Equal(t, 200, c.Do(http.MethodPut, "/session/rules", auth.SignInRules{}).Code)
}

func TestWorkplaceAttemptsAreLimited(t *testing.T) {
	t.Parallel()
	w, v := withApp(t, mock.WeCom)
	c := w.Client()
	servertest.RefusedWith(t, inApp(c, "forged"), 401, "workplace.failed")
	w.Exec("UPDATE login_attempts SET n = 1000")
	servertest.RefusedWith(t, inApp(c, v.Code("Clerk")), 429, "workplace.busy")
	w.After(ssoCodeTimeout / 2)
	require.Equal(t, 200, inApp(c, v.Code("Clerk")).Code)
}
