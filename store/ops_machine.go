package store

import (
	"context"
	"database/sql"
	"fmt"
	"slices"

	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/store/db"
)

// What is asked of the record where the engine is compared with it.

// CaseTitles returns the titles of cases by number. Unknown cases are left out.
func (r *Reader) CaseTitles(ctx context.Context, numbers []string) (map[string]string, error) {
	titles := make(map[string]string, len(numbers))
	for part := range slices.Chunk(numbers, 500) {
		cases, err := gatherRows(ctx, r, "the titles of cases", scanBody[record.Case], "SELECT body FROM cases WHERE number IN ?", part)
		if err != nil {
			return nil, err
		}
		for _, c := range cases {
			titles[c.Number] = c.Title
		}
	}
	return titles, nil
}

// CountOpen counts the open cases.
func (r *Reader) CountOpen(ctx context.Context) (int64, error) {
	var n int64
	if err := r.db.Read(ctx).Model(&caseRow{}).Where("open = ?", true).Count(&n).Error; err != nil {
		return 0, fmt.Errorf("count the open cases: %w", err)
	}
	return n, nil
}

// EachOpenCase iterates over the open cases. Since is when one last changed.
func (r *Reader) EachOpenCase(ctx context.Context, f func(record.Opened)) error {
	err := db.Each(r.db.Read(ctx), func(rows *sql.Rows) error {
		o, err := scanOpened(rows)
		f(o)
		return err
	}, "SELECT number, changed_at FROM cases WHERE open = ?", []any{true})
	if err != nil {
		return fmt.Errorf("read the open cases: %w", err)
	}
	return nil
}

// LastChanged returns the open cases that changed last, the latest first.
func (r *Reader) LastChanged(ctx context.Context, limit int) ([]record.Opened, error) {
	return gatherRows(ctx, r, "the cases that changed last", scanOpened,
		"SELECT number, changed_at FROM cases WHERE open = ? ORDER BY changed_at DESC, number DESC LIMIT ?", true, limit)
}

func scanOpened(rows *sql.Rows) (o record.Opened, err error) {
	var changed int64
	err = rows.Scan(&o.Case, &changed)
	o.Since = db.Moment(changed)
	return o, err
}

// CaseSizes returns the open cases that have at least some events.
func (r *Reader) CaseSizes(ctx context.Context, leastEvents int64) ([]record.CaseSize, error) {
	scan := func(rows *sql.Rows) (size record.CaseSize, err error) {
		var changed int64
		err = rows.Scan(&size.Case, &changed, &size.Inputs)
		size.Since = db.Moment(changed)
		return size, err
	}
	return gatherRows(ctx, r, "the sizes of cases", scan,
		`SELECT number, changed_at, (SELECT count(*) FROM case_inputs WHERE case_number = number) FROM cases
		WHERE open = ? AND (SELECT head FROM chains WHERE case_number = number) >= ? ORDER BY number`, true, leastEvents)
}

// Standing returns the recorded state of a case, or "".
func (r *Reader) Standing(ctx context.Context, number string) (procedure.CaseState, error) {
	var states []string
	if err := r.db.Read(ctx).Model(&caseRow{}).Where("number = ?", number).Pluck("state", &states).Error; err != nil {
		return "", fmt.Errorf("read the state of %s: %w", number, err)
	}
	if len(states) == 0 {
		return "", nil
	}
	return procedure.CaseState(states[0]), nil
}
