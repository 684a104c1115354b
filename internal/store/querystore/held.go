package querystore

import (
	"context"
	"database/sql"
	"maps"
	"slices"
	"time"

	"gongzhi/internal/ops"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/projection"
)

// This file says which unit answers for a case that is late, due soon or stuck. A unit answers for the open tasks that
// it holds, so a case that runs in two streets can be late in one of them only. The overview counts the rows of
// heldWork, and the list of cases filters by them.

// unitsOfStreets is a table of the streets and the units below them, each with the code of its street.
func unitsOfStreets() db.Condition {
	return db.Where(`(SELECT below.code AS unit, street.code AS street FROM units AS street
		JOIN units AS below ON below.path >= street.path AND below.path < street.path || ? WHERE street.level = ?)`,
		string(db.MaxRune), string(procedure.Street))
}

// inNoStreet is the condition that a column names a unit that is neither a street nor below one.
func inNoStreet(column string) db.Condition {
	streets := unitsOfStreets()
	return db.Where(column+" NOT IN (SELECT unit FROM "+streets.SQL()+" AS streets)", streets.Args()...)
}

// concerningDepartments selects the cases that a unit outside the streets has filed or ever held.
func concerningDepartments() db.Condition {
	return db.Exists(
		db.Where("case_holders WHERE case_number = cases.number AND unit <> ''").And(inNoStreet("case_holders.unit")),
	)
}

// isOwnWork selects the rows for which the units that a scope oversees answer, within an area if one is named. The
// columns unit and number hold a row's unit and case. The unit is compared as an expression, since SQLite would
// otherwise read all that the units have ever held, by their index.
func isOwnWork(s record.Scope, unit, number, area string) db.Condition {
	ofKinds := db.Exists(db.Where("cases AS overseen WHERE overseen.number = " + number + " AND overseen.kind IN ?"))
	return isOverseenWork(s, "("+unit+" || '')", ofKinds.SQL(), area)
}

// isHeldBy is isOwnWork, narrowed to the units that by selects.
func isHeldBy(s record.Scope, by record.HeldBy, unit, number, area string) db.Condition {
	c := isOwnWork(s, unit, number, area)
	switch by {
	case record.HeldByDepartments:
		return c.And(inNoStreet(unit))
	case record.HeldByItself:
		return c.And(db.Where(unit+" = ?", area))
	}
	return c
}

// suspendedCases returns a query for the numbers of the suspended cases, in the column case_number.
func (r *Reader) suspendedCases() string {
	return "SELECT number AS case_number FROM cases" + r.db.IndexedBy("cases_suspended") +
		" WHERE cases.open = TRUE AND " + projection.SuspendedCase
}

// isRunning is the condition that the case in a column is not suspended. Nobody can act on a suspended case, so its
// tasks count neither as late nor as due.
func (r *Reader) isRunning(number string) string {
	return number + " NOT IN (" + r.suspendedCases() + ")"
}

// heldWork returns a query for the work that makes cases late, due soon or stuck, as far as one of the focuses asks for
// it. Its columns are cause (see focusOfCause), case_number, the unit that answers for it, and due.
func (r *Reader) heldWork(now time.Time, focuses ...record.Focus) db.Condition {
	var parts []db.Condition
	var kinds []ops.Kind
	for _, focus := range focuses {
		switch focus {
		case record.FocusLate:
			parts = append(parts, r.lateWork(now))
		case record.FocusSoon:
			parts = append(parts, r.comingWork(soonBounds(now)))
		case record.FocusAwaited:
			parts = append(parts, awaitedWork(focus, projection.CasesTable))
		case record.FocusSuspended:
			suspended := projection.CasesTable + r.db.IndexedBy("cases_suspended")
			parts = append(parts, awaitedWork(focus, suspended).And(suspendedCondition()))
		case record.FocusStuck:
			parts = append(parts, r.heldWork(now, record.StuckCauses()...))
		default:
			kinds = append(kinds, stuckKinds[focus]...)
		}
	}

	if len(kinds) > 0 {
		parts = append(parts, workInIncidents(kinds))
	}
	return db.UnionAll(parts...)
}

// focusOfCause returns the focus that a cause of heldWork stands for. A cause is a focus or a kind of incident.
func focusOfCause(cause string) record.Focus {
	for focus, kinds := range stuckKinds {
		if slices.Contains(kinds, ops.Kind(cause)) {
			return focus
		}
	}
	return record.Focus(cause)
}

