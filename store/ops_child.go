package store

import (
	"context"
	"slices"
	"strings"

	"gongzhi/internal/ops"
	"gongzhi/internal/record"
	"gongzhi/procedure"
)

var _ ops.FailedChildren = (*Reader)(nil)

// FailedChildTasks implements ops.FailedChildren. Other tasks are left out before they are decoded.
func (r *Reader) FailedChildTasks(ctx context.Context) ([]record.Task, error) {
	tasks, err := gatherRows(ctx, r, "tasks of failed children", scanBody[record.Task], `SELECT body FROM tasks
		WHERE open = TRUE AND body LIKE ?`, `%`+procedure.ChildFailedSuffix+`"%`)
	tasks = slices.DeleteFunc(tasks, func(t record.Task) bool {
		return !strings.HasSuffix(t.Stage, procedure.ChildFailedSuffix) || t.Parent != ""
	})
	slices.SortFunc(tasks, func(a, b record.Task) int { return strings.Compare(a.ID, b.ID) })
	return tasks, err
}
