package server_test

import (
	"context"
	"database/sql/driver"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/platform/urlpath"
	"gongzhi/internal/procedure"
	"gongzhi/server"
	"gongzhi/server/admin"
	"gongzhi/server/auth"
	"gongzhi/server/caseapi"
	"gongzhi/server/servertest"
)

func TestHeaders(t *testing.T) {
	t.Parallel()
	w := servertest.New(t, func(o *servertest.Config) {
		o.Console = http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			_, _ = io.WriteString(w, "<html>")
		})
	})

	for _, path := range []string{"/", "/cases/1", "/healthz", "/api/v1/session", "/api/nothing"} {
		h := w.Get(path).Header()
		csp := h.Get("Content-Security-Policy")
		require.Contains(t, csp, "script-src 'self';", path)
		require.Contains(t, csp, "frame-ancestors 'none'", path)
		require.NotContains(t, csp, "unsafe-eval", path)
		require.Equal(t, "nosniff", h.Get("X-Content-Type-Options"), path)
		require.Equal(t, strings.HasPrefix(path, "/api/") || path == "/healthz",
			h.Get("Cache-Control") == "no-store", path)
		require.Empty(t, h.Get("Access-Control-Allow-Origin"))
		require.Empty(t, h.Get("Server"))
	}

	require.Equal(t, http.StatusOK, w.Get("/cases/1").Code, "the console answers for its own pages")
	require.Equal(t, "<html>", w.Get("/cases/1").Body.String())
	servertest.RefusedWith(t, w.Get("/api/nothing"), 404, "route.not_found")
	servertest.RefusedWith(t, w.Get("/api/v1/nothing"), 404, "route.not_found")
	servertest.RefusedWith(t, w.Client().Do(http.MethodPatch, "/session", nil), 405, "route.method")
	servertest.RefusedWith(t, servertest.New(t).Get("/"), 404, "route.not_found")
}

func TestHealth(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	require.Equal(t, 200, w.Get("/healthz").Code)
	require.Equal(t, 200, w.Get("/readyz").Code)
	require.NoError(t, w.Close())
	require.Equal(t, 200, w.Get("/healthz").Code, "a broken database is no reason to restart the process")
	r := w.Get("/readyz")
	require.Equal(t, 503, r.Code)
	require.NotContains(t, r.Body.String(), w.Ping(t.Context()).Error())
}

// TestFaultsAreHidden: the caller gets a number, the log the cause.
func TestFaultsAreHidden(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	c := w.As("clerk")
	w.Broken = errors.New(`pq: relation "cases" does not exist`)
	p := servertest.RefusedWith(t, c.Do(http.MethodGet, "/cases/XW-ZR-2026-014", nil), 500, "server.fault")
	require.NotEmpty(t, p.Reference)
	require.Contains(t, p.Detail, p.Reference)
	require.NotContains(t, p.Detail, "relation")
	require.Contains(t, w.Log.String(), p.Reference)
	require.Contains(t, w.Log.String(), "relation")

	w.Broken = context.DeadlineExceeded
	servertest.RefusedWith(t, c.Do(http.MethodGet, "/cases/XW-ZR-2026-014", nil), 503, "server.timeout")
	for _, gone := range []error{
		ended{},
		&net.OpError{Op: "dial", Err: errors.New("10.0.0.7: refused")},
		io.ErrUnexpectedEOF,
		driver.ErrBadConn,
	} {
		w.Broken = fmt.Errorf("read the case: %w", gone)
		p := servertest.RefusedWith(t, c.Do(http.MethodGet, "/cases/XW-ZR-2026-014", nil), 503, "server.unavailable")
		require.NotContains(t, p.Detail, "10.0.0.7")
	}
}

// ended is what PostgreSQL says when it is stopped.
type ended struct{}

func (ended) Error() string { return "terminating connection" }

func (ended) SQLState() string { return "57P01" }

type panicking struct{ servertest.Reader }

func (panicking) Calendar(context.Context, string) (*calendar.Calendar, error) { panic("secret state") }

