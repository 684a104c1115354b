package spreadsheet_test

import (
	"crypto/sha256"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/spreadsheet"
)

// numbered returns a file with a serial number and a home for each owner.
func numbered(owners string) []byte {
	text := "序号,楼栋,建筑面积,用途,业主姓名\n"
	for n, owner := range strings.Fields(owners) {
		text += fmt.Sprintf("%d,1,80,住宅,%s\n", n+1, owner)
	}
	return []byte(text)
}

func ownersOf(found *spreadsheet.Table) string {
	var names []string
	for _, row := range found.Rows {
		names = append(names, row.Text(homes.Subject))
	}
	return strings.Join(names, " ")
}

func TestEditsFollowTheirRows(t *testing.T) {
	t.Parallel()
	// The user leaves the second row out, and corrects the name in the third.
	for name, c := range map[string]struct{ before, after, want string }{
		"same file":         {"陈一 林二 周三", "陈一 林二 周三", "陈一 周山"},
		"row inserted":      {"陈一 林二 周三", "吴四 陈一 林二 周三", "吴四 陈一 周山"},
		"sorted":            {"陈一 林二 周三", "周三 陈一 林二", "周山 陈一"},
		"rows changed":      {"陈一 林二 周三", "陈一 林尔 周叁", "陈一 林尔 周叁"},
		"duplicate moved":   {"陈一 陈一 周三", "吴四 陈一 陈一 周三", "吴四 陈一 周山"},
		"duplicate deleted": {"陈一 陈一 周三", "陈一 周三", "陈一 周山"},
	} {
		rows := read(t, "a.csv", numbered(c.before), nil).Summary().Grid.Sheets[0].Rows
		edits := map[string]string{rows[1].ID: spreadsheet.NotImported, rows[2].ID + ":E": "周山"}
		require.Equal(t, c.want, ownersOf(read(t, "a.csv", numbered(c.after), edits)), name)
	}
}

func TestCorrectionDoesNotReachAnotherColumn(t *testing.T) {
	t.Parallel()
	id := read(t, "a.csv", []byte(clean), nil).Summary().Grid.Sheets[0].Rows[0].ID
	shifted := []byte(strings.ReplaceAll(clean, "\n1,", "\n,1,"))
	found := read(t, "a.csv", append([]byte("备注,"), shifted...), map[string]string{id + ":E": "周山"})
	require.Equal(t, texts(read(t, "a.csv", []byte(clean), nil)), texts(found))
}

func TestRowIDsOfAnEarlierRelease(t *testing.T) {
	t.Parallel()
	id := func(number int, text string) string {
		sum := sha256.Sum256([]byte(text))
		return fmt.Sprintf("row:0:%d:%x:0", number, sum[:6])
	}
	edits := map[string]string{
		id(2, "another text"):    spreadsheet.NotImported,
		id(3, "2180住宅林二"):        spreadsheet.NotImported,
		id(4, "3180住宅周三") + ":E": "周山",
		id(9, ""):                spreadsheet.NotImported,
		"row:7:2:0:0":            spreadsheet.NotImported,
	}
	require.Equal(t, "陈一 周山", ownersOf(read(t, "a.csv", numbered("陈一 林二 周三"), edits)))
	require.Len(t, edits, 5, "the caller's answers are not changed")
}

func TestSubtotalsBeyondTheLimitAreAddedUp(t *testing.T) {
	t.Parallel()
	totals := spreadsheet.NewSubtotals("楼栋", "处")
	for n := range spreadsheet.MaxReported + 2 {
		totals.Add(fmt.Sprint(n), 100)
	}
	totals.Add("0", 50)
	require.Equal(t, spreadsheet.Subtotal{Name: "0", Count: 2, Area: 150}, totals.Groups[0])
	require.Equal(t, []spreadsheet.Subtotal{{Name: "其余", Count: 2, Area: 200}}, totals.Groups[spreadsheet.MaxReported:])
}

// TestGridMarksUnreadSheet: a sheet is unread if no row of it was read while another sheet was.
func TestGridMarksUnreadSheet(t *testing.T) {
	t.Parallel()
	file := book(t, nil, [][]any{head, {"1", "101", 80, "住宅", "示例-甲"}}, [][]any{head, {"2", "101", 80, "住宅", "示例-乙"}})
	sheets := read(t, "a.xlsx", file, nil).Summary().Grid.Sheets
	require.Len(t, sheets, 2)
	require.False(t, sheets[0].Unread)
	require.False(t, sheets[1].Unread)

	sheets = read(t, "a.xlsx", file, map[string]string{sheets[0].ID: "none"}).Summary().Grid.Sheets
	require.Len(t, sheets, 2)
	require.True(t, sheets[0].Unread)
	require.False(t, sheets[1].Unread)

	sheets = read(t, "a.csv", []byte("楼栋,房号,其他,用途,业主姓名\n1,101,80.50,住宅,示例-甲\n"), nil).Summary().Grid.Sheets
	require.Len(t, sheets, 1)
	require.False(t, sheets[0].Unread, "nothing is read while a required column is asked for")
}
