package authtests

import (
	"crypto/tls"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/access"
	"gongzhi/internal/platform/urlpath"
	"gongzhi/internal/procedure"
	"gongzhi/server/auth"
	"gongzhi/server/servertest"
)

// An ended session keeps an empty row for a minute, so that a request in flight cannot store it again.
const countOpenSessions = "SELECT count(*) FROM sessions WHERE length(data) > 0"

func TestLoginAndLogout(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	c := w.Client()
	require.Equal(t, 200, servertest.Login(c, " Clerk ", servertest.Password).Code,
		"letters and spaces around do not matter")
	first := c.Cookie
	require.Equal(t, 200, servertest.Login(c, "clerk", servertest.Password).Code)
	require.NotEqual(t, first, c.Cookie, "a new token at every login")
	stale := w.Client()
	stale.Cookie = first
	servertest.RefusedWith(t, stale.Do(http.MethodGet, "/session", nil), 401, "auth.signed_out")

	me := servertest.Read[auth.Me](t, c.Do(http.MethodGet, "/session", nil))
	require.Equal(t, []string{"desk", "launch", "cases", "lists", "notices", "registers"}, me.Menu)
	kept := c.Cookie
	_, token, _ := strings.Cut(kept, "=")
	require.Equal(t, 1, w.Number(countOpenSessions))
	require.Zero(t, w.Number("SELECT count(*) FROM sessions WHERE token = '"+token+"'"), "the store sees only hashes")
	left := c.Keyed("", http.MethodDelete, "/session", nil)
	require.Equal(t, 204, left.Code)
	require.Contains(t, left.Header().Get("Set-Cookie"), "Max-Age=0", "whoever leaves takes the cookie along")
	c.Cookie = kept
	servertest.RefusedWith(t, c.Do(http.MethodGet, "/session", nil), 401, "auth.signed_out")
	require.Zero(t, w.Number(countOpenSessions))
}

// TestSessionEnds is everything that kills a session, each at the next request.
func TestSessionEnds(t *testing.T) {
	t.Parallel()
	for name, change := range map[string]func(w *servertest.World){
		"idle":             func(w *servertest.World) { w.After(sessionIdle) },
		"old":              func(w *servertest.World) { w.After(sessionLife) },
		"account disabled": func(w *servertest.World) { w.Shuts("clerk") },
		"account gone": func(w *servertest.World) {
			w.Exec("DELETE FROM posts")
			w.Exec("DELETE FROM users WHERE id = 'clerk'")
		},
		"post ended": func(w *servertest.World) { w.Leaves("clerk") },
		"password changed": func(w *servertest.World) {
			require.NoError(t, w.SetPassword(t.Context(), "clerk", "another"))
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := servertest.New(t)
			c := w.As("clerk")
			w.After(access.CacheAge)
			require.Equal(t, 200, c.Do(http.MethodGet, "/session", nil).Code)
			change(w)
			w.After(access.CacheAge)
			ended := c.Do(http.MethodGet, "/session", nil)
			servertest.RefusedWith(t, ended, 401, "auth.signed_out")
			require.Empty(t, ended.Header().Values("Set-Cookie"),
				"a late answer must not sign out whoever has followed")
			_, err := w.Sessions().Sweep(t.Context())
			require.NoError(t, err)
			require.Zero(t, w.Number(countOpenSessions))
		})
	}
}

func TestSessionLivesWithUse(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	c := w.As("clerk")
	for range 20 {
		w.After(29 * time.Minute)
		r := c.Do(http.MethodGet, "/session", nil)
		require.Equal(t, 200, r.Code)
		require.Empty(t, r.Header().Values("Set-Cookie"),
			"a late answer must not bring back a session that another one has followed")
	}

	entered := w.Client().Do(http.MethodPost, "/session", map[string]string{
		"login":    "clerk",
		"password": servertest.Password,
	})
	require.NotEmpty(t, entered.Header().Values("Set-Cookie"), "control")

	for range 5 { // 12 hours are the end, however busy
		w.After(29 * time.Minute)
		c.Do(http.MethodGet, "/session", nil)
	}
	servertest.RefusedWith(t, c.Do(http.MethodGet, "/session", nil), 401, "auth.signed_out")
}

// TestSessionIdle: a page that asks by itself, while nobody touches it, keeps nobody signed in; what is written
// always counts as use.
func TestSessionIdle(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	c := w.As("clerk")
	c.Head.Set(auth.Unattended, "yes")
	for range 14 {
		w.After(2 * time.Minute)
		require.Equal(t, 200, c.Do(http.MethodGet, "/tasks/counts", nil).Code)
	}
	c.Do(http.MethodPost, "/copies/none/read", nil)
	w.After(sessionIdle - time.Minute)
	require.Equal(t, 200, c.Do(http.MethodGet, "/tasks/counts", nil).Code, "somebody was there")
	w.After(time.Minute)
	servertest.RefusedWith(t, c.Do(http.MethodGet, "/tasks/counts", nil), 401, "auth.signed_out")
}

