package authtests

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/record"
	"gongzhi/server/auth"
	"gongzhi/server/servertest"
)

// enterDemo returns a client that has entered as login without a password.
func enterDemo(t *testing.T, w *servertest.World, login string) *servertest.Client {
	t.Helper()
	c := w.Client()
	me := servertest.ReadOK[auth.Me](t, c.Do(http.MethodPost, "/demo/session", auth.DemoEntry{Login: login}))
	require.Equal(t, login, me.User.ID)
	require.True(t, me.Fictional)
	return c
}

// requireNoEntry requires that an entry without a password is refused, and leaves no session.
func requireNoEntry(t *testing.T, w *servertest.World, login string, status int, code string) {
	t.Helper()
	c := w.Client()
	servertest.RefusedWith(t, c.Do(http.MethodPost, "/demo/session", auth.DemoEntry{Login: login}), status, code)
	require.Equal(t, http.StatusUnauthorized, c.Do(http.MethodGet, "/session", nil).Code)
}

func TestAnEntryWithoutAPasswordIsRecordedAsSuch(t *testing.T) {
	t.Parallel()
	c := enterDemo(t, servertest.New(t), "clerk")

	signIns := servertest.ReadOK[[]record.AuditEntry](t, c.Do(http.MethodGet, "/me/sign-ins", nil))
	require.Len(t, signIns, 1)
	require.Equal(t, "演示免密登录", signIns[0].What)
}

func TestOnlyTheFictionalDistrictIsEnteredWithoutAPassword(t *testing.T) {
	t.Parallel()
	for name, become := range map[string]func(*auth.Service){
		"real":     func(s *auth.Service) { s.Demo = false },
		"training": func(s *auth.Service) { s.DemoPassword = "" },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := servertest.New(t)
			become(w.App.Auth)

			requireNoEntry(t, w, "clerk", 404, "not_found")
			clerk := w.As("clerk")
			require.False(t, servertest.ReadOK[auth.Me](t, clerk.Do(http.MethodGet, "/session", nil)).Fictional)
			next := clerk.Do(http.MethodGet, "/demo/cases/"+servertest.SampleNumber+"/next", nil)
			servertest.RefusedWith(t, next, 404, "not_found")
		})
	}
}

func TestAnEntryOpensOnlyWhatThePublishedPasswordOpens(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	change := auth.PasswordInput{Old: servertest.Password, New: "Xingwu-2027-tj"}
	require.Equal(t, http.StatusNoContent, w.As("clerk").Do(http.MethodPut, "/session/password", change).Code)
	w.Shuts("member")
	w.WithFactor(w.As("office"))

	for _, login := range []string{"clerk", "member", "nobody"} {
		requireNoEntry(t, w, login, 403, "demo.private")
	}
	requireNoEntry(t, w, "office", 401, "login.code")
}

func TestOnlyAVisitorIsNotAskedForThePasswordAgain(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	visitor := enterDemo(t, w, "admin")
	official := enterDemo(t, w, "admin")
	servertest.Login(official, "admin", servertest.Password)
	w.After(auth.ProofLifetime)

	servertest.RefusedWith(t, official.Do(http.MethodPut, "/session/rules", auth.SignInRules{}), 403, "proof.password")
	require.Equal(t, http.StatusOK, visitor.Do(http.MethodPut, "/session/rules", auth.SignInRules{}).Code)
}
