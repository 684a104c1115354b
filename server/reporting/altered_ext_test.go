package reporting_test

import (
	"fmt"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/cases/caselist"
	"gongzhi/internal/polls/votetest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/server/reporting"
	"gongzhi/server/servertest"
	"gongzhi/test/filetest"
)

func TestAnAuditorFindsAndCountsAMovedDeadline(t *testing.T) {
	t.Parallel()
	w := votetest.New(t) // Monday, 21 September 2026
	number := w.FileCase(servertest.SampleCase())
	until := func(day int) procedure.Clocked {
		return procedure.Clocked{
			Clock:    "pay",
			Deadline: calendar.Deadline{Anchor: september(1).Start(), Due: september(day).End()},
		}
	}
	w.Record(number, procedure.ClockStarted, until(10))
	w.Record(number, procedure.ClockRedated, until(15))
	w.Record(number, procedure.ClockRedated, until(30))

	for query, want := range map[string]int{
		"altered=deadline_moved": 1, "altered=corrected": 0, "altered=earlier_day": 0,
		"altered=deadline_moved&altered_from=2026-09-21&altered_to=2026-09-21": 1,
		"altered=deadline_moved&altered_from=2026-09-22":                       0,
		"altered=deadline_moved&altered_to=2026-09-20":                         0,
	} {
		var page record.Page[caselist.CaseRow]
		shows(w, "office", "/cases?"+query, &page)
		require.Len(t, page.Items, want, query)
	}
	for _, query := range []string{
		"altered_to=2026-09-21",
		"altered=corrected&altered_from=soon",
		"altered=corrected&altered_to=2026-02-30",
	} {
		servertest.RefusedWith(t, w.As("office").Do(http.MethodGet, "/cases?"+query, nil), 422, "cases.altered")
	}
	sheet := func(path, name string) [][]string {
		book := filetest.OpenWorkbook(t,
			servertest.Expect(t, 200, w.As("office").Do(http.MethodGet, path, nil)).Body.Bytes())
		return filetest.Rows(t, book, name)
	}
	require.Len(t, sheet("/cases.xlsx?altered=deadline_moved", "办件"), 2)
	require.Contains(t, fmt.Sprint(sheet("/cases.xlsx?altered=deadline_moved", "说明")), "事后改动：超期以后改过期限")

	count := func(who, query string) []int {
		var v reporting.PerformanceView
		shows(w, who, "/reports/performance?"+query, &v)
		return slicex.Map(v.Altered, func(a reporting.AlteredFigure) int { return a.Cases })
	}
	require.Equal(t, []int{0, 0, 1, 0, 0, 0, 0}, count("office", ""), "a case counts once")
	for _, query := range []string{"from=2026-08-01&to=2026-08-31", "kind=consent", "unit=XW-01"} {
		require.Equal(t, []int{0, 0, 0, 0, 0, 0, 0}, count("office", query), query)
	}
	require.Equal(t, []int{0, 0, 0, 0, 0, 0, 0}, count("street", ""), "the street does not see the case")
	require.Contains(t, sheet("/reports/performance.xlsx", "事后改动"), []string{"超期以后改过期限", "1"})
}
