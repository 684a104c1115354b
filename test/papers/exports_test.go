//go:build drill

package papers

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/payments"
	"gongzhi/internal/slicex"
	"gongzhi/internal/spreadsheet"
	paymentsapi "gongzhi/server/payments"
)

// sheetsOfManyWidths returns sheets of narrow and of wide columns, which grow from less than one page to several.
// Some exports get their columns from a district's data, so no list of real exports would be complete.
func sheetsOfManyWidths() (sheets []spreadsheet.Worksheet) {
	for _, width := range []int{10, 18, 30, 60} {
		for total := 120; total <= 480; total += 60 {
			columns := total / width
			row := slices.Repeat([]any{"听雨花园外墙保温改造"}, columns)
			row[0] = "甲"
			sheets = append(sheets, spreadsheet.Worksheet{
				Name:  fmt.Sprintf("%d×%d", columns, width),
				Texts: slices.Repeat([]float64{float64(width)}, columns),
				Heads: slices.Repeat([]any{"栏目"}, columns),
				Rows:  [][]any{row},
			})
		}
	}
	return sheets
}

func TestDrillPapersOfWideExports(t *testing.T) {
	const leastPoints = 6.5
	content, err := spreadsheet.Workbook("列表", sheetsOfManyWidths())
	require.NoError(t, err)

	dir := t.ArtifactDir()
	path := save(t, dir, "export.xlsx", content)
	for i, page := range printWithLibreOffice(t, dir, []string{path})[0] {
		first := slices.IndexFunc(page.Words, func(w box) bool { return w.Text == "甲" })
		require.NotEqual(t, -1, first, "page %d lacks the first column", i+1)
		size := page.Words[first].Right - page.Words[first].Left // a Chinese character is as wide as its size
		t.Logf("page %d is set in %.1f points", i+1, size)
		assert.GreaterOrEqual(t, size, leastPoints, "page %d", i+1)
		var text strings.Builder
		for _, w := range page.Words {
			text.WriteString(w.Text)
		}
		assert.Equal(t, strings.Count(text.String(), "听"), strings.Count(text.String(), "造"), "page %d cuts texts off",
			i+1)
	}
}

func TestDrillPapersOfPayments(t *testing.T) {
	const account, formula = "6222021234567890123", "=1+2"
	row := payments.Row{Payee: formula, Account: account, Fen: 1234567_89, State: payments.Paid, Voucher: "0012"}
	row.Day = calendar.Date{Year: 2026, Month: 9, Day: 21}
	sheets := paymentsapi.Sheets([]paymentsapi.ListedPayment{{Row: row}}, payments.Paid, "")
	content, err := spreadsheet.Workbook("付款明细表", sheets, paymentsapi.DateHeads()...)
	require.NoError(t, err)

	dir := t.ArtifactDir()
	var words []string
	for _, page := range printWithLibreOffice(t, dir, []string{save(t, dir, "payments.xlsx", content)})[0] {
		words = append(words, slicex.Map(page.Words, func(w box) string { return w.Text })...)
	}
	assert.Subset(t, words, []string{account, formula, "0012", "1234567.89", "2026-09-21"})
}
