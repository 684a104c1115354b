package api

import (
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/elections/electionstest"
	"gongzhi/internal/polls/pollstest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/admin"
	"gongzhi/server/opsapi"
	"gongzhi/server/servertest"
)

func entersCount(w *servertest.World, login string) *httptest.ResponseRecorder {
	return w.As(login).Do(http.MethodPost, "/elections/"+electionstest.ElectionNumber+"/ballots/1/sheets",
		electionstest.CountSheet(75))
}

func electionAccountNotes(w *servertest.World) []cases.AccountNote {
	return servertest.Read[cases.CaseDetail](w.T,
		w.As("auditor").Do(http.MethodGet, "/cases/"+electionstest.ElectionNumber, nil)).AccountNotes
}

func TestOneAdministratorDoesNotCountAlone(t *testing.T) {
	t.Parallel()
	w := electionstest.Electing(t)
	w.TakesOver("street")
	w.TakesOver("witness")
	require.Equal(t,
		2,
		w.Number(`SELECT count(*) FROM outbox WHERE source LIKE 'reset.%' AND user_id IN ('street', 'witness')`),
		"the holders are told",
	)
	servertest.Expect(t, 200, entersCount(w, "street"))
	for range 2 {
		p := servertest.RefusedWith(t, entersCount(w, "witness"), 409, access.CodeSamePerson)
		require.Contains(t, p.Detail, "示例-韩五的账号由示例-陈十于 2026年9月21日（周一）重置密码")
	}
	require.Equal(t, 2, w.Number(`SELECT count(*) FROM outbox WHERE source LIKE 'verify.%'`),
		"the operator and the auditor, once each")

	servertest.RefusedWith(t, w.Verifies("admin", "witness"), 409, "account.unverifiable")
	servertest.Expect(t, 204, w.Verifies("auditor", "witness"))
	servertest.Expect(t, 200, entersCount(w, "witness"))
	require.Empty(t, electionAccountNotes(w))
}

// An entry made with a reset account stays the administrator's after the holder has got the account back.
func TestControlIsJudgedAtTheTimeOfTheFirstAct(t *testing.T) {
	t.Parallel()
	w := electionstest.Electing(t)
	w.TakesOver("street")
	servertest.Expect(t, 200, entersCount(w, "street"))
	w.Later(time.Hour)
	w.TakesOver("street")
	servertest.Expect(t, 204, w.Verifies("auditor", "street"))
	w.TakesOver("witness")
	p := servertest.RefusedWith(t, entersCount(w, "witness"), 409, access.CodeSamePerson)
	require.Contains(t, p.Detail, "现已完成身份核实")
	require.Contains(t, p.Detail, "确认示例-韩五的账号由本人使用")

	w.Later(record.ControlDays*24*time.Hour - time.Minute)
	servertest.RefusedWith(t, entersCount(w, "witness"), 409, access.CodeSamePerson)
	w.Later(time.Hour)
	servertest.Expect(t, 200, entersCount(w, "witness"))
}

func TestACaseWarnsBeforeTheCount(t *testing.T) {
	t.Parallel()
	w := electionstest.Electing(t)
	w.Hires("street3", "示例-周七", "XW-01", procedure.StreetOffice)
	w.TakesOver("street")
	require.Empty(t, electionAccountNotes(w))
	w.TakesOver("street3")
	notes := electionAccountNotes(w)
	require.Len(t, notes, 1)
	require.Contains(t, notes[0].Text, "暂视为同一人")
}

func TestTheWarningBeforeTheCountCoversWitnessesOfAnotherUnit(t *testing.T) {
	t.Parallel()
	w := electionstest.Electing(t)
	w.OpenTask(electionstest.ElectionNumber, procedure.Opened{
		Stage:  "witness",
		Holder: procedure.Holder{Unit: "0101", Role: procedure.Witness},
	})
	w.TakesOver("street")
	require.Empty(t, electionAccountNotes(w))
	w.TakesOver("witness")
	notes := electionAccountNotes(w)
	require.Len(t, notes, 1)
	require.True(t, notes[0].Blocks)
	require.Contains(t, notes[0].Text, "示例-韩五")
}

func TestASingleOfficeCountsAndIsMarked(t *testing.T) {
	t.Parallel()
	w := electionstest.Electing(t)
	w.Exec("DELETE FROM posts WHERE id = 'p-operator'")
	w.TakesOver("street")
	w.TakesOver("witness")
	servertest.Expect(t, 200, entersCount(w, "street"))
	servertest.Expect(t, 200, entersCount(w, "witness"))
	notes := electionAccountNotes(w)
	require.Len(t, notes, 1)
	require.True(t, notes[0].Warning)
	require.Contains(t, notes[0].Text, "可能由同一人控制")
}

