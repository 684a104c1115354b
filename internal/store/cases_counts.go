package store

import (
	"context"
	"maps"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/visibility"
)

// This file computes the totals on a user's task list (the "desk"). Answered tasks and unread copies (cases sent to
// somebody for information) pile up over the years, so their totals are kept in the table desk_counts. All other totals
// are counted from the open cases on each request.

// countKey is a row of desk_counts: the answered tasks of an actor, or the unread copies of a holder.
type countKey struct {
	holderUnit, holderRole, holderUser string
	actorUser, actorFor                string
	kind                               procedure.Kind
}

func (k countKey) columnValues() []string {
	return []string{k.holderUnit, k.holderRole, k.holderUser, k.actorUser, k.actorFor, string(k.kind)}
}

// countDeltas are the changes of desk_counts in one transaction.
type countDeltas map[countKey]int

// addTask adds n to the count of the task's actor, if the task was answered.
func (d countDeltas) addTask(t taskDoc, kind procedure.Kind, n int) {
	if t.State == record.TaskDone && t.ActorUser+t.ActorFor != "" {
		d[countKey{actorUser: t.ActorUser, actorFor: t.ActorFor, kind: kind}] += n
	}
}

// addCopy adds n to the count of the copy's holder, if the copy is unread.
func (d countDeltas) addCopy(c record.Copy, kind procedure.Kind, n int) {
	if c.ID != "" && c.ReadAt == nil {
		d[countKey{holderUnit: c.To.Unit, holderRole: string(c.To.Role), holderUser: c.To.User, kind: kind}] += n
	}
}

// addFold adds the changes that a fold has made to the numbers of answered tasks and unread copies.
func (d countDeltas) addFold(f *fold) {
	for before, after := range f.tasks.changes {
		d.addTask(before, f.c.Kind, -1)
		d.addTask(after, f.c.Kind, 1)
	}
	for before, after := range f.copies.changes {
		d.addCopy(before, f.c.Kind, -1)
		d.addCopy(after, f.c.Kind, 1)
	}
}

const addCounts = `INSERT INTO desk_counts (holder_unit, holder_role, holder_user, actor_user, actor_for, kind, n) VALUES ?
	ON CONFLICT (holder_unit, holder_role, holder_user, actor_user, actor_for, kind) DO UPDATE SET n = desk_counts.n + excluded.n`

// write adds the deltas to desk_counts. It locks the rows in the order of their keys, so that two
// transactions cannot deadlock.
func (d countDeltas) write(script *db.Script) error {
	maps.DeleteFunc(d, func(_ countKey, n int) bool { return n == 0 })
	keys := slices.SortedFunc(maps.Keys(d), func(a, b countKey) int {
		return slices.Compare(a.columnValues(), b.columnValues())
	})
	err := db.Insert(script, addCounts, keys, func(k countKey) []any {
		return []any{k.holderUnit, k.holderRole, k.holderUser, k.actorUser, k.actorFor, string(k.kind), d[k]}
	})
	return db.Wrap(err, "update the desk's counts")
}

// recomputeDeskCounts fills desk_counts, which the caller must have emptied, from the answered tasks and unread copies.
func recomputeDeskCounts(tx *gorm.DB) error {
	result := tx.Exec(`INSERT INTO desk_counts
		SELECT '', '', '', actor_user, actor_for, kind, count(*) FROM tasks JOIN cases ON number = case_number
			WHERE tasks.state = 'done' AND (actor_user <> '' OR actor_for <> '') GROUP BY actor_user, actor_for, kind
		UNION ALL SELECT holder_unit, holder_role, holder_user, '', '', kind, count(*) FROM copies JOIN cases ON number = case_number
			WHERE unread GROUP BY holder_unit, holder_role, holder_user, kind`)
	return db.ErrorOf(result, "recompute the desk's counts")
}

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

	own := db.UnionOfRows("id, day, card", tasksTable, mine)
	suspended := "SELECT id FROM tasks" + r.indexedBy("tasks_open_case") +
		" WHERE open = TRUE AND case_number IN (" + r.suspendedCases() + ")"
	todo := db.Where("(SELECT day, card, id IN ("+suspended+") AS suspended FROM "+own.SQL()+") AS todo", own.Args()...)
	columns := db.JoinSQL(", ", []db.Condition{
		db.Where("count(*), count(CASE WHEN day = ? AND NOT suspended THEN 1 END)", today),
		db.Where("count(CASE WHEN card = 'yellow' AND NOT suspended THEN 1 END)"),
		db.Where("count(CASE WHEN card = 'red' AND NOT suspended THEN 1 END)"),
		count(db.UnionOfRows("id", tasksTable, []db.Condition{overdueCondition(s)})),
		count(db.UnionOfRows(
			"number",
			casesTable,
			visibility.OwnerConditions(visibility.FilersOf(s), casesTable, db.Where("open = TRUE"),
				visibility.To(s, casesTable, "number")),
		)),
		storedCount(visibility.ActorsOf(s), tasksTable, db.Where("state = 'done'")),
		storedCount(visibility.HoldersOf(s, visibility.AnyRole), copiesTable, db.Where("unread = TRUE")),
	})

	err = r.db.Read(ctx).Raw("SELECT "+columns.SQL()+" FROM "+todo.SQL(), append(columns.Args(), todo.Args()...)...).
		Row().
		Scan(&c.Todo, &c.Today, &c.Yellow, &c.Red, &c.Overdue, &c.Started, &c.Done, &c.Copied)
	return c, db.Wrap(err, "count for the desk")
}

// CountLateOfOthers counts the late cases that Tasks lists in BoxOverdue with TaskFilter.Others.
func (r *Reader) CountLateOfOthers(ctx context.Context, s record.Scope, now time.Time) (int, error) {
	q, err := r.limitToOverdue(ctx, r.db.Read(ctx).Model(&taskRow{}), s, record.TaskFilter{Others: true, Now: now})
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
	for _, p := range r.published.compiled { // a definition has no optional stage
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
	todo := db.UnionOfRows("id", tasksTable, mine)
	q := r.db.Read(ctx).Model(&taskRow{}).Where("id IN (SELECT id FROM "+todo.SQL()+")", todo.Args()...)

	tasks, err := db.Bodies[record.Task](q.Where("? IN ?", r.bodyMember("stage"), stages),
		"the tasks that may be optional")
	if err != nil {
		return 0, err
	}

	err = r.FillExpected(ctx, tasks)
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

	c := visibility.AnyOwner(all, countsTable, db.Where("n <> 0"))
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
