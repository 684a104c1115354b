package admin_test

import (
	"fmt"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/admin"
	"gongzhi/server/servertest"
)

// logins lists the accounts that an administrator is shown.
func logins(t *testing.T, c *servertest.Client) (all []string) {
	t.Helper()
	for _, p := range servertest.Read[[]admin.Person](t, c.Do(http.MethodGet, "/users", nil)) {
		all = append(all, p.User)
	}
	return all
}

// TestAdministratorsHaveAnArea: outside of his district nothing exists for an administrator, and nothing is done there.
func TestAdministratorsHaveAnArea(t *testing.T) {
	t.Parallel()
	world := servertest.New(t)
	world.Hires("far", "示例-远一", "HC", procedure.Admin)
	far := world.As("far")
	require.Equal(t, []string{"far", "stranger"}, logins(t, far))
	before := world.Number("SELECT count(*) FROM deeds")
	for _, no := range []struct{ method, path, body, code string }{
		{method: http.MethodPut, path: "/users/clerk", body: `{"password":"Haichao-2026-xy"}`, code: "user.not_found"},
		{
			method: http.MethodPost,
			path:   "/posts",
			body:   `{"user":"clerk","unit":"HC","role":"admin","from":"2026-09-01"}`,
			code:   "user.not_found",
		},
		{
			method: http.MethodPost,
			path:   "/posts",
			body:   `{"user":"far","unit":"XW","role":"street.office","from":"2026-09-01"}`,
			code:   "unit.not_found",
		},
		{method: http.MethodDelete, path: "/posts/p-clerk", body: "", code: "post.not_found"},
		{method: http.MethodPut, path: "/units/XW-01", body: `{"name":"别名"}`, code: "unit.not_found"},
		{method: http.MethodPut, path: "/units/YT", body: `{"name":"别名"}`, code: "unit.not_found"},
	} {
		servertest.RefusedWith(t, far.Do(no.method, no.path, no.body), http.StatusNotFound, no.code)
	}
	for _, parent := range []string{"XW", "YT", ""} {
		body := fmt.Sprintf(`{"code":"0909","name":"新社区","level":"community","parent":%q}`, parent)
		servertest.RefusedWith(t, far.Do(http.MethodPost, "/units", body), http.StatusUnprocessableEntity,
			"unit.parent")
	}
	require.Equal(t, before, world.Number("SELECT count(*) FROM deeds"), "nothing was done")

	// Whoever has no post belongs to the district of whoever made the account.
	require.Equal(t, http.StatusOK,
		far.Do(http.MethodPost, "/users", `{"id":"newbie","name":"示例-新","password":"Lingqi-2026-ab"}`).Code)
	require.Contains(t, logins(t, far), "newbie")
	near := world.As("admin")
	require.NotContains(t, logins(t, near), "newbie")
	servertest.RefusedWith(t,
		near.Do(http.MethodPost, "/posts", `{"user":"newbie","unit":"XW","role":"street.office","from":"2026-09-01"}`),
		http.StatusNotFound,
		"user.not_found",
	)
	require.Equal(t, http.StatusOK, near.Do(http.MethodPut, "/calendars/2026", world.Calendar2026()).Code,
		"while the city has no administrator")

	world.Hires("city", "示例-市一", "YT", procedure.Admin)
	city := world.As("city")
	require.Subset(t, logins(t, city), []string{"clerk", "far", "newbie", "city"})
	require.NotContains(t, logins(t, near), "city")
	servertest.RefusedWith(t, near.Do(http.MethodPut, "/calendars/2026", world.Calendar2026()), http.StatusForbidden,
		"admin.city")
	servertest.RefusedWith(t, near.Do(http.MethodPut, "/session/rules", `{"factor":false,"days":0,"former":0}`),
		http.StatusForbidden, "admin.city")
	servertest.RefusedWith(t, near.Do(http.MethodPut, "/site", `{}`), http.StatusForbidden, "admin.city")
	servertest.RefusedWith(t, near.Do(http.MethodPut, "/notify/templates/urged", `{"subject":"催办","text":"请办理。"}`),
		http.StatusForbidden, "admin.city")
	require.Equal(t, http.StatusOK, city.Do(http.MethodPut, "/calendars/2026", world.Calendar2026()).Code)
	servertest.RefusedWith(t, city.Do(http.MethodPut, "/calendars/2027", world.Calendar2026()),
		http.StatusUnprocessableEntity, "calendar.year")

	// Whoever has posts in two districts is seen in both, and neither gets at the other's post through his password.
	require.Equal(t,
		http.StatusOK,
		city.Do(http.MethodPost, "/posts",
			`{"user":"clerk","unit":"HC","role":"street.office","from":"2026-09-01"}`).Code,
	)
	for _, c := range []*servertest.Client{near, far} {
		require.Contains(t, logins(t, c), "clerk")
		servertest.RefusedWith(t, c.Do(http.MethodPut, "/users/clerk", `{"password":"Haichao-2026-xy"}`),
			http.StatusConflict, "user.elsewhere")
		servertest.RefusedWith(t, c.Do(http.MethodDelete, "/users/clerk/factor", nil), http.StatusConflict,
			"user.elsewhere")
	}
	require.Equal(t, http.StatusOK, city.Do(http.MethodPut, "/users/clerk", `{"password":"Haichao-2026-xy"}`).Code)
}