func TestOneAdministratorDoesNotEnterAPaperBallotAlone(t *testing.T) {
	t.Parallel()
	v := pollstest.Opened(t)
	v.TakesOver("director")
	v.TakesOver("witness")
	enter := func(login string) *httptest.ResponseRecorder {
		return v.As(login).Do(http.MethodPost, "/polls/"+servertest.PollNumber+"/sheets",
			`{"voter":"0001","choice":"yes"}`)
	}
	servertest.Expect(t, 200, enter("director"))
	servertest.RefusedWith(t, enter("witness"), 409, access.CodeSamePerson)
	require.Zero(t, v.Rows("poll_leaves"))
	servertest.Expect(t, 200, enter("street"))
	require.Equal(t, 1, v.Rows("poll_leaves"))
}

func TestAConfirmingStageNeedsAnotherPerson(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.Kind.Stages[0].Confirms = []string{"file"}
	w.TakesOver("clerk")
	w.TakesOver("member")
	w.AgreeTask(w.OpenTask(servertest.SampleNumber, procedure.Opened{Stage: "file"}), "clerk")
	answer := func(login string) *httptest.ResponseRecorder {
		return w.As(login).Do(http.MethodPost, w.TaskPath(w.TaskID)+"/actions", `{"action":"answer","answer":"agree"}`)
	}
	servertest.RefusedWith(t, answer("member"), 409, access.CodeSamePerson)
	require.Empty(t, w.Sent)
	servertest.Expect(t, 200, answer("colleague"))
}

// The first officers are trusted. A later one whose account the administrator made is no second person, nor is an
// account that this one makes.
func TestControlledOfficersApproveNothing(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	keepGivenPasswords(w)
	w.Hires("far", "示例-远一", "HC", procedure.Admin)

	hire := func(by, login, role string) record.Post {
		c := w.As(by)
		servertest.Expect(t, 200, c.Do(http.MethodPost, "/users", admin.NewUser{
			ID:       login,
			Name:     "示例-" + login,
			Password: servertest.Password,
		}))
		return servertest.Read[record.Post](t, c.Do(http.MethodPost, "/posts", admin.NewPost{
			User: login,
			Unit: "HC",
			Role: procedure.Role(role),
			From: "2026-09-01",
		}))
	}

	confirm := func(by string, p record.Post) *httptest.ResponseRecorder {
		return w.As(by).Do(http.MethodPost, "/remedies/"+p.ID+"/confirm", `{"reason":"已核实"}`)
	}
	require.False(t, hire("far", "first.op", "operator").Waits)
	require.False(t, hire("far", "first.aud", "auditor").Waits)

	deputy := hire("far", "deputy", "admin")
	require.Contains(t,
		servertest.Read[[]opsapi.ProposalView](t, w.As("first.op").Do(http.MethodGet, "/remedies", nil))[0].Details,
		"示例-deputy的账号由示例-远一于",
	)

	servertest.Expect(t, 200, confirm("first.op", deputy))
	servertest.Expect(t, 200, confirm("first.op", hire("deputy", "late", "auditor")))
	inspector := hire("far", "reader", string(procedure.Supervision))
	servertest.RefusedWith(t, confirm("late", inspector), 409, access.CodeSamePerson)

	// the password is still the given one
	servertest.RefusedWith(t, w.Verifies("first.aud", "late"), 409, "account.unverifiable")
	servertest.Expect(t, 200, confirm("first.aud", inspector))
}

