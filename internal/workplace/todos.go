package workplace

import (
	"context"
	"errors"
	"net/url"
	"time"

	"gongzhi/internal/notify"
	"gongzhi/internal/platform/retry"
	"gongzhi/internal/training"
)

// This file mirrors a user's open tasks in the to-do list of the messenger (the vendor), and closes each entry when
// its task ends.

// TodoList is the part of an App that keeps a list of to-dos (待办) for each person.
type TodoList interface {
	// Owner returns the id under which an account has its to-dos.
	Owner(ctx context.Context, account string) (string, error)
	// CreateTodo returns the vendor's id. If the source was used before it returns what FindTodo does.
	CreateTodo(ctx context.Context, t Todo) (string, error)
	// FindTodo returns the vendor's id of the open to-do with a source, or "".
	FindTodo(ctx context.Context, t Todo) (string, error)
	PostponeTodo(ctx context.Context, t Todo) error
	CloseTodo(ctx context.Context, t Todo) error
}

// Todo is the entry for a task in one person's list. The first message about the task through the app creates it, and
// it is closed when the person no longer holds the task, whatever the cause.
type Todo struct {
	Source              string // the delivery that asked for it; the vendor refuses a second to-do from one source
	Task, User, Account string
	// Owner is the user's id at the vendor. It is stored before the to-do is created, so if it is set the to-do may
	// exist.
	Owner    string
	Created  bool
	Remote   string    // the vendor's id; empty although created: its owner has finished or deleted it
	Deadline time.Time // the deadline of the task when the vendor was last told; zero: none
	Failures int
	Reason   string    // the reason of the last failure
	Next     time.Time // before which nothing is tried

	// ClaimTodos fills these in from the task.
	Ended         bool
	Case, Subject string
	TaskDeadline  time.Time

	// These are for the vendor.
	Link string
	Due  time.Time
}

var todoRetries = retry.Policy{Waits: retry.Doubling(10*time.Second, 15*time.Minute)}

// syncTodos claims a batch of to-dos that differ from their tasks, updates them at the vendor, and stores the results.
func (l *Link) syncTodos(ctx context.Context, vendor TodoList, day string) error {
	var failure error // the error of the last call
	_, err := retry.Loop[Todo]{
		Policy:  todoRetries,
		Now:     l.Now,
		Timeout: followLimit,
		Claim: func(ctx context.Context, now, until time.Time) ([]Todo, error) {
			return l.Store.ClaimTodos(ctx, day, now, until, followBatch)
		},
		History: func(t Todo) retry.History { return retry.History{Failures: t.Failures} },
		Send: retry.SendEach(func(ctx context.Context, t *Todo) error {
			if t.Ended && (t.Owner == "" || (t.Created && t.Remote == "")) { // nothing to close
				return nil
			}
			if affectsAllCalls(failure) {
				return failure
			}
			failure = l.syncTodo(ctx, vendor, t)
			if !isStoreError(failure) {
				l.recordPartStatus(ctx, Todos, failure)
			}
			return failure
		}),
		Settle: retry.SettleEach(l.settleTodo),
	}.Run(ctx)
	return err
}

// isStoreError reports whether syncTodo has failed in the database, not at the vendor.
func isStoreError(err error) bool { return err != nil && !errors.As(err, new(*Error)) }

// syncTodo creates, postpones or closes one to-do at the vendor so that it matches its task, and updates t.
func (l *Link) syncTodo(ctx context.Context, vendor TodoList, t *Todo) (err error) {
	t.Link = notify.TaskLink(l.PublicURL+"/cases/"+url.PathEscape(t.Case), t.Task)
	if l.Training {
		t.Subject = training.Mark + t.Subject
	}
	if !t.TaskDeadline.IsZero() {
		t.Due = t.TaskDeadline.Add(-time.Second) // a period that ends at midnight is due on the day before
	}

	switch {
	case t.Ended:
		if !t.Created { // the answer to its creation was lost
			if t.Remote, err = vendor.FindTodo(ctx, *t); err != nil || t.Remote == "" {
				return err
			}
			t.Created = true
		}
		return vendor.CloseTodo(ctx, *t)
	case t.Created:
		if err = vendor.PostponeTodo(ctx, *t); err == nil {
			t.Deadline = t.TaskDeadline
		}
		return err
	case t.Owner == "":
		if t.Owner, err = vendor.Owner(ctx, t.Account); err != nil {
			t.Owner = ""
			return err
		}
		t.Deadline = t.TaskDeadline
		if err := l.Store.SaveTodo(ctx, *t); err != nil {
			return err
		}
	}

	t.Remote, err = vendor.CreateTodo(ctx, *t)
	t.Created = err == nil
	return err
}

// maxRefusals is how often the vendor may refuse to close a to-do, as it does for somebody who has left. That
// takes about a day.
const maxRefusals = 100

// settleTodo stores the result of an attempt on a to-do, with a retry after a failure. It deletes the to-do once it is
// closed, its account is unknown, or the vendor refuses to close it after maxRefusals failures. A database error in o
// is returned, and nothing is stored.
func (l *Link) settleTodo(ctx context.Context, t Todo, o retry.Outcome) error {
	switch class := ClassOf(o.Err); {
	case isStoreError(o.Err):
		return o.Err
	case o.Err == nil && t.Ended,
		class == NoMember, // the message to that account fails too, and is reported
		class == Refused && t.Ended && t.Failures >= maxRefusals:
		return l.Store.DeleteTodo(ctx, t.Source)
	case o.Err == nil:
		t.Failures = 0
		t.Reason = ""
		t.Next = o.At
	default:
		t.Failures = o.Failures
		t.Reason = o.Err.Error()
		t.Next = o.Next
	}
	return l.Store.SaveTodo(ctx, t)
}

// Subject returns the title of the to-do for a task. about is the period or unit that the task is for, if any.
func Subject(task, about, caseTitle, number string) string {
	if about != "" {
		task += "（" + about + "）"
	}
	return task + "：" + caseTitle + "（" + number + "）"
}