func TestPanicIsA500(t *testing.T) {
	t.Parallel()
	w := servertest.New(t, func(o *servertest.Config) { o.Reader = panicking{o.Reader} })
	r := w.As("clerk").Do(http.MethodGet, "/calendars", nil)
	p := servertest.RefusedWith(t, r, 500, "server.fault")
	require.NotContains(t, r.Body.String(), "secret")
	require.Contains(t, w.Log.String(), p.Reference)
	require.Contains(t, w.Log.String(), "secret state")
}

// TestLogHoldsNothingTyped reads the log of ordinary work.
func TestLogHoldsNothingTyped(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	c := w.As("clerk")
	c.Addr = "192.0.2.77:4"
	c.Do(http.MethodGet, "/users?text=示例-孙一", nil)
	c.Do(http.MethodGet, "/cases/XW-ZR-2026-014", nil)
	servertest.Login(w.Client(), "clerk", "wrong-password")
	log := w.Log.String()
	require.Contains(t, log, `"route":"/users"`)
	for _, personal := range []string{"孙一", servertest.Password, "wrong-password", "%E7"} {
		require.NotContains(t, log, personal)
	}
}

// TestDemoOnly: without a demonstration its routes do not exist.
func TestDemoOnly(t *testing.T) {
	t.Parallel()
	w := servertest.New(t, func(o *servertest.Config) { o.Demo, o.DemoClock = false, nil })
	servertest.RefusedWith(t, w.Client().Do(http.MethodGet, "/demo/accounts", nil), 404, "not_found")
	c := w.As("admin")
	servertest.RefusedWith(t, c.Do(http.MethodPost, "/clock/jump", `{"to":"next"}`), 404, "not_found")
	servertest.RefusedWith(t, c.Do(http.MethodGet, "/clock/reminders", nil), 404, "not_found")
	view := servertest.Read[server.ClockView](t, c.Do(http.MethodGet, "/clock", nil))
	require.False(t, view.Virtual)
	require.Nil(t, view.Next)

	w = servertest.New(t)
	accounts := servertest.Read[[]auth.DemoAccount](t, w.Client().Do(http.MethodGet, "/demo/accounts", nil))
	require.Equal(t, servertest.Password, accounts[0].Password)
	c = w.As("clerk")
	now := w.Now
	view = servertest.Read[server.ClockView](t, c.Do(http.MethodPost, "/clock/jump", `{"to":"next"}`))
	require.True(t, view.Now.After(now))
	servertest.RefusedWith(t, c.Do(http.MethodPost, "/clock/jump", `{"to":"2026-01-01T00:00:00Z"}`), 422, "clock.past")
	servertest.RefusedWith(t, c.Do(http.MethodPost, "/clock/jump", `{"to":"2036-01-01T00:00:00Z"}`), 422, "clock.far")
	servertest.RefusedWith(t, c.Do(http.MethodPost, "/clock/jump", `{"to":"tomorrow"}`), 422, "clock.time")
}

func TestADemoAccountHasTheCodesOfItsPost(t *testing.T) {
	t.Parallel()
	world := servertest.New(t)

	accounts := servertest.Read[[]auth.DemoAccount](t, world.Client().Do(http.MethodGet, "/demo/accounts", nil))

	codes := map[string]procedure.Holder{}
	for _, account := range accounts {
		codes[account.Login] = procedure.Holder{Unit: account.Unit, Role: account.Role}
	}
	require.Equal(t, procedure.Holder{Unit: "XW-TJ", Role: procedure.DepartmentClerk}, codes["clerk"])
}

