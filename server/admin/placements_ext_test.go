package admin_test

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/consent"
	"gongzhi/internal/polls/votetest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/admin"
	"gongzhi/server/servertest"
)

const officesFile = `单位,姓名,账号,科室,职务,分管领导
梧桐里街道,陈一,clerk1,党政办,科员,
梧桐里街道,林二,chief1,党政办,主任,周三
梧桐里街道,周三,deputy1,领导班子,副主任,
`

func importStaff(w *servertest.World, file string, fields ...string) admin.StaffReport {
	seen := servertest.Read[admin.StaffReport](w.T, w.As("admin").Brings("/staff/check", file))
	return servertest.Read[admin.StaffReport](w.T,
		w.As("admin").Brings("/staff", file, append(fields, "fingerprint", seen.Fingerprint)...))
}

func postsOf(w *servertest.World, login string) []record.Post {
	posts, err := w.PostsOf(w.T.Context(), login, "2026-09-21")
	require.NoError(w.T, err)
	return posts
}

func leaderOf(w *servertest.World, kind procedure.Leader, login string) string {
	holders, err := w.Holders(w.T.Context(), record.HolderQuery{
		District:      "XW",
		InitiatorUnit: "XW-01",
		Day:           "2026-09-21",
		Filer:         login,
		Seat:          procedure.Seat{Role: procedure.StreetHead, Where: procedure.AtInitiator, Leader: kind},
	})
	require.NoError(w.T, err)
	return holders[0].User
}

func TestAnAppointmentGetsAnOfficeAndASuperior(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	importStaff(w, officesFile)
	require.Equal(t, []string{"chief1", "deputy1", "deputy1", ""}, []string{
		leaderOf(w, procedure.OfficeHead, "clerk1"),
		leaderOf(w, procedure.Superior, "clerk1"),
		leaderOf(w, procedure.OfficeHead, "chief1"),
		leaderOf(w, procedure.Superior, "deputy1"),
	})

	administrator, path := w.As("admin"), "/posts/"+postsOf(w, "deputy1")[0].ID+"/placement"
	servertest.RefusedWith(t, administrator.Do(http.MethodPut, path, record.Placement{Superior: "chief1"}), 409,
		"post.cycle")
	for _, outsider := range []string{"stranger", "street2", "director", "operator"} {
		servertest.RefusedWith(t, administrator.Do(http.MethodPut, path, record.Placement{Superior: outsider}), 422,
			"post.superior")
	}
	servertest.RefusedWith(t, administrator.Do(http.MethodPut, path, record.Placement{HeadsOffice: true}), 422,
		"post.office")
	servertest.RefusedWith(t,
		administrator.Do(http.MethodPut, "/posts/"+postsOf(w, "stranger")[0].ID+"/placement", record.Placement{}),
		404,
		"post.not_found",
	)
	cycle := record.Staffing{Placements: map[string]record.Placement{postsOf(w, "deputy1")[0].ID: {Superior: "chief1"}}}
	require.ErrorContains(t, w.ApplyStaffing(t.Context(), cycle), "形成循环", "two administrators at once")

	require.Equal(t, 200, administrator.Do(http.MethodPut, path, record.Placement{Superior: "street"}).Code)
	require.Equal(t, "street", leaderOf(w, procedure.Superior, "deputy1"))
	require.Equal(t, 1, w.Number("SELECT count(*) FROM deeds WHERE by_user = 'admin' AND what = '修改科室和上级'"))

	handover := admin.Handover{To: "street", Reason: "调离"}
	require.Equal(t, 200, administrator.Do(http.MethodPost, "/users/deputy1/handover", handover).Code)
	require.Empty(t, leaderOf(w, procedure.Superior, "chief1"), "his superior has left")
	require.Equal(t, 200,
		administrator.Do(http.MethodPut, "/posts/"+postsOf(w, "clerk1")[0].ID+"/placement", record.Placement{}).Code)
	servertest.RefusedWith(t, administrator.Do(http.MethodPut, path, record.Placement{}), 409, "post.ended")

	moved := record.Staffing{Placements: map[string]record.Placement{postsOf(w, "clerk1")[0].ID: {Superior: "street2"}}}
	require.NoError(t, w.ApplyStaffing(t.Context(), moved))
	require.Empty(t, leaderOf(w, procedure.Superior, "clerk1"), "he works in another street now")
}