func TestReadingPostsAndOfficersNeedASecondPerson(t *testing.T) {
	t.Parallel()
	world := servertest.New(t)
	administrator := world.As("admin")
	custom := func(title string, duty procedure.Role) string {
		return servertest.Read[record.CustomPost](t, administrator.Do(http.MethodPost, "/post-types",
			admin.CustomPostInput{Title: title, Duties: []procedure.Role{duty}})).ID
	}
	appoint := func(p admin.NewPost) bool {
		p.Unit, p.From = "XW", "2026-09-01"
		r := administrator.Do(http.MethodPost, "/posts", p)
		servertest.Expect(t, 200, r)
		return servertest.Read[record.Post](t, r).Waits
	}
	watching, plain := custom("巡察员", procedure.Supervision), custom("联络员", procedure.Assistant)
	for _, p := range []admin.NewPost{
		{User: "clerk", Role: procedure.Supervision},
		{User: "clerk", Role: procedure.Hotline},
		{User: "admin", Role: procedure.PurchaseOffice},
		{User: "member", Custom: watching},
	} {
		posts := world.Rows("posts")
		require.True(t, appoint(p), p)
		require.Equal(t, posts, world.Rows("posts"))
		world.Confirms("auditor")
		require.Greater(t, world.Rows("posts"), posts)
	}
	require.False(t, appoint(admin.NewPost{User: "office", Custom: plain}))
	servertest.RefusedWith(t,
		administrator.Do(http.MethodPut, "/post-types/"+plain,
			admin.CustomPostInput{Title: "联络员", Duties: []procedure.Role{procedure.Supervision}, Version: 1}),
		409,
		"custom_post.watched",
	)
	servertest.RefusedWith(t, administrator.Do(http.MethodDelete, "/post-types/"+watching, nil), 409,
		"custom_post.watched")
	require.Empty(t,
		servertest.Read[admin.OpenWork](t, administrator.Do(http.MethodGet, "/users/inspector/handover", nil)).Posts)

	const file = "单位,姓名,账号,岗位\n区财政局,示例-林杏,lin,督查\n"
	seen := servertest.Read[admin.StaffReport](t, administrator.Brings("/staff/check", file))
	require.Equal(t, []string{"示例-林杏任区财政局的督查"}, seen.Waiting)
	servertest.Expect(t, 200, administrator.Brings("/staff", file, "fingerprint", seen.Fingerprint))
	require.Zero(t, world.Number("SELECT count(*) FROM posts WHERE user_id = 'lin'"))
	require.Zero(t, servertest.Read[admin.StaffReport](t, administrator.Brings("/staff/check", file)).Added,
		"it is not proposed twice")
	world.Confirms("auditor")
	require.Equal(t, 1, world.Number("SELECT count(*) FROM posts WHERE user_id = 'lin'"))

	servertest.Expect(t, 202, administrator.Do(http.MethodDelete, "/posts/p-inspector", nil))
	world.As("inspector")
	world.Confirms("auditor")
	require.Equal(t, "2026-09-20", servertest.Ask[string](world, "SELECT to_day FROM posts WHERE id = 'p-inspector'"))
	require.True(t,
		servertest.Read[admin.Person](t, administrator.Do(http.MethodPut, "/users/auditor", `{"disabled":true}`)).Waits)
	require.Contains(t,
		servertest.Read[[]opsapi.ProposalView](t,
			world.As("auditor").Do(http.MethodGet, "/remedies?state=pending", nil))[0].WhyNot,
		"涉及您本人",
	)
	world.Confirms("operator")
	require.Contains(t,
		servertest.Read[admin.Officers](t, administrator.Do(http.MethodGet, "/officers", nil)).Notes[0], "审计岗位空缺")

	servertest.RefusedWith(t,
		administrator.Do(http.MethodPost, "/units", `{"code":"XQ","name":"新区","level":"district","parent":"XW"}`),
		422,
		"unit.parent",
	)
}

func TestEnablingAProtectedAccountNeedsASecondPerson(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.Hires("phone", "示例-周七", "XW", procedure.Hotline)

	administrator := w.As("admin")
	for login, waits := range map[string]bool{"auditor": true, "inspector": true, "phone": true, "clerk": false} {
		w.Exec("UPDATE users SET disabled = TRUE WHERE id = '" + login + "'")
		disabled := func() bool {
			return w.Number("SELECT count(*) FROM users WHERE disabled AND id = '"+login+"'") == 1
		}
		require.Equal(t,
			waits,
			servertest.Read[admin.Person](t,
				administrator.Do(http.MethodPut, "/users/"+login, `{"disabled":false}`)).Waits,
			login,
		)
		require.Equal(t, waits, disabled(), login)
		if waits {
			servertest.RefusedWith(t,
				administrator.Do(http.MethodPut, "/users/"+login, `{"disabled":false,"name":"示例-改名"}`),
				422,
				"user.watched",
			)
			w.Confirms("operator")
			require.False(t, disabled(), login)
		}
	}
}

func TestAnInspectorFromBeforeTheOfficersIsNamed(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.Hires("far", "示例-远一", "HC", procedure.Admin)

	far := w.As("far")
	for _, role := range []procedure.Role{
		procedure.Supervision, procedure.PurchaseOffice, procedure.Operator, procedure.Auditor,
	} {
		login := "hc." + string(role)
		servertest.Expect(t, 200, far.Do(http.MethodPost, "/users", admin.NewUser{
			ID:       login,
			Name:     "示例-" + role.Title(),
			Password: servertest.Password,
		}))
		servertest.Expect(t, 200, far.Do(http.MethodPost, "/posts", admin.NewPost{
			User: login,
			Unit: "HC",
			Role: role,
			From: "2026-09-01",
		}))
	}

	notes := servertest.Read[admin.Officers](t, far.Do(http.MethodGet, "/officers", nil)).Notes
	require.Len(t, notes, 2)
	require.Contains(t, notes[1], "请先核实示例-督查（hc."+string(procedure.Supervision)+"）：")
}

func TestAProposalThatNobodyCanDecideSaysSo(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	administrator := w.As("admin")
	whyNot := func() string {
		return servertest.Read[[]opsapi.ProposalView](t, administrator.Do(http.MethodGet, "/remedies", nil))[0].WhyNot
	}
	servertest.Expect(t, 200, administrator.Do(http.MethodPut, "/users/operator", `{"disabled":true}`))
	require.NotContains(t, whyNot(), "gongzhi user add")
	w.Exec("UPDATE users SET disabled = TRUE WHERE id = 'auditor'")
	require.Contains(t, whyNot(), "gongzhi user add")
}
