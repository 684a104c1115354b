package ops

import (
	"context"
	"fmt"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/wording"
)

// SilentDetector finds work that has no deadline but has taken longer than expected (长期未办). That covers tasks,
// waits for an outside body, paused deadlines, suspended cases, and people who repeatedly let a task expire
// unanswered. It must run after the detectors of failures and vacancies.
type SilentDetector struct {
	Items AwaitedItems
}

// Kind returns Silent.
func (SilentDetector) Kind() Kind { return Silent }

// Detect returns a finding for each awaited item that is past its expected day and has no obstacle.
func (d SilentDetector) Detect(ctx context.Context, now time.Time) ([]Finding, error) {
	cal, err := d.Items.Calendar(ctx, "")
	if err != nil {
		return nil, err
	}

	items, unread := d.Items.PastExpectedAt(ctx, now)
	if err := each.IgnoreBadItems(unread); err != nil {
		return nil, err
	}

	since := newWorkdayCounter(cal, now)
	var found []Finding
	for _, item := range items {
		if item.Obstacle == "" {
			found = append(found, newSilenceFinding(item, since(calendar.DateOf(item.Since)), now))
		}
	}

	return found, unread
}

// newSilenceFinding returns the finding for an item that is past its expected day. days counts the working
// days since it began.
func newSilenceFinding(item awaited.Item, days int, now time.Time) Finding {
	f := newItemFinding(item)
	f.Since = item.Since
	lasted := fmt.Sprintf("已 %d 个工作日", days)
	before, after := "待 ", ""
	switch item.Reason {
	case awaited.Task:
		after = fmt.Sprintf(" 办理「%s」%s（原预计%s前），%s。",
			item.Title, lasted, item.Day.Seen(now), describeLastRead(item, now))
	case awaited.Lapses:
		before = ""
		after = fmt.Sprintf("的「%s」已连续 %d 次%s，本次仍未办理。", item.Title, item.Lapsed, procedure.WhySilent)
	case awaited.Wait:
		f.Responsible = item.Party
		f.Facts = map[string]string{"wait": item.Stage}
		after = fmt.Sprintf(" 回复「%s」%s。", item.Title, lasted)
	case awaited.Pause:
		f.Facts = map[string]string{"clock": item.Stage, "ground": item.Ground}
		before = fmt.Sprintf("「%s」因%s暂停计时%s，待 ", item.Title, procedure.GroundTitle(item.Ground), lasted)
		after = " 跟进。"
	case awaited.Suspension:
		f.Facts = nil
		before = "办件挂起" + lasted + "，待 "
		after = " 解除挂起。"
	}
	if item.Reason != awaited.Wait { // an outside party has no post here
		f.noteHolder(item.Holder)
	}

	f.Sentence = emphasisedSentence(wording.ToneYellow, before, f.Responsible, after)
	return f
}
