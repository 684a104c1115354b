package admin_test

import (
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/admin"
	"gongzhi/server/opsapi"
	"gongzhi/server/servertest"
)

// TestOfficersNeedASecondPerson: once the three posts that exclude each other have been given, somebody in another of
// them confirms each further one, and nobody gets two.
func TestOfficersNeedASecondPerson(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	administrator, auditor := w.As("admin"), w.As("auditor")
	propose := func(role string) string {
		t.Helper()
		r := administrator.Do(http.MethodPost, "/posts",
			`{"user":"street2","unit":"XW","role":"`+role+`","from":"2026-09-21"}`)
		require.Equal(t, http.StatusOK, r.Code, r.Body.String())
		p := servertest.Read[record.Post](t, r)
		require.True(t, p.Waits)
		return "/remedies/" + p.ID
	}
	posts := w.Rows("posts")
	first := propose("auditor")
	require.Equal(t, posts, w.Rows("posts"), "nothing is given yet")
	const yes = `{"reason":"已核对任职文件"}`
	for _, other := range []string{"admin", "inspector"} {
		servertest.RefusedWith(t, w.As(other).Do(http.MethodPost, first+"/confirm", yes), http.StatusForbidden,
			"auth.forbidden")
	}
	require.Contains(t,
		servertest.Read[[]opsapi.ProposalView](t, administrator.Do(http.MethodGet, "/remedies", nil))[0].WhyNot, "不同岗位")
	list := servertest.Read[[]opsapi.ProposalView](t, auditor.Do(http.MethodGet, "/remedies", nil))
	require.True(t, list[0].MayDecide)
	require.Equal(t, "示例-吴七（street2）任星梧区的审计", list[0].Sentence)
	servertest.Expect(t, http.StatusOK, auditor.Do(http.MethodPost, first+"/confirm", yes))
	require.Equal(t, posts+1, w.Rows("posts"))

	second := propose("operator")
	servertest.RefusedWith(t, auditor.Do(http.MethodPost, second+"/confirm", yes), http.StatusConflict, "post.apart")
	require.Equal(t, posts+1, w.Rows("posts"))
	require.Equal(t, http.StatusNoContent, w.As("operator").Do(http.MethodPost, second+"/decline", yes).Code)
	require.Empty(t, servertest.Read[[]opsapi.ProposalView](t, auditor.Do(http.MethodGet, "/remedies", nil)))
	require.Equal(t, admin.Officers{Apart: true, Notes: []string{}},
		servertest.Read[admin.Officers](t, administrator.Do(http.MethodGet, "/officers", nil)))
}

// TestOfficersPasswords: an administrator alone gets into no account of another officer, and into all others as before.
func TestOfficersPasswords(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	administrator := w.As("admin")
	const fresh = "Lingqi-2026-ab"
	set := func(user, more string) *httptest.ResponseRecorder {
		return administrator.Do(http.MethodPut, "/users/"+user, `{"password":"`+fresh+`"`+more+`}`)
	}
	enters := func(user string) int { return servertest.Login(w.Client(), user, fresh).Code }

	alone := func(user string) {
		t.Helper()
		require.False(t, servertest.Read[admin.Person](t, set(user, "")).Waits)
		require.Equal(t, http.StatusOK, enters(user))
	}

	alone("street2")
	servertest.RefusedWith(t, administrator.Do(http.MethodPut, "/users/street2", `{"password":"Street2-2026-ab"}`),
		http.StatusUnprocessableEntity, "password.login")

	servertest.RefusedWith(t,
		administrator.Do(http.MethodPost, "/users", `{"id":"newbie","name":"示例-新","password":"123456"}`),
		http.StatusUnprocessableEntity,
		"password.weak",
	)

	servertest.RefusedWith(t, set("auditor", `,"disabled":false`), http.StatusUnprocessableEntity, "user.watched")
	require.True(t, servertest.Read[admin.Person](t, set("auditor", "")).Waits)
	require.Equal(t, http.StatusUnauthorized, enters("auditor"))
	auditor := w.As("auditor")
	require.False(t,
		servertest.Read[[]opsapi.ProposalView](t, auditor.Do(http.MethodGet, "/remedies", nil))[0].MayDecide,
		"it is about him",
	)
	require.Equal(t, "已重置密码：示例-褚一（auditor），星梧区的审计。", w.Confirms("operator"))
	require.Equal(t, http.StatusOK, enters("auditor"))

	servertest.RefusedWith(t, auditor.Do(http.MethodGet, "/session", nil), http.StatusUnauthorized, "auth.signed_out")
	alone("admin") // his own
}

// TestOneOfficeAlone: where the three posts have not been given yet they are given at once, and the page says what that
// gives up. What is not as it should be is told, and goes on working.
func TestOneOfficeAlone(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.Hires("far", "示例-远一", "HC", procedure.Admin)
	far := w.As("far")
	notes := func() []string {
		return servertest.Read[admin.Officers](t, far.Do(http.MethodGet, "/officers", nil)).Notes
	}
	require.Len(t, notes(), 1)
	require.Contains(t, notes()[0], "无人复核")
	r := far.Do(http.MethodPost, "/posts", `{"user":"stranger","unit":"HC","role":"auditor","from":"2026-09-21"}`)
	require.False(t, servertest.Read[record.Post](t, r).Waits, r.Body.String())

	require.False(t,
		servertest.Read[admin.Person](t,
			far.Do(http.MethodPut, "/users/stranger", `{"password":"Lingqi-2026-ab"}`)).Waits,
		"the auditor's",
	)

	servertest.RefusedWith(t, far.Do(http.MethodDelete, "/posts/p-far", nil), http.StatusConflict, "post.last_admin")
	w.Exec("UPDATE posts SET to_day = '2026-10-20' WHERE id = 'p-far'")
	// as of an earlier release
	w.Exec("INSERT INTO posts SELECT 'old', user_id, unit, 'operator', role_name, from_day, to_day, '', '', FALSE, '' FROM posts WHERE id = 'p-far'")
	require.Len(t, notes(), 4, "%v", notes())
	require.Contains(t, notes()[0], "尚未完成身份核实")
	require.Contains(t, notes()[1], "请先核实示例-卫二")
	require.Contains(t, notes()[2], "任期至 2026年10月20日")
	require.Contains(t, notes()[3], "同时担任系统管理和运行监控")
	require.Equal(t, http.StatusOK, w.As("far").Do(http.MethodGet, "/session", nil).Code)
}
