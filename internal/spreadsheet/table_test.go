package spreadsheet_test

import (
	"bytes"
	"context"
	"strings"
	"testing"
	"unicode/utf16"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/xuri/excelize/v2"
	"golang.org/x/text/encoding/simplifiedchinese"

	"gongzhi/internal/procedure"
	"gongzhi/internal/spreadsheet"
)

// homes is a table such as people bring.
var homes = spreadsheet.Spec{
	Name:    "清册",
	Code:    "roll",
	Subject: 4,
	Limits:  spreadsheet.Limits{File: 10 << 20, Unpacked: 32 << 20, Rows: 200_000, Columns: 64},
	Columns: []spreadsheet.Column{
		{Head: "楼栋", Also: []string{"幢号"}, Required: true, PerSheet: true},
		{Head: "房号", Also: []string{"房间号"}},
		{Head: "建筑面积（平方米）", Kind: spreadsheet.Amount, Units: []string{"平方米", "㎡"}, Required: true},
		{Head: "用途", Kind: spreadsheet.Word, Required: true, Words: []string{"住宅", "车位"}},
		{Head: "业主姓名", Kind: spreadsheet.Name, Also: []string{"姓名", "产权人姓名"}, Required: true},
		{Head: "建设单位所有", Also: []string{"是否建设单位所有"}},
	},
}

const clean = "楼栋,房号,建筑面积（平方米）,用途,业主姓名\n1,101,80.00,住宅,示例-甲\n1,102,90.00,住宅,示例-乙\n"

func texts(t *spreadsheet.Table) []string {
	var all []string
	for _, r := range t.Rows {
		cells := make([]string, len(t.Has))
		for i := range cells {
			cells[i] = r.Cell(i).Text
		}
		all = append(all, strings.Join(cells, "|"))
	}
	return all
}

func read(t *testing.T, name string, content []byte, answers map[string]string) *spreadsheet.Table {
	t.Helper()
	found, err := spreadsheet.Read(t.Context(), name, content, homes, answers)
	require.NoError(t, err)
	return found
}

// utf16LE is a text as Excel saves «Unicode text».
func utf16LE(text string) []byte {
	out := []byte{0xFF, 0xFE}
	for _, u := range utf16.Encode([]rune(text)) {
		out = append(out, byte(u), byte(u>>8))
	}
	return out
}

// TestTextFiles: however a .csv is saved, it is the same table.
func TestTextFiles(t *testing.T) {
	t.Parallel()
	want := texts(read(t, "a.csv", []byte(clean), nil))
	require.Equal(t, []string{"1|101|80.00|住宅|示例-甲|", "1|102|90.00|住宅|示例-乙|"}, want)
	gb, err := simplifiedchinese.GB18030.NewEncoder().Bytes([]byte(clean))
	require.NoError(t, err)
	tabs := strings.ReplaceAll(clean, ",", "\t")
	unmarked := utf16LE(tabs)[2:]
	turned := utf16LE(tabs)
	for i := 0; i < len(turned); i += 2 {
		turned[i], turned[i+1] = turned[i+1], turned[i]
	}

	for name, content := range map[string][]byte{
		"mark":                []byte("\uFEFF" + clean),
		"GB18030":             gb,
		"semicolons":          []byte(strings.ReplaceAll(clean, ",", ";")),
		"tabs, UTF-16":        utf16LE(tabs),
		"UTF-16, not marked":  unmarked,
		"UTF-16, big end":     turned,
		"says its separator":  []byte("sep=;\r\n" + strings.ReplaceAll(clean, ",", ";")),
		"ends of old lines":   []byte(strings.ReplaceAll(clean, "\n", "\r")),
		"titles":              []byte("示例花园业主清册,,,,\n制表日期：2026年9月,,,,\n" + clean),
		"headings again":      []byte(strings.Replace(clean, "1,102", "楼栋,房号,建筑面积（平方米）,用途,业主姓名\n1,102", 1)),
		"totals, signatures":  []byte(clean + "合计,2,170.00,,\n制表人：示例-丙,,审核：示例-丁,,\n"),
		"total behind a sum":  []byte(clean + "2,,170.00,,合计\n"),
		"a row of units":      []byte(strings.Replace(clean, "1,101", ",,（平方米）,,必填\n1,101", 1)),
		"unit of the heading": []byte(strings.Replace(clean, "建筑面积（平方米）", "\"建筑面积\n(㎡)\"", 1)),
		"other names":         []byte(strings.NewReplacer("楼栋", "幢号", "房号", "房间号*", "业主姓名", "产权人姓名").Replace(clean)),
		"as texts": []byte(
			strings.NewReplacer("101", "'101", "102", `="102"`, "示例-甲", "示例-甲\t").Replace(clean),
		),
	} {
		assert.Equal(t, want, texts(read(t, "a.csv", content, nil)), name)
	}

	notes := read(t, "a.csv", []byte("标题,,\n"+clean+"合计,2,170.00,,\n"), nil).Notes
	require.Len(t, notes, 2)
	assert.Equal(t, 5, notes[1].Row)
	assert.Contains(t, notes[1].Text, "合计")
}

