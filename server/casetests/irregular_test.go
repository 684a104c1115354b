package casetests

import (
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/cases/caselist"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/servertest"
	"gongzhi/test/filetest"
)

func TestAnAuditorReadsWhatWasIrregular(t *testing.T) {
	t.Parallel()
	const breach = "服务先于合同签订开始"
	w := servertest.New(t)
	get := func(path string) *httptest.ResponseRecorder {
		return servertest.Expect(t, http.StatusOK, w.As("office").Do(http.MethodGet, path, nil))
	}
	list := func() []caselist.CaseRow {
		return servertest.Read[record.Page[caselist.CaseRow]](t, get("/cases?altered=irregular")).Items
	}
	require.Empty(t, list())

	var found procedure.Findings
	found.Irregular("begun", "title", breach)
	answer := servertest.NewCommand("member", servertest.SampleNumber)
	answer.Task, answer.Warnings = w.TaskID, found
	task := servertest.SampleTask()
	w.RecordCommand(answer, procedure.TaskAnswered,
		procedure.Answered{Task: w.TaskID, Stage: task.Stage, Round: task.Round, Answer: procedure.Agree})

	require.Len(t, list(), 1)
	require.Equal(t, []string{breach}, list()[0].Irregularities)
	book := filetest.OpenWorkbook(t, get("/cases.xlsx?altered=irregular").Body.Bytes())
	require.Contains(t, filetest.Rows(t, book, "办件")[1], breach)
	require.Contains(t, get(samplePath+"/events").Body.String(), "不合规情形："+breach)

	page := servertest.Read[cases.CaseDetail](t, get(samplePath))
	require.Len(t, page.Warnings, 1)
	require.True(t, page.Warnings[0].Irregular)
}
