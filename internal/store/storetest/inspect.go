package storetest

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/ops"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// Administers returns a context whose changes the audit log attributes to an administrator of the district XW.
func Administers(t *testing.T, at time.Time) context.Context {
	t.Helper()
	return record.WithAuditActor(t.Context(), record.AuditActor{
		By:      procedure.Actor{User: "admin", Name: "示例-管", Unit: "XW-BG", Role: procedure.Admin},
		Post:    "示例区准入办·系统管理",
		Address: "192.0.2.7",
		Area:    "/T/XW/",
		At:      at,
	})
}

// AuditLines returns the entries of the audit log as text, the oldest first.
func AuditLines(t *testing.T, b Bundle, f record.AuditFilter) (lines []string) {
	t.Helper()
	page, err := b.AuditEntries(t.Context(), f)
	require.NoError(t, err)
	for _, d := range page.Items {
		line := d.What + " " + d.Thing
		for _, c := range d.Changes {
			line += fmt.Sprintf(" %s:%s→%s", c.Name, c.Before, c.After)
		}
		lines = append([]string{line}, lines...)
	}
	return lines
}

// Dump returns every row of tables as text, with all their columns, sorted.
func Dump(t *testing.T, b Bundle, tables ...string) []string {
	t.Helper()
	raw := b.Raw(t)
	var all []string
	for _, table := range tables {
		names, rows := ScanRows(t, raw, "SELECT * FROM "+table)
		for _, values := range rows {
			row := table
			for i, name := range names {
				value := values[i]
				if yes, ok := value.(bool); ok { // SQLite has no type for it
					value = map[bool]int{true: 1}[yes]
				}
				row += fmt.Sprintf(" %s=%v", name, value)
			}
			all = append(all, row)
		}
	}

	slices.Sort(all)
	return all
}

// SameDump compares two dumps and shows the rows that differ, not all of them.
func SameDump(t *testing.T, want, got []string) {
	t.Helper()
	missing := slices.DeleteFunc(slices.Clone(want), func(row string) bool { return slices.Contains(got, row) })
	added := slices.DeleteFunc(slices.Clone(got), func(row string) bool { return slices.Contains(want, row) })
	require.Empty(t, missing, "rows that are gone")
	require.Empty(t, added, "rows that are new")
	require.Len(t, got, len(want))
	require.NotEmpty(t, got)
}

// OutboxOf returns the kind and the holder of each message in the outbox, oldest first.
func OutboxOf(t *testing.T, b Bundle) []string {
	t.Helper()
	var list []string
	rows, err := b.Raw(t).QueryContext(t.Context(),
		"SELECT source, unit, role, user_id, body FROM outbox ORDER BY at, source")
	require.NoError(t, err)
	defer func() { require.NoError(t, rows.Close()) }()

	for rows.Next() {
		var source, unit, role, user, body string
		require.NoError(t, rows.Scan(&source, &unit, &role, &user, &body))
		kind := strings.SplitN(strings.SplitN(body, `"kind":"`, 2)[1], `"`, 2)[0]
		list = append(list, strings.TrimSpace(kind+" "+unit+" "+role+" "+user))
		require.NotContains(t, body, "同意", "no opinions")
	}

	require.NoError(t, rows.Err())
	return list
}

// Sweep runs the detectors at the case time now, and fails the test on an error.
func Sweep(t *testing.T, b Bundle, now time.Time, detectors ...ops.Detector) {
	t.Helper()
	require.NoError(t, RunDetectors(t, b, now, detectors...))
}

// RunDetectors is like Sweep, but returns the error.
func RunDetectors(t *testing.T, b Bundle, now time.Time, detectors ...ops.Detector) error {
	t.Helper()
	s := ops.Sweep{
		Detectors: detectors,
		Store:     b.Store,
		Now:       func(context.Context) (time.Time, error) { return now, nil },
		Watch:     time.Now,
		Logger:    slog.New(slog.NewTextHandler(t.Output(), nil)), // a detector that fails finds nothing
	}
	return s.Run(t.Context())
}

// Live returns the incidents that have not ended.
func Live(t *testing.T, b Bundle) []ops.Incident {
	t.Helper()
	return Incidents(t, b, ops.Filter{})
}

// Incidents lists the incidents of the district XW that a filter selects.
func Incidents(t *testing.T, b Bundle, f ops.Filter) []ops.Incident {
	t.Helper()
	page, err := b.Incidents(t.Context(), "/T/XW/", f)
	require.NoError(t, err)
	return page.Items
}

