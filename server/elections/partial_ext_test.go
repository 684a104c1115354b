package elections_test

import (
	"net/http"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/access/partial"
	"gongzhi/internal/elections/electionstest"
	"gongzhi/internal/procedure"
	"gongzhi/server/servertest"
	"gongzhi/test/filetest"
)

func TestAReaderWhoSeesOnlySomeElectionsIsTold(t *testing.T) {
	t.Parallel()
	w := electionstest.Electing(t)
	w.Hires("head", "示例-部长", "XW-SG", procedure.DepartmentHead)
	w.Hires("reader", "示例-科长", "XW-SG", procedure.DistrictReader)
	notice := func(login, path string) string {
		return servertest.ReadOK[partial.View](t, w.As(login).Do(http.MethodGet, path, nil)).Partial
	}

	for _, path := range []string{"/elections", "/elections/totals", "/elections/voting", "/committees", "/terms"} {
		require.Contains(t, notice("head", path), procedure.DistrictReader.Title(), path)
		require.Empty(t, notice("reader", path), path)
		require.Empty(t, notice("street", path), "%s: a street sees all of its own", path)
		require.NotEmpty(t, notice("street", path+"?unit=XW"), path)
	}

	require.Empty(t, notice("committee", "/elections"), "a community sees all of its own")
	require.NotEmpty(t, notice("committee", "/elections/totals"), "but not all of its street")
}

func TestAPartialExportKeepsItsSheetsAndTotals_AndSaysWhatTheyCover(t *testing.T) {
	t.Parallel()
	w := electionstest.Electing(t)
	sheets := []string{"进度", "投票率", "小组领票", "计票", "构成"}

	for login, isPartial := range map[string]bool{"office": false, "clerk": true} {
		book := filetest.OpenWorkbook(t, w.As(login).Do(http.MethodGet, "/elections.xlsx", nil).Body.Bytes())
		names := book.GetSheetList()
		require.Equal(t, sheets, names[:len(sheets)], login)
		require.Zero(t, book.GetActiveSheetIndex(), login)
		require.Equal(t, isPartial, names[len(names)-1] == "查看范围", login)

		for _, sheet := range []string{"构成", "街道合计"} {
			rows := filetest.Rows(t, book, sheet)
			total := rows[len(rows)-1]
			require.Equal(t, "合计", total[0], login)

			at := slices.Index(total, "仅合计您可查看的选举，不是全部情况")
			require.Equal(t, isPartial, at >= 0 && rows[0][at] == "说明", "%s in %s", login, sheet)
		}
	}
}

func TestAClosedElectionStaysInTheProgressSheet(t *testing.T) {
	t.Parallel()
	w := electionstest.Electing(t)
	closed := procedure.Closed{Outcome: procedure.Outcome{State: procedure.Completed}}
	w.Record(electionstest.ElectionNumber, procedure.CaseClosed, closed)

	book := filetest.OpenWorkbook(t, w.As("street").Do(http.MethodGet, "/elections.xlsx", nil).Body.Bytes())
	rows := filetest.Rows(t, book, "进度")

	require.Len(t, rows, 2)
	require.Equal(t, electionstest.ElectionNumber, rows[1][1])
	require.Equal(t, "已办结", rows[1][slices.Index(rows[0], "状态")])
}
