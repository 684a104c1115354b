package casetests

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/servertest"
)

const (
	samplePath   = "/cases/" + servertest.SampleNumber
	privatePhone = "13800138000"
	withdrawal   = `{"action":"withdraw","opinion":"不办了"}`
	agreement    = `{"action":"answer","answer":"agree"}`
)

func withPrivatePhone(t *testing.T, change ...func(*servertest.Config)) *servertest.World {
	w := servertest.New(t, append(change, servertest.WithForm(`{"phone":"`+privatePhone+`"}`))...)
	w.Kind.Schema = []byte(`{"type":"object","properties":{"phone":{"title":"联系电话"}}}`)
	w.Kind.UI = []byte(`{"only":{"phone":["file"]}}`)
	return w
}

func page(c *servertest.Client, path string) string {
	return c.Do(http.MethodGet, path, nil).Body.String()
}

func merge(w *servertest.World, unit, into string) {
	_, err := w.Reorganise(w.T.Context(), record.Reorganisation{Unit: unit, To: into, Merge: true})
	require.NoError(w.T, err)
	w.App.Access.InvalidateCache()
}

func TestTheFilersRightsEndWithHisPost(t *testing.T) {
	t.Parallel()
	for _, next := range []struct {
		unit string
		role procedure.Role
		sees bool
	}{
		{"XW-02", procedure.UnitReader, false},
		{"XW-02", procedure.StreetOffice, false},
		{"XW", procedure.DistrictReader, true},
		{"XW-TJ", procedure.DepartmentHead, true},
	} {
		w := withPrivatePhone(t)
		w.Uploaded(record.Attachment{
			ID:     "paper",
			Name:   "病历.txt",
			SHA256: "sha",
			By:     "clerk",
			Case:   servertest.SampleNumber,
		})
		w.Exec("UPDATE attachments SET field = 'phone'")
		clerk := w.As("clerk")
		draft := servertest.Read[record.Draft](t, clerk.Do(http.MethodPost, "/drafts",
			`{"kind":"admission","title":"草稿","form":{"phone":"`+privatePhone+`"}}`))
		routes := []string{samplePath, "/drafts", "/drafts/" + draft.ID}
		for _, path := range routes {
			require.Contains(t, page(clerk, path), privatePhone, path)
		}
		require.Contains(t, page(clerk, "/attachments/paper/about"), "病历")

		w.Leaves("clerk")
		w.AlsoHolds("clerk", next.unit, next.role)
		clerk = w.As("clerk")
		for _, path := range routes {
			require.NotContains(t, page(clerk, path), privatePhone, path)
		}
		require.Equal(t, next.sees, strings.Contains(page(clerk, "/cases"), servertest.SampleNumber), next)
		servertest.RefusedWith(t, clerk.Do(http.MethodGet, "/attachments/paper", nil), 404, "attachment.not_found")
		refusal := map[bool]int{true: 403, false: 404}[next.sees]
		servertest.Expect(t, refusal, clerk.Do(http.MethodPost, samplePath+"/archive.zip", `{}`))
		servertest.Expect(t, refusal, clerk.Do(http.MethodPost, samplePath+"/actions", withdrawal))
		require.Empty(t, w.Sent)

		w.Hires("successor", "示例-林杏", "XW-TJ", procedure.DepartmentClerk)
		require.Contains(t, page(w.As("successor"), samplePath), privatePhone)
		servertest.Expect(t, 200, w.As("successor").Do(http.MethodPost, samplePath+"/actions", withdrawal))
	}
}

func TestAnUnsentFileEndsWithThePost(t *testing.T) {
	t.Parallel()
	for role, status := range map[procedure.Role]int{procedure.UnitReader: 404, procedure.DepartmentHead: 200} {
		w := servertest.New(t)
		w.Uploaded(record.Attachment{ID: "paper", Name: "病历.txt", SHA256: "sha", By: "clerk", At: w.App.Clock.Now()})
		servertest.Expect(t, 200, w.As("clerk").Do(http.MethodGet, "/attachments/paper/about", nil))
		w.Leaves("clerk")
		w.AlsoHolds("clerk", "XW-TJ", role)
		servertest.Expect(t, status, w.As("clerk").Do(http.MethodGet, "/attachments/paper/about", nil))
	}
}

