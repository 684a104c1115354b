package projection

import (
	"gorm.io/gorm"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
)

// This file finds the events that alter a case after the fact, which auditors can list: corrections, and answers and
// notices that are dated back. Moved deadlines are found by foldWithLateness.

// AlterationRow says that an event has altered a case.
type AlterationRow struct {
	CaseNumber string `gorm:"primaryKey"`
	Seq        int64  `gorm:"primaryKey;autoIncrement:false"`
	How        string `gorm:"primaryKey"`
	Day        int64
	// isRetracted says that the row with this key is to be deleted.
	isRetracted bool
}

func (AlterationRow) TableName() string { return AlterationsTable }

// examine collects the alterations that e makes. It must be called before e is folded.
func (f *Fold) examine(e procedure.Event) error {
	switch e.Type {
	case procedure.CaseCorrected:
		f.NoteAlteration(e, record.AlteredByCorrection)
	case procedure.TaskAnswered:
		return withPayload(examineAnswer)(f, e)
	case procedure.NoticePlaced:
		return f.examinePlacement(e, procedure.PayloadOf[procedure.Placed](e))
	}
	return nil
}

// examinePlacement records an alteration if a notice is dated back, or if its later day postpones an open task.
func (f *Fold) examinePlacement(e procedure.Event, placed procedure.Placed) error {
	if !placed.Day.IsZero() {
		f.NoteAlteration(e, record.AlteredByEarlierDay)
	}
	if !placed.Postpones {
		return nil
	}

	tasks, err := f.Tasks.currentItems()
	for _, it := range tasks {
		if it.Value.State == record.TaskOpen && it.Value.Due != nil {
			f.NoteAlteration(e, record.AlteredOwnDeadline)
			break
		}
	}
	return err
}

// NoteAlteration lists the case as altered by e.
func (f *Fold) NoteAlteration(e procedure.Event, how record.Alteration) {
	f.alterations = append(f.alterations, AlterationRow{
		CaseNumber: f.Number,
		Seq:        e.Seq,
		How:        string(how),
		Day:        DayNumberOf(e.At),
	})
}

// retractAlteration takes back what NoteAlteration has noted for the event seq.
func (f *Fold) retractAlteration(seq int64, how record.Alteration) {
	f.alterations = append(f.alterations, AlterationRow{
		CaseNumber:  f.Number,
		Seq:         seq,
		How:         string(how),
		isRetracted: true,
	})
}

// examineAnswer records an alteration if an answer is dated back to an earlier day.
func examineAnswer(f *Fold, e procedure.Event, p procedure.Answered) error {
	if p.Happened != nil {
		f.NoteAlteration(e, record.AlteredByEarlierDay)
	}
	return nil
}

// AlterationsMatching returns the table and the WHERE clause of the rows that f selects. They have the
// column case_number.
func AlterationsMatching(f record.AlterationFilter) db.Condition {
	if f.How == record.AlteredPayment {
		return db.Where("warned_payments WHERE case_number <> ''").And(DaysMatching(f))
	}
	return db.Where("alterations WHERE how = ?", string(f.How)).And(DaysMatching(f))
}

// DaysMatching returns the condition that the column day is in the period of f.
func DaysMatching(f record.AlterationFilter) db.Condition {
	c := db.Where("1 = 1")
	if !f.From.IsZero() {
		c = c.And(db.Where("day >= ?", DayNumber(f.From)))
	}
	if !f.To.IsZero() {
		c = c.And(db.Where("day <= ?", DayNumber(f.To)))
	}
	return c
}

// AlteredCases returns a query for the numbers of the cases that f selects, in the column case_number.
func AlteredCases(f record.AlterationFilter) db.Condition {
	c := AlterationsMatching(f)
	return db.Where("SELECT DISTINCT case_number FROM "+c.SQL(), c.Args()...)
}

// saveAlterations writes the new rows, and then deletes the retracted ones.
func saveAlterations(tx *gorm.DB, rows []AlterationRow) error {
	var noted, retracted []AlterationRow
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
