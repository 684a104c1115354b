package ops

import (
	"context"
	"fmt"
	"time"

	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/wording"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// FailedChildren reads what ChildDetector needs.
type FailedChildren interface {
	// FailedChildTasks returns the open tasks that ask how to proceed after a linked case failed.
	FailedChildTasks(ctx context.Context) ([]record.Task, error)
}

// ChildDetector finds cases that opened another case (a child, 子办件) which could not be filed, or ended without a
// decision.
type ChildDetector struct {
	Tasks FailedChildren
}

// Kind returns ChildFailed.
func (ChildDetector) Kind() Kind { return ChildFailed }

// Detect returns one finding for each case and holder that must decide about failed linked cases, however
// many have failed.
func (d ChildDetector) Detect(ctx context.Context, _ time.Time) ([]Finding, error) {
	tasks, unread := d.Tasks.FailedChildTasks(ctx)
	if err := each.IgnoreBadItems(unread); err != nil {
		return nil, err
	}

	byCause := map[string][]record.Task{}
	for _, t := range tasks {
		cause := t.Case + "/" + t.Holder.Unit + "/" + string(t.Holder.Role) + "/" + t.Holder.User
		byCause[cause] = append(byCause[cause], t)
	}

	found := make([]Finding, 0, len(byCause))
	for _, cause := range sortedKeys(byCause) {
		same := byCause[cause]
		first := same[0]
		what := procedure.FullStop(first.Subject)
		if len(same) > 1 {
			what = fmt.Sprintf("%d 件子办件未办成，其中一件：%s", len(same), what)
		}

		f := Finding{
			Cause:       cause,
			Since:       first.OpenedAt,
			Responsible: describeHolder(first.Holder),
			Unit:        first.Holder.Unit,
			Sentence: emphasisedSentence(wording.ToneRed, what+"待 ", describeHolder(first.Holder),
				" 重新发起或终止本办件。"),
			Facts: map[string]string{"task": first.ID},
		}

		f.Cases = slicex.Map(same, func(t record.Task) Affected {
			return Affected{Number: t.Case, Title: t.CaseTitle, Task: t.ID}
		})
		found = append(found, f)
	}

	return found, unread
}
