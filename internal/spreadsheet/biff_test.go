package spreadsheet

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/spreadsheet/xls"
	"gongzhi/test/filetest"
)

// LibreOffice 7.4 has saved the files of testdata, features.xls and features.xlsx from one workbook.
func TestAnXLSReadsAsItsXLSX(t *testing.T) {
	t.Parallel()
	want, wantNotes, err := readSheets("a.xlsx", filetest.Read(t, "testdata/features.xlsx"), decodingSpec())
	require.NoError(t, err)
	got, notes, err := readSheets("a.et", filetest.Read(t, "testdata/features.xls"), decodingSpec())
	require.NoError(t, err)
	require.Equal(t,
		"1:示例名册（标黄的不参加）|^示例名册（标黄的不参加）|^示例名册（标黄的不参加）|^示例名册（标黄的不参加） 2:楼栋|房号|姓名|面积 "+
			"3:1栋|0101|陈一|#89.12 4?:^1栋|#102|林二~|1234.56万元 5:^1栋|#103|周三吴四~吴四|#-0.5 "+
			"6:2026-03-02|1950-01-01月|990102196006123007|#9.90102196006123E+17 7:#203|陈一等|#DIV/0! 8:是|𠮷 O'Neil\n两行",
		outline(got[:1]),
	)
	rows := got[0].rows
	require.Equal(t, "户口已迁出", rows[2].comment)
	require.Equal(t, tint{fill: yellow}, rows[2].tints[2])
	require.Equal(t, tint{font: red}, rows[4].tints[3])
	require.Equal(t, []Note{hiddenSheetNote("旧表")}, notes)

	// LibreOffice spells an exponent with three digits.
	want[0].rows[5].cells[3].Text = rows[5].cells[3].Text
	require.Equal(t, want, got)
	require.Equal(t, wantNotes, notes)
}

func TestAnXLSMayCountItsDaysFrom1904(t *testing.T) {
	t.Parallel()
	content := filetest.Read(t, "testdata/from1904.xls")
	book, err := xls.Open(content)
	require.NoError(t, err)
	require.True(t, book.From1904)
	sheets, _, err := readSheets("a.xls", content, decodingSpec())
	require.NoError(t, err)
	require.Equal(t, "1:2026-03-02", outline(sheets))
}

// FuzzBinaryWorkbook follows a changed file into the grid. Package xls has a target for the records alone.
func FuzzBinaryWorkbook(f *testing.F) {
	f.Add(filetest.Read(f, "testdata/features.xls"))
	f.Add(filetest.Read(f, "testdata/from1904.xls"))
	f.Fuzz(decodesInOrder)
}
