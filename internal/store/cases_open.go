package store

import (
	"context"
	"database/sql"

	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/projection"
)

// CaseTitles returns the titles of cases by number. Unknown and damaged cases are left out.
func (r *Reader) CaseTitles(ctx context.Context, numbers []string) (map[string]string, error) {
	cases, err := ReadCases(r.db.Read(ctx), numbers)
	titles := make(map[string]string, len(cases))
	for number, c := range cases {
		titles[number] = c.Title
	}
	return titles, each.IgnoreBadItems(err)
}

// CountOpen counts the open cases.
func (r *Reader) CountOpen(ctx context.Context) (int64, error) {
	var n int64
	result := r.db.Read(ctx).Model(&projection.CaseRow{}).Where("open = ?", true).Count(&n)
	return n, db.ErrorOf(result, "count the open cases")
}

// EachOpenCase calls f with the number of each open case and the time of its last change.
func (r *Reader) EachOpenCase(ctx context.Context, f func(record.Opened)) error {
	err := db.Each(r.db.Read(ctx), func(rows *sql.Rows) error {
		o, err := scanOpened(rows)
		f(o)
		return err
	}, "SELECT number, changed_at FROM cases WHERE open = ?", []any{true})
	return db.Wrap(err, "read the open cases")
}

// LastChanged returns the open cases that changed last, the latest first.
func (r *Reader) LastChanged(ctx context.Context, limit int) ([]record.Opened, error) {
	return db.Gather(r.db.Read(ctx), "the cases that changed last", scanOpened,
		"SELECT number, changed_at FROM cases WHERE open = ? ORDER BY changed_at DESC, number DESC LIMIT ?",
		true, limit)
}

func scanOpened(rows *sql.Rows) (o record.Opened, err error) {
	var changed int64
	err = rows.Scan(&o.Case, &changed)
	o.Since = db.Moment(changed)
	return o, err
}

// CaseSizes returns the open cases with at least leastEvents events, each with its last change and its number of
// rows in case_inputs.
func (r *Reader) CaseSizes(ctx context.Context, leastEvents int64) ([]record.CaseSize, error) {
	scan := func(rows *sql.Rows) (size record.CaseSize, err error) {
		var changed int64
		err = rows.Scan(&size.Case, &changed, &size.Inputs)
		size.Since = db.Moment(changed)
		return size, err
	}
	return db.Gather(r.db.Read(ctx), "the sizes of cases", scan,
		`SELECT number, changed_at, (SELECT count(*) FROM case_inputs WHERE case_number = number) FROM cases
		JOIN chains ON chains.case_number = number WHERE open = ? AND head >= ? ORDER BY number`, true, leastEvents)
}

// CaseState returns the recorded state of a case, or "".
func (r *Reader) CaseState(ctx context.Context, number string) (procedure.CaseState, error) {
	states, err := db.Column[string](r.db.Read(ctx).Model(&projection.CaseRow{}).Where("number = ?", number), "state",
		"the state of "+number)
	if err != nil || len(states) == 0 {
		return "", err
	}
	return procedure.CaseState(states[0]), nil
}

// Filers returns who filed each case, with unit and post.
func (r *Reader) Filers(ctx context.Context, numbers []string) (map[string]procedure.Actor, error) {
	cases, err := ReadCases(r.db.Read(ctx), numbers)
	filers := make(map[string]procedure.Actor, len(cases))
	for number, c := range cases {
		filers[number] = c.Filer()
	}
	return filers, err
}