// TestAbsentColumn: what no column says is asked once for all rows, or which column it is.
func TestAbsentColumn(t *testing.T) {
	t.Parallel()
	content := []byte("楼栋,房号,建筑面积,业主姓名,房屋种类\n1,101,80,示例-甲,其他\n1,102,90,示例-乙,车位\n")
	first := read(t, "a.csv", content, nil)
	require.Len(t, first.Questions, 1)
	require.Empty(t, first.Rows)

	q := first.Questions[0]
	assert.Equal(t, "用途", q.Column)
	require.Len(t, q.Choices, 3)
	for value, want := range map[string]string{
		q.Choices[0].Value: "1|102|90|住宅|示例-乙|",
		q.Choices[2].Value: "1|102|90|车位|示例-乙|",
	} {
		assert.Equal(t, want, texts(read(t, "a.csv", content, map[string]string{q.ID: value}))[1])
	}

	// Another file with the same headings needs the same answer.
	other := bytes.Replace(content, []byte("示例-甲"), []byte("示例-丙"), 1)
	assert.Equal(t, q.ID, read(t, "b.csv", other, nil).Questions[0].ID)
}

// TestRefusals name what was looked at.
func TestRefusals(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ file, text, code, says string }{
		"no headings":     {"a.csv", "a,2,c\n1,2,3\n", "roll.columns", "第 1 行是“a”“2”“c”"},
		"one is missing":  {"a.csv", "楼栋,用途,业主姓名\n1,住宅,甲\n", "roll.columns", "缺少必需的列：建筑面积（平方米）。第 1 行是表头：“楼栋”"},
		"nothing in it":   {"a.csv", "\n", "roll.empty", "无清册内容"},
		"an open quote":   {"a.csv", clean + "\"1,103\n", "roll.unreadable", "第 4 行的引号"},
		"an old workbook": {"a.xlsx", "\x09\x00\x04\x00\x02\x00\x10\x00", "roll.format", "Excel 95"},
		"no table":        {"a.pdf", "%PDF", "roll.format", ".xls 或 .csv"},
	} {
		_, err := spreadsheet.Read(t.Context(), c.file, []byte(c.text), homes, nil)
		var refusal *procedure.Error
		if assert.ErrorAs(t, err, &refusal, name) {
			assert.Equal(t, c.code, refusal.Code, name)
			assert.Contains(t, refusal.Message, c.says, name)
		}
	}
}

// book writes sheets of rows, in order.
func book(t testing.TB, change func(*excelize.File), sheets ...[][]any) []byte {
	t.Helper()
	f := excelize.NewFile()
	for i, rows := range sheets {
		name := []string{"Sheet1", "二", "三"}[i]
		_, err := f.NewSheet(name)
		require.NoError(t, err)
		for r, row := range rows {
			cell, err := excelize.CoordinatesToCellName(1, r+1)
			require.NoError(t, err)
			require.NoError(t, f.SetSheetRow(name, cell, &row))
		}
	}

	if change != nil {
		change(f)
	}
	var out bytes.Buffer
	require.NoError(t, f.Write(&out))
	require.NoError(t, f.Close())
	return out.Bytes()
}

var head = []any{"楼栋", "房号", "建筑面积", "用途", "业主姓名", "是否建设单位所有"}

// TestSheets: all sheets that have the table are one table; a cover is passed over, a hidden sheet and what stands
// twice are not taken without a word.
func TestSheets(t *testing.T) {
	t.Parallel()
	one := [][]any{head, {"1", "101", 80, "住宅", "示例-甲"}, {"1", "102", 80, "住宅", "示例-乙"}}
	two := [][]any{head, {"2", "101", 80, "住宅", "示例-丙"}}
	found := read(t, "a.xlsx", book(t, nil, [][]any{{"示例花园"}, {"业主清册"}}, one, two), nil)
	require.Len(t, found.Rows, 3)
	assert.Equal(t, "工作表“三”第 2 行", found.Rows[2].At())
	assert.Equal(t, []spreadsheet.Note{
		{Sheet: "Sheet1", Text: "未识别到表头，未读取"},
		{Text: "已读取 2 张工作表：“二” 2 行、“三” 1 行"},
	}, found.Notes)

	hidden := read(t, "a.xlsx", book(t, func(f *excelize.File) {
		assert.NoError(t, f.SetSheetVisible("二", false))
		assert.NoError(t, f.SetRowVisible("Sheet1", 3, false))
	}, one, two), nil)
	require.Len(t, hidden.Rows, 2)
	require.Len(t, hidden.Notes, 2)
	assert.Contains(t, hidden.Notes[0].Text, "“二”已隐藏")
	assert.Contains(t, hidden.Notes[1].Text, "文件中有 1 行隐藏行，已一并读取")

	again := book(t, nil, one, two, append(slicesOf(one), two[1]))
	asked := read(t, "a.xlsx", again, nil)
	require.Len(t, asked.Questions, 1)
	require.Len(t, read(t, "a.xlsx", again, map[string]string{asked.Questions[0].ID: "no"}).Rows, 3)

	perBuilding := [][]any{head[1:], {"101", 80, "住宅", "示例-甲"}}
	asked = read(t, "a.xlsx", book(t, nil, perBuilding), nil)
	require.Len(t, asked.Questions, 1)
	assert.Equal(t, []string{"Sheet1|101|80|住宅|示例-甲|"},
		texts(read(t, "a.xlsx", book(t, nil, perBuilding), map[string]string{asked.Questions[0].ID: "sheet"})))
}