func TestATrainingDistrictRefusesARemoteSignInWithoutTLS(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	remote := httptest.NewRequest(http.MethodPost, "/api/v1/session", nil)
	remote.RemoteAddr = "10.0.0.9:1"
	require.NoError(t, w.App.Auth.MayHaveSession(remote), "the demonstration's passwords are public")
	w.App.Auth.DemoPassword = ""
	require.Error(t, w.App.Auth.MayHaveSession(remote))
}

func TestCookie(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct {
		request func(r *http.Request)
		change  func(o *servertest.Config)
		cookie  string // empty: refused
	}{
		"loopback": {
			request: func(*http.Request) {},
			change:  func(o *servertest.Config) { o.Demo = false },
			cookie:  auth.PlainCookie,
		},
		"far and plain": {
			request: func(r *http.Request) { r.RemoteAddr = "10.0.0.9:1" },
			change:  func(o *servertest.Config) { o.Demo = false },
			cookie:  "",
		},
		"far, plain, allowed": {
			request: func(r *http.Request) { r.RemoteAddr = "10.0.0.9:1" },
			change:  func(o *servertest.Config) { o.Demo, o.PlainHTTP = false, true },
			cookie:  auth.PlainCookie,
		},
		"TLS": {
			request: func(r *http.Request) { r.TLS = &tls.ConnectionState{} },
			change:  func(o *servertest.Config) { o.Demo = false },
			cookie:  auth.SecureCookie,
		},
		"trusted proxy": {
			request: func(r *http.Request) { r.RemoteAddr = "10.0.0.9:1"; r.Header.Set("X-Forwarded-Proto", "https") },
			change:  func(o *servertest.Config) { o.Demo, o.TrustedProxies = false, []string{"10.0.0.0/8"} },
			cookie:  auth.SecureCookie,
		},
		"a proxy nobody knows": {
			request: func(r *http.Request) { r.RemoteAddr = "10.0.0.9:1"; r.Header.Set("X-Forwarded-Proto", "https") },
			change:  func(o *servertest.Config) { o.Demo = false },
			cookie:  "",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := servertest.New(t, test.change)
			r := httptest.NewRequestWithContext(t.Context(), http.MethodPost, urlpath.API+"/session",
				strings.NewReader(`{"login":"clerk","password":"`+servertest.Password+`"}`))
			r.Header.Set("Content-Type", "application/json")
			r.RemoteAddr = "127.0.0.1:1"
			test.request(r)
			rec := httptest.NewRecorder()
			w.App.Server.Handler().ServeHTTP(rec, r)

			if test.cookie == "" {
				servertest.RefusedWith(t, rec, 403, "auth.insecure")
				require.Zero(t, w.Number(countOpenSessions))
				return
			}

			require.Equal(t, 200, rec.Code, rec.Body.String())
			cookies := rec.Result().Cookies()
			require.Len(t, cookies, 1)
			k := cookies[0]
			require.Equal(t, test.cookie, k.Name)
			require.Equal(t, test.cookie == auth.SecureCookie, k.Secure)
			require.True(t, k.HttpOnly)
			require.Equal(t, http.SameSiteLaxMode, k.SameSite)
			require.Equal(t, "/", k.Path)
			require.Empty(t, k.Domain)
			require.Equal(t, test.cookie == auth.SecureCookie, rec.Header().Get("Strict-Transport-Security") != "")
		})
	}
}

// TestLockout closes a pair of account and address, and nothing else.
func TestLockout(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	thief, owner := w.Client(), w.Client()
	thief.Addr, owner.Addr = "192.0.2.66:1", "127.0.0.1:2"
	unknown := servertest.RefusedWith(t, servertest.Login(thief, "nobody", "x"), 401, "login.failed")
	for range maxAttempts {
		require.Equal(t,
			unknown,
			servertest.RefusedWith(t, servertest.Login(thief, "clerk", "wrong"), 401, "login.failed"),
			"the same words for known and unknown",
		)
	}

	r := servertest.Login(thief, "clerk", servertest.Password)
	servertest.RefusedWith(t, r, 429, "login.locked")
	require.NotEmpty(t, r.Header().Get("Retry-After"))
	require.Equal(t, 200, servertest.Login(owner, "clerk", servertest.Password).Code,
		"the owner, elsewhere, is not locked out")
	require.Equal(t, 200, servertest.Login(thief, "member", servertest.Password).Code,
		"nor is a colleague behind the same address")

	thief.Head.Set("X-Forwarded-For", "203.0.113.1")
	servertest.RefusedWith(t, servertest.Login(thief, "clerk", servertest.Password), 429, "login.locked")
	w.After(auth.LockFor - time.Second)
	servertest.RefusedWith(t, servertest.Login(thief, "clerk", servertest.Password), 429, "login.locked")
	w.After(time.Second)
	require.Equal(t, 200, servertest.Login(thief, "clerk", servertest.Password).Code)
}

