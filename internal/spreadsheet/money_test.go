package spreadsheet_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/spreadsheet"
)

func TestFen(t *testing.T) {
	t.Parallel()
	for cell, want := range map[spreadsheet.Cell]int64{
		{Text: "１２万"}:                 120000_00,
		{Text: "1,200.500"}:           1200_50,
		{Text: "1.200", Number: true}: 1_20,
	} {
		fen, why := cell.Fen()
		require.Empty(t, why, cell.Text)
		require.Equal(t, want, fen, cell.Text)
	}
	for text, question := range map[string]string{
		"1200,50": "是 1,200.50 元，还是 120,050.00 元？",
		"1.200":   "是 1.20 元，还是 1,200.00 元？",
	} {
		_, why := spreadsheet.Cell{Text: text}.Fen()
		require.Contains(t, why, question)
	}
}