func slicesOf(rows [][]any) [][]any { return append([][]any(nil), rows...) }

// TestMerged: a merged cell holds for its whole area.
func TestMerged(t *testing.T) {
	t.Parallel()
	content := book(t, func(f *excelize.File) {
		assert.NoError(t, f.MergeCell("Sheet1", "A2", "A4"))
		assert.NoError(t, f.MergeCell("Sheet1", "F2", "F3"))
	}, [][]any{
		head,
		{"1", "101", 80, "住宅", "示例-甲", "是"},
		{nil, "102", 80, "住宅", "示例-乙"},
		{nil, "103", 80, "住宅", "示例-丙"},
	})
	found := read(t, "a.xlsx", content, nil)
	assert.Equal(t, []string{"1|101|80|住宅|示例-甲|是", "1|102|80|住宅|示例-乙|是", "1|103|80|住宅|示例-丙|"}, texts(found))
	assert.True(t, found.Rows[1].Cell(0).Joined)
	assert.False(t, found.Rows[0].Cell(0).Joined)
}

// TestMangled: what a spreadsheet has made of a code is told from the code.
func TestMangled(t *testing.T) {
	t.Parallel()
	for text, why := range map[string]string{
		"3月2日": "日期", "2026/3/2": "日期", "2-Mar": "日期", "Mar-02": "日期", "9.90102E+17": "科学计数", "1.37E+10": "科学计数",
		"990102197001010000": "截断", "990102197001010015": "", "1-1-101": "", "13800000000": "", "1.0": "", "3-2": "",
	} {
		assert.Contains(t, spreadsheet.Cell{Text: text}.Mangled(), why, text)
		assert.Equal(t, why == "", spreadsheet.Cell{Text: text}.Mangled() == "", text)
	}

	assert.Equal(t, "101", spreadsheet.Cell{Text: "101.0"}.Whole())
	found := read(t, "a.xlsx", book(t, func(f *excelize.File) {
		day, err := f.NewStyle(&excelize.Style{NumFmt: 58})
		assert.NoError(t, err)
		assert.NoError(t, f.SetCellStyle("Sheet1", "B2", "B2", day))
		padded := "0000"
		zeros, err := f.NewStyle(&excelize.Style{CustomNumFmt: &padded})
		assert.NoError(t, err)
		assert.NoError(t, f.SetCellStyle("Sheet1", "B3", "B3", zeros))
	}, [][]any{head, {"1", 46082, 80, "住宅", "示例_x000D_"}, {"1", 101, 80, "住宅", "甲"}}), nil)
	assert.True(t, found.Rows[0].Cell(1).Date)
	assert.Equal(t, "2026-03-01", found.Rows[0].Cell(1).Text)
	assert.Equal(t, "0101", found.Rows[1].Cell(1).Text)
}

// FuzzRead reads anything, and every end is a table or a refusal that says why.
func FuzzRead(f *testing.F) {
	f.Add("a.csv", []byte(clean))
	f.Add("a.csv", []byte("sep=;\n\"楼栋\";=\"房号\";建筑面积\n"))
	f.Add("a.txt", utf16LE(strings.ReplaceAll(clean, ",", "\t")))

	f.Add("a.xlsx", book(
		f,
		func(x *excelize.File) { assert.NoError(f, x.MergeCell("Sheet1", "A2", "B3")) },
		[][]any{head, {"1", "101", 80, "住宅", "甲"}, {nil, nil, 80, "住宅", "乙"}},
		[][]any{head, {"1", "101", 80, "住宅", "甲"}},
	))

	spec := homes
	spec.Limits = spreadsheet.Limits{File: 1 << 20, Unpacked: 4 << 20, Rows: 1000, Columns: 64}
	f.Fuzz(func(t *testing.T, name string, content []byte) {
		answers := map[string]string{}
		for range 8 { // each answer may bring the next question
			found, err := spreadsheet.Read(context.Background(), name, content, spec, answers)
			if err != nil {
				var refusal *procedure.Error
				require.ErrorAs(t, err, &refusal)
				return
			}

			for _, r := range found.Rows {
				for i, c := range spec.Columns {
					if c.Kind == spreadsheet.Word && !r.Rejected() && r.Cell(i).Text != "" {
						require.Contains(t, c.Words, r.Cell(i).Text)
					}
				}
				require.Positive(t, r.Number)
			}

			if spreadsheet.CountUnanswered(found.Questions) == 0 {
				s := found.Summary()
				require.True(t, len(found.Rows) > 0 || s.LeftRows > 0)
				return
			}

			for _, q := range found.Questions {
				require.NotEmpty(t, q.Choices)
				answers[q.ID] = q.Choices[0].Value
			}
		}
	})
}
