package authtests

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"
	"time"

	"github.com/alexedwards/scs/v2"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/server/admin"
	"gongzhi/server/auth"
	"gongzhi/server/servertest"
)

func loginWith(w *servertest.World, c *servertest.Client, login, code string) *httptest.ResponseRecorder {
	return c.Keyed("", http.MethodPost, "/session", map[string]string{
		"login":    login,
		"password": servertest.Password,
		"code":     code,
	})
}

func TestSecondFactor(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	c := w.As("operator")
	offer := servertest.Read[auth.FactorOffer](t, c.Do(http.MethodPost, "/me/factor", nil))
	u, err := url.Parse(offer.URL)
	require.NoError(t, err)
	require.Equal(t, "/共治:operator", u.Path)
	require.Equal(t, offer.Key, u.Query().Get("secret"))
	servertest.RefusedWith(t, c.Do(http.MethodPut, "/me/factor", map[string]string{"code": "000000x"}), 422,
		"factor.code")
	earlier := w.Client()
	require.Equal(t, 200, servertest.Login(earlier, "operator", servertest.Password).Code,
		"it does not count before a code has come")

	secret, recoveries := w.WithFactor(c)
	servertest.RefusedWith(t, earlier.Do(http.MethodGet, "/session", nil), 401, "auth.signed_out")
	require.Len(t, recoveries, 10)
	mine := servertest.Read[auth.FactorView](t, c.Do(http.MethodGet, "/me/factor", nil))
	require.True(t, mine.On && mine.Recoveries == 10 && !mine.Needed)
	other := w.Client()
	servertest.RefusedWith(t, servertest.Login(other, "operator", "wrong"), 401, "login.failed")
	servertest.RefusedWith(t, servertest.Login(other, "operator", servertest.Password), 401, "login.code")
	servertest.RefusedWith(t, loginWith(w, other, "operator", w.Code(secret)), 401, "login.code_wrong")
	w.After(codeStep)
	code := w.Code(secret)
	require.Equal(t, 200, loginWith(w, other, "operator", code[:3]+" "+code[3:]).Code)
	servertest.RefusedWith(t, loginWith(w, other, "operator", code), 401, "login.code_wrong")

	// Wrong codes shut an address, not the owner elsewhere; a recovery code opens everywhere, once.
	thief := w.Client()
	thief.Addr = "192.0.2.66:1"
	for range maxAttempts {
		servertest.RefusedWith(t, loginWith(w, thief, "operator", "12345"), 401, "login.code_wrong")
	}
	w.After(codeStep)
	servertest.RefusedWith(t, loginWith(w, thief, "operator", w.Code(secret)), 429, "login.locked")
	require.Equal(t, 200, loginWith(w, other, "operator", w.Code(secret)).Code)
	require.Equal(t, 200,
		loginWith(w, thief, "operator", strings.ToLower(recoveries[3][:5]+"-"+recoveries[3][5:])).Code)
	servertest.RefusedWith(t, loginWith(w, thief, "operator", recoveries[3]), 401, "login.code_wrong")
	fresh := servertest.Read[auth.Recoveries](t, c.Do(http.MethodPost, "/me/factor/recoveries", nil)).Codes
	servertest.RefusedWith(t, loginWith(w, other, "operator", recoveries[4]), 401, "login.code_wrong")
	require.Equal(t, 200, loginWith(w, other, "operator", fresh[0]).Code)

	// The administrator helps who has lost the telephone, for an officer together with another one, and
	// whoever found it is out.
	require.True(t,
		servertest.Read[admin.Person](t, w.As("admin").Do(http.MethodDelete, "/users/operator/factor", nil)).Waits)
	require.Equal(t, 200, other.Do(http.MethodGet, "/session", nil).Code)
	require.Equal(t, "已清除动态口令：示例-冯九（operator），星梧区的运行监控。", w.Confirms("auditor"))
	servertest.RefusedWith(t, other.Do(http.MethodGet, "/session", nil), 401, "auth.signed_out")
	require.Equal(t, 200, servertest.Login(w.Client(), "operator", servertest.Password).Code)
	servertest.RefusedWith(t, w.As("admin").Do(http.MethodDelete, "/users/operator/factor", nil), 404, "factor.none")
}

// TestFactorNeeded: who has one of the three posts sets it up before anything else, once the administrator says so. Who
// is signed in already is not interrupted, and nobody is locked out.
func TestFactorNeeded(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	before, admin := w.As("auditor"), w.As("admin")
	require.Equal(t, 200, admin.Do(http.MethodPut, "/session/rules", `{"factor":true,"days":0,"former":0}`).Code)
	require.Equal(t, 200, before.Do(http.MethodGet, "/cases", nil).Code)
	require.Empty(t, servertest.Read[auth.Me](t, w.As("clerk").Do(http.MethodGet, "/session", nil)).First)

	c := w.As("auditor")
	require.Equal(t, "factor", servertest.Read[auth.Me](t, c.Do(http.MethodGet, "/session", nil)).First)
	servertest.RefusedWith(t, c.Do(http.MethodGet, "/cases", nil), 403, "first.factor")
	servertest.RefusedWith(t, c.Do(http.MethodGet, "/stream", nil), 403, "first.factor")
	w.WithFactor(c)
	require.Equal(t, 200, c.Do(http.MethodGet, "/cases", nil).Code)
	require.Empty(t, servertest.Read[auth.Me](t, c.Do(http.MethodGet, "/session", nil)).First)

	servertest.RefusedWith(t, c.Do(http.MethodDelete, "/me/factor", nil), 409, "factor.needed")
	require.Equal(t, 200, admin.Do(http.MethodPut, "/session/rules", `{"factor":false,"days":0,"former":0}`).Code)
	require.Equal(t, 204, c.Do(http.MethodDelete, "/me/factor", nil).Code)
}