func TestAnAdministratorDoesNotMakeHimselfALeaderAlone(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	importStaff(w, officesFile)
	own := record.Post{
		ID:        "own",
		User:      "admin",
		Unit:      "XW-01",
		Role:      procedure.StreetParty,
		From:      "2026-01-01",
		Placement: record.Placement{Office: "党建办", HeadsOffice: true},
	}
	require.NoError(t, w.SavePost(t.Context(), own))
	require.NoError(t, w.SavePost(t.Context(), record.Post{
		User: "witness",
		Unit: "XW",
		Role: procedure.Auditor,
		From: "2026-01-01",
	}))
	clerk := postsOf(w, "clerk1")[0].ID
	for _, c := range []struct {
		post string
		to   record.Placement
	}{
		{clerk, record.Placement{Superior: "admin"}},
		{clerk, record.Placement{Office: "党建办"}},
		{"own", record.Placement{Office: "党政办", HeadsOffice: true}},
	} {
		require.True(t,
			servertest.Read[record.Post](t,
				w.As("admin").Do(http.MethodPut, "/posts/"+c.post+"/placement", c.to)).Waits,
			c,
		)
		require.Equal(t, "chief1", leaderOf(w, procedure.OfficeHead, "clerk1"))
	}

	const file = "单位,姓名,账号,职务,直接上级\n梧桐里街道,吴四,new1,科员,admin\n梧桐里街道,周三,deputy1,副主任,admin\n"
	require.Len(t, importStaff(w, file).Waiting, 2)
	require.Empty(t, leaderOf(w, procedure.Superior, "new1")+leaderOf(w, procedure.Superior, "deputy1"))
	require.Empty(t, importStaff(w, file).Waiting, "they have been proposed")

	type proposal struct{ ID, Sentence string }
	for _, p := range servertest.Read[[]proposal](
		t, w.As("operator").Do(http.MethodGet, "/remedies?state=pending", nil),
	) {
		require.Equal(t, 200,
			w.As("operator").Do(http.MethodPost, "/remedies/"+p.ID+"/confirm", servertest.Object{"reason": "属实"}).Code)
	}
	require.Equal(t, "admin", leaderOf(w, procedure.Superior, "new1"))
}

func TestOneTickEndsWhatANewerTableNoLongerHas(t *testing.T) {
	t.Parallel()
	w := votetest.New(t)
	w.Record(servertest.PollNumber, procedure.TaskMoved, procedure.Moved{
		Task:   w.Awaits(consent.Scheme),
		How:    procedure.ActTransfer,
		Holder: procedure.Holder{Unit: "0101", User: "director"},
	})
	require.NoError(t, w.SavePost(t.Context(), record.Post{
		User: "committee",
		Unit: "0101",
		Role: procedure.Auditor,
		From: "2026-01-01",
	}))
	require.NoError(t, w.SavePost(t.Context(), record.Post{
		User: "witness",
		Unit: "0101",
		Role: procedure.Supervision,
		From: "2026-01-01",
	}))
	const file = "单位,姓名,职务\n槐荫社区,路新民,主任\n"
	require.NotEmpty(t, importStaff(w, file).Departures)
	require.NotEmpty(t, postsOf(w, "director"), "nothing ends without the tick")

	require.Empty(t, importStaff(w, file, "end_departures", "true").Unhanded)
	require.Empty(t, postsOf(w, "director"))
	require.NotEmpty(t, postsOf(w, "street"), "the table does not contain his unit")
	for login, role := range map[string]procedure.Role{
		"committee": procedure.Auditor,
		"witness":   procedure.Supervision,
	} {
		require.Equal(t, role, postsOf(w, login)[0].Role)
	}
	var transfers []string
	for _, c := range w.Sent {
		if c.Action == procedure.ActTransfer {
			transfers = append(transfers, c.Actor.User, c.Leaver, c.Target.User)
		}
	}
	require.Equal(t, []string{"admin", "director", "luxinmin"}, transfers)
}

