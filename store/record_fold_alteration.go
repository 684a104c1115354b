package store

import (
	"bytes"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// Which events alter a case after the fact. A moved deadline is recognised by its effect, whoever has moved it and by whatever action.

// alterationRow says that an event has altered a case. With an empty How it only says that the event has been examined.
type alterationRow struct {
	CaseNumber string `gorm:"primaryKey"`
	Seq        int64  `gorm:"primaryKey;autoIncrement:false"`
	How        string `gorm:"primaryKey"`
	Day        int64
}

func (alterationRow) TableName() string { return alterationsTable }

// eventsToExamine is the condition of the index events_to_examine, word for word. isToExamine says the same.
const eventsToExamine = `type IN ('case.corrected', 'case.migrated', 'clock.redated', 'clock.paused', 'clock.resumed')
	OR type = 'task.answered' AND data LIKE '%"happened":{%' OR type = 'stage.left' AND data LIKE '%"answer":""%'`

func isToExamine(e procedure.Event) bool {
	switch e.Type {
	case procedure.TaskAnswered:
		return bytes.Contains(e.Data, []byte(`"happened":{`))
	case procedure.StageLeft:
		return bytes.Contains(e.Data, []byte(`"answer":""`))
	}
	return slices.Contains([]procedure.EventType{
		procedure.CaseCorrected, procedure.CaseMigrated, procedure.ClockRedated, procedure.ClockPaused, procedure.ClockResumed,
	}, e.Type)
}

// examiners find the alterations that an event makes. They see the projections as they were before it. The map is never changed.
var examiners = map[procedure.EventType]handler{
	procedure.CaseCorrected:    withPayload(examineCorrection),
	procedure.OpinionCorrected: withPayload(examineCorrectedDay),
	procedure.TaskAnswered:     withPayload(examineAnswer),
	procedure.ClockStarted:     withPayload(examineClock),
	procedure.ClockRedated:     withPayload(examineClock),
	procedure.ClockResumed:     withPayload(examineClock),
	procedure.StageLeft:        withPayload(examineRoundEnd),
}

// examine collects the alterations that e makes. It must be called before e is folded.
func (f *fold) examine(e procedure.Event) error {
	if isToExamine(e) {
		f.noteAlteration(e, "")
	}
	if examiner := examiners[e.Type]; examiner != nil {
		return examiner(f, e)
	}
	return nil
}

func (f *fold) noteAlteration(e procedure.Event, how record.Alteration) {
	f.alterations = append(f.alterations, alterationRow{CaseNumber: f.number, Seq: e.Seq, How: string(how), Day: dayNumberOf(e.At)})
}

func examineCorrection(f *fold, e procedure.Event, _ procedure.Corrected) error {
	f.noteAlteration(e, record.AlteredByCorrection)
	return nil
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
	t, err := f.tasks.get(p.Task)
	if t == nil {
		return err
	}
	if p.Happened != nil {
		f.noteAlteration(e, record.AlteredByEarlierDay)
	}
	if !p.Late && (p.Happened != nil && t.value.isOverdueAt(e.At) || t.value.Paused && t.value.Worst == red) {
		f.noteAlteration(e, record.AlteredDeadline)
	}
	return nil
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