// TestGivenPassword: who has a password from an administrator changes it before anything else; everybody else
// goes on as before.
func TestGivenPassword(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	admin := w.As("admin")
	require.Equal(t, 200, admin.Do(http.MethodPut, "/users/clerk", `{"password":"Lingqi-2026-ab"}`).Code)
	c := w.Client()
	require.Equal(t, "password", servertest.Read[auth.Me](t, servertest.Login(c, "clerk", "Lingqi-2026-ab")).First)
	servertest.RefusedWith(t, c.Do(http.MethodGet, "/tasks", nil), 403, "first.password")
	require.Equal(t, 204,
		c.Do(http.MethodPut, "/session/password", `{"old":"Lingqi-2026-ab","new":"Xingwu-2027-tj"}`).Code)
	require.Equal(t, 200, c.Do(http.MethodGet, "/tasks", nil).Code)
	require.Empty(t, servertest.Read[auth.Me](t, servertest.Login(w.Client(), "clerk", "Xingwu-2027-tj")).First)

	for id, first := range map[string]string{"newbie": "", "newer": "password"} {
		rules := fmt.Sprintf(`{"factor":false,"days":0,"former":0,"initial":%t}`, first != "")
		require.Equal(t, 200, admin.Do(http.MethodPut, "/session/rules", rules).Code)
		require.Equal(t, 200,
			admin.Do(http.MethodPost, "/users", `{"id":"`+id+`","name":"示例-新","password":"Lingqi-2026-ab"}`).Code)
		require.NoError(t, w.SavePost(t.Context(), servertest.Post(id, "XW-TJ", procedure.DepartmentClerk)))
		require.Equal(t, first, servertest.Read[auth.Me](t, servertest.Login(w.Client(), id, "Lingqi-2026-ab")).First)
	}
}

func TestTheSafeSignInRulesHoldUntilAnAdministratorTurnsThemOff(t *testing.T) {
	t.Parallel()
	for stored, isOn := range map[string]bool{
		"":                                      true,
		`{"factor":false,"days":90,"former":0}`: true,
		`{"initial":false,"again":false}`:       false,
	} {
		w := servertest.New(t)
		if stored != "" {
			require.NoError(t, w.SaveSetting(t.Context(), "signin.rules", stored))
		}
		admin := w.As("admin")
		rules := servertest.ReadOK[auth.SignInRules](t, admin.Do(http.MethodGet, "/session/rules", nil))
		require.Equal(t, []*bool{&isOn, &isOn}, []*bool{rules.Initial, rules.Again}, stored)

		servertest.Expect(t, 200,
			admin.Do(http.MethodPost, "/users", `{"id":"newbie","name":"示例-新","password":"Lingqi-2026-ab"}`))
		require.NoError(t, w.SavePost(t.Context(), servertest.Post("newbie", "XW-TJ", procedure.DepartmentClerk)))
		me := servertest.Read[auth.Me](t, servertest.Login(w.Client(), "newbie", "Lingqi-2026-ab"))
		require.Equal(t, isOn, me.First == "password", stored)

		w.After(auth.ProofLifetime)
		reset := admin.Do(http.MethodPut, "/users/clerk", `{"password":"Lingqi-2026-ab"}`)
		require.Equal(t, isOn, reset.Code == http.StatusForbidden, stored)
	}
}