// TestDeedsAreOnRecord: who did what to whom, from where, is told to the auditors of the area, and to nobody else.
func TestDeedsAreOnRecord(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.Hires("far", "示例-远审", "HC", procedure.Auditor)
	admin := w.As("admin")
	require.Equal(t, http.StatusOK, admin.Do(http.MethodPut, "/users/street2", `{"disabled":true}`).Code)
	require.Equal(t, http.StatusUnauthorized,
		w.Client().Do(http.MethodPost, "/session", `{"login":"clerk","password":"guess"}`).Code)
	require.Equal(t, http.StatusUnauthorized,
		w.Client().Do(http.MethodPost, "/session", `{"login":"my-password","password":"guess"}`).Code)
	servertest.RefusedWith(t, w.As("clerk").Do(http.MethodGet, "/deeds", nil), http.StatusForbidden, "auth.forbidden")

	auditor := w.As("auditor")
	type line struct{ by, what, thing string }
	lines := func(c *servertest.Client, query string) (all []line) {
		t.Helper()
		r := c.Do(http.MethodGet, "/deeds"+query, nil)
		require.Equal(t, http.StatusOK, r.Code, r.Body.String())
		require.NotContains(t, r.Body.String(), "my-password")
		for _, d := range servertest.Read[record.Page[record.AuditEntry]](t, r).Items {
			all = append(all, line{d.By.User, d.What, d.Thing})
		}
		return all
	}
	require.Equal(t, []line{
		{"auditor", "登录", "auditor"}, {"clerk", "被拒绝：操作日志", "deeds"}, {"clerk", "登录", "clerk"}, {"", "登录失败：没有这个账号", ""},
		{"", "登录失败", "clerk"}, {"admin", "停用账号", "street2"}, {"admin", "登录", "admin"},
	}, lines(auditor, ""))
	require.Len(t, lines(auditor, "?kind=account&person=admin&thing=street&from=2026-09-21&to=2026-09-21"), 1)
	require.Empty(t, lines(auditor, "?to=2026-09-20"))
	first := servertest.Read[record.Page[record.AuditEntry]](t, auditor.Do(http.MethodGet, "/deeds?limit=2", nil))
	require.Len(t, first.Items, 2)
	require.Len(t, lines(auditor, "?after="+first.Next), 5)
	servertest.RefusedWith(t, auditor.Do(http.MethodGet, "/deeds?after=x", nil), http.StatusUnprocessableEntity,
		"cursor.invalid")
	shut := servertest.Read[record.Page[record.AuditEntry]](t,
		auditor.Do(http.MethodGet, "/deeds?kind=account", nil)).Items[0]
	require.Equal(t, "星梧区·系统管理 127.0.0.1", shut.Post+" "+shut.Address)
	require.Equal(t, []record.AuditChange{{Name: "状态", Before: "在用", After: "停用"}}, shut.Changes)
	require.True(t, servertest.Read[cases.Verification](t, auditor.Do(http.MethodGet, "/deeds/verify", nil)).OK)

	for _, l := range lines(w.As("far"), "") {
		require.Contains(t, []string{"far", ""}, l.by, "another district's")
	}
	own := servertest.Read[[]record.AuditEntry](t, w.As("clerk").Do(http.MethodGet, "/me/sign-ins", nil))
	require.Equal(t, []string{"登录", "登录", "登录失败"}, []string{own[0].What, own[1].What, own[2].What})
	require.Len(t, own, 3)
}
