package casetests

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"github.com/xuri/excelize/v2"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/storetest"
	"gongzhi/server/servertest"
)

const formOfPhone = `{"phone":"` + privatePhone + `"}`

// withPhoneForReview returns a world whose case has a field that the applicant, member and the auditor may read.
func withPhoneForReview(t *testing.T, form string) *servertest.World {
	w := servertest.New(t, servertest.WithForm(form))
	w.Kind.Schema = []byte(`{"type":"object","properties":{"phone":{"title":"联系电话"}}}`)
	w.Kind.UI = []byte(`{"only":{"phone":["review"]}}`)
	return w
}

func changeForm(w *servertest.World, form string) {
	change := servertest.NewCommand("clerk", servertest.SampleNumber)
	change.Fields = json.RawMessage(form)
	w.RecordCommand(change, procedure.TaskAnswered, procedure.Answered{
		Task:   w.OpenTask(servertest.SampleNumber, servertest.SupplementTask()),
		Amends: &procedure.Amends{Version: 2, Title: "路灯不亮"},
	})
}

func correctPhone(w *servertest.World) {
	correction := servertest.NewCommand("clerk", servertest.SampleNumber)
	correction.Fields = json.RawMessage(formOfPhone)
	correction.Amended = &procedure.Amended{Title: "路灯不亮"}
	correction.Correction = &procedure.Correction{}
	w.RecordCommand(correction, procedure.CaseCorrected, procedure.Corrected{Amends: procedure.Amends{Version: 3}})
}

func issueLetterWithPhone(w *servertest.World) {
	w.Record(servertest.SampleNumber, procedure.LetterIssued, procedure.IssuedLetter{
		Title:   "受理回执",
		Text:    "联系电话：{phone}",
		Values:  map[string]string{"phone": "〔联系电话〕"},
		Private: []string{"phone"},
	})
}

func mustGet(t *testing.T, c *servertest.Client, path string) string {
	t.Helper()
	return servertest.Expect(t, http.StatusOK, c.Do(http.MethodGet, path, nil)).Body.String()
}

func searchLog(t *testing.T, w *servertest.World, query string) []record.AuditEntry {
	t.Helper()
	response := w.As("auditor").Do(http.MethodGet, "/deeds?"+query, nil)
	return servertest.ReadOK[record.Page[record.AuditEntry]](t, response).Items
}

// listActs returns who did what in the entries that a query finds, oldest first.
func listActs(t *testing.T, w *servertest.World, query string) (acts []string) {
	t.Helper()
	for _, entry := range searchLog(t, w, query) {
		acts = append([]string{entry.By.User + " " + entry.What}, acts...)
	}
	return acts
}

func TestEachPageRecordsThePrivateValueThatItShows(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		filed, changed, path string
		then                 func(*servertest.World)
		isWhollyPrivate      bool // who may not read the field does not get the page
	}{
		"corrections":  {filed: `{}`, changed: `{}`, path: samplePath + "/corrections", then: correctPhone},
		"page":         {filed: formOfPhone, changed: formOfPhone, path: samplePath},
		"earlier form": {filed: formOfPhone, changed: `{}`, path: samplePath},
		"timeline":     {filed: `{}`, changed: formOfPhone, path: samplePath + "/events"},
		"approval form": {
			filed:   formOfPhone,
			changed: formOfPhone,
			path:    "/documents/approval/html?case=" + servertest.SampleNumber,
		},
		"letter": {
			filed:           formOfPhone,
			changed:         formOfPhone,
			path:            "/documents/letter/html?case=" + servertest.SampleNumber,
			then:            issueLetterWithPhone,
			isWhollyPrivate: true,
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := withPhoneForReview(t, c.filed)
			changeForm(w, c.changed)
			if c.then != nil {
				c.then(w)
			}

			withheld := w.As("operator").Do(http.MethodGet, c.path, nil)
			require.Equal(t, c.isWhollyPrivate, withheld.Code != http.StatusOK, withheld.Code)
			require.NotContains(t, withheld.Body.String(), privatePhone)
			require.Contains(t, mustGet(t, w.As("clerk"), c.path), privatePhone)
			isPaper := func(act string) bool { return strings.HasSuffix(act, cases.TakesPapers) }
			require.Equal(t, []string{"clerk 查看保密字段"}, slices.DeleteFunc(listActs(t, w, "kind=reading"), isPaper))
		})
	}
}

func TestTheTextOfAnObjectionIsAReading(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	w.Displays()
	objection := servertest.NewCommand("director", servertest.DisplayCase)
	objection.Fields = json.RawMessage(`{"` + procedure.ObjectionField + `":{"text":"面积不对"}}`)
	w.RecordCommand(objection, procedure.ObjectionRaised, procedure.Objected{No: 1})

	path := "/cases/" + servertest.DisplayCase + "/objections"
	require.NotContains(t, mustGet(t, w.As("operator"), path), "面积不对")
	require.Contains(t, mustGet(t, w.As("auditor"), path), "面积不对")
	require.Equal(t, []string{"auditor 查看保密字段"}, listActs(t, w, "kind=reading"))
}

func TestAnEmptyPrivateFieldIsNoReading(t *testing.T) {
	t.Parallel()
	w := withPhoneForReview(t, `{"phone":""}`)
	mustGet(t, w.As("clerk"), samplePath)
	require.Empty(t, listActs(t, w, "kind=reading"))
}

