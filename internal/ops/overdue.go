package ops

import (
	"cmp"
	"context"
	"fmt"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// Calendars returns a version of the working-day calendar. The empty version means the current one.
type Calendars interface {
	Calendar(ctx context.Context, version string) (*calendar.Calendar, error)
}

// LateTasks reads what OverdueDetector needs.
type LateTasks interface {
	Calendars
	// LateTasks returns the open tasks whose deadline has passed, except those that wait for an added signer or a
	// helper, and those whose delay another incident explains: a technical failure of the case, or a vacancy that was
	// found before the task was found late.
	LateTasks(ctx context.Context, now time.Time) ([]record.Task, error)
}

// Stages finds a stage of a procedure by its stable name.
type Stages func(kind procedure.Kind, name string) (procedure.Stage, bool)

// OverdueDetector finds overdue tasks (超期未办). It uses the dates, not the card, because no card is recorded while
// no worker runs. It must run after the detectors of failures and vacancies.
type OverdueDetector struct {
	Tasks  LateTasks
	Stages Stages
}

// Kind implements Detector.
func (OverdueDetector) Kind() Kind { return Overdue }

// Detect implements Detector.
func (d OverdueDetector) Detect(ctx context.Context, now time.Time) ([]Finding, error) {
	cal, err := d.Tasks.Calendar(ctx, "")
	if err != nil {
		return nil, err
	}
	tasks, err := d.Tasks.LateTasks(ctx, now)
	if err != nil {
		return nil, err
	}
	late := workdays(cal, now)
	found := make([]Finding, 0, len(tasks))
	for _, t := range tasks {
		if t.Due == nil {
			return nil, fmt.Errorf("the task %s is late and has no deadline", t.ID)
		}
		if t.Holder.Role == procedure.Service { // the post that follows it up is late too, and can be urged
			continue
		}
		stage, _ := d.Stages(t.Kind, t.Stage)
		court := courtOf(t.Holder)
		looked := "还没有查看过"
		if t.ReadAt != nil {
			looked = "最近一次查看：" + clockOf(*t.ReadAt, now)
		}
		by := "超期"
		overdue := calendar.Period{N: late(lastDay(*t.Due)), Unit: calendar.Workday}
		if stage.Unit() != calendar.Workday {
			overdue = calendar.Period{N: lastDay(*t.Due).DaysUntil(calendar.DateOf(now)), Unit: calendar.Day}
		}
		if overdue.N > 0 {
			by = "超期 " + overdue.String()
		}
		found = append(found, Finding{
			Cause: t.ID, Since: *t.Due, Court: court, Unit: t.Holder.Unit, Basis: cmp.Or(t.Basis, stage.Basis),
			Sentence: say(procedure.ToneRed, "", court, fmt.Sprintf("%s未办「%s」（应于%s前），%s。", by, t.Title, lastDay(*t.Due).Seen(now), looked)),
			Facts:    map[string]string{"task": t.ID, "stage": t.Stage}, Cases: []Affected{{Number: t.Case, Title: t.CaseTitle, Task: t.ID}},
		})
	}
	return found, nil
}

// workdays counts the working days since a day, remembering them: many tasks are late since the same day.
func workdays(cal *calendar.Calendar, now time.Time) func(calendar.Date) int {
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

// lastDay is the last day that counts before a moment: 24:00 is 00:00 of the next.
func lastDay(due time.Time) calendar.Date { return calendar.DateOf(due.Add(-time.Nanosecond)) }

// courtOf names a post with its unit, or a person.
func courtOf(h procedure.Holder) string {
	if h.User != "" || h.Role == "" {
		return h.Title()
	}
	return h.UnitName + "（" + cmp.Or(strings.TrimPrefix(h.PostTitle(), h.UnitName), h.PostTitle()) + "）"
}

// say makes a sentence with one strong phrase between two plain ones.
func say(tone procedure.Tone, before, strong, after string) procedure.Sentence {
	s := procedure.Sentence{Text: before + strong + after, Tone: tone}
	for _, p := range []procedure.Phrase{{Text: before}, {Text: strong, Strong: true}, {Text: after}} {
		if p.Text != "" {
			s.Parts = append(s.Parts, p)
		}
	}
	return s
}
