package authtests

import (
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/record"
	"gongzhi/server/admin"
	"gongzhi/server/auth"
	"gongzhi/server/opsapi"
	"gongzhi/server/servertest"
)

func bind(w *servertest.World, user, login string) *httptest.ResponseRecorder {
	return w.As("admin").Do(http.MethodPut, "/users/"+user+"/identity", admin.IdentityBinding{Login: login})
}

func TestTheAdministratorBindsALogin(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	c, former := w.Client(), w.As("clerk")
	servertest.RefusedWith(t, vouched(c, "1,a,office@example.cn", ""), 403, "sso.login")
	servertest.RefusedWith(t, bind(w, "clerk", " "), 409, "identity.none")
	servertest.RefusedWith(t, bind(w, "clerk", "a\u200db"), 422, "identity.login")
	require.False(t, servertest.Read[admin.Person](t, bind(w, "clerk", " Office＠example.cn　")).Waits)
	require.Equal(t, 401, former.Do(http.MethodGet, "/session", nil).Code)
	servertest.RefusedWith(t, bind(w, "street2", "office@example.cn"), 409, "identity.taken")
	servertest.RefusedWith(t, vouched(c, "2,a,clerk", ""), 409, "sso.taken")

	w.After((record.ControlDays + 1) * 24 * time.Hour)
	require.Equal(t, "clerk", servertest.Read[auth.Me](t, vouched(c, "1,a,OFFICE@example.cn", "")).User.ID)
	controls, err := w.OpenControls(t.Context(), w.Now)
	require.NoError(t, err)
	require.Len(t, controls, 1, "its period runs from the first sign-in")
	require.Equal(t, 200, servertest.Login(w.Client(), "clerk", servertest.Password).Code)
	servertest.RefusedWith(t, vouched(c, "3,a,office@example.cn", ""), 409, "sso.taken")
	require.Equal(t, admin.UserIdentity{On: true, Login: "office@example.cn", SignedIn: true},
		servertest.Read[admin.UserIdentity](t, w.As("admin").Do(http.MethodGet, "/users/clerk/identity", nil)))

	require.Equal(t, 200, bind(w, "clerk", "").Code)
	servertest.RefusedWith(t, vouched(c, "1,a,office@example.cn", ""), 403, "sso.login")
	require.Equal(t, 200, vouched(c, "2,a,clerk", "").Code)
	require.Equal(t, 2, w.Number("SELECT count(*) FROM deeds WHERE what IN ('指定统一身份认证的登录名', '解除统一身份认证的绑定')"))

	w.Shuts("clerk")
	servertest.RefusedWith(t, bind(w, "clerk", "x"), 409, "identity.disabled")
	servertest.RefusedWith(t, bind(servertest.New(t, func(o *servertest.Config) { o.SSO = nil }), "clerk", "x"),
		409, "sso.off")
}

func TestBindingAnOfficerWaitsForAnother(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	former := w.As("operator")
	require.True(t, servertest.Read[admin.Person](t, bind(w, "operator", "ops@example.cn")).Waits)
	servertest.RefusedWith(t, vouched(w.Client(), "1,a,ops@example.cn", ""), 403, "sso.login")
	auditor := w.As("auditor")
	waiting := servertest.Read[[]opsapi.ProposalView](t, auditor.Do(http.MethodGet, "/remedies", nil))
	require.Contains(t, waiting[0].Label, "ops@example.cn")
	require.Equal(t, 200, auditor.Do(http.MethodPost, "/remedies/"+waiting[0].ID+"/confirm", `{"reason":"已核实"}`).Code)
	require.Equal(t, 401, former.Do(http.MethodGet, "/session", nil).Code)
	require.Equal(t, "operator", servertest.Read[auth.Me](t, vouched(w.Client(), "1,a,ops@example.cn", "")).User.ID)
}

func TestALoginMatchesOneAccount(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	servertest.RefusedWith(t, bind(w, "clerk", "Street2"), 409, "identity.taken")
	require.Equal(t, 200, bind(w, "street2", "other@example.cn").Code)
	require.Contains(t, bind(w, "clerk", "other@example.cn").Body.String(), "账号 street2")
	require.Equal(t, 200, bind(w, "clerk", "street2").Code)
	require.Equal(t, 200, bind(w, "street2", "").Code)
	require.True(t, servertest.Read[admin.UserIdentity](t,
		w.As("admin").Do(http.MethodGet, "/users/street2/identity", nil)).NameTaken)
}
