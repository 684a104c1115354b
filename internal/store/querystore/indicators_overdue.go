package querystore

import (
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/reports/indicators"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/jsonlike"
	"gongzhi/internal/store/projection"
)

// This file adds overdue, unfinished work to the performance indicators. Such work counts in the denominator of a
// ratio. Otherwise a unit could improve its score by never finishing the cases that went badly.

// stillOverdue selects the open tasks (alias t) of a kind that were due by the end of q.Period and by q.Now.
// It leaves out those of suspended cases, as the deadline board does.
func (r *Reader) stillOverdue(kind procedure.Kind, q indicators.Question) db.Condition {
	if q.Now.Before(q.Period.First.Start()) {
		return db.Where("1 = 0")
	}
	due := db.Where("t.open AND cases.kind = ? AND t.due > 0 AND "+r.taskDue()+" <= ?", string(kind),
		min(db.Micros(q.Period.Last().End()), db.Micros(q.Now)))
	return due.And(db.Where(r.isRunning("t.case_number")))
}

// unansweredLateTasks returns the query for the indicatorRows of overdue tasks that their holders never answered: those
// that are still open, and those that were transferred in q.Period after their deadline. None counts in the numerator.
func (r *Reader) unansweredLateTasks(s record.Scope, kind procedure.Kind, q indicators.Question) db.Condition {
	first, last := q.Period.First, q.Period.Last()
	open := r.stillOverdue(kind, q).And(inOverseenSubtree(s, "t.holder_unit", q.Unit))
	handed := db.Where("p.what = 'task' AND p.late AND p.kind = ? AND p.closed >= ? AND p.closed <= ?",
		string(kind), projection.DayNumber(first), projection.DayNumber(last)).
		And(inOverseenSubtree(s, "p.unit", q.Unit))

	return db.UnionAll(
		db.Where("SELECT t.id, t.case_number, t.holder_unit, "+r.taskDue()+" - 1, 0, ''"+tasksOfCases+open.SQL(),
			open.Args()...),
		db.Where(
			`SELECT p.id, p.case_number, p.unit, p.closed * 86400000000, 0, '`+handedOnLate+`'
			FROM spells p JOIN tasks t ON t.case_number = p.case_number AND p.id = t.id || '/' || p.unit WHERE `+
				handed.SQL(),
			handed.Args()...,
		),
	)
}

const tasksOfCases = " FROM tasks t JOIN cases ON cases.number = t.case_number WHERE "

// Notes on why an item does not count.
const (
	handedOnLate = "超期后转出"
	caseOverdue  = "超过全程时限，尚未办结"
)

// reopenedNote returns SQL that yields a note if a task has an answer for residents and a later filing reapplies for
// its case (重办), and otherwise "". task is the SQL for the task's JSON body. An answer with this note does not count
// in the numerator.
func reopenedNote(task string) string {
	return `CASE WHEN ` + task +
		` ->> 'options' LIKE ` + jsonlike.OptionForResident +
		` AND EXISTS (SELECT 1 FROM filings f WHERE f.reapplies = cases.number)
		THEN '办结后居民要求重办' ELSE '' END`
}