// RowsWithBoth returns the rows of the whole database that contain one of voters and one of choices, and for each table
// how many rows contain the former and how many the latter.
func RowsWithBoth(t *testing.T, b Bundle, voters, choices []string) (found []string, tables map[string][2]int) {
	t.Helper()
	raw := b.Raw(t)
	names := "SELECT name FROM sqlite_master WHERE type = 'table' AND name NOT LIKE 'sqlite_%'"
	if b.Postgres() {
		names = "SELECT table_name FROM information_schema.tables WHERE table_schema = current_schema() AND table_type = 'BASE TABLE'"
	}

	tables = map[string][2]int{}
	for _, row := range QueryRows(t, raw, names) {
		for _, text := range QueryRows(t, raw, fmt.Sprintf(`SELECT * FROM "%s"`, row)) {
			inRow := func(word string) bool { return strings.Contains(text, word) }
			who, what := slices.ContainsFunc(voters, inRow), slices.ContainsFunc(choices, inRow)
			n := tables[row]
			if who {
				n[0]++
			}
			if what {
				n[1]++
			}
			tables[row] = n
			if who && what {
				found = append(found, row+": "+text)
			}
		}
	}

	return found, tables
}

// QueryRows returns the rows of a query, each as one text. NULL is empty.
func QueryRows(t *testing.T, raw *sql.DB, query string, args ...any) (all []string) {
	t.Helper()
	_, rows := ScanRows(t, raw, query, args...)
	for _, values := range rows {
		cells := make([]string, len(values))
		for i, value := range values {
			var cell sql.NullString
			require.NoError(t, cell.Scan(value))
			cells[i] = cell.String
		}
		all = append(all, strings.Join(cells, "\t"))
	}
	return all
}

// ScanRows returns the names of a query's columns, and its rows with the values as the driver gives them.
func ScanRows(t *testing.T, raw *sql.DB, query string, args ...any) (names []string, all [][]any) {
	t.Helper()
	rows, err := raw.QueryContext(t.Context(), query, args...)
	require.NoError(t, err)
	defer func() { require.NoError(t, rows.Close()) }()
	names, err = rows.Columns()
	require.NoError(t, err)

	for rows.Next() {
		values, targets := make([]any, len(names)), make([]any, len(names))
		for i := range values {
			targets[i] = &values[i]
		}
		require.NoError(t, rows.Scan(targets...))
		all = append(all, values)
	}

	require.NoError(t, rows.Err())
	return names, all
}

// Like reports whether the store's database finds that text is LIKE pattern, an SQL expression. If the pattern has an
// argument, its placeholder is $2.
func Like(t *testing.T, b Bundle, text, pattern string, args ...any) bool {
	t.Helper()
	raw := b.Raw(t)
	query := "SELECT 1 WHERE CAST($1 AS TEXT) LIKE " + pattern
	found := QueryRows(t, raw, query, append([]any{text}, args...)...)
	require.NoError(t, raw.Close())
	return len(found) == 1
}

// IndexDefinition returns the statement that defines an index, as the store's database has it.
func IndexDefinition(t *testing.T, b Bundle, index string) string {
	t.Helper()
	query := "SELECT sql FROM sqlite_master WHERE type = 'index' AND name = $1"
	if b.Postgres() {
		query = "SELECT indexdef FROM pg_indexes WHERE schemaname = current_schema() AND indexname = $1"
	}

	raw := b.Raw(t)
	found := QueryRows(t, raw, query, index)
	require.NoError(t, raw.Close())
	require.Len(t, found, 1, index)
	return found[0]
}

// Exec runs a statement on a store's database, without the store.
func Exec(t *testing.T, b Bundle, statement string) {
	t.Helper()
	raw := b.Raw(t)
	_, err := raw.ExecContext(t.Context(), statement)
	require.NoError(t, errors.Join(err, raw.Close()), statement)
}

// AllPages returns the items of all pages of a list.
func AllPages[T any](t *testing.T, read func(after string) (record.Page[T], error)) (all []T) {
	t.Helper()
	for after := ""; ; {
		page, err := read(after)
		require.NoError(t, err)
		all = append(all, page.Items...)
		if page.Next == "" {
			return all
		}
		after = page.Next
	}
}
