package querystore

import (
	"context"
	"database/sql"

	"gongzhi/calendar"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
)

// This file reads from the events when cases were suspended, for the late cases of past days.

// never is db.Never in SQL.
const never = "9223372036854775807"

// suspensionEvents is the FROM clause of the events that begin and end suspensions. Its condition must be that of the
// index events_of_suspensions.
func (r *Reader) suspensionEvents() string {
	return " FROM events" + r.db.IndexedBy("events_of_suspensions") +
		" WHERE type IN ('case.suspended', 'case.continued')"
}

// suspensions is the FROM clause of all suspensions, aliased s, with the columns case_number, since and until. One
// that has not been lifted lasts until never.
func (r *Reader) suspensions() string {
	return " FROM (SELECT case_number, type, at AS since, coalesce(lead(at) OVER (PARTITION BY case_number" +
		" ORDER BY seq), " + never + ") AS until" + r.suspensionEvents() + ") AS s WHERE s.type = 'case.suspended'"
}

// suspendedOn returns a query for the numbers of the cases that were suspended at the end of a day.
func (r *Reader) suspendedOn(day calendar.Date) db.Condition {
	end := db.Micros(day.End())
	return db.Where("SELECT s.case_number"+r.suspensions()+" AND s.since < ? AND s.until >= ?", end, end)
}

// lateSince returns the SQL for the moment from which the task aliased t is late, given the SQL for its deadline. If
// its holder was late when a suspension began, the lifting has moved that deadline. He is late from the one he missed.
func (r *Reader) lateSince(due string) string {
	body := r.db.AsJSON("t.body")
	received := r.asMicros("coalesce(" + body + " ->> 'since', " + body + " ->> 'opened_at')")
	missed := r.asMicros(r.missedDue("t"))
	return "(CASE WHEN t.case_number NOT IN (SELECT case_number" + r.suspensionEvents() + ") THEN " + due +
		" WHEN EXISTS (SELECT 1" + r.suspensions() + " AND s.case_number = t.case_number AND t.due <= s.until AND " +
		missed + " BETWEEN " + received + " AND s.since) THEN " + missed + " ELSE " + due + " END)"
}

// suspendedDays returns, by case number, the periods at whose days' ends a case was suspended, from the day first on.
func (r *Reader) suspendedDays(ctx context.Context, first calendar.Date) (map[string][]record.Days, error) {
	byCase := map[string][]record.Days{}
	scan := func(rows *sql.Rows) error {
		var number string
		var since, until int64
		err := rows.Scan(&number, &since, &until)
		days := record.Days{From: calendar.DateOf(db.Moment(since))}
		if until != db.Never {
			days.To = calendar.DateOf(db.Moment(until)).AddDays(-1)
		}
		byCase[number] = append(byCase[number], days)
		return err
	}

	query := "SELECT s.case_number, s.since, s.until" + r.suspensions() + " AND s.until >= ? ORDER BY 1, 2"
	err := db.Each(r.db.Read(ctx), scan, query, []any{db.Micros(first.End())})
	return byCase, db.Wrap(err, "read the suspensions")
}