// comingWork returns the tasks and waits that end after the moment from and by the moment to, except idle waits. A wait
// belongs to the unit that filed its case.
func (r *Reader) comingWork(from, to int64) db.Condition {
	const cause = "'" + string(record.FocusSoon) + "' AS cause"
	return db.UnionAll(
		db.Where("SELECT "+cause+", case_number, holder_unit AS unit, due FROM tasks WHERE "+
			r.isRunning("case_number")+" AND open AND due > ? AND due <= ?", from, to),
		db.Where("SELECT "+cause+", case_number, filed.unit, until"+waitsOfCases+
			r.isRunning("case_number")+" AND waits.open = TRUE AND until > ? AND until <= ?", from, to).
			And(r.isNotIdle()),
	)
}

// idleWaits are the codes of the built-in waits whose end no unit has to be ready for, because they only let time pass.
var idleWaits = []string{
	"start", "execution", // admitted work begins or ends; a purchase may be announced
	"begin", "service", "renewal", // a contract's service begins, ends a term or comes up for renewal
	"midterm", "project", // a granted project reaches its middle or its end
	procedure.WaitChild,
}

// isNotIdle selects the rows of waits whose end the organiser must be ready for, such as displays and votes. The wait's
// case has the alias filed. In a district's own procedure, every wait but a display is idle.
func (r *Reader) isNotIdle() db.Condition {
	idle := db.Map(idleWaits, mentionsWait)
	if defined := slices.Sorted(maps.Keys(r.core.PublishedVersions())); len(defined) > 0 {
		isDisplay := mentionsWait(flow.DisplayClock("*", flow.Values{}))
		idle = append(idle, db.Where("(filed.kind IN ? AND NOT ?)", defined, asExpr(isDisplay)))
	}
	return db.Where("NOT (?)", asExpr(db.Either(idle)))
}

const waitsOfCases = " FROM waits JOIN cases AS filed ON filed.number = waits.case_number WHERE "

// awaitedWork returns the open cases of a table, once for each open task. A case without one belongs to the unit that
// filed it.
func awaitedWork(cause record.Focus, table string) db.Condition {
	return db.Where(`SELECT CAST(? AS TEXT) AS cause, cases.number AS case_number,
		coalesce(waiting.holder_unit, cases.unit) AS unit, cases.next_due AS due FROM `+table+`
		LEFT JOIN tasks AS waiting ON waiting.case_number = cases.number AND waiting.open = TRUE
		WHERE cases.open = TRUE`, string(cause))
}

// workInIncidents returns the cases of the live incidents of some kinds. An incident about a task belongs to the task's
// unit, and a vacancy or a silence without a task to the unit that the incident names. Any other stops the whole case,
// and belongs to the same units as a suspension.
func workInIncidents(kinds []ops.Kind) db.Condition {
	return db.Where(`SELECT incidents.kind AS cause, affected.case_number,
			CASE WHEN affected.task = '' AND incidents.kind IN ? AND incidents.unit <> '' THEN incidents.unit
				ELSE coalesce(named.holder_unit, waiting.holder_unit, filed.unit) END AS unit, filed.next_due AS due
		FROM incidents JOIN incident_cases AS affected ON affected.incident = incidents.id
		JOIN cases AS filed ON filed.number = affected.case_number AND filed.open = TRUE
		LEFT JOIN tasks AS named ON named.id = affected.task
		LEFT JOIN tasks AS waiting
			ON affected.task = '' AND waiting.case_number = affected.case_number AND waiting.open = TRUE
		WHERE incidents.live AND incidents.kind IN ?`, []ops.Kind{ops.Unmanned, ops.Silent}, kinds)
}

// judgedWork returns the work by which f selects cases, with the columns case_number and unit. ok is false if there
// is none. For f.OnTime, it is the work that was not on time.
func (r *Reader) judgedWork(f record.CaseFilter) (work db.Condition, ok bool) {
	switch {
	case !f.LateOn.IsZero():
		return r.lateWorkOn(f.LateOn, f.Now), true
	case f.OnTime != nil:
		return untimelyWork(f.Closed), true
	case f.Focus.IsHeld():
		return r.heldWork(f.Now, f.Focus), true
	}
	return work, false
}

// hasWork selects the cases that have a row in work, of the units of f.HeldBy if that is set.
func hasWork(work db.Condition, s record.Scope, f record.CaseFilter) db.Condition {
	rows := db.Where("SELECT case_number FROM ("+work.SQL()+") AS work", work.Args()...)
	if f.HeldBy != "" {
		held := isHeldBy(s, f.HeldBy, "work.unit", "work.case_number", f.Area)
		rows = db.JoinSQL(" WHERE ", []db.Condition{rows, held})
	}
	return db.Where("cases.number IN ("+rows.SQL()+")", rows.Args()...)
}

