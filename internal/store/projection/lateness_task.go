package projection

import (
	"slices"
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// This file works out whether a task has missed its deadline, by comparing it before and after each event.
// lateness.go explains the rule.

// taskChange is a task before and after an event.
type taskChange struct {
	*Fold
	event procedure.Event
	was   TaskDoc
	task  *TaskDoc
}

// judgeTask applies an event of a task with the handler h. It records whether the task has missed its deadline, and
// attributes the delay to whoever held the task.
func (f *Fold) judgeTask(e procedure.Event, h handler) error {
	id := procedure.PayloadOf[struct{ Task string }](e).Task
	c := taskChange{Fold: f, event: e}
	if e.Type != procedure.TaskOpened {
		it, err := f.Tasks.Get(id)
		if err != nil {
			return err
		}
		if it != nil {
			c.was = it.Value
		}
	}

	if err := h(f, e); err != nil {
		return err
	}
	it, err := f.Tasks.Get(id)
	if it == nil || it.Value.Stage == procedure.ConfirmationStage { // that is no step of the procedure
		return err
	}

	c.task = &it.Value
	if err := c.judge(); err != nil {
		return err
	}
	c.chargeHolders()
	c.markBackfill()
	return c.judgeOwnTask()
}

func (c taskChange) judge() error {
	switch c.event.Type {
	case procedure.TaskOpened:
		return c.judgeRepetition()
	case procedure.TaskAnswered, procedure.OpinionCorrected:
		return c.judgeAnswer()
	case procedure.TaskClosed:
		return c.judgeDrop()
	case procedure.TaskRedated:
		return c.judgeNewDeadline()
	case procedure.TaskReopened:
		if c.was.Late {
			c.list()
		}
	default: // its holder stops working on it
		wasHolderLate := procedure.PayloadOf[struct{ Late bool }](c.event).Late
		if wasHolderLate || c.wasOverdue() {
			c.miss(wasHolderLate || !c.was.Unmanned)
		}
	}
	return nil
}

// wasOverdue reports whether an answer was owed before the event, and its deadline had passed. A blocked task
// waits for another one.
func (c taskChange) wasOverdue() bool {
	return c.was.State == record.TaskOpen && c.was.Due != nil && !c.was.Due.After(c.event.At)
}

// list adds the event to the case's alterations, which auditors review, as a change of a deadline that had passed.
func (c taskChange) list() { c.NoteAlteration(c.event, record.AlteredDeadline) }

// judgeRepetition records an alteration (see list) if the new task repeats a late one and has more time.
func (c taskChange) judgeRepetition() error {
	t := c.task
	if t.Round < 2 || t.Added != "" || t.Overdue != nil || !c.Doc.WasLate {
		return nil
	}
	tasks, err := c.Tasks.currentItems()
	for _, it := range tasks {
		earlier := &it.Value
		if t.repeats(earlier) && earlier.Missed != nil && givesMoreTime(t.Due, earlier.Missed.Due) {
			c.list()
			break
		}
	}
	return err
}

// repeats reports whether t is the next round of the same work.
func (t *TaskDoc) repeats(earlier *TaskDoc) bool {
	return earlier.Stage == t.Stage &&
		earlier.Round == t.Round-1 &&
		earlier.Set == t.Set &&
		earlier.Subject == t.Subject
}

func givesMoreTime(due *time.Time, than time.Time) bool { return due == nil || due.After(than) }

// judgeAnswer updates the task's lateness after an answer, or after a correction of the answer's day. It takes from the
// event whether the last deadline was met, because only the workflow knows how long the answer has waited for the
// engine.
func (c taskChange) judgeAnswer() error {
	t := c.task
	if t.Late {
		c.miss(true)
		return nil
	}
	if t.hasArrivedOverdue() && t.Overdue.Counts {
		c.judgeStageDeadline()
	}

	due := t.FirstDue()
	if due == nil || t.HappenedOn == c.was.HappenedOn || !(procedure.Happened{Day: t.HappenedOn}).Time().Before(*due) {
		return nil
	}

	// The superior has confirmed such a day or has a copy of it, also if a correction has made the answer timely.
	isKnownAbove := c.Proposed.HasAnswerTo(t.ID) || c.was.Late || c.isBackfill()
	if (isKnownAbove && t.Missed != nil) || c.wasOverdue() {
		c.list()
	}
	if !isKnownAbove {
		return nil
	}

	t.IsDayKnownAbove = true
	if err := c.excuseStoppedPeriods(t.Task); err != nil {
		return err
	}
	return c.excuse(*due)
}

// isBackfill reports whether the event is an answer, or the correction of its day, that is marked as timely only by an
// earlier day (事后补录). The events of earlier releases have no such mark.
func (c taskChange) isBackfill() bool {
	switch c.event.Type {
	case procedure.TaskAnswered:
		return procedure.PayloadOf[struct{ Happened procedure.Happened }](c.event).Happened.Backfilled
	case procedure.OpinionCorrected:
		return procedure.PayloadOf[struct{ Day procedure.CorrectedDay }](c.event).Day.Backfilled
	}
	return false
}

// markBackfill marks and lists a backfilled task. The mark stays if the answer is taken back and given again, since
// the deadline that it has excused stays excused. It goes if the task turns out to be late.
func (c taskChange) markBackfill() {
	t := c.task
	isBackfill := c.isBackfill() && !t.Late
	if isBackfill {
		c.NoteAlteration(c.event, record.AlteredByBackfill)
	}

	t.Backfilled = isBackfill || (t.Backfilled && !t.Late)
	if t.Backfilled != c.was.Backfilled {
		c.putTaskSpell(t)
	}
}

// hasArrivedOverdue reports whether the deadline of the task's stage had passed when the task opened.
func (t *TaskDoc) hasArrivedOverdue() bool {
	return t.Added == "" && t.Overdue != nil && !t.OpenedAt.Before(t.Overdue.Due)
}

// judgeStageDeadline marks the stage's deadline as missed, unless the answer to a task that has arrived overdue names a
// day within it. The holder is not late. A deadline of the whole case is judged with its clock.
func (c taskChange) judgeStageDeadline() {
	t := c.task
	isMet := !t.HappenedOn.IsZero() && !t.HappenedOn.End().After(t.Overdue.Due)
	if isMet && c.event.Type == procedure.OpinionCorrected && c.isBackfill() {
		c.forget()
	}
	if isMet || t.Missed != nil || !(record.Deadline{Clock: t.Clock}).IsOfOneRound() {
		return
	}
	t.Missed = &record.Missed{Due: t.Overdue.Due, Day: t.Overdue.Day}
	c.countMissed(1)
}

// judgeNewDeadline updates the task's lateness after a pause or a later deadline. It ignores a holder's own deadline
// (Overdue), which is only given after a time in which the holder could not act.
func (c taskChange) judgeNewDeadline() error {
	t := c.task
	if c.was.Due == nil || t.Overdue != nil || !givesMoreTime(t.Due, *c.was.Due) {
		return nil
	}
	if s := c.was.Suspended; s != nil && !t.Paused && !c.was.Due.After(s.Since) { // it was late before the suspension
		c.miss(!c.was.Unmanned)
		return nil
	}
	if !t.Paused && c.isExcused(*c.was.Due) {
		return c.excuse(*c.was.Due)
	}
	if !c.wasOverdue() {
		return nil
	}

	clock, err := c.deadlines.Get(t.Clock)
	isPausedInTime := t.Paused && clock != nil && isPausedBefore(clock.Value.Deadline, *c.was.Due)
	if !isPausedInTime || !t.Backfilled {
		c.miss(!c.was.Unmanned)
		c.list()
	}
	return err
}

// judgeDrop updates the lateness of a task that ends without an answer. That end changes no deadline, so it is an
// alteration only where it removes the delay.
func (c taskChange) judgeDrop() error {
	if !c.wasOverdue() && c.task.Missed == nil {
		return nil
	}

	isAnswered, err := c.isAnsweredByColleague()
	if isAnswered {
		c.forget()
	}
	if isAnswered || err != nil || !c.wasOverdue() || !c.wasOwed() {
		return err
	}

	if c.isExcused(*c.was.Due) {
		c.list()
		return c.excuse(*c.was.Due)
	}
	c.miss(true)
	return nil
}

// wasOwed reports whether an overdue task that is dropped leaves a delay that nothing else records.
func (c taskChange) wasOwed() bool {
	switch c.task.ClosedFor() {
	case procedure.DropSilent: // the silence is its record
		return false
	case procedure.DropTakenBack, procedure.DropSeated: // its answer has been judged, or it never had a holder
		return false
	case procedure.DropMoot: // an offer to act has no card, or ends with its deadline
		return c.was.Card == Red && c.event.At.Sub(*c.was.Due) >= oneStep
	}
	return true
}

// isAnsweredByColleague reports whether the first answer decides the task's round (Any), and another holder has given
// it. The lateness of that answer then counts for the whole round.
func (c taskChange) isAnsweredByColleague() (bool, error) {
	t := c.task
	if t.Sign != procedure.Any || t.Added != "" {
		return false, nil
	}
	tasks, err := c.Tasks.currentItems()
	for _, it := range tasks {
		o := &it.Value
		isSameRound := o.Stage == t.Stage && o.Round == t.Round && o.Lane == t.Lane
		if isSameRound && o.State == record.TaskDone && o.Added == "" {
			return true, nil
		}
	}
	return false, err
}

// miss notes that the task has missed the deadline that it had before the event. isHeld is false if
// nobody could answer it.
func (c taskChange) miss(isHeld bool) {
	t, holder := c.task, c.was.Holder
	if t.State == record.TaskDone {
		holder = t.Holder
	}
	if isHeld && !slices.ContainsFunc(t.LateHolders, holder.IsSame) {
		t.LateHolders = append(slices.Clip(t.LateHolders), holder)
	}

	if t.Missed != nil || c.was.Due == nil {
		return
	}
	t.Missed = &record.Missed{Due: *c.was.Due, Day: c.was.Day}
	if isHeld {
		t.Missed.By = holder.Title()
	}

	c.countMissed(1)
}

// excuse clears the missed marks of the task and its clock if they refer to the deadline due. A mark for an earlier
// deadline stays.
func (c taskChange) excuse(due time.Time) error {
	if missed := c.task.Missed; missed != nil && missed.Due.Equal(due) {
		c.forget()
		c.excuseHandover(c.task)
	}
	return c.excuseClock(c.task.Clock, due)
}

// forget clears the task's missed deadline and its late holders.
func (c taskChange) forget() {
	if c.task.Missed != nil {
		c.countMissed(-1)
	}
	c.task.Missed = nil
	c.task.LateHolders = nil
}

// chargeHolders adds each late holder's delay to the reports, as soon as the task has ended or has left that holder
// permanently.
func (c taskChange) chargeHolders() {
	t := c.task
	beginsAfresh := t.Since != nil && t.Since != c.was.Since
	var staying []procedure.Holder
	for _, h := range t.LateHolders {
		holds := h.IsSame(t.Holder) && !beginsAfresh
		getsItBack := t.Unfinished() && t.Owner != nil && h.IsSame(*t.Owner)
		if holds || getsItBack {
			staying = append(staying, h)
		} else {
			c.putLateHolderSpell(c.was, h, c.event)
		}
	}

	t.LateHolders = staying
	switch {
	case !slices.ContainsFunc(staying, t.Holder.IsSame):
	case !t.Unfinished():
		t.Late = true
		c.putTaskSpell(t)
	case t.Paused:
		t.Card = Red
	}
}
