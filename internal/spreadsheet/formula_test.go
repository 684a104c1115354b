package spreadsheet

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
)

// TestSafeCell lets no export start a formula, and leaves other texts alone.
func TestSafeCell(t *testing.T) {
	t.Parallel()
	for _, text := range []string{
		"=1", "+1", "-1", "@a", "\t=1", "\r=1", "\n=1", " =1", "\u00a0=1", "＝1", "＠a", "\u3000+1",
	} {
		assert.Equal(t, "'"+text, SafeCell(text), fmt.Sprintf("%q", text))
	}
	for _, text := range []string{"", "张一", "1-1-101", "a=1", "'=1"} {
		assert.Equal(t, text, SafeCell(text))
	}
	cells := []string{"a", "=1"}
	assert.Equal(t, []string{"a", "'=1"}, SafeRow(cells))
	assert.Equal(t, []string{"a", "=1"}, cells)
}

// TestReckoned: what a spreadsheet would reckon is taken from no table. A number may be negative.
func TestReckoned(t *testing.T) {
	t.Parallel()
	assert.Equal(t, "以“＝”开头，将被电子表格识别为公式", Cell{Text: "＝1+1"}.FormulaRisk())
	assert.Empty(t, Cell{Text: "-1", Number: true}.FormulaRisk())
	assert.Empty(t, Cell{Text: "张一"}.FormulaRisk())
}
