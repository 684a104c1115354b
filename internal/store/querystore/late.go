package querystore

import (
	"context"
	"database/sql"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/jsonlike"
	"gongzhi/internal/store/projection"
	"gongzhi/internal/store/visibility"
)

// This file defines a late case (超期) for every page and export.
//
// An open case is late while it is not suspended and has an unfinished task past its deadline. The date decides, and
// not the card, which a case gets only while its workflow runs. A pause that begins after the deadline changes nothing.
// The case counts for each unit that holds such a task, and once in a total.
//
// So a case is not late through a task without a deadline, a wait, a duty, an incident alone, or a task that arrived
// overdue and is within its holder's own time.

// overdueConditions returns the two ways in which an open task is overdue: its deadline has passed, or it was paused
// after that.
func overdueConditions(now time.Time) (running, paused db.Condition) {
	running = db.Where("NOT paused AND due <= ?", db.Micros(now))
	return running, db.Where("card = 'red' AND due = ? AND paused", db.Never)
}

// isOverdueTask is the condition that an open task is overdue, whether or not its case is suspended.
func isOverdueTask(now time.Time) db.Condition {
	running, paused := overdueConditions(now)
	return db.Either([]db.Condition{running, paused})
}

// overdueTasks returns a query for some columns of the overdue tasks, aliased t, that meet a condition. Each half of it
// uses an index of its own.
func overdueTasks(columns, condition string, now time.Time) db.Condition {
	tasks := db.Where("SELECT " + columns + " FROM tasks AS t WHERE " + condition)
	running, paused := overdueConditions(now)
	return db.UnionAll(tasks.And(db.Where("open")).And(running), tasks.And(db.Where("open = TRUE")).And(paused))
}

// lateTasks is overdueTasks for the tasks that make their cases late.
func (r *Reader) lateTasks(columns string, now time.Time) db.Condition {
	return overdueTasks(columns, r.isRunning("case_number"), now)
}

// lateWork returns the late tasks as rows of heldWork.
func (r *Reader) lateWork(now time.Time) db.Condition {
	return r.lateTasks("'"+string(record.FocusLate)+"' AS cause, case_number, holder_unit AS unit, due", now)
}

// lateSpans returns a query for the tasks that were overdue on the day first or after it, as today's record tells: a
// delay that an extension or an earlier day has removed is none. A task is overdue at the end of each day from the
// moment since until the day before the day number until. The other columns are case_number and unit. The caller leaves
// out the days on which a case was suspended.
func (r *Reader) lateSpans(first calendar.Date, now time.Time) db.Condition {
	missed := r.asMicros(r.missedDue("t"))
	ended := func(id, due string) db.Condition {
		const dayMicros, zoneMicros = "86400000000", "28800000000"
		received := "p.opened * " + dayMicros + " - " + zoneMicros
		return db.Where("SELECT p.case_number, p.unit, CASE WHEN "+due+" < "+received+" THEN "+received+" ELSE "+due+
			" END, p.closed FROM spells AS p CROSS JOIN tasks AS t WHERE t.id = "+id+
			" AND p.late AND p.closed > ? AND p.closed < ?", projection.DayNumber(first), db.Never)
	}

	since := "coalesce(" + r.lateSince(r.taskDue()) + ", 0)"
	handedOn := ended("substr(p.id, 1, length(p.id) - length(p.unit) - 1)", missed)
	return db.UnionAll(
		overdueTasks("case_number, holder_unit AS unit, "+since+" AS since, "+never+" AS until", "TRUE", now),
		ended("p.id", r.lateSince("(CASE WHEN t.due = "+never+" THEN "+missed+" ELSE t.due END)")),
		handedOn.And(db.Where("p.id LIKE '%/' || p.unit")), // see putLateHolderSpell
	)
}

