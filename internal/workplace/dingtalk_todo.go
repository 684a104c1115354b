package workplace

import (
	"context"
	"net/http"
	"net/url"
	"strings"
)

// This file implements TodoList for the messenger DingTalk (钉钉), so that a user's tasks also appear in its to-do
// list.

const dingTalkSubject = 1024 // characters

// callTodoAPI calls the to-do API for an owner, and counts the call against the monthly quota.
func (d *dingTalk) callTodoAPI(ctx context.Context, method, owner, path string, body object, answer any) error {
	return d.countCall(ctx, d.withAccessToken(ctx, func(token string) error {
		return d.callWithStatus(ctx, request{
			method: method,
			url:    d.config.API + "/v1.0/todo/users/" + url.PathEscape(owner) + path,
			token:  token,
			body:   body,
		}, answer)
	}))
}

// hasVendorMessage reports whether the vendor's error message contains words. All errors about a to-do
// have the same code.
func hasVendorMessage(err error, words string) bool {
	e, ok := err.(*Error)
	return ok && strings.Contains(e.words, words)
}

// Owner returns the union id of an active member, under which 钉钉 stores the member's to-dos. It implements TodoList.
func (d *dingTalk) Owner(ctx context.Context, account string) (string, error) {
	m, err := d.readActiveMember(ctx, account)
	if err == nil && m.UnionID == "" {
		err = d.errBadResponse(http.StatusOK)
	}
	return m.UnionID, err
}

// CreateTodo creates a to-do and returns its id at 钉钉. If one with t.Source exists, it returns that one's id, or ""
// if it is not open.
func (d *dingTalk) CreateTodo(ctx context.Context, t Todo) (string, error) {
	body := object{
		"sourceId":           t.Source,
		"subject":            truncate(singleLine(t.Subject), dingTalkSubject, utf16Length),
		"executorIds":        []string{t.Owner},
		"detailUrl":          object{"appUrl": t.Link, "pcUrl": d.desktopLink(t.Link)},
		"isOnlyShowExecutor": true,
		"notifyConfigs":      object{"sendAssistantChat": "false"},
	} // the card has announced the task already

	if !t.Due.IsZero() {
		body["dueTime"] = t.Due.UnixMilli()
	}

	var got struct{ ID string }
	err := d.callTodoAPI(ctx, http.MethodPost, t.Owner, "/tasks", body, &got)
	switch {
	case hasVendorMessage(err, "task exist"):
		return d.FindTodo(ctx, t)
	case err == nil && got.ID == "":
		return "", d.errBadResponse(http.StatusOK)
	}

	return got.ID, err
}

// FindTodo returns the id of the owner's open to-do that has t's source, or "".
func (d *dingTalk) FindTodo(ctx context.Context, t Todo) (string, error) {
	query := object{"isDone": false}
	for range maxPages {
		var got struct {
			NextToken string
			TodoCards []struct{ TaskID, SourceID string }
		}
		if err := d.callTodoAPI(ctx, http.MethodPost, t.Owner, "/org/tasks/query", query, &got); err != nil {
			return "", err
		}
		for _, c := range got.TodoCards {
			if c.SourceID == t.Source {
				return c.TaskID, nil
			}
		}
		if got.NextToken == "" || len(got.TodoCards) == 0 {
			break
		}
		query["nextToken"] = got.NextToken
	}
	return "", nil
}

// PostponeTodo sets the to-do's due time to t.Due.
func (d *dingTalk) PostponeTodo(ctx context.Context, t Todo) error {
	return d.updateTodo(ctx, t, object{"dueTime": t.Due.UnixMilli()})
}

// CloseTodo marks the to-do as done. One that its owner has deleted is no error.
func (d *dingTalk) CloseTodo(ctx context.Context, t Todo) error {
	return d.updateTodo(ctx, t, object{"done": true})
}

// updateTodo sets the fields in change on the to-do at 钉钉. A to-do that its owner has deleted is no error.
func (d *dingTalk) updateTodo(ctx context.Context, t Todo, change object) error {
	var got struct{ Result bool }
	err := d.callTodoAPI(ctx, http.MethodPut, t.Owner, "/tasks/"+url.PathEscape(t.Remote), change, &got)
	switch {
	case hasVendorMessage(err, "task not exist"): // its owner has deleted it
		return nil
	case err == nil && !got.Result:
		return &Error{Class: Refused, Reason: "钉钉未更新该待办"}
	}
	return err
}
