package querystore

import (
	"context"
	"slices"
	"time"

	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/projection"
	"gongzhi/internal/store/visibility"
)

// This file computes the totals on a user's task list (the "desk"). Answered tasks and unread copies (cases sent to
// somebody for information) pile up over the years, so their totals are kept in the table desk_counts. All other totals
// are counted from the open cases on each request.

// Counts returns the totals on a scope's task list (工作台): open, due, late and answered tasks, filed cases
// and unread copies.
func (r *Reader) Counts(ctx context.Context, s record.Scope, today string) (record.Counts, error) {
	var c record.Counts
	count := func(rows db.Condition) db.Condition {
		return db.Where("(SELECT count(*) FROM "+rows.SQL()+")", rows.Args()...)
	}
	mine, err := r.todoConditions(ctx, s)
	if err != nil {
		return c, err
	}

	own := db.UnionOfRows("id, day, card", projection.TasksTable, mine)
	suspended := "SELECT id FROM tasks" + r.db.IndexedBy("tasks_open_case") +
		" WHERE open = TRUE AND case_number IN (" + r.suspendedCases() + ")"
	todo := db.Where("(SELECT day, card, id IN ("+suspended+") AS suspended FROM "+own.SQL()+") AS todo", own.Args()...)
	columns := db.JoinSQL(", ", []db.Condition{
		db.Where("count(*), count(CASE WHEN day = ? AND NOT suspended THEN 1 END)", today),
		db.Where("count(CASE WHEN card = 'yellow' AND NOT suspended THEN 1 END)"),
		db.Where("count(CASE WHEN card = 'red' AND NOT suspended THEN 1 END)"),
		count(db.UnionOfRows("id", projection.TasksTable, []db.Condition{overdueCondition(s)})),
		count(db.UnionOfRows(
			"number",
			projection.CasesTable,
			visibility.OwnerConditions(visibility.FilersOf(s), projection.CasesTable, db.Where("open = TRUE"),
				visibility.To(s, projection.CasesTable, "number")),
		)),
		storedCount(visibility.ActorsOf(s), projection.TasksTable, db.Where("state = 'done'")),
		storedCount(visibility.HoldersOf(s, visibility.AnyRole), projection.CopiesTable, db.Where("unread = TRUE")),
	})

	err = r.db.Read(ctx).Raw("SELECT "+columns.SQL()+" FROM "+todo.SQL(), append(columns.Args(), todo.Args()...)...).
		Row().
		Scan(&c.Todo, &c.Today, &c.Yellow, &c.Red, &c.Overdue, &c.Started, &c.Done, &c.Copied)
	return c, db.Wrap(err, "count for the desk")
}

// CountLateOfOthers counts the late cases that Tasks lists in BoxOverdue with TaskFilter.Others.
func (r *Reader) CountLateOfOthers(ctx context.Context, s record.Scope, now time.Time) (int, error) {
	q, err := r.limitToOverdue(
		ctx,
		r.db.Read(ctx).Model(&projection.TaskRow{}),
		s,
		record.TaskFilter{Others: true, Now: now},
	)
	if err != nil {
		return 0, err
	}

	var n int64
	err = q.Count(&n).Error
	return int(n), db.Wrap(err, "count the late cases of others")
}

// CountOptionalTasks returns how many of the tasks on a scope's list (待办) may be left unanswered.
func (r *Reader) CountOptionalTasks(ctx context.Context, s record.Scope) (int, error) {
	var stages []string
	for _, p := range r.core.BuiltInProcedures() { // a definition has no optional stage
		for _, stage := range p.Stages {
			if stage.MayBeOptional() {
				stages = append(stages, stage.Name)
			}
		}
	}

	mine, err := r.todoConditions(ctx, s)
	if err != nil {
		return 0, err
	}
	todo := db.UnionOfRows("id", projection.TasksTable, mine)
	q := r.db.Read(ctx).Model(&projection.TaskRow{}).Where("id IN (SELECT id FROM "+todo.SQL()+")", todo.Args()...)

	tasks, err := db.Bodies[record.Task](q.Where("? IN ?", r.db.BodyMember("stage"), stages),
		"the tasks that may be optional")
	if err != nil {
		return 0, err
	}

	err = r.awaited.FillExpected(ctx, tasks)
	return len(slices.DeleteFunc(tasks, func(t record.Task) bool { return !t.Optional })), err
}

// storedCount returns SQL that reads from desk_counts how many answered tasks or unread copies belong to owners. It
// subtracts those of the few cases that are hidden from a grant, which it finds as the rows of table that meet counted.
func storedCount(owners []visibility.Owner, table string, counted db.Condition) db.Condition {
	// desk_counts does not tell which cases a deputy sees.
	if slices.ContainsFunc(owners, func(o visibility.Owner) bool { return o.Grant.Deputy != nil }) {
		rows := visibility.AnyOwner(owners, table, counted)
		return db.Where("(SELECT count(*) FROM "+table+" WHERE "+rows.SQL()+")", rows.Args()...)
	}

	var all []visibility.Owner
	var kept []string
	for _, o := range owners {
		for _, x := range o.Grant.KeptFrom {
			kept = append(kept, visibility.HiddenFromRole(x.Unit))
		}
		all = append(all, visibility.Owner{Match: o.Match, Grant: record.Grant{Kinds: o.Grant.Kinds}})
	}

	c := visibility.AnyOwner(all, projection.CountsTable, db.Where("n <> 0"))
	sum := db.Where("(SELECT CAST(coalesce(sum(n), 0) AS BIGINT) FROM desk_counts WHERE "+c.SQL()+")", c.Args()...)
	if len(kept) == 0 {
		return sum
	}

	with, without := visibility.AnyOwner(all, table, counted), visibility.AnyOwner(owners, table, counted)
	return db.JoinSQL(" - ", []db.Condition{
		sum,
		db.Where(
			"(SELECT count(CASE WHEN "+with.SQL()+" AND NOT "+without.SQL()+" THEN 1 END) FROM "+table+
				" WHERE case_number IN (SELECT case_number FROM case_holders WHERE unit = '' AND role IN ?))",
			slices.Concat(with.Args(), without.Args(), []any{slices.Compact(slices.Sorted(slices.Values(kept)))})...,
		),
	})
}
