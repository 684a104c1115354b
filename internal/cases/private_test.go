package cases_test

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/server/servertest"
)

// TestPrivateFields: what only some stages may read does not leave the server on any other way, and leaves no hole where it was.
func TestPrivateFields(t *testing.T) {
	t.Parallel()
	const phone, hash = "13800138000", "5f1e5f1e"
	w := servertest.New(t)
	w.Kind.Schema = []byte(`{"type":"object","properties":{"title":{"title":"什么事"},"phone":{"title":"联系电话"},"place":{"title":"在哪里"}}}`)
	w.Kind.UI = []byte(`{"only":{"phone":["file"]}}`)
	form := json.RawMessage(`{"title":"路灯不亮","phone":"` + phone + `","place":"槐荫社区"}`)
	w.Filed = record.Filing{Form: form, FormHash: hash, Versions: []record.FormVersion{{Version: 1, Form: form, FormHash: hash}, {Version: 2, Form: form, FormHash: hash}}}
	number := "XW-ZR-2026-014"
	began := procedure.NewEvent(procedure.CaseStarted, time.Now(), procedure.Actor{}, "", procedure.Started{Title: "路灯不亮", Filing: procedure.Filing{Facts: form}})
	answered := procedure.NewEvent(procedure.TaskAnswered, time.Now(), procedure.Actor{}, "", procedure.Answered{Label: "提交"})
	answered.Fields = form
	began.Hash, answered.Prev, answered.Hash = hash, hash, hash
	w.EventRows[number] = []procedure.Event{began, answered}
	kase := w.CaseRows[number]
	kase.Seq = 2
	w.CaseRows[number] = kase

	ways := []string{"/cases/" + number, "/cases/" + number + "/events", "/cases/" + number + "/verify", w.TaskPath(w.TaskID), "/tasks", "/cases?text=" + phone}
	for by, reads := range map[string]bool{"clerk": true, "auditor": true, "member": false, "operator": false, "office": false} {
		all := ""
		for _, way := range ways {
			r := w.As(by).Do(http.MethodGet, way, nil)
			require.Equal(t, http.StatusOK, r.Code, "%s by %s: %s", way, by, r.Body)
			all += r.Body.String()
		}
		require.Contains(t, all, "路灯不亮")
		exported := w.As(by).Do(http.MethodPost, "/cases/"+number+"/archive.zip", `{}`)
		if reads {
			require.Contains(t, all, phone, by)
			servertest.RefusedWith(t, exported, 409, "archive.broken") // these hashes are made up
			continue
		}
		servertest.RefusedWith(t, exported, 403, "archive.hidden")
		require.NotContains(t, all, phone, by)
		require.NotContains(t, all, "联系电话", "the page of %s has no empty line", by)
		require.NotContains(t, all, hash, "who knows the rest could try all numbers there are")
	}
	w.Kind.Stages[0].Asks = []string{"phone"}
	file := servertest.Attachment("f1", "office")
	file.Case, w.Blobs["sha"] = number, []byte("内容")
	w.Uploaded(file)
	w.EventRows[number][1].Files = []string{"f1"}
	w.EventRows[number][1].Data = []byte(`{"stage":"` + w.Kind.Stages[0].Name + `"}`)
	for by, reads := range map[string]bool{"clerk": true, "member": false} {
		events := servertest.Read[[]cases.EventView](t, w.As(by).Do(http.MethodGet, "/cases/"+number+"/events", nil))
		require.Equal(t, reads, len(events[1].Files) > 0, "a file that came in with what he may not read")
		require.Equal(t, reads, w.As(by).Do(http.MethodGet, "/attachments/f1", nil).Code == http.StatusOK, "nor by its address")
	}
	detail := servertest.Read[cases.CaseDetail](t, w.As("member").Do(http.MethodGet, "/cases/"+number, nil))
	require.Equal(t, `{"title":"路灯不亮","place":"槐荫社区"}`, string(detail.Filing.Form))
	require.Equal(t, `{"type":"object","properties":{"title":{"title":"什么事"},"place":{"title":"在哪里"}}}`, string(detail.Filing.Schema))
}

// A private field goes with the post that the stage names, not with whoever is handed its task.
func TestPrivateFieldsStayWithThePost(t *testing.T) {
	t.Parallel()
	const phone, number = "13800138000", "XW-ZR-2026-014"
	director := procedure.Holder{Unit: "0101", UnitName: "槐荫社区", Role: procedure.CommunityDirector}
	for how, hand := range map[string]func(task *record.Task) *record.Task{
		"转办":                       func(t *record.Task) *record.Task { t.Seat, t.Holder = new(t.Holder), director; return nil },
		"转办 by an earlier release": func(t *record.Task) *record.Task { t.Holder = director; return nil },
		"委派":                       func(t *record.Task) *record.Task { t.Owner, t.Holder = new(t.Holder), director; return nil },
		"加签": func(t *record.Task) *record.Task {
			return &record.Task{ID: number + ".8", Case: number, Kind: t.Kind, Stage: t.Stage, State: record.TaskOpen, Holder: director, Added: "before", Parent: t.ID}
		},
	} {
		w := servertest.New(t)
		w.Kind.Schema = []byte(`{"type":"object","properties":{"phone":{"title":"联系电话"}}}`)
		w.Kind.UI = []byte(`{"only":{"phone":["review"]}}`)
		w.Filed = record.Filing{Form: []byte(`{"phone":"` + phone + `"}`)}
		page := w.As("member").Do(http.MethodGet, "/cases/"+number, nil).Body.String()
		require.Contains(t, page, phone)
		require.Contains(t, page, "「联系电话」只有本环节的岗位能看，不随待办交给对方。")

		if added := hand(&w.TaskRows[1]); added != nil {
			w.TaskRows = append(w.TaskRows, *added)
		}
		r := w.As("director").Do(http.MethodGet, "/cases/"+number, nil)
		require.Equal(t, http.StatusOK, r.Code, how)
		require.NotContains(t, r.Body.String(), phone, how)
		kase := w.CaseRows[number]
		stage, _ := w.Kind.Stage("review")
		for initiator, first := range map[string]string{kase.Initiator: "发起单位、", procedure.ResidentOf("0101").User: ""} {
			kase.Initiator = initiator
			w.CaseRows[number] = kase
			r = w.As("director").Do(http.MethodPost, "/cases/"+number+"/archive.zip", `{}`)
			servertest.RefusedWith(t, r, 403, "archive.hidden")
			require.Contains(t, r.Body.String(), "档案请"+first+"办理「"+stage.Title+"」的岗位、督查或者审计导出")
		}
	}
}

// Whoever shares the applicant's post reads the whole form, unless the case is about him.
func TestAPartyInTheApplicantsPostReadsNoPrivateField(t *testing.T) {
	t.Parallel()
	const phone, number = "13800138000", "XW-ZR-2026-014"
	for accused, reads := range map[string]bool{"witness": true, "clerk": false} {
		w := withParties(t, procedure.Party{User: accused})
		w.Kind.Schema = []byte(`{"type":"object","properties":{"phone":{"title":"联系电话"}}}`)
		w.Kind.UI = []byte(`{"only":{"phone":["review"]}}`)
		w.Filed = record.Filing{Form: []byte(`{"phone":"` + phone + `"}`)}
		kase := w.CaseRows[number]
		kase.Initiator = "predecessor"
		w.CaseRows[number] = kase
		r := w.As("clerk").Do(http.MethodGet, "/cases/"+number, nil)
		require.Equal(t, http.StatusOK, r.Code)
		require.Equal(t, reads, strings.Contains(r.Body.String(), phone), accused)
	}
}