// TestPasswordRules: passwords age and cannot be taken again as the administrator says, which is not at all at first.
func TestPasswordRules(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.Exec("UPDATE users SET password_since = 0") // as those of an installation that did not note it
	c := w.As("clerk")
	change := func(old, fresh string) *httptest.ResponseRecorder {
		w.After(time.Second)
		return c.Do(http.MethodPut, "/session/password", map[string]string{"old": old, "new": fresh})
	}
	first := func(who, password string) string {
		return servertest.Read[auth.Me](t, servertest.Login(w.Client(), who, password)).First
	}
	require.Equal(t, 204, change(servertest.Password, "Second-2026-x").Code)
	require.Equal(t, 204, change("Second-2026-x", servertest.Password).Code, "nothing is barred at first")

	aged := func(who string, days int) {
		w.Exec("UPDATE users SET password_since = $1 WHERE id = $2", w.Now.AddDate(0, 0, -days).UnixMicro(), who)
	}
	aged("clerk", 1000)
	require.Empty(t, first("clerk", servertest.Password), "nothing ages at first")
	require.Equal(t, 200,
		w.As("admin").Do(http.MethodPut, "/session/rules", `{"factor":false,"days":90,"former":1}`).Code)
	require.Empty(t, first("member", servertest.Password), "it ages from now on: nobody knows how old it is")
	require.Equal(t, "password", first("clerk", servertest.Password))
	c = w.As("clerk")
	servertest.RefusedWith(t, change(servertest.Password, "Second-2026-x"), 422, "password.former")
	require.Equal(t, 204, change(servertest.Password, "Third-2026-xy").Code)
	require.Equal(t, 200, c.Do(http.MethodGet, "/tasks", nil).Code)
	require.Equal(t, 204, change("Third-2026-xy", "Second-2026-x").Code, "only the last one is barred")
	aged("office", 89)
	require.Empty(t, first("office", servertest.Password))
	aged("office", 90)
	require.Equal(t, "password", first("office", servertest.Password))
	require.NoError(t, w.SaveSetting(t.Context(), "signin.rules", `{"days":90,"since":"2026-06-01T00:00:00Z"}`))
	require.Equal(t, "password", first("member", servertest.Password))
}

func TestOwnSessions(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	phone := w.Client()
	desk := w.Client()
	colleague := w.As("member")
	phone.Addr = "192.0.2.7:1"
	phone.Head.Set("User-Agent",
		"Mozilla/5.0 (Linux; Android 14; V2) AppleWebKit/537.36 (KHTML, like Gecko) Version/4.0 Chrome/130.0 Mobile Safari/537.36 MicroMessenger/8.0")
	desk.Head.Set("User-Agent",
		"Mozilla/5.0 (Windows NT 10.0; Win64; x64) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/131.0.0.0 Safari/537.36 Edg/131.0.0.0")
	require.Equal(t, 200, servertest.Login(phone, "clerk", servertest.Password).Code)
	w.After(2 * time.Minute)
	require.Equal(t, 200, servertest.Login(desk, "clerk", servertest.Password).Code)
	list := func(c *servertest.Client) []auth.OwnSession {
		return servertest.Read[[]auth.OwnSession](t, c.Do(http.MethodGet, "/me/sessions", nil))
	}
	all := list(desk)
	require.Len(t, all, 2)
	require.Equal(t, "Windows 电脑上的 Edge", all[0].Browser)
	require.True(t, all[0].Here && !all[1].Here)
	require.Equal(t, "安卓手机上的微信", strings.ReplaceAll(all[1].Browser, " ", ""))
	require.Equal(t, "192.0.2.7", all[1].From)
	require.Equal(t, 2*time.Minute, all[0].Since.Sub(all[1].Since))

	servertest.RefusedWith(t, colleague.Do(http.MethodDelete, "/me/sessions/"+all[1].ID, nil), 404, "not_found")
	require.Equal(t, 204, desk.Do(http.MethodDelete, "/me/sessions/"+all[1].ID, nil).Code)
	servertest.RefusedWith(t, phone.Do(http.MethodGet, "/session", nil), 401, "auth.signed_out")
	require.Len(t, list(desk), 1)

	require.Equal(t, 200, servertest.Login(phone, "clerk", servertest.Password).Code)
	w.As("clerk")
	require.Len(t, list(desk), 3)
	require.Equal(t, 204, desk.Do(http.MethodDelete, "/me/sessions", nil).Code)
	servertest.RefusedWith(t, phone.Do(http.MethodGet, "/session", nil), 401, "auth.signed_out")
	require.Len(t, list(desk), 1)
	require.Equal(t, 200, colleague.Do(http.MethodGet, "/session", nil).Code)
	w.After(sessionIdle - time.Minute)
	require.Equal(t, 200, desk.Do(http.MethodGet, "/session", nil).Code)
	w.As("clerk")
	w.After(sessionIdle - time.Minute)
	require.Len(t, list(desk), 2, "whoever has not been there for long is out")
}

// TestOlderSession: one that began before sessions had names is listed once it is used.
func TestOlderSession(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	c := w.As("clerk")
	kept, err := w.Sessions().OfUser(t.Context(), "clerk")
	require.NoError(t, err)

	for _, data := range kept {
		_, values, err := scs.GobCodec{}.Decode(data)
		require.NoError(t, err)
		for _, key := range []string{"id", "from", "agent", "proved", "first"} {
			delete(values, key)
		}
		old, err := scs.GobCodec{}.Encode(w.Now.Add(sessionLife), values)
		require.NoError(t, err)
		w.Exec("UPDATE sessions SET user_id = '', data = ?", old)
	}

	w.After(lastUsedPrecision)
	require.Equal(t, 200, c.Do(http.MethodGet, "/tasks", nil).Code)
	all := servertest.Read[[]auth.OwnSession](t, c.Do(http.MethodGet, "/me/sessions", nil))
	require.Len(t, all, 1)
	require.True(t, all[0].Here && all[0].ID != "")
	require.Equal(t, "其他程序", all[0].Browser)
}
