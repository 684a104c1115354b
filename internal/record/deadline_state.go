package record

import (
	"slices"
	"time"

	"gongzhi/internal/procedure"
)

// StateName returns in Chinese whether a deadline is running, overdue, paused, met or missed. waits and tasks are
// those of its case. Some deadlines are neither met nor missed: a period that only has to pass, such as the display
// of a notice, that of a task which was dropped when its case ended, and one whose tasks were all closed unanswered.
func (d Deadline) StateName(waits []Wait, tasks []Task, now time.Time) string {
	switch {
	case d.HasMissedPeriod() && d.State == "stopped":
		return "到期后结束"
	case d.HasMissedPeriod():
		return "已超期"
	case d.State == "paused":
		return "已暂停"
	case d.State != "stopped" && !d.Deadline.Due.IsZero() && !now.Before(d.Deadline.Due):
		return "已超期"
	case d.State != "stopped":
		return "计时中"
	case d.Stopped == nil || d.Deadline.Due.IsZero():
		return "已结束"
	}

	awaited := slices.ContainsFunc(waits, d.IsAwaitedBy)
	dropped := slices.ContainsFunc(tasks, func(t Task) bool {
		return t.Clock == d.Clock && t.ClosedFor() == procedure.DropCaseEnded
	})
	has := func(state TaskState) bool {
		return slices.ContainsFunc(tasks, func(t Task) bool { return t.Clock == d.Clock && t.State == state })
	}

	early := d.Stopped.Before(d.Deadline.Due) || d.isMetOnEarlierDay(tasks)
	switch {
	case early && (awaited || dropped || (has(TaskClosed) && !has(TaskDone))):
		return "中途停止"
	case early && d.isMetByBackfill(tasks):
		return "事后补录"
	case early:
		return "按期结束"
	case awaited:
		return "已届满"
	}

	return "到期后结束"
}

// isMetOnEarlierDay reports whether the last task on the deadline's clock was done in time, on a day before its
// answer was typed.
func (d Deadline) isMetOnEarlierDay(tasks []Task) bool {
	for _, t := range slices.Backward(tasks) {
		if t.Clock == d.Clock && t.State == TaskDone {
			return !t.HappenedOn.IsZero() && !t.HappenedOn.End().After(d.Deadline.Due)
		}
	}
	return slices.ContainsFunc(tasks, d.IsMetByEarlierDayOf)
}

// isMetByBackfill reports whether the deadline had passed when it was stopped by an answer that is backfilled.
func (d Deadline) isMetByBackfill(tasks []Task) bool {
	return !d.Stopped.Before(d.Deadline.Due) && slices.ContainsFunc(tasks, func(t Task) bool {
		return t.Backfilled && (t.Clock == d.Clock || d.IsMetByEarlierDayOf(t))
	})
}

// IsMetByEarlierDayOf reports whether the answer to t has stopped this period of the whole case, and
// names a day within it.
func (d Deadline) IsMetByEarlierDayOf(t Task) bool {
	if d.IsOfOneRound() || d.Stopped == nil || t.ClosedAt == nil || t.HappenedOn.IsZero() {
		return false
	}
	return d.Stopped.Sub(*t.ClosedAt).Abs() < time.Hour && !t.HappenedOn.End().After(d.Deadline.Due)
}

// IsAwaitedBy reports whether w waits only for the deadline's period to pass, and not for people, such as voters,
// to act within it.
func (d Deadline) IsAwaitedBy(w Wait) bool {
	if w.What == "" {
		return isLegacyWaitFor(w, d)
	}
	return w.AwaitedParty == procedure.Time && w.What == d.Clock
}
