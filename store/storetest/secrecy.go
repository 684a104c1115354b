package storetest

import (
	"database/sql"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/features/elections/electorate"
)

// meetings are the rows of the whole database that speak of a voter and of a choice. A number of the roll beside a candidate would do.
func meetings(t *testing.T, b Bundle, voters, choices []string) (found []string, tables map[string][2]int) {
	t.Helper()
	raw := b.Raw(t)
	names := "SELECT name FROM sqlite_master WHERE type = 'table' AND name NOT LIKE 'sqlite_%'"
	if b.Postgres() {
		names = "SELECT table_name FROM information_schema.tables WHERE table_schema = current_schema() AND table_type = 'BASE TABLE'"
	}
	tables = map[string][2]int{}
	for _, row := range texts(t, raw, names) {
		for _, text := range texts(t, raw, fmt.Sprintf(`SELECT * FROM "%s"`, row)) {
			says := func(words []string) bool {
				for _, w := range words {
					if strings.Contains(text, w) {
						return true
					}
				}
				return false
			}
			who, what, n := says(voters), says(choices), tables[row]
			if who {
				n[0]++
			}
			if what {
				n[1]++
			}
			if tables[row] = n; who && what {
				found = append(found, row+": "+text)
			}
		}
	}
	return found, tables
}

// texts are the rows of a query, each as one text.
func texts(t *testing.T, raw *sql.DB, query string) (all []string) {
	t.Helper()
	rows, err := raw.QueryContext(t.Context(), query)
	require.NoError(t, err)
	defer func() { require.NoError(t, rows.Close()) }()
	columns, err := rows.Columns()
	require.NoError(t, err)
	cells := make([]sql.NullString, len(columns))
	into := make([]any, len(columns))
	for i := range cells {
		into[i] = &cells[i]
	}
	for rows.Next() {
		require.NoError(t, rows.Scan(into...))
		var line []string
		for _, c := range cells {
			line = append(line, c.String)
		}
		all = append(all, strings.Join(line, "\t"))
	}
	require.NoError(t, rows.Err())
	return all
}

// testSecretBallot: an election is by secret ballot. Who may vote is in the database, and how many votes each candidate has, and there is no
// place where a voter and a choice meet.
func testSecretBallot(t *testing.T, b Bundle) {
	ctx, number := t.Context(), "XW-XJ-2026-001"
	voters := someVoters(1, 20)
	at := electorate.Place{District: "XW", Community: "0201", Day: "2026-11-22"}
	_, err := b.BringElectorate(ctx, number, at, voters, electorate.Edition{Why: "导入", By: "示例-池选", At: Now.UTC()})
	require.NoError(t, err)
	_, err = b.SettleElectorate(ctx, number)
	require.NoError(t, err)
	require.NoError(t, b.OpenBallot(ctx, number, aBallot(1)))
	for _, by := range []string{"li", "wang"} {
		_, err := b.EnterCount(ctx, number, 1, "一站", reading(by, 40))
		require.NoError(t, err)
	}

	_, err = b.HandOut(ctx, number, electorate.Handout{Ballot: 1, No: "00007", Station: "一站", By: "li", Name: "示例-李四", At: Now})
	require.NoError(t, err)

	who, what := []string{"示例-选7", "00007"}, []string{`"甲"`}
	found, tables := meetings(t, b, who, what)
	require.Empty(t, found)
	require.Equal(t, [2]int{1, 0}, tables["electorate_handouts"], "that he has voted is in the database")
	require.Equal(t, [2]int{1, 0}, tables["electorate_voters"], "the voter is in the database")
	require.Positive(t, tables["count_sheets"][1], "the votes are in the database")

	_, err = b.Raw(t).ExecContext(ctx, `CREATE TABLE marks (voter TEXT, choice TEXT)`) // a place such as there must be none
	require.NoError(t, err)
	_, err = b.Raw(t).ExecContext(ctx, `INSERT INTO marks VALUES ('00007', '{"name":"甲"}')`)
	require.NoError(t, err)
	found, _ = meetings(t, b, who, what)
	require.Len(t, found, 1)
}