func TestTheAuditorFindsWhoHasReadOrExportedACase(t *testing.T) {
	t.Parallel()
	w := withPhoneForReview(t, formOfPhone)
	w.Uploads("f1", "text/plain", "office")
	answer := servertest.NewCommand("office", servertest.SampleNumber)
	answer.Files = []string{"f1"}
	w.RecordCommand(answer, procedure.TaskAnswered, procedure.Answered{Task: w.TaskID, Stage: w.Kind.Stages[0].Name})

	clerk := w.As("clerk")
	for _, path := range []string{samplePath, samplePath, "/attachments/f1/about", "/cases.xlsx"} {
		mustGet(t, clerk, path)
	}
	mustGet(t, w.As("operator"), "/attachments/f1")
	mustGet(t, w.As("auditor"), "/cases.xlsx?kind=admission&fields=true")
	w.After(24 * time.Hour)
	mustGet(t, w.As("clerk"), samplePath)

	ofCase := "case=" + strings.ToLower(servertest.SampleNumber)
	require.Equal(t, []string{
		"clerk 查看保密字段", "clerk 导出办件列表", "operator 查看或下载附件", "auditor 导出办件及表单字段", "clerk 查看保密字段",
	}, listActs(t, w, ofCase))
	for _, text := range []string{strings.ToLower(servertest.SampleNumber), servertest.SampleCase().Title} {
		require.Equal(t, listActs(t, w, ofCase), listActs(t, w, "thing="+url.QueryEscape(text)), text)
	}
	require.Empty(t, listActs(t, w, "thing="+privatePhone), "a hit would reveal the private field")
	require.Equal(t, []string{"operator 查看或下载附件"}, listActs(t, w, ofCase+"&person=operator"))
	require.Contains(t, listActs(t, w, "person=operator"), "operator 查看或下载附件")
	require.NotContains(t, listActs(t, w, ""), "operator 查看或下载附件", "the first view is not drowned")

	exports := searchLog(t, w, ofCase+"&kind=export")
	require.Contains(t, exports[0].Changes, record.AuditChange{Name: "含保密字段", After: "1 件"})
	require.Len(t, exports[1].Changes, 1)
	require.NotEmpty(t, exports[0].Address)
	require.NotContains(t, mustGet(t, w.As("auditor"), "/deeds?"+ofCase), privatePhone)
}

func TestTheWorkbookOfTheLogHasAllCasesOfALongExport(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	var numbers []string
	for i := range 3000 {
		numbers = append(numbers, fmt.Sprintf("XW-ZR-2025-%04d", i))
	}
	caller := record.WithAuditActor(t.Context(), record.AuditActor{At: w.Now, Area: record.Everywhere})
	request := record.WithReadings(caller, w.Store)
	record.NoteExport(request, record.AuditEntry{What: "导出办件列表"}, numbers)
	require.NoError(t, record.WriteReadings(request))

	last := numbers[len(numbers)-1]
	listed := searchLog(t, w, "case="+last)[0].Changes[0].After
	require.Contains(t, listed, "等 3000 件")
	require.NotContains(t, listed, last)

	book, err := excelize.OpenReader(bytes.NewBufferString(mustGet(t, w.As("auditor"), "/deeds.xlsx?case="+last)))
	require.NoError(t, err)
	rows, err := book.GetRows("导出的办件")
	require.NoError(t, err)
	require.Contains(t, rows[len(rows)-1][1], last)
}

func TestACaseOpensWithoutPrivateFieldsIfItsReadingCannotBeRecorded(t *testing.T) {
	t.Parallel()
	w := withPhoneForReview(t, formOfPhone)
	changeForm(w, formOfPhone)
	w.OpenTask(servertest.SampleNumber, servertest.SupplementTask())
	clerk, auditor := w.As("clerk"), w.As("auditor")
	operator := w.As("operator")
	mustGet(t, auditor, samplePath)
	storetest.RefuseWrites(t, w.Store)

	page := servertest.ReadOK[cases.CaseDetail](t, clerk.Do(http.MethodGet, samplePath, nil))
	require.NotEmpty(t, page.Unrecorded)
	require.Empty(t, page.Actions, "a form that is sent back would clear the field")
	for _, path := range []string{samplePath, samplePath + "/events"} {
		require.NotContains(t, mustGet(t, clerk, path), privatePhone, path)
	}
	for _, path := range []string{"/cases.xlsx", "/documents/approval/html?case=" + servertest.SampleNumber} {
		servertest.RefusedWith(
			t,
			clerk.Do(http.MethodGet, path, nil),
			http.StatusServiceUnavailable,
			"server.read_only",
		)
	}

	require.Contains(t, mustGet(t, auditor, samplePath), privatePhone, "today's reading is on record")
	require.Empty(t, servertest.ReadOK[cases.CaseDetail](t, operator.Do(http.MethodGet, samplePath, nil)).Unrecorded)
}

func TestTheExportOfAnArchiveNamesTheChildrenWhoseFilesItHolds(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	withFile, withoutFile := w.FileCase(servertest.SampleCase()), w.FileCase(servertest.SampleCase())
	for _, child := range []string{withFile, withoutFile} {
		w.Record(servertest.SampleNumber, procedure.ChildOpened, procedure.Child{Key: child, Case: child})
	}

	w.Uploads("f1", "text/plain", "office")
	answer := servertest.NewCommand("office", withFile)
	answer.Files = []string{"f1"}
	task := w.OpenTask(withFile, servertest.SampleTask())
	w.RecordCommand(answer, procedure.TaskAnswered, procedure.Answered{Task: task, Stage: w.Kind.Stages[0].Name})

	servertest.Expect(t, http.StatusOK, w.As("auditor").Do(http.MethodPost, samplePath+"/archive.zip", `{}`))
	require.Equal(t, []string{"auditor 导出档案"}, listActs(t, w, "case="+withFile))
	require.Empty(t, listActs(t, w, "case="+withoutFile))
}
