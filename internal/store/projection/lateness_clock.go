package projection

import (
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
)

// This file works out whether a clock, which is a running deadline of a case, was missed. lateness.go
// explains the rule.

// judgeClock applies an event of a clock with the handler h. It marks the clock as missed if it had run out and is now
// paused, moved or stopped.
func (f *Fold) judgeClock(e procedure.Event, h handler) error {
	it, err := f.deadlines.Get(procedure.PayloadOf[struct{ Clock string }](e).Clock)
	if err != nil {
		return err
	}
	if it == nil {
		return h(f, e)
	}

	was := it.Value
	if err := h(f, e); err != nil {
		return err
	}
	d := &it.Value
	d.Missed = was.Missed // also if it has started anew
	if err := f.judgeOwnPeriod(e, was, *d); err != nil {
		return err
	}
	if !hadRunOut(was, d.Deadline, e.At) {
		return nil
	}

	isPaused := e.Type == procedure.ClockPaused
	if isPaused && isPausedBefore(d.Deadline, was.Deadline.Due) {
		return f.markBackfilledPause(e, d.Clock)
	}

	isMoved := isPaused || d.Deadline.Open || d.Deadline.Due.After(was.Deadline.Due)
	if isMoved && !f.isAnnouncedExtension(e, was) {
		f.NoteAlteration(e, record.AlteredDeadline)
	}

	if isOwed, err := f.isOwed(was); !isOwed || err != nil {
		return err
	}

	switch {
	case f.isExcused(was.Deadline.Due) && !isPaused:
		if isMoved {
			return f.excuseClock(d.Clock, was.Deadline.Due)
		}
	case isMoved:
		f.missClock(d, was)
	case d.Stopped != nil && !d.IsOfOneRound():
		isMet, err := f.isMetByAnswer(*d)
		if !isMet {
			f.missClock(d, was)
		}
		return err
	}

	return nil
}

// isAnnouncedExtension reports whether e is the workflow's own extension of a period that only has to pass, such as a
// voting period with too few ballots. That follows a published rule, so no person has altered anything.
func (f *Fold) isAnnouncedExtension(e procedure.Event, d record.Deadline) bool {
	return e.Type == procedure.ClockRedated && e.Actor == procedure.SystemEngine && d.OnlyRunsOut(f.Doc.Kind)
}

// hadRunOut reports whether the period of the clock was had passed when it got the deadline next. One that was paused
// in time has not. A clock that has stopped and starts again is a new period, unless it counts from before its stop.
func hadRunOut(was record.Deadline, next calendar.Deadline, at time.Time) bool {
	if was.Stopped != nil {
		if !next.Anchor.Before(*was.Stopped) {
			return false
		}
		at = *was.Stopped
	}
	d := was.Deadline
	return !d.Due.IsZero() && !d.Due.After(at) && !isPausedBefore(d, d.Due)
}

// isPausedBefore reports whether d has an open pause that began before the moment due.
func isPausedBefore(d calendar.Deadline, due time.Time) bool {
	return slices.ContainsFunc(d.Pauses, func(p calendar.Pause) bool { return p.To == nil && p.From.Before(due) })
}

// markBackfilledPause lists the pause e, which was entered after its clock's deadline and begins before it. The tasks
// that only this day keeps timely count as backfilled (事后补录).
func (f *Fold) markBackfilledPause(e procedure.Event, clock string) error {
	f.NoteAlteration(e, record.AlteredByBackfill)

	tasks, err := f.Tasks.currentItems()
	for _, it := range tasks {
		t := &it.Value
		if t.Clock != clock || !t.Unfinished() || t.Missed != nil {
			continue
		}

		isOverdue := t.Due != nil && !t.Due.After(e.At)
		if isOverdue || (t.Overdue != nil && t.Overdue.Counts) {
			it.markDirty().Backfilled = true
			t.Worst = ""
		}
	}
	return err
}

// isOwed reports whether the clock d is still running and is a deadline that somebody must meet. The period of a
// display is not, because the case only waits for it to pass.
func (f *Fold) isOwed(d record.Deadline) (bool, error) {
	if d.Stopped != nil || d.OnlyRunsOut(f.Doc.Kind) {
		return false, nil
	}
	if d.IsOfOneRound() {
		return true, nil
	}
	waits, err := f.waits.AllItems()
	for _, it := range waits {
		if d.IsAwaitedBy(it.Value) {
			return false, nil
		}
	}
	return true, err
}

// isMetByAnswer reports whether a task that ends the clock d counts as timely although its answer was recorded
// after the deadline.
func (f *Fold) isMetByAnswer(d record.Deadline) (bool, error) {
	tasks, err := f.Tasks.currentItems()
	for _, it := range tasks {
		t := &it.Value
		wasNeverHeldLate := t.Clock == d.Clock && t.hasArrivedOverdue() && t.Missed == nil
		if (t.IsDayKnownAbove || wasNeverHeldLate) && d.IsMetByEarlierDayOf(t.Task) {
			return true, nil
		}
		isTimely := t.State == record.TaskDone && !t.Late && t.Overdue == nil
		if t.Clock == d.Clock && isTimely && !t.ClosedAt.Before(d.Deadline.Due) {
			return true, nil
		}
	}
	return false, err
}

// missClock marks d as having missed the deadline that it had before the event (was). The clock of a single round does
// not add to the case's count of missed deadlines, because its tasks do.
func (f *Fold) missClock(d *record.Deadline, was record.Deadline) {
	if d.Missed == nil && !d.IsOfOneRound() {
		f.countMissed(1)
	}
	if !was.HasMissedPeriod() {
		d.Missed = &record.Missed{Due: db.Clean(was.Deadline.Due), Day: was.Deadline.Day.String()}
	}
}

// excuseStoppedPeriods clears the missed mark of the clocks that the task t has stopped, if t's corrected day is within
// their deadlines.
func (f *Fold) excuseStoppedPeriods(t record.Task) error {
	clocks, err := f.deadlines.AllItems()
	if err != nil {
		return err
	}
	for _, it := range clocks {
		if d := it.Value; d.IsMetByEarlierDayOf(t) {
			if err := f.excuseClock(d.Clock, d.Deadline.Due); err != nil {
				return err
			}
		}
	}
	return nil
}

// excuseClock clears a clock's missed mark if it refers to the deadline due. A mark for another deadline stays.
func (f *Fold) excuseClock(clock string, due time.Time) error {
	it, err := f.deadlines.Get(clock)
	if it == nil || it.Value.Missed == nil || !it.Value.Missed.Due.Equal(db.Clean(due)) {
		return err
	}
	it.markDirty().Missed = nil
	if !it.Value.IsOfOneRound() {
		f.countMissed(-1)
	}
	return nil
}