func TestStoredPostsGetTheirLevelsAtOnce(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	administrator := w.As("admin")
	old := servertest.Read[record.CustomPost](t,
		administrator.Do(http.MethodPost, "/post-types", servertest.Object{"title": "副主任"}))
	order := admin.LevelOrder{Posts: []string{old.ID}}
	servertest.RefusedWith(t, administrator.Do(http.MethodPost, "/post-types/levels", order), 409, "custom_post.stale")
	for login, unit := range map[string]string{"street": "XW-01", "director": "0101", "witness": "0101"} {
		require.Equal(t,
			200,
			administrator.Do(http.MethodPost, "/posts", admin.NewPost{
				User:   login,
				Unit:   unit,
				Custom: old.ID,
				From:   "2026-01-01",
			}).Code,
		)
	}
	types := servertest.Read[admin.PostTypes](t, administrator.Do(http.MethodGet, "/post-types", nil))
	require.Equal(t, []procedure.Level{procedure.Community, procedure.Street}, types.Custom[0].ProposedLevels)

	require.Equal(t, 204, administrator.Do(http.MethodPost, "/post-types/levels", order).Code)
	for login, want := range map[string][]string{
		"director": {"副主任 member", "副主任 own.community.副主任"}, "street": {"街道副主任 member", "街道副主任 own.street.副主任"},
	} {
		var got []string
		for _, p := range postsOf(w, login) {
			if p.Custom != "" {
				got = append(got, p.RoleName+" "+string(p.Role))
			}
		}
		require.ElementsMatch(t, want, got)
	}
}

func TestAnAccountMadeByHandGetsANewFirstPassword(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	administrator := w.As("admin")
	const password = "Qinglan-first-2026"
	signIn := func(login, password string) int {
		return w.Client().Do(http.MethodPost, "/session", map[string]string{"login": login, "password": password}).Code
	}

	keepsPasswords := `{"factor":false,"days":0,"former":0,"initial":false}`
	servertest.Expect(t, 200, administrator.Do(http.MethodPut, "/session/rules", keepsPasswords))
	for _, login := range []string{"fresh", "busy", "old"} {
		require.Equal(t, 200,
			administrator.Do(http.MethodPost, "/users", admin.NewUser{ID: login, Name: login, Password: password}).Code)
		require.Equal(t,
			200,
			administrator.Do(http.MethodPost, "/posts", admin.NewPost{
				User: login,
				Unit: "0101",
				Role: procedure.GridWorker,
				From: "2026-01-01",
			}).Code,
		)
	}

	require.Equal(t, 200, signIn("busy", password))
	w.Exec("DELETE FROM deeds WHERE thing = 'old'") // its sign-ins are no longer known
	issued := servertest.Read[[]admin.StaffPerson](t,
		administrator.Do(http.MethodPost, "/setup/passwords", admin.PasswordOrder{District: "XW"}))
	require.Len(t, issued, 1, "a password that is in use stays")
	require.Equal(t, 200, signIn("fresh", issued[0].Password))
}

func TestAPromotedPersonDoesNotKeepATaskOfHisFormerPost(t *testing.T) {
	t.Parallel()
	w := servertest.New(t, servertest.HeldBy(procedure.Holder{
		Unit: "XW-01",
		Role: procedure.GridWorker,
		User: "clerk1",
	}))
	w.Hires("clerk1", "陈一", "XW-01", procedure.GridWorker)
	report := importStaff(w, "单位,姓名,账号,职务\n梧桐里街道,陈一,clerk1,街道负责人\n", "end_departures", "true")
	require.Len(t, report.Unhanded, 1)
	require.Len(t, w.Sent, 1)
	require.Equal(t, procedure.ActReseat, w.Sent[0].Action,
		"the task is reported as having no holder, and is not handed to him")
}
