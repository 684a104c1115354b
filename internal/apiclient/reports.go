package apiclient

import (
	"context"
	"encoding/json"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// This file calls the public routes with which a resident reports a problem without an account. The resident gets a
// secret tracking code, and uses it to follow the case and to answer its questions.

// ReportReceipt is what a resident gets for a report: its case number and its tracking code.
type ReportReceipt struct{ Number, Code string }

// ReportStatus is what a resident reads with a tracking code.
type ReportStatus struct {
	Open          bool
	Sentence, Due string
	Steps         []struct{ Text, Note string }
	Asks          []struct{ Task, Answer, Label string }
}

// FileReport files a public procedure as a resident does, with JPEG pictures. It needs no session.
func (c *Client) FileReport(
	ctx context.Context, kind procedure.Kind, form any, pictures ...[]byte,
) (ReportReceipt, error) {
	text, err := json.Marshal(form)
	if err != nil {
		return ReportReceipt{}, err
	}
	files := slicex.Map(pictures, func(picture []byte) File {
		return File{Field: "pictures", Name: "照片.jpg", Content: picture}
	})
	fields := map[string]string{"kind": string(kind), "form": string(text), "notice": "1"}
	var receipt ReportReceipt
	err = c.Post(ctx, "/public/cases", Multipart(fields, files...), &receipt)
	return receipt, err
}

// FollowReport fetches the status of the resident's report with the given tracking code.
func (c *Client) FollowReport(ctx context.Context, code string) (ReportStatus, error) {
	var status ReportStatus
	err := c.Post(ctx, "/public/cases/follow", map[string]string{"code": code}, &status)
	return status, err
}

// AnswerReport gives the resident's answer to a task of a report, and returns the new status.
func (c *Client) AnswerReport(ctx context.Context, code, task, answer string) (ReportStatus, error) {
	var status ReportStatus
	err := c.Post(ctx, "/public/cases/answer", map[string]string{"code": code, "task": task, "answer": answer}, &status)
	return status, err
}
