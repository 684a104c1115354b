package casetests

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/server/servertest"
)

// TestPrivateFields: what only some stages may read does not leave the server on any other way, and leaves no
// hole where it was.
func TestPrivateFields(t *testing.T) {
	t.Parallel()
	const phone, number = "13800138000", servertest.SampleNumber
	const form = `{"phone":"` + phone + `","place":"槐荫社区","title":"路灯不亮"}`
	world := servertest.New(t, func(c *servertest.Config) {
		c.Case.Title, c.Case.Form = "路灯不亮", form
		c.Case.Filing.Facts = json.RawMessage(form)
	})
	world.Kind.Schema = []byte(
		`{"type":"object","properties":{"title":{"title":"什么事"},"phone":{"title":"联系电话"},"place":{"title":"在哪里"}}}`,
	)
	world.Kind.UI = []byte(`{"only":{"phone":["file"]}}`)
	correction := servertest.NewCommand("clerk", number)
	correction.Fields = json.RawMessage(form)
	world.RecordCommand(correction, procedure.TaskAnswered, procedure.Answered{
		Task:   world.OpenTask(number, servertest.SupplementTask()),
		Label:  "提交",
		Amends: &procedure.Amends{Version: 2, Title: "路灯不亮"},
	})
	hashes := servertest.Ask[string](world,
		"SELECT group_concat(hash, '|') FROM (SELECT hash FROM events UNION SELECT form_hash FROM filings)")

	ways := []string{
		"/cases/" + number,
		"/cases/" + number + "/events",
		"/cases/" + number + "/verify",
		world.TaskPath(world.TaskID),
		"/tasks",
		"/cases?text=" + phone,
	}
	for by, reads := range map[string]bool{
		"clerk":    true,
		"auditor":  true,
		"member":   false,
		"operator": false,
		"office":   false,
	} {
		all := ""
		for _, way := range ways {
			r := world.As(by).Do(http.MethodGet, way, nil)
			require.Equal(t, http.StatusOK, r.Code, "%s by %s: %s", way, by, r.Body)
			all += r.Body.String()
		}

		require.Contains(t, all, "路灯不亮")
		exported := world.As(by).Do(http.MethodPost, "/cases/"+number+"/archive.zip", `{}`)
		if reads {
			require.Contains(t, all, phone, by)
			require.Regexp(t, hashes, all, by)
			require.Equal(t, http.StatusOK, exported.Code, by)
			continue
		}

		servertest.RefusedWith(t, exported, 403, "archive.hidden")
		require.NotContains(t, all, phone, by)
		require.NotContains(t, all, "联系电话", "the page of %s has no empty line", by)
		require.NotRegexp(t, hashes, all, "who knows the rest could try all numbers there are")
	}
	world.Kind.Stages[0].Asks = []string{"phone"}
	world.Uploads("f1", "text/plain", "office")
	answer := servertest.NewCommand("office", number)
	answer.Files = []string{"f1"}
	world.RecordCommand(answer, procedure.TaskAnswered, procedure.Answered{
		Task:  world.TaskID,
		Stage: world.Kind.Stages[0].Name,
	})
	for by, reads := range map[string]bool{"clerk": true, "member": false} {
		events := servertest.Read[[]cases.EventView](t,
			world.As(by).Do(http.MethodGet, "/cases/"+number+"/events", nil))
		require.Equal(t, reads, len(events[len(events)-1].Files) > 0, "a file that came in with what he may not read")
		require.Equal(t, reads, world.As(by).Do(http.MethodGet, "/attachments/f1", nil).Code == http.StatusOK,
			"nor by its address")
	}
	detail := servertest.Read[cases.CaseDetail](t, world.As("member").Do(http.MethodGet, "/cases/"+number, nil))
	require.Equal(t, `{"place":"槐荫社区","title":"路灯不亮"}`, string(detail.Filing.Form))
	require.Equal(t, `{"type":"object","properties":{"title":{"title":"什么事"},"place":{"title":"在哪里"}}}`,
		string(detail.Filing.Schema))

	world.Exec("UPDATE events SET note = '改过' WHERE seq = 2")
	servertest.RefusedWith(t, world.As("auditor").Do(http.MethodPost, "/cases/"+number+"/archive.zip", `{}`), 409,
		"archive.broken")
}