func TestTheFilersRightsOutlastAMerge(t *testing.T) {
	t.Parallel()
	w := withPrivatePhone(t)
	w.CloseCase(servertest.SampleNumber, procedure.Completed) // the merged unit then has no posts
	merge(w, "XW-TJ", "XW-SG")
	require.Contains(t, page(w.As("clerk"), samplePath), privatePhone)
	require.NotContains(t, page(w.As("office"), samplePath), privatePhone)
}

func TestATaskByNameEndsWithThePost(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		namedAs procedure.Role
		unit    string
		role    procedure.Role
		acts    bool
	}{
		{procedure.AdmissionMember, "XW-TJ", procedure.AdmissionMember, false},
		{procedure.AdmissionMember, "XW-CZ", procedure.DepartmentHead, false},
		{"", "XW-TJ", procedure.DepartmentHead, false},
		{"", "XW-CZ", procedure.UnitReader, false},
		{"", "XW-CZ", procedure.DepartmentHead, true},
	} {
		w := servertest.New(t, servertest.HeldBy(procedure.Holder{
			Unit:     "XW-CZ",
			UnitName: "区财政局",
			Role:     c.namedAs,
			User:     "member",
		}))
		require.Contains(t, page(w.As("member"), "/tasks?box=todo"), w.TaskID)

		w.Leaves("member")
		w.AlsoHolds("member", c.unit, c.role)
		member := w.As("member")
		require.Equal(t, c.acts, strings.Contains(page(member, "/tasks?box=todo"), w.TaskID), c)
		unmanned, err := w.UnmannedTasks(t.Context(), "2026-09-21")
		require.NoError(t, err)
		require.Equal(t, c.acts, len(unmanned) == 0, c)

		if c.acts {
			servertest.Expect(t, 200, member.Do(http.MethodPost, w.TaskPath(w.TaskID)+"/actions", agreement))
			continue
		}

		for _, action := range []string{
			agreement,
			`{"action":"transfer","target":{"unit":"XW-01","user":"street"}}`,
			`{"action":"read"}`,
		} {
			servertest.RefusedWith(t, member.Do(http.MethodPost, w.TaskPath(w.TaskID)+"/actions", action), 403,
				"task.not_holder")
		}
	}
}

func TestAPartyStaysRecusedAfterLeavingTheUnit(t *testing.T) {
	t.Parallel()
	for name, leave := range map[string]func(*servertest.World){
		"dismissal": func(w *servertest.World) { w.Leaves("director") },
		"merge": func(w *servertest.World) {
			other := record.Unit{
				Code:     "0102",
				Name:     "银杏社区",
				Level:    procedure.Community,
				Parent:   "XW-01",
				Path:     "/YT/XW/XW-01/0102/",
				District: "XW",
			}
			require.NoError(t, w.SaveUnit(t.Context(), other))
			merge(w, "0101", "0102")
		},
	} {
		w := withParty(t, procedure.Party{Unit: "0101"})
		w.AlsoHolds("director", "XW-CZ", procedure.AdmissionMember)
		leave(w)
		r := w.As("director").Do(http.MethodPost, w.TaskPath(w.TaskID)+"/actions", agreement)
		require.Contains(t, r.Body.String(), "task.recused", name)
		servertest.Expect(t, 200, w.As("member").Do(http.MethodPost, w.TaskPath(w.TaskID)+"/actions", agreement))
	}
}

