package server_test

import (
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/polls/votetest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/auth"
	"gongzhi/server/caseapi"
	"gongzhi/server/servertest"
)

const sampleCase = "/cases/XW-ZR-2026-014"

func lastActor(t *testing.T, w *servertest.World) procedure.Holder {
	t.Helper()
	require.NotEmpty(t, w.Sent)
	by := w.Sent[len(w.Sent)-1].Actor
	return procedure.Holder{Unit: by.Unit, Role: by.Role}
}

func TestTheTaskChoosesThePost(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	c := w.As("director")
	require.Equal(t, http.StatusNotFound, c.Do(http.MethodGet, w.TaskPath(w.TaskID), nil).Code)

	w.AlsoHolds("director", "XW-CZ", procedure.AdmissionMember)
	me := servertest.Read[auth.Me](t, c.Do(http.MethodGet, "/session", nil))
	require.Equal(t, "p-director", me.Active.ID)
	require.Equal(t, 1, me.Counts.Todo)
	rows := servertest.Read[record.Page[cases.TaskRow]](t, c.Do(http.MethodGet, "/tasks", nil)).Items
	require.Len(t, rows, 1)
	require.True(t, rows[0].Task.My)
	servertest.RefusedWith(t, c.Do(http.MethodPost, w.TaskPath(w.TaskID)+"/actions", `{"action":"urge"}`),
		409, "urge.self")

	status, body := w.Answer(c, servertest.NewKey(), map[string]any{"answer": "agree"})
	require.Equal(t, http.StatusOK, status, body)
	require.Equal(t, procedure.Holder{Unit: "XW-CZ", Role: procedure.AdmissionMember}, lastActor(t, w))
}

func TestATaskHeldByNameIsDoneInThePostOfItsUnit(t *testing.T) {
	t.Parallel()
	w := servertest.New(t, servertest.HeldBy(procedure.Holder{Unit: "XW-01", User: "office"}))
	w.AlsoHolds("office", "XW-01", procedure.StreetHead)
	status, body := w.Answer(w.In("office", "p-office"), servertest.NewKey(), map[string]any{"answer": "agree"})
	require.Equal(t, http.StatusOK, status, body)
	require.Equal(t, procedure.Holder{Unit: "XW-01", Role: procedure.StreetHead}, lastActor(t, w))
}

func TestTheProcedureChoosesThePost(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	const filing = `{"kind":"admission","form":{"title":"摸底"}}`
	c := w.As("director")
	servertest.RefusedWith(t, c.Do(http.MethodPost, "/cases", filing), 403, "case.not_initiator")

	finance := w.AlsoHolds("director", "XW-CZ", procedure.DepartmentClerk)
	card := servertest.Read[[]caseapi.ProcedureCard](t, c.Do(http.MethodGet, "/procedures", nil))[0]
	require.True(t, card.MayStart)
	require.Equal(t, finance, card.Posts[0].ID)
	require.Less(t, c.Do(http.MethodPost, "/cases", filing).Code, 300)
	require.Equal(t, procedure.Holder{Unit: "XW-CZ", Role: procedure.DepartmentClerk}, lastActor(t, w))

	statistics := w.AlsoHolds("director", "XW-TJ", procedure.DepartmentClerk)
	for post, unit := range map[string]string{finance: "XW-CZ", statistics: "XW-TJ"} {
		require.Less(t, w.In("director", post).Do(http.MethodPost, "/cases", filing).Code, 300)
		require.Equal(t, unit, lastActor(t, w).Unit, "of several posts that fit, the active one")
	}
}

func TestThePolicyChoosesThePost(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	const unit = `{"code":"0102","name":"银杏社区","level":"community","parent":"XW-01"}`
	c := w.As("stranger")
	servertest.RefusedWith(t, c.Do(http.MethodPost, "/units", unit), 403, "auth.forbidden")
	require.NotContains(t, servertest.Read[auth.Me](t, c.Do(http.MethodGet, "/session", nil)).Menu, "admin")

	w.AlsoHolds("stranger", "XW", procedure.Admin)
	me := servertest.Read[auth.Me](t, c.Do(http.MethodGet, "/session", nil))
	require.Contains(t, me.Menu, "admin")
	require.True(t, me.May.KeepList, "a right of the other post")
	servertest.Expect(t, http.StatusOK, c.Do(http.MethodPost, "/units", unit))
	require.Contains(t, w.As("auditor").Do(http.MethodGet, "/deeds?thing=0102", nil).Body.String(),
		"星梧区·"+procedure.Admin.Title())
	require.Equal(t, http.StatusNotFound, c.Do(http.MethodPut, "/units/HC", `{"name":"改名"}`).Code,
		"the district of the other post")
}

