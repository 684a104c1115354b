package ops

import (
	"context"
	"time"

	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// FailedChildren reads what ChildDetector needs.
type FailedChildren interface {
	// FailedChildTasks returns the open tasks that ask how to proceed after a linked case failed.
	FailedChildTasks(ctx context.Context) ([]record.Task, error)
}

// ChildDetector finds cases whose linked case could not be filed, or ended without a decision (子办件没有办成).
type ChildDetector struct {
	Tasks FailedChildren
}

// Kind implements Detector.
func (ChildDetector) Kind() Kind { return ChildFailed }

// Detect implements Detector.
func (d ChildDetector) Detect(ctx context.Context, _ time.Time) ([]Finding, error) {
	tasks, err := d.Tasks.FailedChildTasks(ctx)
	if err != nil {
		return nil, err
	}
	found := make([]Finding, 0, len(tasks))
	for _, t := range tasks {
		found = append(found, Finding{
			Cause: t.ID, Since: t.OpenedAt, Court: courtOf(t.Holder), Unit: t.Holder.Unit,
			Sentence: say(procedure.ToneRed, procedure.FullStop(t.Subject)+"等 ", courtOf(t.Holder), " 重新发起或者终止本件。"),
			Facts:    map[string]string{"task": t.ID}, Cases: []Affected{{Number: t.Case, Title: t.CaseTitle, Task: t.ID}},
		})
	}
	return found, nil
}