// lateWorkOn returns the columns case_number and unit of the tasks that were late at the end of a day.
func (r *Reader) lateWorkOn(day calendar.Date, now time.Time) db.Condition {
	spans, suspended := r.lateSpans(day, now), r.suspendedOn(day)
	return db.Where("SELECT case_number, unit FROM ("+spans.SQL()+") AS spans WHERE since < ?",
		append(slices.Clip(spans.Args()), db.Micros(day.End()))...).
		And(db.Where("case_number NOT IN ("+suspended.SQL()+")", suspended.Args()...))
}

// untimelyWork returns the columns case_number and unit of what keeps the cases that ended in a period from being on
// time: a task that ended late, or that only an earlier day makes timely. A case that has missed a deadline although no
// holder was late, such as a period of the whole case, counts for the unit that filed it.
func untimelyWork(closed record.Days) db.Condition {
	ended := endedWithin("ended", closed)
	return db.UnionAll(
		db.Where(`SELECT p.case_number, p.unit FROM cases AS ended CROSS JOIN spells AS p
			WHERE p.case_number = ended.number AND (p.late OR p.card = ?)`, projection.BackfilledCard).And(ended),
		db.Where(`SELECT ended.number, ended.unit FROM cases AS ended WHERE ended.body LIKE `+jsonlike.CaseWasLate+`
			AND NOT EXISTS (SELECT 1 FROM spells AS p WHERE p.case_number = ended.number AND p.late)`).And(ended),
	)
}

// ownRows returns a query for the rows of work for which a scope's units in an area answer, in the cases that it sees.
// work has the columns case_number and unit. The rows are joined to their cases.
func ownRows(columns string, work db.Condition, s record.Scope, area string) db.Condition {
	return db.Where("SELECT "+columns+" FROM ("+work.SQL()+") AS work CROSS JOIN cases"+
		" WHERE cases.number = work.case_number", work.Args()...).
		And(isOwnWork(s, "work.unit", "work.case_number", area)).
		And(visibility.To(s, projection.CasesTable, "number"))
}

// LateWork returns the tasks that make cases late, of the units that a scope oversees, the longest overdue first.
func (r *Reader) LateWork(ctx context.Context, s record.Scope, now time.Time) ([]record.LateWork, error) {
	work := r.lateTasks("case_number, id, holder_unit AS unit, coalesce("+r.taskDue()+", 0) AS due", now)
	q := ownRows("work.case_number, work.id, work.unit, work.due", work, s, "").And(db.Where("cases.open = TRUE"))

	scan := func(rows *sql.Rows) (w record.LateWork, err error) {
		var due int64
		err = rows.Scan(&w.Case, &w.Task, &w.Unit, &due)
		w.Due = db.Moment(due)
		return w, err
	}
	return db.Gather(r.db.Read(ctx), "the late tasks", scan, q.SQL()+" ORDER BY 4, 2", q.Args()...)
}

// LateSpans returns when the tasks of the units that a scope oversees in an area were late, from the day first on.
func (r *Reader) LateSpans(
	ctx context.Context, s record.Scope, area string, first calendar.Date, now time.Time,
) ([]record.LateSpan, error) {
	q := ownRows("work.case_number, work.since, work.until", r.lateSpans(first, now), s, area).
		And(db.Where("work.since < ?", db.Never))

	scan := func(rows *sql.Rows) (span record.LateSpan, err error) {
		var since, until int64
		err = rows.Scan(&span.Case, &since, &until)
		span.Days.From = calendar.DateOf(db.Moment(since))
		if until != db.Never {
			span.Days.To = projection.Epoch.AddDays(int(until) - 1)
		}
		return span, err
	}
	overdue, err := db.Gather(r.db.Read(ctx), "the days of delays", scan, q.SQL(), q.Args()...)
	if err != nil {
		return nil, err
	}
	suspended, err := r.suspendedDays(ctx, first)
	if err != nil {
		return nil, err
	}

	var late []record.LateSpan
	for _, span := range overdue {
		for _, days := range span.Days.Without(suspended[span.Case]) {
			late = append(late, record.LateSpan{Case: span.Case, Days: days})
		}
	}
	return late, nil
}