// The member sees the case through his task. A second post gives its rights in the case only if it sees the case too.
func TestARightStaysInTheAreaOfItsPost(t *testing.T) {
	t.Parallel()
	const phone = "13800138000"
	for district, has := range map[string]bool{"XW": true, "HC": false} {
		for _, secondActive := range []bool{false, true} {
			as := func(role procedure.Role) (*servertest.World, *servertest.Client) {
				w := servertest.New(t, servertest.WithForm(`{"phone":"`+phone+`"}`))
				w.Kind.Schema = []byte(`{"properties":{"phone":{"title":"联系电话"}}}`)
				w.Kind.UI = []byte(`{"only":{"phone":["file"]}}`)
				post := w.AlsoHolds("member", district, role)
				if !secondActive {
					post = "p-member"
				}
				return w, w.In("member", post)
			}
			_, auditor := as(procedure.Auditor)
			r := auditor.Do(http.MethodGet, sampleCase, nil)
			require.Equal(t, http.StatusOK, r.Code)
			require.Equal(t, has, strings.Contains(r.Body.String(), phone), district)

			w, operator := as(procedure.Operator)
			require.Equal(t, has,
				operator.Do(http.MethodGet, sampleCase+"/inside", nil).Code == http.StatusOK, district)
			r = operator.Do(http.MethodPost, sampleCase+"/actions", `{"action":"suspend","opinion":"待核实"}`)
			if !has {
				servertest.RefusedWith(t, r, 403, "auth.forbidden")
				continue
			}
			require.Equal(t, http.StatusOK, r.Code, r.Body.String())
			require.Equal(t, procedure.Holder{Unit: "XW", Role: procedure.Operator}, lastActor(t, w))
		}
	}
}

func TestWhatIsKeptFromACommunityIsKeptFromItsStaffInEveryPost(t *testing.T) {
	t.Parallel()
	v := votetest.New(t)
	require.NoError(t, v.SaveUnit(t.Context(), record.Unit{
		Code:     "0102",
		Name:     "银杏社区",
		Level:    procedure.Community,
		Parent:   "XW-01",
		Path:     "/YT/XW/XW-01/0102/",
		District: "XW",
	}))
	v.Hires("colleague2", "示例-林杏", "XW-01", procedure.StreetOffice)
	v.AlsoHolds("street", "0102", procedure.CommunityDirector)
	sees := func(login string) bool {
		c := v.In(login, "p-"+login)
		listed := strings.Contains(c.Do(http.MethodGet, "/cases", nil).Body.String(), servertest.PollNumber)
		require.Equal(t, listed,
			c.Do(http.MethodGet, "/cases/"+servertest.PollNumber+"/events", nil).Code == http.StatusOK)
		return listed
	}
	told := func(source string) (users []string) {
		v.Tells(procedure.Holder{Unit: "XW-01", Role: procedure.StreetOffice}, servertest.PollNumber, source)
		return strings.Fields(
			servertest.Ask[string](v, "SELECT group_concat(user_id, ' ') FROM deliveries WHERE source = '"+source+"'"),
		)
	}
	require.True(t, sees("street"))
	require.ElementsMatch(t, []string{"street", "colleague2"}, told("before"))

	v.Exec("INSERT INTO case_holders VALUES (?, '', 'kept_from:0102', '')", servertest.PollNumber)
	require.False(t, sees("street"))
	require.True(t, sees("colleague2"))
	require.Equal(t, []string{"colleague2"}, told("after"))
}

func TestTheBellCountsATaskOnce(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	c := w.As("member")
	bell := func() int {
		return servertest.Read[record.Counts](t, c.Do(http.MethodGet, "/tasks/counts", nil)).Messages
	}
	for _, source := range []string{"first", "second", "third"} {
		w.Urged("member", "XW-ZR-2026-014", source)
	}
	require.Equal(t, 1, bell())
	require.Equal(t, 1, strings.Count(c.Do(http.MethodGet, "/me/messages", nil).Body.String(), `"unread":true`))
	w.TaskID = "XW-ZR-2026-014.9"
	w.Urged("member", "XW-ZR-2026-014", "another task")
	require.Equal(t, 1, bell(), "a case counts once")
}

func TestTheSecondPersonIsAnotherPerson(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	const yes = `{"reason":"已核对任职文件"}`
	proposer := w.In("admin", w.AlsoHolds("admin", "XW", procedure.Supervision))
	post := servertest.Read[record.Post](t,
		proposer.Do(http.MethodPost, "/posts", `{"user":"street2","unit":"XW","role":"auditor","from":"2026-09-21"}`))
	require.True(t, post.Waits)
	servertest.RefusedWith(t, proposer.Do(http.MethodPost, "/remedies/"+post.ID+"/confirm", yes), 403, "auth.forbidden")

	second := w.In("auditor", w.AlsoHolds("auditor", "XW", procedure.Supervision))
	servertest.Expect(t, http.StatusOK, second.Do(http.MethodPost, "/remedies/"+post.ID+"/confirm", yes))
	require.NotContains(t, second.Do(http.MethodGet, "/deeds?thing=street2", nil).Body.String(),
		"·"+procedure.Supervision.Title())
}

func TestADamagedTaskStopsNoSignIn(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.Exec("UPDATE tasks SET body = substr(body, 1, 40) WHERE id = ?", w.TaskID)

	me := servertest.Read[auth.Me](t, w.As("member").Do(http.MethodGet, "/session", nil))
	require.Equal(t, 1, me.Counts.Todo)

	_, err := w.App.Cases.RecusedUsers(t.Context(), []string{"XW-ZR-2026-014"})
	require.NoError(t, err, "the digests need the recusals of the other cases")
	require.ErrorContains(t, w.App.Cases.Reseater().Reseat(t.Context()), "办件 XW-ZR-2026-014")
}
