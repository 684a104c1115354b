package store

import (
	"gorm.io/gorm"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
)

// This file finds the events that alter a case after the fact, which auditors can list: corrections, and answers and
// notices that are dated back. Moved deadlines are found by foldWithLateness.

// alterationRow says that an event has altered a case.
type alterationRow struct {
	CaseNumber string `gorm:"primaryKey"`
	Seq        int64  `gorm:"primaryKey;autoIncrement:false"`
	How        string `gorm:"primaryKey"`
	Day        int64
	// isRetracted says that the row with this key is to be deleted.
	isRetracted bool
}

func (alterationRow) TableName() string { return alterationsTable }

// examine collects the alterations that e makes. It must be called before e is folded.
func (f *fold) examine(e procedure.Event) error {
	switch e.Type {
	case procedure.CaseCorrected:
		f.noteAlteration(e, record.AlteredByCorrection)
	case procedure.TaskAnswered:
		return withPayload(examineAnswer)(f, e)
	case procedure.NoticePlaced:
		return f.examinePlacement(e, payloadOf[procedure.Placed](e))
	}
	return nil
}

// examinePlacement records an alteration if a notice is dated back, or if its later day postpones an open task.
func (f *fold) examinePlacement(e procedure.Event, placed procedure.Placed) error {
	if !placed.Day.IsZero() {
		f.noteAlteration(e, record.AlteredByEarlierDay)
	}
	if !placed.Postpones {
		return nil
	}

	tasks, err := f.tasks.currentItems()
	for _, it := range tasks {
		if it.value.State == record.TaskOpen && it.value.Due != nil {
			f.noteAlteration(e, record.AlteredOwnDeadline)
			break
		}
	}
	return err
}

func (f *fold) noteAlteration(e procedure.Event, how record.Alteration) {
	f.alterations = append(f.alterations, alterationRow{
		CaseNumber: f.number,
		Seq:        e.Seq,
		How:        string(how),
		Day:        dayNumberOf(e.At),
	})
}

// retractAlteration takes back what noteAlteration has noted for the event seq.
func (f *fold) retractAlteration(seq int64, how record.Alteration) {
	f.alterations = append(f.alterations, alterationRow{
		CaseNumber:  f.number,
		Seq:         seq,
		How:         string(how),
		isRetracted: true,
	})
}

// examineAnswer records an alteration if an answer is dated back to an earlier day.
func examineAnswer(f *fold, e procedure.Event, p procedure.Answered) error {
	if p.Happened != nil {
		f.noteAlteration(e, record.AlteredByEarlierDay)
	}
	return nil
}

// alterationsMatching returns the table and the WHERE clause of the rows that f selects. They have the
// column case_number.
func alterationsMatching(f record.AlterationFilter) db.Condition {
	if f.How == record.AlteredPayment {
		return db.Where("warned_payments WHERE case_number <> ''").And(daysMatching(f))
	}
	return db.Where("alterations WHERE how = ?", string(f.How)).And(daysMatching(f))
}

// daysMatching returns the condition that the column day is in the period of f.
func daysMatching(f record.AlterationFilter) db.Condition {
	c := db.Where("1 = 1")
	if !f.From.IsZero() {
		c = c.And(db.Where("day >= ?", dayNumber(f.From)))
	}
	if !f.To.IsZero() {
		c = c.And(db.Where("day <= ?", dayNumber(f.To)))
	}
	return c
}

// alteredCases returns a query for the numbers of the cases that f selects, in the column case_number.
func alteredCases(f record.AlterationFilter) db.Condition {
	c := alterationsMatching(f)
	return db.Where("SELECT DISTINCT case_number FROM "+c.SQL(), c.Args()...)
}

// saveAlterations writes the new rows, and then deletes the retracted ones.
func saveAlterations(tx *gorm.DB, rows []alterationRow) error {
	var noted, retracted []alterationRow
	for _, row := range rows {
		if row.isRetracted {
			retracted = append(retracted, row)
		} else {
			noted = append(noted, row)
		}
	}

	if err := db.Upsert(tx, noted, "case_number", "seq", "how"); err != nil {
		return err
	}

	for _, row := range retracted {
		err := tx.Exec("DELETE FROM alterations WHERE case_number = ? AND seq = ? AND how = ?",
			row.CaseNumber, row.Seq, row.How).Error
		if err != nil {
			return err
		}
	}

	return nil
}
