package workplace

import (
	"context"
	"net/url"
	"time"

	"gongzhi/internal/notify"
)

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

// Todo is the entry for a task in one person's list. It is asked for by the first message about the task that he gets through the app, and
// closed when the task is no longer his, whatever the cause.
type Todo struct {
	Source              string // the delivery that asked for it; the vendor refuses a second to-do from one source
	Task, User, Account string
	Owner               string // stored before the first attempt to create it, so with one it may exist
	Created             bool
	Remote              string    // the vendor's id; empty although created: its owner has finished or deleted it
	Deadline            time.Time // of the task when the vendor was last told; zero: none
	Failures            int
	Reason              string    // of the last failure
	Next                time.Time // before which nothing is tried

	// ClaimTodos fills these in from the task.
	Ended         bool
	Case, Subject string
	TaskDeadline  time.Time

	// These are for the vendor.
	Link string
	Due  time.Time
}

const (
	minRetry = 10 * time.Second
	maxRetry = 15 * time.Minute
)

func (l *Link) followTodos(ctx context.Context, vendor TodoList, day string) error {
	list, err := l.Store.ClaimTodos(ctx, day, l.Now(), l.Now().Add(followLease), followBatch)
	if err != nil {
		return err
	}
	calls, cancel := context.WithTimeout(ctx, followLimit)
	defer cancel()
	var failure error
	for _, t := range list {
		switch {
		case t.Ended && (t.Owner == "" || t.Created && t.Remote == ""): // nothing to close
			err = l.Store.DeleteTodo(ctx, t.Source)
		case concernsAll(failure):
			err = l.settleTodo(ctx, t, failure)
		default:
			failure = l.followTodo(calls, vendor, &t)
			if _, fromVendor := failure.(*Error); failure != nil && !fromVendor {
				return failure
			}
			l.note(calls, Todos, failure)
			err = l.settleTodo(ctx, t, failure)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// followTodo makes the calls that one to-do needs.
func (l *Link) followTodo(ctx context.Context, vendor TodoList, t *Todo) (err error) {
	t.Link = notify.TaskLink(l.PublicURL+"/cases/"+url.PathEscape(t.Case), t.Task)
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

// maxRefusals is how often the vendor may refuse to close a to-do, as it does for somebody who has left. That takes about a day.
const maxRefusals = 100

func (l *Link) settleTodo(ctx context.Context, t Todo, failure error) error {
	switch class := ClassOf(failure); {
	case failure == nil && t.Ended,
		failure != nil && class == NoMember, // the message to that account fails too, and is reported
		failure != nil && class == Refused && t.Ended && t.Failures >= maxRefusals:
		return l.Store.DeleteTodo(ctx, t.Source)
	case failure == nil:
		t.Failures, t.Reason, t.Next = 0, "", l.Now()
	default:
		t.Reason, t.Next = failure.Error(), l.Now().Add(min(minRetry<<min(t.Failures, 10), maxRetry))
		t.Failures++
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
