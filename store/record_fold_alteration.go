package store

import (
	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// This file finds the events that alter a case after the fact. Moved deadlines are found by foldWithLateness.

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
	case procedure.TaskAnswered:
		return withPayload(examineAnswer)(f, e)
	case procedure.StageLeft:
		return withPayload(examineRoundEnd)(f, e)
	case procedure.CaseMigrated, procedure.ClockPaused, procedure.ClockRedated, procedure.ClockResumed:
		f.noteAlteration(e, "")
	}
	return nil
}

func (f *fold) noteAlteration(e procedure.Event, how record.Alteration) {
	f.alterations = append(f.alterations, alterationRow{CaseNumber: f.number, Seq: e.Seq, How: string(how), Day: dayNumberOf(e.At)})
}

// examineAnswer notes an earlier day.
func examineAnswer(f *fold, e procedure.Event, p procedure.Answered) error {
	if p.Happened != nil {
		f.noteAlteration(e, record.AlteredByEarlierDay)
	}
	return nil
}

// examineRoundEnd marks the end of a round without an answer as examined.
func examineRoundEnd(f *fold, e procedure.Event, p procedure.Left) error {
	if p.Answer == procedure.NoAnswer {
		f.noteAlteration(e, "")
	}
	return nil
}
