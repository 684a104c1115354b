package workplacestore

import (
	"context"
	"database/sql"
	"time"

	"gorm.io/gorm"

	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/peoplestore"
	"gongzhi/internal/workplace"
)

type workplaceTodoRow struct {
	Source   string `gorm:"primaryKey"`
	Task     string
	UserID   string
	Account  string
	Owner    string
	Created  bool
	Remote   string
	Deadline int64
	Failures int
	Reason   string
	NextAt   int64
}

func (workplaceTodoRow) TableName() string { return "workplace_todos" }

// WantTodo queues a to-do for creation in the workplace app, unless one with the same source exists.
func (s *Store) WantTodo(ctx context.Context, t workplace.Todo) error {
	row := workplaceTodoRow{Source: t.Source, Task: t.Task, UserID: t.User, Account: t.Account, Deadline: db.Never}
	return db.ErrorOf(db.Once(s.db.Write(ctx)).Create(&row), "ask for a to-do of the workplace app")
}

// dueTodosQuery returns the SQL for to-dos to create, redate or close. A to-do is wanted while its task is open and
// held by a post of its user, or of a person whom the user represents, and while the user is enabled and has the same
// workplace account.
func dueTodosQuery() string {
	return `SELECT source, task, user_id, account, owner, created, remote, deadline, failures, next_at, wanted, COALESCE(due, 0), COALESCE(body, '')
	FROM (SELECT w.*, tasks.due, tasks.body, CASE WHEN tasks.open
		AND EXISTS (SELECT 1 FROM users JOIN contacts ON contacts.user_id = users.id
			WHERE users.id = w.user_id AND NOT users.disabled AND lower(contacts.workplace) = lower(w.account))
		AND EXISTS (SELECT 1 FROM posts WHERE ` +
		peoplestore.Confers("tasks.holder_unit", "tasks.holder_role", "tasks.holder_user") + `
			AND posts.from_day <= ? AND (posts.to_day = '' OR posts.to_day >= ?)
			AND (posts.user_id = w.user_id OR EXISTS (SELECT 1 FROM delegations d WHERE d.from_user = posts.user_id AND d.to_user = w.user_id
				AND d.revoked = 9223372036854775807 AND d.begin_day <= ? AND d.end_day >= ?)))
		THEN 1 ELSE 0 END AS wanted
		FROM workplace_todos w LEFT JOIN tasks ON tasks.id = w.task WHERE w.next_at <= ?) todos
	WHERE wanted = 0 OR NOT created OR remote <> '' AND due <> deadline AND due <> 9223372036854775807
	ORDER BY wanted, next_at, source LIMIT ?`
}

// ClaimTodos leases, until a moment, up to limit to-dos that must be created, redated or closed in the workplace app.
// Those to be closed come first. day is the date on which the users' posts and delegations must be valid.
func (s *Store) ClaimTodos(
	ctx context.Context, day string, now, until time.Time, limit int,
) (list []workplace.Todo, err error) {
	var due []workplace.Todo
	err = db.Each(s.db.Read(ctx), func(rows *sql.Rows) error {
		var t workplace.Todo
		var deadline, next, wanted, taskDeadline int64
		var body string
		err := rows.Scan(&t.Source, &t.Task, &t.User, &t.Account, &t.Owner, &t.Created, &t.Remote, &deadline,
			&t.Failures, &next, &wanted, &taskDeadline, &body)
		t.Deadline = momentOrZero(deadline)
		t.Next = db.Moment(next)
		t.Ended = wanted == 0
		if err == nil && !t.Ended {
			var task record.Task
			task, err = db.Decode[record.Task](body)
			t.Case = task.Case
			t.Subject = workplace.Subject(task.Title, task.Subject, task.CaseTitle, task.Case)
			t.TaskDeadline = momentOrZero(taskDeadline)
		}
		due = append(due, t)
		return err
	}, dueTodosQuery(), []any{day, day, day, day, db.Micros(now), limit})
	if err != nil || len(due) == 0 {
		return nil, wrapWorkplaceError("read the to-dos", err)
	}

	err = s.db.Transaction(ctx, func(tx *gorm.DB) error {
		list = nil
		for _, t := range due {
			leased := tx.Exec("UPDATE workplace_todos SET next_at = ? WHERE source = ? AND next_at = ?",
				db.Micros(until), t.Source, db.Micros(t.Next))
			if leased.Error != nil {
				return leased.Error
			}
			t.Next = until
			if leased.RowsAffected > 0 {
				list = append(list, t)
			}
		}
		return nil
	})

	return list, wrapWorkplaceError("claim the to-dos", err)
}

// SaveTodo updates a stored to-do with its state in the workplace app, its failures and the time of its next attempt.
func (s *Store) SaveTodo(ctx context.Context, t workplace.Todo) error {
	return wrapWorkplaceError("save a to-do", s.db.Write(ctx).Model(&workplaceTodoRow{}).
		Where("source = ?", t.Source).
		Updates(map[string]any{
			"owner":    t.Owner,
			"created":  t.Created,
			"remote":   t.Remote,
			"deadline": microsOrNever(t.Deadline),
			"failures": t.Failures,
			"reason":   t.Reason,
			"next_at":  db.Micros(t.Next),
		}).Error)
}

// DeleteTodo deletes the stored to-do of a source. It does not call the workplace app.
func (s *Store) DeleteTodo(ctx context.Context, source string) error {
	return db.ErrorOf(s.db.Write(ctx).Where("source = ?", source).Delete(&workplaceTodoRow{}),
		"delete a to-do of the workplace app")
}
