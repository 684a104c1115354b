package querystore

import (
	"context"
	"fmt"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/ops"
	"gongzhi/internal/record"
	"gongzhi/internal/store/awaitedstore"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/projection"
)

// This file has the SQL conditions of the preset case filters (record.Focus), such as "late" or "stuck". They judge
// a case as a whole; held.go has those that ask whose work it is.

// stuckKinds maps each reason why a case is stuck to the kinds of incident that indicate it.
var stuckKinds = map[record.Focus][]ops.Kind{
	record.FocusUnmanned:    {ops.Unmanned},
	record.FocusFault:       awaitedstore.FaultKinds(),
	record.FocusChildFailed: {ops.ChildFailed},
	record.FocusClock:       {ops.Clock},
	record.FocusLost:        {ops.Lost},
	record.FocusSilent:      {ops.Silent},
	record.FocusCircling:    {ops.Circling},
}

// focusCondition returns the SQL condition for a preset filter of the case list, such as late or stuck; ok is false for
// an unknown one. The empty focus selects all cases.
func (r *Reader) focusCondition(f record.Focus, now time.Time) (c db.Condition, ok bool) {
	open := db.Where("cases.open = TRUE")
	switch f {
	case "":
		return db.Where("1 = 1"), true
	case record.FocusEnded:
		return db.Where("cases.open = FALSE AND cases.changed_at >= ?",
			db.Micros(calendar.Date{Year: calendar.DateOf(now).Year, Month: 1, Day: 1}.Start())), true
	case record.FocusAwaited:
		return open, true
	case record.FocusLate:
		return open.And(hasWork(r.lateWork(now), nil, record.CaseFilter{})), true
	case record.FocusSoon:
		from, to := soonBounds(now)
		return open.And(db.Where(
			`cases.number IN (SELECT case_number FROM tasks WHERE tasks.open AND due > ? AND due <= ?
			UNION ALL SELECT case_number FROM waits WHERE waits.open = TRUE AND until > ? AND until <= ?)`,
			from, to, from, to,
		)), true
	case record.FocusSuspended:
		return open.And(suspendedCondition()), true
	case record.FocusStuck:
		var kinds []ops.Kind
		for _, cause := range record.StuckCauses() {
			kinds = append(kinds, stuckKinds[cause]...)
		}
		return open.And(db.Either([]db.Condition{inIncident(kinds), suspendedCondition()})), true
	}

	kinds, ok := stuckKinds[f]
	return open.And(inIncident(kinds)), ok
}

// soonBounds returns the period in which a deadline counts as due soon, in microseconds; from is exclusive.
func soonBounds(now time.Time) (from, to int64) {
	return db.Micros(now), db.Micros(calendar.DateOf(now).AddDays(record.SoonDays).End())
}

// boundsOf returns the first moment of a period and the first one after it, in microseconds.
func boundsOf(d record.Days) (from, to int64) {
	to = db.Never - 1
	if !d.From.IsZero() {
		from = db.Micros(d.From.Start())
	}
	if !d.To.IsZero() {
		to = db.Micros(d.To.End())
	}
	return from, to
}

// within is the condition that the moment in a column lies in a period.
func within(column string, d record.Days) db.Condition {
	from, to := boundsOf(d)
	return db.Where(column+" >= ? AND "+column+" < ?", from, to)
}

// endedWithin is the condition that the case with an alias has ended in a period. The last change of a closed case is
// its end. With open = FALSE in place of NOT, SQLite would read all closed cases by another index.
func endedWithin(alias string, d record.Days) db.Condition {
	return db.Where("NOT " + alias + ".open").And(within(alias+".changed_at", d))
}

// periodConditions returns the conditions for the periods of f.
func (r *Reader) periodConditions(f record.CaseFilter) (list []db.Condition) {
	if !f.Started.IsZero() {
		list = append(list, within("cases.started_at", f.Started))
	}
	if !f.Closed.IsZero() {
		list = append(list, endedWithin(projection.CasesTable, f.Closed))
	}
	if !f.Due.IsZero() {
		isDue := hasWork(r.comingWork(boundsOf(f.Due)), nil, record.CaseFilter{})
		list = append(list, db.Where("cases.open = TRUE").And(isDue))
	}
	return list
}

func suspendedCondition() db.Condition { return db.Where(projection.SuspendedCase) }

// inIncident returns the SQL condition that a case is affected by a live incident of one of the kinds.
func inIncident(kinds []ops.Kind) db.Condition {
	return db.Where(
		`cases.number IN (SELECT held.case_number FROM incidents JOIN incident_cases AS held ON held.incident = incidents.id
		WHERE incidents.live AND incidents.kind IN ?)`,
		kinds,
	)
}

// concerningUnit selects the cases that a unit, or one below it, has filed or ever held. The empty unit selects all.
func concerningUnit(unit string) db.Condition {
	if unit == "" {
		return db.Where("1 = 1")
	}
	area := projection.InAreaOf(unit)
	return db.Exists(db.Where("case_areas WHERE "+area.SQL()+" AND case_number = cases.number", area.Args()...))
}

// HaltedSince returns when a technical failure stopped a case, or nil if the last sweep saw none.
func (r *Reader) HaltedSince(ctx context.Context, number string) (*time.Time, error) {
	list, err := db.Gather(r.db.Read(ctx), "the incidents of the case", db.ScanBody[ops.Incident],
		`SELECT incidents.body FROM incident_cases
		JOIN incidents ON incidents.id = incident_cases.incident
		WHERE incident_cases.case_number = ? AND (incidents.live OR incidents.quiet) AND incidents.kind IN ?`,
		number, stuckKinds[record.FocusFault])
	var since *time.Time
	for _, i := range list {
		if i.Missing == nil && (since == nil || i.Since.Before(*since)) {
			since = &i.Since
		}
	}
	return since, err
}

// StuckCauses returns, by case number, the causes of the live incidents that hold the cases, in the order of
// record.StuckCauses.
func (r *Reader) StuckCauses(ctx context.Context, numbers []string) (map[string][]record.Focus, error) {
	if len(numbers) == 0 {
		return nil, nil
	}

	var rows []struct{ CaseNumber, Kind string }
	err := r.db.Read(ctx).
		Raw(
			`SELECT DISTINCT held.case_number, incidents.kind FROM incident_cases AS held JOIN incidents ON incidents.id = held.incident
		WHERE held.case_number IN ? AND incidents.live`,
			numbers,
		).
		Scan(&rows).Error
	if err != nil {
		return nil, fmt.Errorf("read why cases are stuck: %w", err)
	}

	causes := map[string][]record.Focus{}
	for _, cause := range record.StuckCauses() {
		for _, row := range rows {
			if slices.Contains(stuckKinds[cause], ops.Kind(row.Kind)) &&
				!slices.Contains(causes[row.CaseNumber], cause) {
				causes[row.CaseNumber] = append(causes[row.CaseNumber], cause)
			}
		}
	}

	return causes, nil
}
