package reporting_test

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/votetest"
	"gongzhi/internal/procedure"
	"gongzhi/test/filetest"
)

// A share of 0 counts only the tasks that have ended, so the export says beside it that others are overdue.
func TestPerformanceXLSXNamesWhatIsOverdue(t *testing.T) {
	t.Parallel()
	w := votetest.New(t)
	rows := func(login, sheet string) [][]string {
		r := w.As(login).Do(http.MethodGet, "/reports/performance.xlsx", nil)
		return filetest.Rows(t, filetest.OpenWorkbook(t, r.Body.Bytes()), sheet)
	}
	const remark = "不含超期未办待办"

	addAnswers(w, 1, 3, procedure.Answered{})
	require.Contains(t, rows("office", "说明"), []string{"此刻没有超期未办的待办。"})
	require.NotContains(t, rows("office", "环节")[1], remark)

	addDue(w, "XW-01", 18, 2, "")
	stages := rows("office", "环节")
	require.Equal(t, []string{"事后补录（次）", "备注"}, stages[0][16:])
	require.Equal(t, remark, stages[1][17], "the total of the stage")
	require.NotContains(t, stages[2], remark, "a unit that has nothing overdue")
	require.Contains(t, rows("office", "按月")[6], remark)

	addDue(w, "XW-CZ", 18, 1, "")
	require.Contains(t, rows("office", "环节")[2], remark)
	require.Contains(t, rows("office", "说明"),
		[]string{"此刻有 3 项待办超期未办（不限期间和事项）：梧桐里街道办事处 2 项，区财政局 1 项。"})
	require.Contains(t, rows("street", "说明"),
		[]string{"此刻有 2 项待办超期未办（不限期间和事项）：梧桐里街道办事处 2 项。"})
}
