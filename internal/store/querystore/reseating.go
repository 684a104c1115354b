package querystore

import (
	"context"
	"database/sql"
	"errors"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/jsonlike"
	"gongzhi/internal/store/projection"
)

// This file implements reseating.Lists: it finds the cases whose open tasks may have to be reassigned, for example
// because a post has changed hands. Each list is paged. It returns up to limit case numbers that sort after the
// argument after, in order.

// CasesWithOpenTasks lists the cases with an open task. A closed case has one while a correction waits for
// its confirmation.
func (r *Reader) CasesWithOpenTasks(ctx context.Context, after string, limit int) ([]string, error) {
	return db.Gather(r.db.Read(ctx), "the cases with open tasks", db.ScanText, `SELECT DISTINCT case_number
		FROM tasks`+r.db.IndexedBy("tasks_open_case")+
		` WHERE open = TRUE AND case_number > ? ORDER BY case_number LIMIT ?`,
		after, limit)
}

// CasesChangedSince lists the cases with an open task that have changed since a moment.
func (r *Reader) CasesChangedSince(ctx context.Context, since time.Time, after string, limit int) ([]string, error) {
	return db.Gather(r.db.Read(ctx), "the changed cases", db.ScanText,
		`WITH changed AS MATERIALIZED (SELECT number FROM cases WHERE changed_at >= ?)
		SELECT number FROM changed WHERE number > ?
		AND EXISTS (SELECT 1 FROM tasks`+r.db.IndexedBy("tasks_open_case")+` WHERE case_number = number AND open = TRUE)
		ORDER BY number LIMIT ?`, db.Micros(since), after, limit)
}

// OpenCasesOfKinds lists the open cases of some procedures.
func (r *Reader) OpenCasesOfKinds(
	ctx context.Context, kinds []procedure.Kind, after string, limit int,
) ([]string, error) {
	if len(kinds) == 0 {
		return nil, nil
	}
	return db.Gather(r.db.Read(ctx), "the open cases of some kinds", db.ScanText,
		`SELECT number FROM cases`+r.db.IndexedBy("cases_open_kind")+`
		WHERE open = TRUE AND kind IN ? AND number > ? ORDER BY number LIMIT ?`, kinds, after, limit)
}

// CasesWithStandIns lists the cases with a recusal, or with a placeholder for a missing post.
func (r *Reader) CasesWithStandIns(ctx context.Context, after string, limit int) ([]string, error) {
	return db.Gather(r.db.Read(ctx), "the cases with stand-ins", db.ScanText, `WITH found AS MATERIALIZED (
			SELECT case_number FROM tasks`+r.db.IndexedBy("tasks_recused")+
		` WHERE open = TRUE AND body LIKE `+jsonlike.TaskWithRecusal+`
			UNION SELECT case_number FROM tasks`+r.db.IndexedBy("tasks_without_post")+
		` WHERE body LIKE `+jsonlike.TaskWithoutPost+`
				AND (SELECT cases.open FROM cases WHERE number = case_number)
		) SELECT case_number FROM found WHERE case_number > ? ORDER BY case_number LIMIT ?`, after, limit)
}

// CasesOfChangedStaff lists the cases with a task at any post of a user who has changed: the audit log has an entry
// about his posts or his account since a moment, or one of his terms has begun or ended between then and day. A head
// may hold the tasks of his office or post.
func (r *Reader) CasesOfChangedStaff(
	ctx context.Context, since time.Time, day, after string, limit int,
) ([]string, error) {
	kinds := []record.AuditKind{record.AuditPost, record.AuditAccount}
	heads := append(db.Map(procedure.OwnLevels(), procedure.HeadAt), procedure.PartySecretary)
	first := calendar.DateOf(since).String()
	// The audit log has no index of times, so it is read backwards to the last older entry.
	return db.Gather(r.db.Read(ctx), "the cases of changed staff", db.ScanText, `WITH changed AS MATERIALIZED (
			SELECT unit, role, user_id FROM posts WHERE user_id IN (
				SELECT thing FROM deeds WHERE kind IN ? AND seq > coalesce((SELECT seq FROM deeds WHERE at < ? ORDER BY seq DESC LIMIT 1), 0)
				UNION SELECT user_id FROM posts WHERE from_day > ? AND from_day <= ? OR to_day >= ? AND to_day < ?)
		), found AS MATERIALIZED (
			SELECT case_number FROM changed CROSS JOIN tasks`+r.db.IndexedBy("tasks_holder")+`
			WHERE open = TRUE AND state = 'open' AND holder_unit = changed.unit AND (holder_role = changed.role OR holder_user = changed.user_id
				OR holder_role LIKE 'office.%' OR holder_role IN ?)
		) SELECT DISTINCT case_number FROM found WHERE case_number > ? ORDER BY case_number LIMIT ?`,
		kinds, db.Micros(since), first, day, first, day, heads, after, limit)
}

// OpenDesks returns some cases in the given order, each with its open tasks and with all tasks that were assigned to
// the district itself because no unit had the post. A case with a damaged row is left out, and named in an error.
func (r *Reader) OpenDesks(ctx context.Context, numbers []string) ([]record.Desk, error) {
	cases, unread := store.ReadCases(r.db.Read(ctx), numbers)
	if len(cases) == 0 {
		return nil, unread
	}

	scan := func(rows *sql.Rows) (t record.Task, err error) {
		var number, body string
		if err := rows.Scan(&number, &body); err != nil {
			return t, err
		}
		if t, err = projection.DecodeOfCase[record.Task](number, body); err != nil {
			delete(cases, number)
		}
		return t, err
	}
	tasks, err := db.Gather(
		r.db.Read(ctx),
		"open tasks",
		scan,
		`SELECT case_number, body FROM tasks WHERE case_number IN ?
		AND (open OR holder_unit = (SELECT district FROM cases WHERE number = case_number AND cases.open)) ORDER BY opened_seq`,
		db.Padded(numbers),
	)
	if each.IgnoreBadItems(err) != nil {
		return nil, err
	}

	tasksOf := map[string][]record.Task{}
	for _, t := range tasks {
		tasksOf[t.Case] = append(tasksOf[t.Case], t)
	}
	return slicex.FilterMap(numbers, func(number string) (record.Desk, bool) {
		kase, exists := cases[number]
		return record.Desk{Case: kase, Tasks: tasksOf[number]}, exists
	}), errors.Join(unread, err)
}
