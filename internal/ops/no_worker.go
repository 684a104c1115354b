package ops

import (
	"context"
	"fmt"
	"time"

	"gongzhi/internal/procedure/wording"
	"gongzhi/internal/record"
)

// Deserted detects task queues that no worker polls, or whose backlog is too old.
type Deserted struct {
	Queues func(ctx context.Context) ([]record.Queue, error)
	Engine func() time.Time // engine time
}

// Kind returns NoWorker.
func (Deserted) Kind() Kind { return NoWorker }

// Detect returns a finding for each queue that no worker has polled recently, or whose backlog is too old.
func (d Deserted) Detect(ctx context.Context, now time.Time) ([]Finding, error) {
	queues, err := d.Queues(ctx)
	if err != nil {
		return nil, err
	}

	var found []Finding
	for _, q := range queues {
		if PolledRecently(q.Seen, d.Engine()) && !HasStaleBacklog(q.Backlog, q.Oldest) {
			continue
		}
		// The command doctor prints this text and scripts read it, so its words stay.
		text := fmt.Sprintf("没有程序在处理「%s」队列，目前没有积压。", q.Title)
		if q.Backlog > 0 {
			text = fmt.Sprintf("没有程序在处理「%s」队列，积压 %d 件，最早的已等 %s。",
				q.Title, q.Backlog, FormatDuration(q.Oldest))
		}
		text += DescribeIdleVersions(q.Versions, d.Engine())
		since := now.Add(-max(q.Oldest, TakenWithin))
		found = append(found, Finding{
			Cause:       q.Name,
			Since:       since,
			Responsible: technicians,
			Facts:       map[string]string{"queue": q.Name},
			Sentence:    plainSentence(text, wording.ToneRed),
		})
	}

	return found, nil
}
