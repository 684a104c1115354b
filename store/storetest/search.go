package storetest

import (
	"database/sql"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// RowsWithBoth returns the rows of the whole database that contain one of voters and one of choices, and for each table how many rows
// contain the former and how many the latter.
func RowsWithBoth(t *testing.T, b Bundle, voters, choices []string) (found []string, tables map[string][2]int) {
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
