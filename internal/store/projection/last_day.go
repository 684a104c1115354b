package projection

import (
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// foldTaskDeadline gives a task its new deadline. The clock does that when a task which reached its holder on the last
// day is still open at the end of that day. The holder is not late then, but the deadline has been missed, and whoever
// handed the task on that day is late. The same holds for a deadline that has passed during a suspension.
func foldTaskDeadline(f *Fold, e procedure.Event, p procedure.Redated) error {
	t, err := f.editTask(e, p.Task)
	if err != nil {
		return err
	}

	hasLastDayEnded := e.Actor == procedure.SystemClock && p.Overdue != nil && t.Due != nil
	hasPassedSuspended := t.Suspended != nil && p.Overdue != nil && p.Overdue.Suspended && t.Due != nil
	if (hasLastDayEnded || hasPassedSuspended) && t.Stage != procedure.ConfirmationStage {
		f.missLastDay(t, *p.Overdue)
	}
	return foldTaskRedated(f, e, p)
}

// missLastDay notes that t has missed its deadline. A period of one round that is only a default leaves no mark, unless
// somebody is late or the procedure counts it.
func (f *Fold) missLastDay(t *TaskDoc, o procedure.Overdue) {
	if !o.Counts && o.HandedOnBy == nil && (record.Deadline{Clock: t.Clock}).IsOfOneRound() {
		return
	}

	missed := record.Missed{Due: *t.Due, Day: t.Day}
	if by := o.HandedOnBy; by != nil {
		missed.By = by.Title()
		if !slices.ContainsFunc(t.LateHolders, by.IsSame) {
			t.LateHolders = append(slices.Clip(t.LateHolders), *by)
		}
	}

	if t.Missed == nil {
		t.Missed, t.HandedOnBy = &missed, o.HandedOnBy
		f.countMissed(1)
	}
}

// excuseHandover takes the delay of whoever handed t on out of the reports, since the work was done on his last day.
func (f *Fold) excuseHandover(t *TaskDoc) {
	if t.HandedOnBy == nil {
		return
	}

	withoutEnd := TaskDoc{Task: record.Task{
		ID:       t.ID + "/" + t.HandedOnBy.Unit,
		Stage:    t.Stage,
		Holder:   *t.HandedOnBy,
		OpenedAt: t.OpenedAt,
	}}
	f.putTaskSpell(&withoutEnd)
	t.HandedOnBy = nil
}