// overdueWithoutAnswer returns the query for one indicatorRow per overdue case that lacks the answer of src.Stage. A
// late task counts against its own unit, and a late case against all units that have worked on it. It omits cases that
// were answered in the period, or that got one of src.Answers or src.Except before.
func (r *Reader) overdueWithoutAnswer(s record.Scope, src indicators.Source, q indicators.Question) db.Condition {
	holds := inOverseenSubtree(s, "t.holder_unit", q.Unit)
	task := r.stillOverdue(src.Kind, q).And(holds)
	late := r.overdueCase(src.Kind, q).And(db.Either([]db.Condition{holds, r.workedOnBy(s, q.Unit)}))

	all := db.UnionAll(
		db.Where("SELECT t.id, t.case_number, "+r.taskDue()+" AS due, '' AS note"+tasksOfCases+task.SQL(),
			task.Args()...),
		db.Where(
			"SELECT t.id, t.case_number, "+r.clockDue()+", '"+caseOverdue+
				"' FROM deadlines d JOIN tasks t ON t.case_number = d.case_number"+
				" JOIN cases ON cases.number = d.case_number WHERE "+late.SQL(),
			late.Args()...,
		),
	)

	return db.Where(
		`SELECT min(o.id), cases.number, cases.unit, min(o.due) - 1, 0, max(o.note)
		FROM (`+all.SQL()+`) o JOIN cases ON cases.number = o.case_number
		WHERE NOT EXISTS (SELECT 1 FROM spells p JOIN tasks a ON a.id = p.id
			WHERE p.case_number = cases.number AND p.stage = ? AND NOT p.silent AND p.closed <= ? AND (p.closed >= ? OR `+
			r.db.AsJSON("a.body")+` ->> 'answer' IN ?))
		GROUP BY cases.number, cases.unit`,
		append(
			all.Args(),
			src.Stage,
			projection.DayNumber(q.Period.Last()),
			projection.DayNumber(q.Period.First),
			slices.Concat(src.Answers, src.Except),
		)...,
	)
}

// overdueCase selects the open tasks (alias t) of cases in which a clock (alias d) that spans several stages (全程时限)
// has run out. The clock of a single stage has # in its name, and that of a display a colon.
func (r *Reader) overdueCase(kind procedure.Kind, q indicators.Question) db.Condition {
	if q.Now.Before(q.Period.First.Start()) {
		return db.Where("1 = 0")
	}
	state := r.db.AsJSON("d.body") + " ->> 'state'"
	counts := "(" + state + " = 'running' AND NOT t.paused OR " + state + " <> 'stopped' AND " + r.missedPeriod() +
		" IS NOT NULL)"
	return db.Where(
		"cases.open AND cases.kind = ? AND t.open AND d.id NOT LIKE '%#%' AND d.id NOT LIKE '%:%' AND "+counts+
			" AND "+r.isRunning("t.case_number")+" AND "+r.clockDue()+" <= ?",
		string(kind),
		min(db.Micros(q.Period.Last().End()), db.Micros(q.Now)),
	)
}

// taskDue returns the SQL for the deadline of the task aliased t, in microseconds. If it is paused with a red card,
// that is the missed one.
func (r *Reader) taskDue() string {
	return "CASE WHEN t.paused AND t.card = 'red' THEN " + r.asMicros(r.missedDue("t")) + " ELSE t.due END"
}

// clockDue returns the SQL for the missed or else the present due time of the deadlines row aliased d, in microseconds.
func (r *Reader) clockDue() string {
	return r.asMicros("coalesce(" + r.missedPeriod() + ", " + r.db.AsJSON("d.body") + " -> 'deadline' ->> 'due')")
}

// missedPeriod returns the SQL for the missed deadline of the clock aliased d, which is NULL unless
// record.Deadline.HasMissedPeriod.
func (r *Reader) missedPeriod() string {
	anchor := r.asMicros(r.db.AsJSON("d.body") + " -> 'deadline' ->> 'anchor'")
	return "(CASE WHEN " + r.asMicros(r.missedDue("d")) + " > " + anchor + " THEN " + r.missedDue("d") + " END)"
}

// missedDue returns the SQL for the missed deadline of the task or clock with an alias, which is NULL if it has none.
func (r *Reader) missedDue(alias string) string {
	return r.db.AsJSON(alias+".body") + " -> 'missed' ->> 'due'"
}

// asMicros returns the SQL that converts a time in JSON to microseconds.
func (r *Reader) asMicros(due string) string {
	if r.db.Postgres() {
		return "CAST(extract(epoch FROM CAST(" + due + " AS timestamptz)) AS BIGINT) * 1000000"
	}
	return "unixepoch(" + due + ") * 1000000"
}
