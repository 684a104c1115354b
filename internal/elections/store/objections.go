package store

import (
	"context"

	"gorm.io/gorm"

	"gongzhi/internal/elections/electorate"
	"gongzhi/internal/roll"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/rolls"
)

type objectionRow struct {
	CaseNumber string `gorm:"primaryKey"`
	ID         string `gorm:"primaryKey"`
	At         int64
	Answered   bool
	Body       string
}

func (objectionRow) TableName() string { return "electorate_objections" }

func (r objectionRow) encryptionLabel() string { return "objection " + r.ID }

// RollObjections returns the objections to a roll, oldest first.
func (r *Reader) RollObjections(ctx context.Context, number string) ([]electorate.Appeal, error) {
	people, err := r.rolls.Roll(r.db.Read(ctx), number)
	if err != nil {
		return nil, err
	}
	q := r.db.Read(ctx).Where("case_number = ?", number).Order("at, id")
	return db.List(q, "objections", func(row objectionRow) (electorate.Appeal, error) {
		return rolls.Open[electorate.Appeal](people, row.encryptionLabel(), row.Body)
	})
}

// AddRollObjection stores and returns o, and refuses if the roll is missing, or settled (see Appeal.AgainstStriking).
// If o.ID is already stored, it changes nothing.
func (w *Writer) AddRollObjection(ctx context.Context, number string, o electorate.Appeal) (electorate.Appeal, error) {
	o.At = db.Clean(o.At)
	if err := db.CheckText(o.ID, o.Who, o.Voter, o.Text); err != nil {
		return o, err
	}

	err := w.changeRoll(ctx, number, func(tx *gorm.DB, row *rollRow) error {
		if row.Settled && !o.AgainstStriking {
			return rollSettledError()
		}
		people, err := w.rolls.Roll(tx, number)
		if err != nil {
			return err
		}
		kept := objectionRow{CaseNumber: number, ID: o.ID, At: db.Micros(o.At)}
		if kept.Body, err = people.Seal(kept.encryptionLabel(), o); err != nil {
			return err
		}
		return db.ErrorOf(db.Once(tx, "case_number", "id").Create(&kept), "keep the objection")
	})

	return o, err
}

// AnswerRollObjection stores the answer to an objection. It refuses to change an earlier answer.
func (w *Writer) AnswerRollObjection(ctx context.Context, number string, o electorate.Appeal) error {
	if err := db.CheckText(o.Answer, o.By); err != nil {
		return err
	}
	return w.changeRoll(ctx, number, func(tx *gorm.DB, _ *rollRow) error {
		row, err := db.One[objectionRow](tx.Where("case_number = ? AND id = ?", number, o.ID), "the objection",
			db.NotFound(electorate.CodeObjection, "未找到编号为 %.40q 的申诉", o.ID))
		if err != nil {
			return err
		}

		people, err := w.rolls.Roll(tx, number)
		if err != nil {
			return err
		}

		old, err := rolls.Open[electorate.Appeal](people, row.encryptionLabel(), row.Body)
		switch {
		case err != nil:
			return err
		case row.Answered:
			first := roll.ObjectionAnswer{Answer: old.Answer, Upheld: old.Upheld}
			return first.Repeat(roll.ObjectionAnswer{
				Answer: o.Answer,
				Upheld: o.Upheld,
			}, electorate.CodeObjection, "申诉")
		}

		old.Answer = o.Answer
		old.Upheld = o.Upheld
		old.Answered = db.CleanPtr(o.Answered)
		old.By = o.By
		row.Answered = true
		if row.Body, err = people.Seal(row.encryptionLabel(), old); err != nil {
			return err
		}

		return db.ErrorOf(tx.Save(&row), "answer the objection")
	})
}
