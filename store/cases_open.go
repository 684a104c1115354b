package store

import (
	"context"
	"database/sql"

	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/store/db"
)

// CaseTitles returns the titles of cases by number. Unknown cases are left out.
func (r *Reader) CaseTitles(ctx context.Context, numbers []string) (map[string]string, error) {
	cases, err := ReadCases(r.db.Read(ctx), numbers)
	titles := make(map[string]string, len(cases))
	for number, c := range cases {
		titles[number] = c.Title
	}
	return titles, err
}

// CountOpen counts the open cases.
func (r *Reader) CountOpen(ctx context.Context) (int64, error) {
	var n int64
	result := r.db.Read(ctx).Model(&caseRow{}).Where("open = ?", true).Count(&n)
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
		"SELECT number, changed_at FROM cases WHERE open = ? ORDER BY changed_at DESC, number DESC LIMIT ?", true, limit)
}

func scanOpened(rows *sql.Rows) (o record.Opened, err error) {
	var changed int64
	err = rows.Scan(&o.Case, &changed)
	o.Since = db.Moment(changed)
	return o, err
}

// CaseSizes returns the open cases with at least leastEvents events, each with its last change and its number of rows in case_inputs.
func (r *Reader) CaseSizes(ctx context.Context, leastEvents int64) ([]record.CaseSize, error) {
	scan := func(rows *sql.Rows) (size record.CaseSize, err error) {
		var changed int64
		err = rows.Scan(&size.Case, &changed, &size.Inputs)
		size.Since = db.Moment(changed)
		return size, err
	}
	return db.Gather(r.db.Read(ctx), "the sizes of cases", scan,
		`SELECT number, changed_at, (SELECT count(*) FROM case_inputs WHERE case_number = number) FROM cases
		WHERE open = ? AND (SELECT head FROM chains WHERE case_number = number) >= ? ORDER BY number`, true, leastEvents)
}

// CaseState returns the recorded state of a case, or "".
func (r *Reader) CaseState(ctx context.Context, number string) (procedure.CaseState, error) {
	states, err := db.Column[string](r.db.Read(ctx).Model(&caseRow{}).Where("number = ?", number), "state", "the state of "+number)
	if err != nil || len(states) == 0 {
		return "", err
	}
	return procedure.CaseState(states[0]), nil
}

// OpenDesks returns the open cases, each with its open tasks and with all tasks that were assigned to the district itself because
// no unit had the post. It leaves out cases that have neither, and adds the closed cases whose correction waits for its confirmation.
func (r *Reader) OpenDesks(ctx context.Context) ([]record.Desk, error) {
	cases, err := db.Gather(r.db.Read(ctx), "open cases", db.ScanBody[record.Case], `SELECT body FROM cases WHERE open = TRUE ORDER BY number`)
	if err != nil {
		return nil, err
	}
	tasks, err := db.Gather(r.db.Read(ctx), "open tasks", db.ScanBody[record.Task], `SELECT tasks.body FROM cases JOIN tasks ON tasks.case_number = cases.number
		WHERE cases.open = TRUE AND (tasks.open = TRUE OR tasks.holder_unit = cases.district) ORDER BY tasks.opened_seq`)
	if err != nil {
		return nil, err
	}
	confirmations, err := db.Gather(r.db.Read(ctx), "tasks of closed cases", scanWithCase[record.Task], `SELECT tasks.body, cases.body
		FROM tasks CROSS JOIN cases WHERE tasks.open = TRUE AND cases.number = tasks.case_number AND NOT cases.open`)
	if err != nil {
		return nil, err
	}
	of := map[string][]record.Task{}
	for _, t := range confirmations {
		if len(of[t.kase.Number]) == 0 {
			cases = append(cases, t.kase)
		}
		of[t.kase.Number] = append(of[t.kase.Number], t.value)
	}
	for _, t := range tasks {
		of[t.Case] = append(of[t.Case], t)
	}
	var desks []record.Desk
	for _, c := range cases {
		if len(of[c.Number]) > 0 {
			desks = append(desks, record.Desk{Case: c, Tasks: of[c.Number]})
		}
	}
	return desks, nil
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
