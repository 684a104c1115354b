package api

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/access"
	"gongzhi/internal/elections/electionstest"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/pollstest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/admin"
	"gongzhi/server/definitions"
	"gongzhi/server/servertest"
)

// secondAct is the request that completes a two-person step, with the account that sends it.
type secondAct struct {
	w                 *servertest.World
	login, path, body string
}

// resetByAdmin records a reset by the administrator alone, and a new password since. The API would ask for approval for
// an officer, who may have been reset before he was appointed.
func resetByAdmin(w *servertest.World, login string) {
	w.Exec(fmt.Sprintf(
		"INSERT INTO account_controls VALUES ('c-%[1]s', '%[1]s', 'admin', 'password', %[2]d, %[2]d, 0, '', '')",
		login, w.Now.UnixMicro(),
	))
}

// In each step the administrator controls both accounts. The same request passes once the auditor has
// verified the second.
func TestEachStepNeedsTwoPeople(t *testing.T) {
	t.Parallel()
	const poll = "/polls/" + servertest.PollNumber
	for name, begin := range map[string]func(*testing.T) secondAct{
		"door ballot": func(t *testing.T) secondAct {
			v := pollstest.Opened(t)
			v.TakesOver("director")
			v.TakesOver("street")
			servertest.Expect(t,
				200,
				v.As("director").Do(http.MethodPost, poll+"/door",
					`{"voter":"0006","choice":"no","files":["p1"],"witness":"示例-周六"}`),
			)
			return secondAct{v.World, "street", poll + "/door", `{"voter":"0006","choice":"no"}`}
		},
		"certified result": func(t *testing.T) secondAct {
			v := pollstest.Elsewhere(t)
			v.TakesOver("director")
			v.TakesOver("street")
			servertest.Expect(t, 200, v.As("director").Do(http.MethodPost, poll+"/certified", servertest.Certificate))
			return secondAct{v.World, "street", poll + "/certified", servertest.Certificate}
		},
		"co-signing": func(t *testing.T) secondAct {
			w := servertest.Cosigning(t, procedure.Holder{Unit: "XW-01", Role: procedure.StreetOffice}, "street")
			w.TakesOver("street")
			w.TakesOver("member")
			return secondAct{w, "member", w.TaskPath(w.TaskID) + "/actions", `{"action":"answer","answer":"agree"}`}
		},
		"batch": func(t *testing.T) secondAct {
			w := servertest.New(t)
			resetByAdmin(w, "operator")
			resetByAdmin(w, "inspector")
			b := w.Make(w.As("operator"), `{"cases":{"kind":"admission"},"remedy":"terminate","reason":"区划调整。"}`)
			return secondAct{w, "inspector", "/batches/" + b.ID + "/confirm", `{"version":1,"reason":"文件已核对"}`}
		},
		"definition": func(t *testing.T) secondAct {
			w := servertest.New(t)
			resetByAdmin(w, "operator")
			c := w.As("admin")
			v := servertest.Read[definitions.DefinitionView](t,
				c.Do(http.MethodPost, "/definitions", servertest.Object{"template": "simple"}))
			v = servertest.Read[definitions.DefinitionView](t,
				c.Do(http.MethodPost, servertest.SimplePath+"/versions", servertest.Object{"revision": v.Revision}))
			return secondAct{
				w:     w,
				login: "operator",
				path:  servertest.SimplePath + "/review",
				body:  fmt.Sprintf(`{"revision":%d,"agree":true}`, v.Revision),
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := begin(t)
			complete := func() *httptest.ResponseRecorder { return s.w.As(s.login).Do(http.MethodPost, s.path, s.body) }
			servertest.RefusedWith(t, complete(), 409, access.CodeSamePerson)
			servertest.Expect(t, 204, s.w.Verifies("auditor", s.login))
			servertest.Expect(t, 200, complete())
		})
	}
}

func TestEveryEntryOfACertifiedResultIsKept(t *testing.T) {
	t.Parallel()
	v := pollstest.Elsewhere(t)
	enter := func(login, body string) *httptest.ResponseRecorder {
		return v.As(login).Do(http.MethodPost, "/polls/"+servertest.PollNumber+"/certified", body)
	}
	typo := strings.Replace(servertest.Certificate, `"yes":{"heads":9`, `"yes":{"heads":8`, 1)
	servertest.Expect(t, 200, enter("director", typo))
	servertest.Expect(t, 200, enter("director", typo))
	servertest.RefusedWith(t, enter("street", servertest.Certificate), 409, ballot.CodeResult)
	servertest.Expect(t, 200, enter("director", servertest.Certificate))
	servertest.Expect(t, 200, enter("street", servertest.Certificate))

	var lines []string
	for _, e := range servertest.Read[record.Page[record.AuditEntry]](
		t, v.As("auditor").Do(http.MethodGet, "/deeds?kind=case", nil),
	).Items {
		lines = append(lines, e.By.User+" "+e.What+" "+e.Changes[1].After[:1])
	}

	require.Equal(t, []string{"street 复核认证结果 9", "director 改正认证结果 9", "street 复核认证结果不一致 9", "director 录入认证结果 8"}, lines)
}

// A second holder of an officer's post and one who was replaced are not among the first officers.
func TestOneFirstOfficerOfEachRoleIsTrusted(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	keepGivenPasswords(w)
	w.Hires("far", "示例-远一", "HC", procedure.Admin)
	c := w.As("far")

	hire := func(login string, role procedure.Role) record.Post {
		servertest.Expect(t, 200, c.Do(http.MethodPost, "/users", admin.NewUser{
			ID:       login,
			Name:     "示例-" + login,
			Password: servertest.Password,
		}))
		return servertest.Read[record.Post](t, c.Do(http.MethodPost, "/posts", admin.NewPost{
			User: login,
			Unit: "HC",
			Role: role,
			From: "2026-09-01",
		}))
	}

	hire("deputy", procedure.Admin)
	servertest.Expect(t, 204, c.Do(http.MethodDelete, "/posts/"+hire("former.op", procedure.Operator).ID, nil))
	hire("first.op", procedure.Operator)
	hire("second.op", procedure.Operator)
	hire("first.aud", procedure.Auditor)

	var unverified []string
	for _, a := range servertest.Read[admin.AccountChecks](
		t, w.As("first.aud").Do(http.MethodGet, "/account-checks", nil),
	).Accounts {
		unverified = append(unverified, a.User)
	}

	require.ElementsMatch(t, []string{"deputy", "former.op", "second.op"}, unverified)
}

// A third counter passes the check against one entry and fails it against the other.
func TestARefusedEntryLeavesNoMark(t *testing.T) {
	t.Parallel()
	w := electionstest.Electing(t)
	w.Hires("street3", "示例-周七", "XW-01", procedure.StreetOffice)
	w.TakesOver("street3")
	w.TakesOver("witness")
	path := "/elections/" + electionstest.ElectionNumber + "/ballots/1/sheets"
	servertest.Expect(t, 200, entersCount(w, "street"))
	servertest.Expect(t, 200, w.As("witness").Do(http.MethodPost, path, electionstest.CountSheet(74)))
	third := strings.Replace(electionstest.CountSheet(75), "{", `{"third":true,`, 1)
	servertest.RefusedWith(t, w.As("street3").Do(http.MethodPost, path, third), 409, access.CodeSamePerson)
	require.Empty(t, markedSteps(w))
}