// chosenByFocus selects the cases of f.Area, f.Focus, f.LateOn, f.OnTime and f.HeldBy. ok is false for an
// unknown focus.
func (r *Reader) chosenByFocus(s record.Scope, f record.CaseFilter) (c db.Condition, ok bool) {
	c, ok = r.focusCondition(f.Focus, f.Now)
	if ok && f.HeldBy != "" && f.Focus.IsHeld() {
		c = db.Where("cases.open = TRUE").And(hasWork(r.heldWork(f.Now, f.Focus), s, f))
	}
	if !f.LateOn.IsZero() {
		c = c.And(hasWork(r.lateWorkOn(f.LateOn, f.Now), s, f))
	}
	if f.OnTime != nil {
		untimely := hasWork(untimelyWork(f.Closed), s, f)
		c = c.And(endedWithin(projection.CasesTable, f.Closed))
		if *f.OnTime {
			untimely = db.Where("NOT "+untimely.SQL(), untimely.Args()...)
		}
		c = c.And(untimely)
	}
	if f.IsJudgedByHolder() {
		return c, ok
	}

	c = concerningUnit(f.Area).And(c)
	switch f.HeldBy {
	case record.HeldByDepartments:
		c = c.And(concerningDepartments())
	case record.HeldByItself:
		c = c.And(db.Exists(db.Where("case_holders WHERE case_number = cases.number AND unit = ?", f.Area)))
	}
	return c, ok
}

// OwnShares returns, by case number, how the open tasks of some cases are divided between the units that a scope
// oversees and all others. With f.HeldBy, it counts as own the tasks that the filter counts. The caller has checked
// that the scope sees the cases.
func (r *Reader) OwnShares(
	ctx context.Context, s record.Scope, f record.CaseFilter, numbers []string,
) (map[string]record.OwnShare, error) {
	own := db.Either([]db.Condition{
		isOwnWork(s, "holder_unit", "tasks.case_number", ""),
		db.Where("holder_unit IN ?", unitsOfPosts(s)),
	})
	if f.HeldBy != "" {
		own = isHeldBy(s, f.HeldBy, "holder_unit", "tasks.case_number", f.Area)
	}

	shares := map[string]record.OwnShare{}
	for part := range db.Pieces(numbers) {
		if err := r.readOwnShares(ctx, own, f.Now, part, shares); err != nil {
			return nil, db.Wrap(err, "read whose tasks are open")
		}
	}
	return shares, nil
}

// unitsOfPosts returns the units in which a scope has posts. Some posts do not oversee their unit.
func unitsOfPosts(s record.Scope) (units []string) {
	for _, g := range s {
		for _, h := range g.Holders {
			units = record.AppendOnce(units, h.Unit)
		}
	}
	return units
}

// readOwnShares adds the shares of some cases to shares. It decodes one task of each case at most.
func (r *Reader) readOwnShares(
	ctx context.Context, own db.Condition, now time.Time, numbers []string, shares map[string]record.OwnShare,
) error {
	first := map[string]string{} // the id of the most pressing own task, by case number
	scan := func(rows *sql.Rows) error {
		var id, number string
		var isOwn, isLate int
		err := rows.Scan(&id, &number, &isOwn, &isLate)
		share := shares[number]
		share.IsLate = share.IsLate || (isOwn == 1 && isLate == 1)
		share.IsLateElsewhere = share.IsLateElsewhere || (isOwn == 0 && isLate == 1)
		shares[number] = share
		if isOwn == 1 && first[number] == "" {
			first[number] = id
		}
		return err
	}

	late := isOverdueTask(now)
	err := db.Each(
		r.db.Read(ctx),
		scan,
		"SELECT id, case_number, CASE WHEN "+own.SQL()+" THEN 1 ELSE 0 END, CASE WHEN "+
			late.SQL()+" THEN 1 ELSE 0 END FROM tasks WHERE case_number IN ? AND "+projection.StillOpen+
			" AND superseded = FALSE ORDER BY 4 DESC, due, opened_seq",
		slices.Concat(own.Args(), late.Args(), []any{numbers}),
	)
	if err != nil || len(first) == 0 {
		return err
	}

	q := r.db.Read(ctx).Where("id IN ?", slices.Collect(maps.Values(first)))
	tasks, err := db.List(q, "the own tasks", r.core.DecodeTaskRow)
	if err != nil {
		return err
	}

	for i, t := range tasks {
		share := shares[t.Case]
		share.Next = &tasks[i]
		shares[t.Case] = share
	}
	return r.showPresentHolderNames(ctx, tasks)
}