// A private field goes with the post that the stage names, not with whoever is handed its task.
func TestPrivateFieldsStayWithThePost(t *testing.T) {
	t.Parallel()
	const phone, number = "13800138000", "XW-ZR-2026-014"
	director := procedure.Holder{Unit: "0101", UnitName: "槐荫社区", Role: procedure.CommunityDirector}
	const task = number + ".7"
	seat := servertest.SampleTask().Holder
	for how, event := range map[string]struct {
		kind    procedure.EventType
		payload any
	}{
		"转办": {
			procedure.TaskMoved,
			procedure.Moved{Task: task, How: procedure.ActTransfer, Holder: director, Seat: &seat},
		},
		"转办 by an earlier release": {
			procedure.TaskMoved,
			procedure.Moved{Task: task, How: procedure.ActTransfer, Holder: director},
		},
		"委派": {
			procedure.TaskMoved,
			procedure.Moved{Task: task, How: procedure.ActDelegate, Holder: director},
		},
		"加签": {
			procedure.TaskOpened,
			procedure.Opened{Task: number + ".9", Stage: "review", Holder: director, Added: "before", Parent: task},
		},
	} {
		for initiator, first := range map[string]string{"clerk": "发起单位、", procedure.ResidentOf("0101").User: ""} {
			w := servertest.New(t, servertest.WithForm(`{"phone":"`+phone+`"}`), filedByUser(initiator))
			w.Kind.Schema = []byte(`{"type":"object","properties":{"phone":{"title":"联系电话"}}}`)
			w.Kind.UI = []byte(`{"only":{"phone":["review"]}}`)
			page := w.As("member").Do(http.MethodGet, "/cases/"+number, nil).Body.String()
			require.Contains(t, page, phone)
			require.Contains(t, page, "「联系电话」仅本环节的岗位可查看，接收人无法查看。")

			w.Record(number, event.kind, event.payload)
			r := w.As("director").Do(http.MethodGet, "/cases/"+number, nil)
			require.Equal(t, http.StatusOK, r.Code, how)
			require.NotContains(t, r.Body.String(), phone, how)
			r = w.As("director").Do(http.MethodPost, "/cases/"+number+"/archive.zip", `{}`)
			servertest.RefusedWith(t, r, 403, "archive.hidden")
			require.Contains(t, r.Body.String(), "请由"+first+"办理「会审」的岗位、督查或审计导出档案")
		}
	}
}

// filedByUser has another user file the sample case in the clerk's post.
func filedByUser(user string) func(*servertest.Config) {
	return func(c *servertest.Config) { c.Case.Filing.Initiator.User = user }
}

// Whoever shares the applicant's post reads the whole form, unless the case is about him.
func TestAPartyInTheApplicantsPostReadsNoPrivateField(t *testing.T) {
	t.Parallel()
	const phone, number = "13800138000", "XW-ZR-2026-014"
	for accused, reads := range map[string]bool{"witness": true, "clerk": false} {
		w := withParty(t,
			procedure.Party{User: accused},
			servertest.WithForm(`{"phone":"`+phone+`"}`),
			filedByUser("predecessor"),
		)
		w.Kind.Schema = []byte(`{"type":"object","properties":{"phone":{"title":"联系电话"}}}`)
		w.Kind.UI = []byte(`{"only":{"phone":["review"]}}`)
		r := w.As("clerk").Do(http.MethodGet, "/cases/"+number, nil)
		require.Equal(t, http.StatusOK, r.Code)
		require.Equal(t, reads, strings.Contains(r.Body.String(), phone), accused)
	}
}
