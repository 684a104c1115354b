package awaitedstore

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/ops"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/jsonlike"
	"gongzhi/internal/store/projection"
)

// This file has the queries of the detectors, the periodic checks that look for stuck cases. Each query is one
// statement whose cost depends only on the number of open cases.

var (
	_ ops.FailedChildren = (*Reader)(nil)
	_ ops.Circles        = (*Reader)(nil)
)

// Circles finds the open cases that were returned from one stage to another `least` or more times, and returns an entry
// for each such pair of stages. It fails if least is below minIndexedReturns. It implements ops.Circles.
func (r *Reader) Circles(ctx context.Context, least int) ([]ops.Circle, error) {
	scan := func(rows *sql.Rows) ([]ops.Circle, error) {
		var number, body, unit, unitName string
		if err := rows.Scan(&number, &body, &unit, &unitName); err != nil {
			return nil, err
		}

		c, err := projection.DecodeOfCase[projection.CaseDoc](number, body)
		if err != nil {
			return nil, err
		}

		var list []ops.Circle
		for _, back := range c.Returns {
			if back.N >= least {
				list = append(list, ops.Circle{
					Case:     c.Number,
					Title:    c.Title,
					Kind:     c.Kind,
					Unit:     unit,
					UnitName: unitName,
					Who:      c.NextWho,
					From:     back.From,
					To:       back.To,
					Times:    back.N,
					Since:    back.Since,
				})
			}
		}

		return list, nil
	}

	if least < minIndexedReturns { // the query would miss cases
		return nil, fmt.Errorf("circles are indexed from %d on, not from %d", minIndexedReturns, least)
	}
	lists, err := db.Gather(r.db.Read(ctx), "cases that go in circles", scan,
		`SELECT cases.number, cases.body, cases.unit, coalesce(units.name, cases.unit)
		FROM cases LEFT JOIN units ON units.code = cases.unit WHERE cases.open AND cases.returned >= 3 AND cases.returned >= ?
		ORDER BY cases.number`, least)
	return slices.Concat(lists...), err
}

// minIndexedReturns is the number of returns from which a case is in the index that Circles uses.
const minIndexedReturns = 3

// displayDoc is the part of a notice that ops.Shown has. The text would take much longer to decode and to mask.
type displayDoc struct {
	ID    string           `json:"id"`
	Title string           `json:"title"`
	What  string           `json:"what"`
	From  time.Time        `json:"from"`
	Until string           `json:"until"`
	Least *calendar.Period `json:"least"`
	Basis procedure.Basis  `json:"basis"`
}

// OpenDisplays returns the notices of open cases that have a last day of display, oldest first. It
// implements ops.Displays.
func (r *Reader) OpenDisplays(ctx context.Context) ([]ops.Shown, error) {
	scan := func(rows *sql.Rows) (s ops.Shown, err error) {
		var number, body string
		if err := rows.Scan(&number, &body, &s.Unit, &s.UnitName); err != nil {
			return s, err
		}

		d, err := projection.DecodeOfCase[displayDoc](number, body)
		s.Notice = record.Notice{
			ID:    d.ID,
			Case:  number,
			Title: d.Title,
			What:  d.What,
			From:  d.From,
			Until: d.Until,
			Least: d.Least,
			Basis: d.Basis,
		}.Masked()
		return s, err
	}

	list, unread := db.Gather(r.db.Read(ctx), "displays", scan,
		`SELECT cases.number, notices.body, cases.unit, coalesce(units.name, cases.unit) FROM notices
		JOIN cases ON cases.number = notices.case_number LEFT JOIN units ON units.code = cases.unit
		WHERE cases.open = TRUE AND notices.until_day <> '' ORDER BY notices.published, notices.seq`)
	if err := each.IgnoreBadItems(unread); err != nil {
		return nil, err
	}

	notices := make([]*record.Notice, len(list))
	for i := range list {
		notices[i] = &list[i].Notice
	}
	return list, errors.Join(unread, r.core.CompleteLegacyNotices(ctx, notices))
}

// Begun returns, for the open cases of a kind, the named stages that they have entered and the named clocks that they
// have started, each with the time at which it first began. It implements ops.Displays.
func (r *Reader) Begun(ctx context.Context, kind procedure.Kind, names []string) ([]ops.Begun, error) {
	scan := func(rows *sql.Rows) (b ops.Begun, err error) {
		var body string
		if err := rows.Scan(&b.Case, &b.Name, &body, &b.Unit, &b.UnitName); err != nil {
			return b, err
		}

		if stage, found := strings.CutSuffix(b.Name, "/1"); found {
			s, err := projection.DecodeOfCase[record.Stage](b.Case, body)
			b.Name = stage
			b.Title = s.Title
			b.Since = s.Entered
			return b, err
		}

		d, err := projection.DecodeOfCase[record.Deadline](b.Case, body)
		b.Title, b.Since = d.Title, d.Deadline.Anchor
		return b, err
	}

	first := db.Map(names, func(name string) string { return projection.StageKey(name, 1) })
	const of = ` AS begun JOIN cases ON cases.number = begun.case_number LEFT JOIN units ON units.code = cases.unit
		WHERE cases.open = TRUE AND cases.kind = ? AND begun.id IN ?`
	const columns = `SELECT cases.number, begun.id, begun.body, cases.unit, coalesce(units.name, cases.unit) FROM `
	return db.Gather(r.db.Read(ctx), "what has begun", scan, columns+`stages`+of+` UNION ALL `+columns+`deadlines`+of,
		string(kind), first, string(kind), names)
}

// FailedChildTasks returns the open tasks that ask what to do about a failed child case, sorted by id. It implements
// ops.FailedChildren.
func (r *Reader) FailedChildTasks(ctx context.Context) ([]record.Task, error) {
	tasks, err := db.Gather(r.db.Read(ctx), "tasks of failed children", projection.ScanOfCase[record.Task],
		`SELECT case_number, body FROM tasks`+
			r.db.IndexedBy("tasks_failed_child")+` WHERE open = TRUE AND body LIKE `+jsonlike.TaskOfFailedChild)
	tasks = slices.DeleteFunc(tasks, func(t record.Task) bool {
		return !strings.HasSuffix(t.Stage, procedure.ChildFailedSuffix) || t.Parent != ""
	})
	slices.SortFunc(tasks, func(a, b record.Task) int { return strings.Compare(a.ID, b.ID) })
	return tasks, err
}
