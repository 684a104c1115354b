package admin_test

import (
	"fmt"
	"net/http"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/consent"
	"gongzhi/internal/polls/votetest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/admin"
	"gongzhi/server/servertest"
)

func TestStaffFromATable(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	administrator := w.As("admin")
	before := w.Kept()
	seen := servertest.Read[admin.StaffReport](t, administrator.Brings("/staff/check", servertest.StaffFile))
	require.Len(t, seen.People, 2)
	servertest.RefusedWith(t, administrator.Brings("/staff", servertest.StaffFile), 409, "staff.moved")
	servertest.RefusedWith(t,
		administrator.Brings("/staff", servertest.StaffFile+"槐荫社区,,,,示例-卫二,stranger,社区主任\n", "fingerprint",
			seen.Fingerprint),
		422,
		"staff.bad_lines",
	)
	require.Equal(t, 400, administrator.Brings("/staff/check", servertest.StaffFile, "answers", "[1]").Code)
	require.Equal(t, before, w.Kept())

	done := servertest.Read[admin.StaffReport](t,
		administrator.Brings("/staff", servertest.StaffFile, "fingerprint", seen.Fingerprint))
	require.Empty(t, done.People[1].Password, "an account that was there keeps its own")
	lin := w.Client()
	require.Equal(t,
		200,
		lin.Do(http.MethodPost, "/session", map[string]string{
			"login":    "lin",
			"password": done.People[0].Password,
		}).Code,
	)
	servertest.RefusedWith(t, lin.Do(http.MethodGet, "/tasks", nil), 403, "first.password")
	require.Equal(t, 4,
		w.Number("SELECT count(*) FROM deeds WHERE by_user = 'admin' AND kind IN ('unit', 'account', 'post')"))

	servertest.RefusedWith(t, administrator.Brings("/staff", servertest.StaffFile, "fingerprint", seen.Fingerprint),
		409, "staff.moved")
	require.Equal(t, 2,
		servertest.Read[admin.StaffReport](t, administrator.Brings("/staff/check", servertest.StaffFile)).Same)
}

func TestStaffFromATableWithoutCodesAndLogins(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	administrator := w.As("admin")
	const file = "街道,社区,姓名,担任,职务\n枫桥街道,银杏社区,林杏,书记、主任,正科\n"
	columns := servertest.Read[admin.StaffReport](t, administrator.Brings("/staff/check", file)).Grid.Sheets[0].Columns
	answers := fmt.Sprintf(`{%q:"岗位",%q:"none"}`, columns[3].ID, columns[4].ID)
	seen := servertest.Read[admin.StaffReport](t, administrator.Brings("/staff/check", file, "answers", answers))
	done := servertest.Read[admin.StaffReport](t,
		administrator.Brings("/staff", file, "answers", answers, "fingerprint", seen.Fingerprint))
	require.Equal(t,
		200,
		w.Client().Do(http.MethodPost, "/session", map[string]string{
			"login":    "linxing",
			"password": done.People[0].Password,
		}).Code,
	)

	again := servertest.Read[admin.StaffReport](t, administrator.Brings("/staff/check", file))
	require.Equal(t, []int{0, 0, 2}, []int{len(again.Units), len(again.People), again.Same},
		"the columns are remembered, and the person is found")
}

func TestHandover(t *testing.T) {
	t.Parallel()
	world := votetest.New(t)
	world.Awaits(consent.Roll)
	for _, unit := range []string{"0101", "0101", "HC"} {
		world.Record(servertest.PollNumber, procedure.TaskMoved, procedure.Moved{
			Task:   world.Awaits(consent.Scheme),
			How:    procedure.ActTransfer,
			Holder: procedure.Holder{Unit: unit, User: "director"},
		})
	}
	require.NoError(t, world.SavePost(t.Context(), record.Post{
		User: "director",
		Unit: "XW",
		Role: procedure.Auditor,
		From: "2026-01-01",
	}))
	world.Shuts("colleague")
	administrator, path := world.As("admin"), "/users/director/handover"
	for to, code := range map[string]string{
		"admin":     "target.self",
		"director":  "target.self",
		"colleague": "target.unfit",
	} {
		servertest.RefusedWith(t, administrator.Do(http.MethodPost, path, admin.Handover{To: to, Reason: "调离"}),
			422, code)
	}
	servertest.RefusedWith(t, administrator.Do(http.MethodPost, path, admin.Handover{To: "witness", Reason: " "}), 422,
		"opinion.required")
	servertest.RefusedWith(t, administrator.Do(http.MethodPost, path, admin.Handover{To: "stranger", Reason: "调离"}),
		404, "user.not_found")
	servertest.RefusedWith(t, administrator.Do(http.MethodGet, "/users/stranger/handover", nil), 404, "user.not_found")

	world.OnSend = func(record.Command) error {
		world.OnSend = nil
		return procedure.Conflictf("case.suspended", "办件已挂起。")
	}
	told := world.Rows("outbox")
	done := servertest.Read[admin.OpenWork](t,
		administrator.Do(http.MethodPost, path, admin.Handover{To: "witness", Reason: "调离"}))
	require.Len(t, done.Tasks, 3, "not the one in another district")
	require.Equal(t, told+1, world.Rows("outbox"), "the successor is told of the task that comes with the post")
	require.Equal(t, "办件已挂起。", done.Tasks[1].Refused+done.Tasks[2].Refused)
	require.Equal(t, procedure.ActReseat, world.Sent[len(world.Sent)-1].Action,
		"a task that stays with him is unmanned")
	require.Len(t, slices.DeleteFunc(world.Sent, func(c record.Command) bool {
		return c.Action == procedure.ActReseat
	}), 2)
	require.Equal(t, []string{"admin", "director", "witness"}, []string{
		world.Sent[1].Actor.User,
		world.Sent[1].Leaver,
		world.Sent[1].Target.User,
	})
	for login, want := range map[string][]procedure.Role{
		"director": {procedure.Auditor},
		"witness":  {procedure.Witness, procedure.CommunityDirector},
	} {
		posts, err := world.PostsOf(t.Context(), login, "2026-09-21")
		require.NoError(t, err)
		var roles []procedure.Role
		for _, p := range posts {
			roles = append(roles, p.Role)
		}
		require.ElementsMatch(t, want, roles)
	}
}
