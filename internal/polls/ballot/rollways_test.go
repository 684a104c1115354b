package ballot_test

import (
	"bytes"
	"context"
	"encoding/csv"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"github.com/xuri/excelize/v2"
	"golang.org/x/text/encoding/simplifiedchinese"
	"golang.org/x/text/encoding/unicode"
	"pgregory.net/rapid"

	"gongzhi/internal/polls/ballot"
	"gongzhi/rules"
)

// headings are usual ones for those of the template.
var headings = map[string][]string{
	"编号": {"编号", "房屋编号", "编号*"}, "楼栋": {"楼栋", "幢号", "楼 栋"}, "单元": {"单元", "单元号"}, "房号": {"房号", "房间号", "室号"},
	"用途": {"用途", "规划用途"}, "建筑面积（平方米）": {"建筑面积（平方米）", "建筑面积(㎡)", "建筑面积", "建筑面积\n（平方米）"}, "面积来源": {"面积来源"},
	"业主姓名": {"业主姓名", "产权人姓名", "权利人"}, "证件号码": {"证件号码", "身份证号"}, "建设单位所有": {"建设单位所有", "是否建设单位所有"},
	"已交付": {"已交付", "是否交付"}, "联系方式": {"联系方式", "联系电话"},
}

// TestUsualWays: a clean roll that is written in another usual way is the same roll.
func TestUsualWays(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		var rows []row
		for i := range rapid.IntRange(1, 12).Draw(t, "homes") {
			building := rapid.IntRange(1, 3).Draw(t, "building")
			r := owned(
				fmt.Sprintf("%04d", i+1),
				"编号",
				fmt.Sprintf("%d-1-%d", building, 101+i),
				"楼栋",
				fmt.Sprint(building),
				"单元",
				"1",
				"楼层",
				"",
				"房号",
				fmt.Sprint(101+i),
				"建筑面积（平方米）",
				fmt.Sprintf("%d.%02d", rapid.IntRange(20, 2000).Draw(t, "area"), rapid.IntRange(0, 99).Draw(t, "part")),
				"联系方式",
				fmt.Sprintf("138%08d", i),
			)

			if rapid.IntRange(0, 5).Draw(t, "developer") == 0 {
				r["建设单位所有"] = "是"
			}
			rows = append(rows, r)
		}
		clean, err := ballot.ReadRoll(context.Background(), "a.csv", filled(t, rules.ByOwner, "csv", rows...),
			ballot.Occasion{Counting: rules.ByOwner}, ballot.DefaultLimits())
		require.NoError(t, err)
		require.Empty(t, clean.Bad)

		heads := rapid.Permutation([]string{
			"编号", "楼栋", "单元", "房号", "用途", "建筑面积（平方米）", "面积来源", "业主姓名", "证件号码", "建设单位所有", "已交付", "联系方式",
		}).Draw(t, "order")
		table := [][]string{make([]string, len(heads))}
		for i, h := range heads {
			table[0][i] = rapid.SampledFrom(headings[h]).Draw(t, h)
		}
		wide := rapid.Bool().Draw(t, "full width")
		thousands := rapid.Bool().Draw(t, "thousands")
		for _, r := range rows {
			cells := r.under(heads)
			area := &cells[slices.Index(heads, "建筑面积（平方米）")]
			if whole, part, _ := strings.Cut(*area, "."); thousands && len(whole) > 3 {
				*area = whole[:len(whole)-3] + "," + whole[len(whole)-3:] + "." + part
			}
			if wide {
				*area = widened.Replace(*area)
			}
			table = append(table, cells)
		}
		titles := rapid.IntRange(0, 2).Draw(t, "titles")
		var name string
		var content []byte
		if rapid.Bool().Draw(t, "workbook") {
			name = "a.xlsx"
			content = workbookOf(t, table, titles, slices.Index(heads, "楼栋"),
				rapid.Bool().Draw(t, "a sheet for each building"))
		} else {
			name, content = "a.csv", textOf(t, table, titles)
		}
		report, err := ballot.ReadRoll(context.Background(), name, content, ballot.Occasion{Counting: rules.ByOwner},
			ballot.DefaultLimits())
		require.NoError(t, err)
		require.Empty(t, report.Bad)
		require.Empty(t, report.Questions)
		slices.SortFunc(clean.Lines, func(a, b ballot.Line) int { return strings.Compare(a.Code, b.Code) })
		slices.SortFunc(report.Lines, func(a, b ballot.Line) int { return strings.Compare(a.Code, b.Code) })
		require.Equal(t, clean.Lines, report.Lines)
	})
}

var widened = strings.NewReplacer("0", "０", "1", "１", "2", "２", "5", "５", ".", "．", ",", "，")

// textOf writes a table as a .csv in one of the usual separators and encodings.
func textOf(t *rapid.T, table [][]string, titles int) []byte {
	var out bytes.Buffer
	w := csv.NewWriter(&out)
	w.Comma = rapid.SampledFrom([]rune{',', ';', '\t'}).Draw(t, "separator")
	w.UseCRLF = rapid.Bool().Draw(t, "CRLF")
	for i := range titles {
		require.NoError(t, w.Write([]string{fmt.Sprintf("示例花园业主清册（%d）", i)}))
	}

	require.NoError(t, w.WriteAll(table))
	text := out.Bytes()
	var err error
	switch rapid.SampledFrom([]string{"UTF-8", "marked", "GB18030", "UTF-16"}).Draw(t, "encoding") {
	case "marked":
		text = append([]byte("\uFEFF"), text...)
	case "GB18030":
		text, err = simplifiedchinese.GB18030.NewEncoder().Bytes(text)
	case "UTF-16":
		text, err = unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().Bytes(text)
	}

	require.NoError(t, err)
	return text
}

// workbookOf writes a table on one sheet, or on one for each building.
func workbookOf(t *rapid.T, table [][]string, titles, building int, apart bool) []byte {
	book := excelize.NewFile()
	next := map[string]int{}
	for _, cells := range table[1:] {
		sheet := "Sheet1"
		if apart {
			sheet = cells[building] + "栋"
		}
		if next[sheet] == 0 {
			_, err := book.NewSheet(sheet)
			require.NoError(t, err)
			for i := range titles {
				require.NoError(t, book.SetCellStr(sheet, fmt.Sprintf("A%d", i+1), "示例花园业主清册"))
			}
			require.NoError(t, book.SetSheetRow(sheet, fmt.Sprintf("A%d", titles+1), &table[0]))
			next[sheet] = titles + 2
		}
		require.NoError(t, book.SetSheetRow(sheet, fmt.Sprintf("A%d", next[sheet]), &cells))
		next[sheet]++
	}

	var out bytes.Buffer
	require.NoError(t, book.Write(&out))
	require.NoError(t, book.Close())
	return out.Bytes()
}