func TestPeople(t *testing.T) {
	t.Parallel()
	world := servertest.New(t)
	administrator, member := world.As("admin"), world.As("member")
	servertest.RefusedWith(t,
		administrator.Do(http.MethodPost, "/units", `{"code":"XW","name":"x","level":"district"}`), 409, "unit.exists")
	servertest.RefusedWith(t,
		administrator.Do(http.MethodPost, "/units", `{"code":"N1","name":"x","level":"community","parent":"ZZ"}`),
		422,
		"unit.parent",
	)
	require.Equal(t,
		200,
		administrator.Do(http.MethodPost, "/units",
			`{"code":"0102","name":"石榴巷社区","level":"community","parent":"XW-01"}`).Code,
	)
	require.Equal(t, "/YT/XW/XW-01/0102/", servertest.Ask[string](world, "SELECT path FROM units WHERE code = '0102'"))
	servertest.RefusedWith(t,
		administrator.Do(http.MethodPost, "/posts", `{"user":"clerk","unit":"XW","role":"king","from":"2026-09-01"}`),
		422,
		"post.role",
	)
	servertest.RefusedWith(t,
		administrator.Do(http.MethodPost, "/posts",
			`{"user":"clerk","unit":"XW","role":"admin","from":"2026-09-02","to":"2026-09-01"}`),
		422,
		"post.term",
	)
	servertest.RefusedWith(t, administrator.Do(http.MethodPut, "/users/admin", `{"disabled":true}`), 422, "user.self")
	servertest.RefusedWith(t,
		administrator.Do(http.MethodPost, "/users", `{"id":"clerk","name":"x","password":"Lingqi-2026-ab"}`),
		409,
		"user.exists",
	)
	servertest.RefusedWithin(t,
		administrator.Do(http.MethodPost, "/users",
			`{"id":"newbie","name":"x","password":"Lingqi-2026-ab","disabled":false}`),
		422,
		"input.unknown",
	)

	for body, code := range map[string]string{
		`{"to":"member","begin":"2026-09-21","end":"2026-09-30"}`: "delegation.self",
		`{"to":"clerk","begin":"2026-09-30","end":"2026-09-21"}`:  "delegation.term",
		`{"to":"clerk","begin":"2026-01-01","end":"2026-02-01"}`:  "delegation.term",
		`{"to":"clerk","begin":"2026-09-21","end":"2028-09-30"}`:  "delegation.long",
		`{"to":"clerk","begin":"2026-09-21","end":"2026-09-31"}`:  "input.invalid",
	} {
		r := member.Do(http.MethodPost, "/delegations", body)
		require.Equal(t, 422, r.Code, r.Body.String())
		require.Contains(t, r.Body.String(), strings.Split(code, ".")[0])
	}
	people := servertest.Read[[]admin.Person](t, member.Do(http.MethodGet, "/units/XW-CZ/people", nil))
	require.Len(t, people, 2)
	require.Equal(t, "colleague", people[0].User)
	world.AddSampleLists()
	changes := servertest.Read[caseapi.ListDiff](t,
		member.Do(http.MethodGet, "/lists/XW/diff?from=2026.2", nil)).Changes
	old, now := world.ListOf("2026.2").Items, world.ListOf("2026.3").Items
	require.Equal(t, []caseapi.ItemChange{
		{Op: "change", No: "20", Old: &old[0], New: &now[0]},
		{Op: "add", No: "21", New: &now[1]},
		{Op: "remove", No: "3", Old: &old[1]},
	}, changes)
	hits := servertest.Read[[]procedure.ListHit](t,
		member.Do(http.MethodGet, "/lists/XW/search?q=%E5%95%86%E6%88%B7%E6%89%AB%E7%A0%81%E7%8E%8795%25", nil))
	require.Len(t, hits, 1)
	require.Equal(t, []string{"扫码率"}, hits[0].Words)
}

// Gin serves the table of routes and nothing else: nothing gets past the guard.
func TestOnlyRoutesAreServed(t *testing.T) {
	t.Parallel()
	s := servertest.New(t).App.Server
	var served, declared []string
	for _, r := range s.GinRoutes() {
		served = append(served, r.Method+" "+r.Path)
	}
	for _, r := range s.Routes() {
		declared = append(declared, r.Method+" "+strings.NewReplacer("{", ":", "}", "").Replace(urlpath.API+r.Path))
	}
	require.NotEmpty(t, declared)
	require.ElementsMatch(t, declared, served)
}