func TestOnlyTheBuyerLearnsWhichSupplierHasWritten(t *testing.T) {
	t.Parallel()
	const code = "91330100MA27X00001"
	w := servertest.New(t)
	supplier := procedure.Actor{User: "@supplier-" + code, Name: "示例保洁公司", Unit: "XW-TJ", Role: procedure.Supplier}
	inquiry := procedure.Child{Name: "询问", Case: "XW-XW-2026-001"}
	w.AppendEvents(servertest.SampleNumber, procedure.NewEvent(procedure.ChildOpened, w.Now, supplier, "", inquiry))

	for login, learns := range map[string]bool{"clerk": true, "auditor": true, "member": false, "admin": false} {
		events := page(w.As(login), samplePath+"/events")
		require.Contains(t, events, inquiry.Case)
		require.Equal(t, learns, strings.Contains(events, code) || strings.Contains(events, supplier.Name), login)

		export, err := w.App.Cases.Exportable(servertest.AsPrincipal(t, w, login), servertest.SampleNumber)
		require.NoError(t, err)
		exported, err := export.Event(procedure.NewEvent(procedure.ChildOpened, w.Now, supplier, "", inquiry))
		require.NoError(t, err)
		require.Equal(t, learns, exported.Actor == supplier, login)
		servertest.Expect(t, 200, w.As(login).Do(http.MethodPost, samplePath+"/archive.zip", `{}`))
	}
}

func TestANoticeAboutPeopleIsPublicOnlyWhileItIsDisplayed(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.Displays()

	reads := func(login string) bool {
		c := w.As(login)
		listed := strings.Contains(page(c, "/notices"), servertest.DisplayID)
		for _, path := range []string{"/notices/" + servertest.DisplayID, "/notices?text=公示"} {
			require.Equal(t, listed, strings.Contains(page(c, path), servertest.DisplayID), path)
		}
		return listed
	}
	require.True(t, reads("street2"))

	w.Now = w.Now.AddDate(0, 0, 8)
	require.False(t, reads("street2"))
	require.True(t, reads("street"))
	notices := servertest.Read[record.Page[cases.NoticeView]](t, w.As("street2").Do(http.MethodGet, "/notices", nil))
	require.Len(t, notices.Items, 1, "that of a built-in procedure stays")
}

func TestNoHashConfirmsAGuessOfTheSupplier(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	supplier := procedure.Actor{
		User: "@supplier-91330100MA27X00001",
		Name: "示例保洁公司",
		Unit: "XW-TJ",
		Role: procedure.Supplier,
	}

	w.AppendEvents(
		servertest.SampleNumber,
		procedure.NewEvent(procedure.ChildOpened, w.Now, supplier, "",
			procedure.Child{Name: "询问", Case: "XW-XW-2026-001"}),
		procedure.NewEvent(procedure.ChildOpened, w.Now, procedure.SystemEngine, "",
			procedure.Child{Name: "询问", Case: "XW-XW-2026-002"}),
	)

	head := servertest.Read[cases.CaseDetail](t, w.As("auditor").Do(http.MethodGet, samplePath, nil)).Head
	for _, path := range []string{"", "/verify", fmt.Sprint("/events?after_seq=", head.Seq-1)} {
		require.Contains(t, page(w.As("auditor"), samplePath+path), head.Hash, path)
		require.NotContains(t, page(w.As("member"), samplePath+path), head.Hash, path)
	}
}

func TestAPersonalCaseStaysWithItsFilerInTheUnit(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		confined bool
		unit     string
		keeps    bool
	}{{true, "XW-TJ", true}, {true, "XW-CZ", false}, {false, "XW-TJ", false}} {
		w := withPrivatePhone(t, func(config *servertest.Config) { config.Case.Filing.Confined = c.confined })
		w.Leaves("clerk")
		w.AlsoHolds("clerk", c.unit, procedure.Member)
		clerk := w.As("clerk")
		require.Equal(t, c.keeps, strings.Contains(page(clerk, samplePath), privatePhone), c)
		require.Equal(t, c.keeps, strings.Contains(page(clerk, "/cases"), servertest.SampleNumber), c)
		require.Equal(t, c.keeps, clerk.Do(http.MethodPost, samplePath+"/actions", withdrawal).Code == 200, c)
	}
}
