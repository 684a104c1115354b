package caseapi_test

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"
	"github.com/xuri/excelize/v2"

	"gongzhi/server/servertest"
	"gongzhi/test/filetest"
)

func TestTheCaseListHasDateCells(t *testing.T) {
	t.Parallel()
	office := servertest.New(t).As("office")
	book := filetest.OpenWorkbook(t, office.Do(http.MethodGet, "/cases.xlsx", nil).Body.Bytes())

	started, err := book.GetCellValue("办件", "M2", excelize.Options{RawCellValue: true})
	require.NoError(t, err)
	require.Regexp(t, `^\d{5}(\.\d+)?$`, started)
}
