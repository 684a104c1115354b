package apiclient

import (
	"context"
	"fmt"
	"net/http"
	"net/url"
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/wording"
	"gongzhi/internal/record"
)

// Result is the response to a filing or an action.
type Result struct {
	Command string
	State   record.CommandState
	Number  string
	Seq     int64
	Where   string // the URL to poll while the command is pending
}

// CaseDetail is the page of a case.
type CaseDetail struct {
	Case      record.Case
	Tasks     []record.Task
	Copies    []record.Copy
	Deadlines []record.Deadline
	Waits     []record.Wait
	Sentence  wording.Sentence
	Head      struct {
		Seq  int64
		Hash string
	}
}

// OpenTask returns the first open task of a stage whose holder has the given unit and role. An empty unit or
// role matches any.
func (d CaseDetail) OpenTask(stage, unit string, role procedure.Role) (record.Task, bool) {
	for _, t := range d.Tasks {
		held := (unit == "" || t.Holder.Unit == unit) && (role == "" || t.Holder.Role == role)
		if held && t.Stage == stage && t.State == record.TaskOpen {
			return t, true
		}
	}
	return record.Task{}, false
}

// Case fetches a case with its tasks, copies, deadlines and waits.
func (c *Client) Case(ctx context.Context, number string) (CaseDetail, error) {
	var d CaseDetail
	err := c.Get(ctx, "/cases/"+url.PathEscape(number), &d)
	return d, err
}

// Upload posts fields and one file (name, content), in the field "file", as a multipart form, and decodes the
// response into into.
func (c *Client) Upload(
	ctx context.Context, path, name string, content []byte, fields map[string]string, into any,
) error {
	return c.Post(ctx, path, Multipart(fields, File{Field: "file", Name: name, Content: content}), into)
}

// Attach uploads an attachment and returns its id.
func (c *Client) Attach(ctx context.Context, name string, content []byte) (string, error) {
	var a record.Attachment
	err := c.Upload(ctx, "/attachments", name, content, nil, &a)
	return a.ID, err
}

// File files a case with the ids of its attachments, waits until it is recorded, and returns its number.
func (c *Client) File(ctx context.Context, kind procedure.Kind, form any, attachments ...string) (string, error) {
	r, err := c.runCommand(ctx, "/cases", map[string]any{
		"kind":  kind,
		"form":  form,
		"files": append([]string{}, attachments...),
	})
	return r.Number, err
}

// Act sends an action on a task and waits until it is recorded.
func (c *Client) Act(ctx context.Context, task string, action map[string]any) error {
	_, err := c.runCommand(ctx, "/tasks/"+url.PathEscape(task)+"/actions", action)
	return err
}

// ActOnCase sends an action on a case and waits until it is recorded.
func (c *Client) ActOnCase(ctx context.Context, number string, action map[string]any) error {
	_, err := c.runCommand(ctx, "/cases/"+url.PathEscape(number)+"/actions", action)
	return err
}

// runCommand posts a command and polls while it is pending. It returns the first response, or a *Problem if the
// command is refused.
func (c *Client) runCommand(ctx context.Context, path string, body any) (Result, error) {
	var r Result
	if err := c.Post(ctx, path, body, &r); err != nil {
		return r, err
	}
	if r.State != record.CommandPending {
		return r, nil
	}

	err := WaitUntil(ctx, "操作 "+r.Command, func() (bool, error) {
		var command struct {
			State        record.CommandState
			Code, Reason string
		}
		if err := c.Get(ctx, "/commands/"+url.PathEscape(r.Command), &command); err != nil {
			return false, err
		}
		if command.State == record.CommandRefused {
			return false, &Problem{Status: http.StatusConflict, Code: command.Code, Detail: command.Reason}
		}
		return command.State == record.CommandDone, nil
	})

	return r, err
}

// WaitUntil polls condition until it returns true or an error. After 90 seconds, long enough for the server to resend
// every pending command, it returns a timeout error that names the condition by the text what.
func WaitUntil(ctx context.Context, what string, condition func() (bool, error)) error {
	ctx, cancel := context.WithTimeout(ctx, 90*time.Second)
	defer cancel()
	tick := time.NewTicker(50 * time.Millisecond)
	defer tick.Stop()

	for {
		holds, err := condition()
		if err != nil || holds {
			return err
		}
		select {
		case <-ctx.Done():
			return fmt.Errorf("%s：等待超时", what)
		case <-tick.C:
		}
	}
}
