package store

import (
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// This file finds the events that alter a case after the fact. A moved deadline is recognised by its effect on clocks
// and tasks, so the action that has moved it does not matter.

// alterationRow says that an event has altered a case. With an empty How it only says that the event has been examined.
type alterationRow struct {
	CaseNumber string `gorm:"primaryKey"`
	Seq        int64  `gorm:"primaryKey;autoIncrement:false"`
	How        string `gorm:"primaryKey"`
	Day        int64
}

func (alterationRow) TableName() string { return alterationsTable }

// eventsToExamine is the condition of the index events_to_examine, word for word. Each of these events must
// get a row, or else its case is examined again at every start.
const eventsToExamine = `type IN ('case.corrected', 'case.migrated', 'clock.redated', 'clock.paused', 'clock.resumed')
	OR type = 'task.answered' AND data LIKE '%"happened":{%' OR type = 'stage.left' AND data LIKE '%"answer":""%'`

// examine collects the alterations that e makes. It must be called before e is folded.
func (f *fold) examine(e procedure.Event) error {
	switch e.Type {
	case procedure.CaseCorrected:
		f.noteAlteration(e, record.AlteredByCorrection)
	case procedure.OpinionCorrected:
		return withPayload(examineCorrectedDay)(f, e)
	case procedure.TaskAnswered:
		return withPayload(examineAnswer)(f, e)
	case procedure.StageLeft:
		return withPayload(examineRoundEnd)(f, e)
	case procedure.CaseMigrated, procedure.ClockPaused:
		f.noteAlteration(e, "")
	case procedure.ClockRedated, procedure.ClockResumed:
		f.noteAlteration(e, "")
		fallthrough
	case procedure.ClockStarted:
		return withPayload(examineClock)(f, e)
	}
	return nil
}

func (f *fold) noteAlteration(e procedure.Event, how record.Alteration) {
	f.alterations = append(f.alterations, alterationRow{CaseNumber: f.number, Seq: e.Seq, How: string(how), Day: dayNumberOf(e.At)})
}

// examineCorrectedDay notes a late answer that counts as timely after the correction of its earlier day.
func examineCorrectedDay(f *fold, e procedure.Event, p procedure.CorrectedOpinion) error {
	t, err := f.tasks.get(p.Task)
	if t != nil && t.value.Late && p.Day != nil && !p.Day.Late {
		f.noteAlteration(e, record.AlteredDeadline)
	}
	return err
}

// examineAnswer notes an earlier day, and an overdue task that counts as timely because of that day or of a pause after its deadline.
func examineAnswer(f *fold, e procedure.Event, p procedure.Answered) error {
	if p.Happened != nil {
		f.noteAlteration(e, record.AlteredByEarlierDay)
	}
	t, err := f.tasks.get(p.Task)
	if t == nil || p.Late {
		return err
	}
	isTimelyByEarlierDay := p.Happened != nil && t.value.isOverdueAt(e.At)
	isTimelyByPause := t.value.Paused && t.value.Worst == red
	if isTimelyByEarlierDay || isTimelyByPause {
		f.noteAlteration(e, record.AlteredDeadline)
	}
	return err
}

func (t taskDoc) isOverdueAt(at time.Time) bool { return t.Due != nil && !t.Due.After(at) }

// examineClock notes a clock that had run out and gets a later end. A clock that has stopped and starts again is a new period, unless
// it counts from before its stop.
func examineClock(f *fold, e procedure.Event, p procedure.Clocked) error {
	known, err := f.deadlines.get(p.Clock)
	if known == nil {
		return err
	}
	was, until := known.value.Deadline, e.At
	if stopped := known.value.Stopped; stopped != nil {
		if !p.Deadline.Anchor.Before(*stopped) {
			return nil
		}
		until = *stopped
	}
	if hadRunOut(was, until) && (p.Deadline.Open || p.Deadline.Due.After(was.Due)) {
		f.noteAlteration(e, record.AlteredDeadline)
	}
	return nil
}

// hadRunOut reports whether a deadline had passed at a moment. One that was paused in time has not.
func hadRunOut(d calendar.Deadline, at time.Time) bool {
	isHeld := func(p calendar.Pause) bool { return p.To == nil && p.From.Before(d.Due) }
	return !d.Due.IsZero() && !d.Due.After(at) && !slices.ContainsFunc(d.Pauses, isHeld)
}

// examineRoundEnd notes a round that is called off while one of its tasks is overdue, because that task never counts as late.
func examineRoundEnd(f *fold, e procedure.Event, p procedure.Left) error {
	if p.Answer != procedure.NoAnswer {
		return nil
	}
	f.noteAlteration(e, "")
	if p.Stage == procedure.ConfirmationStage { // it is no step of the procedure
		return nil
	}
	tasks, err := f.tasks.currentItems()
	for _, it := range tasks {
		t := it.value
		if t.Stage == p.Stage && t.Round == p.Round && t.ClosedFor() == procedure.DropUnneeded && t.isOverdueAt(*t.ClosedAt) {
			f.noteAlteration(e, record.AlteredDeadline)
			break
		}
	}
	return err
}
