package reporting_test

import (
	"fmt"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/server/reporting"
	"gongzhi/server/servertest"
	"gongzhi/test/filetest"
)

func TestTheBoardAndTheReportNameTheirScope(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	for _, c := range []struct{ who, query, want string }{
		{who: "office", query: "", want: "星梧区（含下级）的待办"},
		{who: "office", query: "?unit=XW-CZ", want: "区财政局的待办"},
		{who: "office", query: "?unit=unknown", want: "无可查看的单位"},
		{who: "member", query: "", want: "区财政局的待办"},
		{who: "member", query: "?unit=XW", want: "区财政局的待办"},
		{who: "member", query: "?unit=XW-01", want: "无可查看的单位"},
	} {
		for _, path := range []string{"/reports/performance", "/board/deadlines"} {
			var page struct{ Scope string }
			shows(w, c.who, path+c.query, &page)
			require.Equal(t, c.want, page.Scope, "%s %+v", path, c)

			export := servertest.Expect(t, 200, w.As(c.who).Do(http.MethodGet, path+".xlsx"+c.query, nil))
			notes := filetest.Rows(t, filetest.OpenWorkbook(t, export.Body.Bytes()), "说明")
			require.Contains(t, fmt.Sprint(notes), "统计范围："+c.want)
		}
	}
}

func TestATaskThatIsPassedOnLateIsLateAndNotDone(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	number := w.FileCase(servertest.SampleCase())
	task := w.OpenTask(number, procedure.Opened{Holder: procedure.Holder{Unit: "XW-CZ"}, Due: new(september(10).End())})
	w.Record(number, procedure.TaskMoved, procedure.Moved{
		Task:   task,
		How:    procedure.ActTransfer,
		Holder: procedure.Holder{Unit: "XW-01"},
		Late:   true,
	})

	var v reporting.PerformanceView
	shows(w, "office", "/reports/performance?unit=XW-CZ", &v)

	require.Equal(t, reporting.Figures{Dated: 1, Late: 1, LatePercent: 100, Silent: 1}, v.Figures)
}
