package spreadsheet

import (
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"
)

// formulaSigns start a formula in one spreadsheet or another, also in full width; a tab or line break hides one.
const formulaSigns = "=+-@＝＋－＠\t\r\n"

func startsWithFormulaSign(text string) bool {
	first, _ := utf8.DecodeRuneInString(text)
	return strings.ContainsRune(formulaSigns, first)
}

// FormulaRisk returns a Chinese error message if a spreadsheet would evaluate the text as a formula after an export,
// and otherwise "".
func (c Cell) FormulaRisk() string {
	if c.Number || !startsWithFormulaSign(c.Text) {
		return ""
	}
	return fmt.Sprintf("以“%s”开头，将被电子表格识别为公式", string([]rune(c.Text)[:1]))
}

// SafeCell escapes a text against formula injection by prefixing an apostrophe where needed. Every text cell of a
// CSV export goes through it.
func SafeCell(text string) string {
	if looksLikeFormula(text) {
		return "'" + text
	}
	return text
}

func looksLikeFormula(text string) bool {
	return startsWithFormulaSign(text) || startsWithFormulaSign(strings.TrimSpace(text))
}

// SafeRow is SafeCell for every cell of a row.
func SafeRow(cells []string) []string {
	safe := slices.Clone(cells)
	for i := range safe {
		safe[i] = SafeCell(safe[i])
	}
	return safe
}
