package querystore

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"gongzhi/calendar"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/projection"
	"gongzhi/internal/store/unittable"
	"gongzhi/internal/store/visibility"
)

// This file has the queries of the deadline board (期限看板), which counts open tasks by the unit that holds them and
// by their due day. An index of the open tasks covers the counts, so closed tasks do not slow them down.

// inOverseenUnits returns the condition that column names a unit in the scope's subtrees. It ignores grants
// limited to procedures.
func inOverseenUnits(s record.Scope, column string) db.Condition {
	var list []db.Condition
	for _, g := range s {
		switch {
		case len(g.Kinds) > 0:
		case g.Everything:
			return db.Where("1 = 1")
		default:
			list = append(list, belowPaths(column, g.Paths)...)
		}
	}
	return db.Either(list)
}

// belowPaths returns for each path the condition that column names a unit in its subtree.
func belowPaths(column string, paths []string) []db.Condition {
	return db.Map(paths, func(path string) db.Condition {
		return db.Where(column+" IN (SELECT code FROM units WHERE path >= ? AND path < ?)", path,
			path+string(db.MaxRune))
	})
}

// isOverseenWork selects the rows that count in a scope's board and report for a unit: all work of the units that it
// oversees, and that on the procedures that it oversees. column names the row's unit, and ofKinds is the SQL that
// compares the row's procedure with a list.
func isOverseenWork(s record.Scope, column, ofKinds, unit string) db.Condition {
	list := []db.Condition{inOverseenUnits(s, column)}
	for _, g := range s {
		if g.OverseesKinds {
			list = append(list, db.Either(belowPaths(column, g.Paths)).And(db.Where(ofKinds, g.Kinds)))
		}
	}
	return db.Either(list).And(unittable.InSubtree(column, unit))
}

func inOverseenSubtree(s record.Scope, column, unit string) db.Condition {
	return inOverseenUnits(s, column).And(unittable.InSubtree(column, unit))
}

// onBoardOf selects the tasks that a scope's deadline board has for a unit: those that it oversees, except in cases
// that are confined to others.
func onBoardOf(s record.Scope, unit string) db.Condition {
	away := visibility.IsConfinedAway(s, projection.TasksTable, "case_number")
	return isOwnWork(s, "holder_unit", "tasks.case_number", unit).And(db.Where("NOT ("+away.SQL()+")", away.Args()...))
}

// DueBoard counts the open tasks of the scope's units, by unit and deadline board column: a day, overdue, later,
// undated or paused. The tasks of a suspended case count as paused, and without their cards.
func (r *Reader) DueBoard(ctx context.Context, s record.Scope, f record.DueFilter) ([]record.DueCell, error) {
	c := onBoardOf(s, f.Unit)
	var cells []record.DueCell
	args := append([]any{db.Never, db.Micros(f.Now), f.Last}, c.Args()...)
	err := r.db.ReadWithCustomPlan(ctx, func(tx *gorm.DB) error {
		return tx.Raw(`SELECT holder_unit AS unit,
				CASE WHEN NOT running THEN 'paused' WHEN paused AND card = 'red' THEN 'overdue'
					WHEN paused THEN 'paused' WHEN due = ? THEN 'undated' WHEN due <= ? THEN 'overdue'
					WHEN day > ? THEN 'later' ELSE day END AS "column",
				count(*) AS count, count(CASE WHEN card = 'yellow' AND running THEN 1 END) AS yellow,
				count(CASE WHEN card = 'red' AND running THEN 1 END) AS red
			FROM (SELECT holder_unit, paused, card, due, day, `+r.isRunning("case_number")+` AS running
				FROM tasks WHERE open AND `+c.SQL()+`) AS board
			GROUP BY 1, 2 ORDER BY 1, 2`, args...).Scan(&cells).Error
	})
	return cells, db.Wrap(err, "count what falls due")
}

// DueTasks returns a page of the open tasks in the deadline board's column f.Column, the nearest deadline first.
func (r *Reader) DueTasks(ctx context.Context, s record.Scope, f record.DueFilter) (record.Page[record.Task], error) {
	var page record.Page[record.Task]
	within, err := r.inBoardColumn(f)
	if err != nil {
		return page, err
	}

	c := onBoardOf(s, f.Unit).And(within)
	if f.Holder != "" {
		c = c.And(db.Where("holder_unit = ?", f.Holder))
	}
	o := db.Ascending("board."+f.Column, "due", "id")
	var rows []projection.TaskRow

	err = r.db.ReadWithCustomPlan(ctx, func(tx *gorm.DB) error {
		rows, page.Next, err = db.ReadPage(o, tx.Where("open").Where(c.SQL(), c.Args()...), f.After, f.Limit,
			func(t projection.TaskRow) (int64, string) { return t.Due, t.ID })
		return err
	})
	if err != nil {
		return page, fmt.Errorf("read what falls due: %w", err)
	}

	page.Items = r.decodeListedTasks(ctx, rows)
	return page, r.showPresentHolderNames(ctx, page.Items)
}

// inBoardColumn selects the tasks that DueBoard counts in a column.
func (r *Reader) inBoardColumn(f record.DueFilter) (db.Condition, error) {
	if f.Column == record.DueAll {
		return db.Where("1 = 1"), nil
	}

	c, err := inColumnByDeadline(f)
	running := r.isRunning("case_number")
	if f.Column == record.DuePaused {
		return db.Either([]db.Condition{c, db.Where("NOT (" + running + ")")}), err
	}
	return c.And(db.Where(running)), err
}

// inColumnByDeadline selects the tasks that their deadlines put into a column of the board.
func inColumnByDeadline(f record.DueFilter) (db.Condition, error) {
	now := db.Micros(f.Now)
	switch f.Column {
	case record.DuePaused:
		return db.Where("paused AND card <> 'red' AND due = ?", db.Never), nil
	case record.DueUndated:
		return db.Where("NOT paused AND due = ?", db.Never), nil
	case record.DueOverdue:
		return isOverdueTask(f.Now), nil
	case record.DueLater:
		return db.Where("NOT paused AND due > ? AND due < ? AND day > ?", now, db.Never, f.Last), nil
	}

	day, err := calendar.ParseDate(f.Column)
	if err != nil {
		return db.Condition{}, db.Invalid(store.CodeFilter, "期限看板的列 %.40q 无效", f.Column)
	}

	// The bounds on due let the index be used: a deadline lies on its day, or is that day's end.
	return db.Where("NOT paused AND due > ? AND due >= ? AND due <= ? AND day = ? AND day <= ?",
		now, db.Micros(day.Start()), db.Micros(day.End()), f.Column, f.Last), nil
}
