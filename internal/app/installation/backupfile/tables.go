package backupfile

import (
	"context"
	"database/sql"
)

// Tables is a database, or a snapshot of one. The queries here work on SQLite and PostgreSQL, and on the schema of
// every release, because a backup is taken before the upgrade.
type Tables interface {
	QueryContext(ctx context.Context, query string, args ...any) (*sql.Rows, error)
	QueryRowContext(ctx context.Context, query string, args ...any) *sql.Row
}

// Count returns the numbers of cases, events, accounts and attachments in the program's database.
func Count(ctx context.Context, record Tables) (c Counts, _ error) {
	err := record.QueryRowContext(ctx,
		`SELECT (SELECT count(*) FROM cases), (SELECT count(*) FROM cases WHERE open), (SELECT count(*) FROM events),
		(SELECT count(*) FROM users), (SELECT count(*) FROM attachments)`,
	).Scan(&c.Cases, &c.OpenCases, &c.Events, &c.Accounts, &c.Attachments)
	return c, err
}

// FillFromDatabase sets the manifest's schema version, row counts and key fingerprints from the program's database.
func (m *Manifest) FillFromDatabase(ctx context.Context, record Tables) (err error) {
	if err := record.QueryRowContext(ctx, "SELECT max(version_id) FROM gongzhi_schema WHERE is_applied").
		Scan(&m.Schema); err != nil {
		return err
	}
	if m.Counts, err = Count(ctx, record); err != nil {
		return err
	}
	m.Keys = map[string]string{}
	return eachPair(ctx, record, "SELECT id, value FROM settings WHERE id LIKE 'ballot.key%' OR id LIKE 'payload.key%'",
		func(name, fingerprint string) { m.Keys[name] = fingerprint })
}

// OpenCases returns the case numbers of the open cases in the program's database, sorted.
func OpenCases(ctx context.Context, record Tables) (numbers []string, _ error) {
	err := eachPair(ctx, record, "SELECT number, '' FROM cases WHERE open ORDER BY number", func(number, _ string) {
		numbers = append(numbers, number)
	})
	return numbers, err
}

// CasesWithoutInputs returns the open cases whose workflows' inputs are not recorded. Rebuilding them may fail.
func CasesWithoutInputs(ctx context.Context, record Tables) (numbers []string, _ error) {
	const query = "SELECT number, '' FROM cases WHERE open AND NOT EXISTS (SELECT 1 FROM case_inputs WHERE case_number = number) ORDER BY number"
	err := eachPair(ctx, record, query, func(number, _ string) { numbers = append(numbers, number) })
	return numbers, err
}

// CasesWithManyInputs returns the open cases that have more than limit recorded inputs. Rebuilding them may fail.
func CasesWithManyInputs(ctx context.Context, record Tables, limit int) (numbers []string, _ error) {
	const query = "SELECT number, '' FROM cases WHERE open AND (SELECT count(*) FROM case_inputs WHERE case_number = number) > $1 ORDER BY number"
	err := eachPair(ctx, record, query, func(number, _ string) { numbers = append(numbers, number) }, limit)
	return numbers, err
}

// LastEvent returns the sequence number of the last event of a case, or 0 if it has none.
func LastEvent(ctx context.Context, record Tables, number string) (seq int64, _ error) {
	err := record.QueryRowContext(ctx, "SELECT coalesce(max(seq), 0) FROM events WHERE case_number = $1", number).
		Scan(&seq)
	return seq, err
}

// EachAttachment calls f with the case number, the name and the hash of each attachment of a case.
func EachAttachment(ctx context.Context, record Tables, f func(number, name, sha256 string)) error {
	const query = "SELECT case_number, name, sha256 FROM attachments WHERE case_number <> '' ORDER BY case_number"
	var number, name, sha256 string
	return eachRow(ctx, record, query, []any{&number, &name, &sha256}, func() { f(number, name, sha256) })
}

// eachPair runs a query that selects two text columns, and calls f with each row.
func eachPair(ctx context.Context, t Tables, query string, f func(a, b string), args ...any) error {
	var a, b string
	return eachRow(ctx, t, query, []any{&a, &b}, func() { f(a, b) }, args...)
}

// eachRow runs a query, and calls f after it has scanned a row into columns.
func eachRow(ctx context.Context, t Tables, query string, columns []any, f func(), args ...any) error {
	rows, err := t.QueryContext(ctx, query, args...)
	if err != nil {
		return err
	}
	defer rows.Close()
	for rows.Next() {
		if err := rows.Scan(columns...); err != nil {
			return err
		}
		f()
	}
	return rows.Err()
}