func TestForwardedAddressNeedsATrustedProxy(t *testing.T) {
	t.Parallel()
	w := servertest.New(t, func(o *servertest.Config) { o.TrustedProxies = []string{"127.0.0.1"} })
	proxied := w.Client()
	proxied.Head.Set("X-Forwarded-For", "203.0.113.1")
	for range maxAttempts {
		servertest.Login(proxied, "clerk", "wrong")
	}
	servertest.RefusedWith(t, servertest.Login(proxied, "clerk", servertest.Password), 429, "login.locked")
	proxied.Head.Set("X-Forwarded-For", "203.0.113.2")
	require.Equal(t, 200, servertest.Login(proxied, "clerk", servertest.Password).Code)
}

func TestDisabledCannotLogIn(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.Shuts("clerk")
	servertest.RefusedWith(t, servertest.Login(w.Client(), "clerk", servertest.Password), 401, "login.failed")
	w.Leaves("member")
	servertest.RefusedWith(t, servertest.Login(w.Client(), "member", servertest.Password), 403, "login.no_post")
}

func TestChangePassword(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	here, there := w.As("clerk"), w.As("clerk")
	change := func(old, fresh string) *httptest.ResponseRecorder {
		return here.Do(http.MethodPut, "/session/password", map[string]string{"old": old, "new": fresh})
	}
	servertest.RefusedWith(t, change("wrong", "Xingwu-2027-tj"), 422, "password.wrong")
	servertest.RefusedWith(t, change(servertest.Password, "short"), 422, "password.weak")
	servertest.RefusedWith(t, change(servertest.Password, "onlysmallletters"), 422, "password.weak")
	servertest.RefusedWith(t, change(servertest.Password, "My-Clerk-2027-x"), 422, "password.login")
	servertest.RefusedWith(t, change(servertest.Password, servertest.Password), 422, "password.same")
	require.Equal(t, 204, change(servertest.Password, "Xingwu-2027-tj").Code)
	require.Equal(t, 200, here.Do(http.MethodGet, "/session", nil).Code)

	w.After(access.CacheAge)
	servertest.RefusedWith(t, there.Do(http.MethodGet, "/session", nil), 401, "auth.signed_out")
	require.Equal(t, 200, servertest.Login(w.Client(), "clerk", "Xingwu-2027-tj").Code)
}

func TestSwitchPost(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	second := servertest.Post("office", "XW-CZ", procedure.AdmissionMember)
	second.ID = "p2"
	require.NoError(t, w.SavePost(t.Context(), second))
	c := w.As("office")
	require.Equal(t, 200, c.Do(http.MethodPut, "/session/post", `{"post":"p-office"}`).Code)
	me := servertest.Read[auth.Me](t, c.Do(http.MethodPut, "/session/post", `{"post":"p2"}`))
	require.Equal(t, "p2", me.Active.ID)
	require.Equal(t, 1, me.Counts.Todo)
	require.Equal(t, 200,
		c.Do(http.MethodPost, w.TaskPath(w.TaskID)+"/actions", `{"action":"answer","answer":"agree"}`).Code)
	servertest.RefusedWith(t, c.Do(http.MethodPut, "/session/post", `{"post":"p-admin"}`), 404, "post.not_found")
}

// TestCrossOrigin is the matrix of what a browser may send from elsewhere.
func TestCrossOrigin(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	c := w.As("clerk")
	for name, k := range map[string]struct {
		heads  []string
		method string
		ok     bool
	}{
		"same origin":              {[]string{"Sec-Fetch-Site", "same-origin"}, http.MethodPost, true},
		"typed by the user":        {[]string{"Sec-Fetch-Site", "none"}, http.MethodPost, true},
		"another site":             {[]string{"Sec-Fetch-Site", "cross-site"}, http.MethodPost, false},
		"a sister host":            {[]string{"Sec-Fetch-Site", "same-site"}, http.MethodPost, false},
		"another site only reads":  {[]string{"Sec-Fetch-Site", "cross-site"}, http.MethodGet, true},
		"old browser, here":        {[]string{"Origin", "http://example.com"}, http.MethodPost, true},
		"old browser, there":       {[]string{"Origin", "http://evil.example"}, http.MethodPost, false},
		"old browser, null":        {[]string{"Origin", "null"}, http.MethodPost, false},
		"a program":                {nil, http.MethodPost, true},
		"old browser, other port":  {[]string{"Origin", "http://example.com:8443"}, http.MethodPost, false},
		"old browser, delete":      {[]string{"Origin", "http://evil.example"}, http.MethodDelete, false},
		"old browser, only a read": {[]string{"Origin", "http://evil.example"}, http.MethodGet, true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			path, body := "/drafts", any(nil)
			if k.method == http.MethodPost {
				body = `{"kind":"admission","title":"x","form":{}}`
			}
			mine := *c
			r := mine.Do(k.method, path, body, k.heads...)
			if k.ok {
				require.Equal(t, 200, r.Code, r.Body.String())
				return
			}
			servertest.RefusedWith(t, r, 403, "csrf.refused")
		})
	}
}
