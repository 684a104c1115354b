package server

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/procedure/consent"
	"gongzhi/server/rest"
)

const staffFile = "单位,单位代码,单位层级,上级单位,姓名,账号,岗位\n银杏社区,0104,社区,XW-01,示例-林杏,lin,社区主任\n银杏社区,,,,示例-郑八,director,社区党组织书记\n"

func staffSamples() map[string]sample {
	return map[string]sample{
		"staffTable": {path: "/staff/table", by: "admin"},
		"checkStaff": {path: "/staff/check", by: "admin", roll: map[string]string{}, file: staffFile},
		"importStaff": {path: "/staff", by: "admin", roll: map[string]string{"fingerprint": rest.Digest(fmt.Sprint(record.Staffing{}))},
			file: "单位,姓名,账号,岗位\n槐荫社区,示例-郑八,director,社区主任\n"},
		"openWork": {path: "/users/street2/handover", by: "admin"},
		"handOver": {path: "/users/street2/handover", by: "admin", body: `{"to":"street","reason":"调离"}`},
	}
}

// brings sends a table with the fields of its form, as pairs.
func (c *client) brings(path, file string, fields ...string) *httptest.ResponseRecorder {
	c.t.Helper()
	values := map[string]string{}
	for i := 0; i < len(fields); i += 2 {
		values[fields[i]] = fields[i+1]
	}
	form, kind := rollForm(c.t, "表.csv", []byte(file), values)
	return c.do(http.MethodPost, path, form, "Content-Type", kind)
}

func TestStaffFromATable(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	admin := w.as("admin")
	before := w.kept()
	seen := read[StaffReport](t, admin.brings("/staff/check", staffFile))
	require.Len(t, seen.People, 2)
	refusedWith(t, admin.brings("/staff", staffFile), 409, "staff.moved")
	refusedWith(t, admin.brings("/staff", staffFile+"槐荫社区,,,,示例-卫二,stranger,社区主任\n", "fingerprint", seen.Fingerprint), 422, "staff.bad_lines")
	require.Equal(t, 400, admin.brings("/staff/check", staffFile, "answers", "[1]").Code)
	require.Equal(t, before, w.kept())

	done := read[StaffReport](t, admin.brings("/staff", staffFile, "fingerprint", seen.Fingerprint))
	require.Empty(t, done.People[1].Password, "an account that was there keeps its own")
	lin := w.client()
	require.Equal(t, 200, lin.do(http.MethodPost, "/session", map[string]string{"login": "lin", "password": done.People[0].Password}).Code)
	refusedWith(t, lin.do(http.MethodGet, "/tasks", nil), 403, "first.password")
	require.Equal(t, 4, w.number("SELECT count(*) FROM deeds WHERE by_user = 'admin' AND kind IN ('unit', 'account', 'post')"))

	refusedWith(t, admin.brings("/staff", staffFile, "fingerprint", seen.Fingerprint), 409, "staff.moved")
	require.Equal(t, 2, read[StaffReport](t, admin.brings("/staff/check", staffFile)).Same)
}

func TestHandover(t *testing.T) {
	t.Parallel()
	w := newVoting(t)
	w.awaits(consent.Roll)
	for _, unit := range []string{"0101", "0101", "HC"} {
		w.happens(procedure.TaskMoved, procedure.Moved{Task: w.awaits(consent.Scheme), How: procedure.ActTransfer, Holder: procedure.Holder{Unit: unit, User: "director"}})
	}
	require.NoError(t, w.SavePost(t.Context(), record.Post{User: "director", Unit: "XW", Role: procedure.Auditor, From: "2026-01-01"}))
	w.shuts("colleague")
	admin, path := w.as("admin"), "/users/director/handover"
	for to, code := range map[string]string{"admin": "target.self", "director": "target.self", "colleague": "target.unfit"} {
		refusedWith(t, admin.do(http.MethodPost, path, Handover{to, "调离"}), 422, code)
	}
	refusedWith(t, admin.do(http.MethodPost, path, Handover{"witness", " "}), 422, "opinion.required")
	refusedWith(t, admin.do(http.MethodPost, path, Handover{"stranger", "调离"}), 404, "user.not_found")
	refusedWith(t, admin.do(http.MethodGet, "/users/stranger/handover", nil), 404, "user.not_found")

	w.engine = func(record.Command) (procedure.Receipt, error) {
		w.engine = nil
		return procedure.Receipt{}, conflict("case.suspended", "办件已挂起。")
	}
	done := read[OpenWork](t, admin.do(http.MethodPost, path, Handover{"witness", "调离"}))
	require.Len(t, done.Tasks, 3, "not the one in another district")
	require.Equal(t, "办件已挂起。", done.Tasks[1].Refused+done.Tasks[2].Refused)
	require.Len(t, w.sent, 2)
	require.Equal(t, []string{"admin", "director", "witness"}, []string{w.sent[1].Actor.User, w.sent[1].Leaver, w.sent[1].Target.User})
	for login, want := range map[string][]procedure.Role{"director": {procedure.Auditor}, "witness": {procedure.Witness, procedure.CommunityDirector}} {
		posts, err := w.PostsOf(t.Context(), login, "2026-09-21")
		require.NoError(t, err)
		var roles []procedure.Role
		for _, p := range posts {
			roles = append(roles, p.Role)
		}
		require.ElementsMatch(t, want, roles)
	}
}
