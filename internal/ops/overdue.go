package ops

import (
	"cmp"
	"context"
	"fmt"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/wording"
)

// Calendars returns a version of the working-day calendar. The empty version means the current one.
type Calendars interface {
	Calendar(ctx context.Context, version string) (*calendar.Calendar, error)
}

// AwaitedItems reads what open cases wait for.
type AwaitedItems interface {
	Calendars
	// OverdueAt returns the items whose deadline has passed at a moment.
	OverdueAt(ctx context.Context, by time.Time) ([]awaited.Item, error)
	// PastExpectedAt returns the items without a deadline whose expected day has passed at a moment.
	PastExpectedAt(ctx context.Context, by time.Time) ([]awaited.Item, error)
}

// Stages finds a stage of a procedure by its stable name.
type Stages func(kind procedure.Kind, name string) (procedure.Stage, bool)

// OverdueDetector finds overdue tasks (超期未办). It compares the dates instead of reading a task's overdue flag (its
// red card), because that flag is not set while no worker runs. It must run after the detectors of failures and
// vacancies.
type OverdueDetector struct {
	Items  AwaitedItems
	Stages Stages
}

// Kind returns Overdue.
func (OverdueDetector) Kind() Kind { return Overdue }

// Detect returns a finding for each awaited item past its deadline. It skips items with an obstacle, unless that is a
// suspension which leaves them overdue.
func (d OverdueDetector) Detect(ctx context.Context, now time.Time) ([]Finding, error) {
	cal, err := d.Items.Calendar(ctx, "")
	if err != nil {
		return nil, err
	}

	items, unread := d.Items.OverdueAt(ctx, now)
	if err := each.IgnoreBadItems(unread); err != nil {
		return nil, err
	}

	late := newWorkdayCounter(cal, now)
	found := make([]Finding, 0, len(items))
	for _, item := range items {
		stage, _ := d.Stages(item.Kind, item.Stage)
		basis := cmp.Or(item.Basis, stage.Basis)
		if item.Obstacle != "" && !staysOverdue(item, basis) {
			continue
		}

		by := "超期"
		overdue := calendar.Period{N: late(item.Day), Unit: calendar.Workday}
		if stage.Unit() != calendar.Workday {
			overdue = calendar.Period{N: item.Day.DaysUntil(calendar.DateOf(now)), Unit: calendar.Day}
		}
		if overdue.N > 0 {
			by = "超期 " + overdue.String()
		}

		f := newItemFinding(item)
		f.Basis = basis
		if item.Obstacle == awaited.Suspended { // its holder cannot act, and so is not named
			f.Sentence = emphasisedSentence(wording.ToneYellow, "办件", "已挂起",
				fmt.Sprintf("，解除前无法办理。「%s」的期限为%s。", item.Title, item.Day.Seen(now)))
			found = append(found, f)
			continue
		}

		f.noteHolder(item.Holder)
		f.Sentence = emphasisedSentence(
			wording.ToneRed,
			"",
			f.Responsible,
			fmt.Sprintf("%s未办「%s」，应于%s前完成，%s。",
				by, item.Title, item.Day.Seen(now), describeLastRead(item, now)),
		)

		if item.Reason == awaited.Task && !item.Since.Before(item.Day.End()) {
			f.Sentence = describeEarlierDelay("「"+item.Title+"」"+by, f.Responsible, item.Day, item.Since, now)
		}
		found = append(found, f)
	}

	return found, unread
}

// staysOverdue reports whether an item is suspended, and will still be past its deadline afterwards. That is so if it
// was late before, or if the law sets its period.
func staysOverdue(item awaited.Item, basis procedure.Basis) bool {
	keepsDeadline := item.RedCard || !basis.IsDefault()
	return item.Obstacle == awaited.Suspended && !item.EndsBySilence && keepsDeadline
}

// describeEarlierDelay returns the sentence for work that reached its holder only after its last day, at
// the moment since.
func describeEarlierDelay(delay, holder string, day calendar.Date, since, now time.Time) wording.Sentence {
	before := fmt.Sprintf("%s，应于%s前完成，%s流转至", delay, day.Seen(now), calendar.DateOf(since).Seen(now))
	return emphasisedSentence(wording.ToneRed, before, holder, "时已超期。")
}

// factRow is the key of Finding.Facts that names a task's case and stage.
const factRow = "row"

// newItemFinding returns the finding for an awaited item, dated at its due time. The caller adds the sentence.
func newItemFinding(item awaited.Item) Finding {
	return Finding{
		Cause:       item.Cause,
		Since:       item.Due,
		Responsible: describeHolder(item.Holder),
		Unit:        item.Holder.Unit,
		Basis:       item.Basis,
		Facts: map[string]string{
			"task":  item.Task,
			"stage": item.Stage,
			"title": item.Title,
			factRow: item.Case + "/" + item.Stage,
		},
		Cases: []Affected{{Number: item.Case, Title: item.CaseTitle, Task: item.Task}},
	}
}

// describeLastRead returns a clause that says when an item was last opened, or that it never was.
func describeLastRead(item awaited.Item, now time.Time) string {
	if item.ReadAt == nil {
		return "尚未查看"
	}
	return "最近一次查看：" + formatDayAndTime(*item.ReadAt, now)
}

// newWorkdayCounter returns a function that counts the working days since a day. It caches, because many
// tasks share a day.
func newWorkdayCounter(cal *calendar.Calendar, now time.Time) func(calendar.Date) int {
	today, known := calendar.DateOf(now), map[calendar.Date]int{}
	return func(day calendar.Date) int {
		n, ok := known[day]
		if !ok {
			n = cal.WorkdaysBetween(day, today)
			known[day] = n
		}
		return n
	}
}

// describeHolder returns a holder as Finding.Responsible shows it: a person, or a unit with its post.
func describeHolder(h procedure.Holder) string {
	if h.User != "" || h.Role == "" {
		return h.Title()
	}
	return h.UnitName + "（" + cmp.Or(strings.TrimPrefix(h.PostTitle(), h.UnitName), h.PostTitle()) + "）"
}

// emphasisedSentence returns a sentence with one strong phrase between two plain ones.
func emphasisedSentence(tone wording.Tone, before, strong, after string) wording.Sentence {
	s := wording.Sentence{Text: before + strong + after, Tone: tone}
	for _, p := range []wording.Phrase{{Text: before}, {Text: strong, Strong: true}, {Text: after}} {
		if p.Text != "" {
			s.Parts = append(s.Parts, p)
		}
	}
	return s
}
