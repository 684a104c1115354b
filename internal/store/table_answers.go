package store

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongzhi/internal/slicex"
	"gongzhi/internal/store/db"
)

type tableAnswerRow struct {
	Unit     string `gorm:"primaryKey"`
	Question string `gorm:"primaryKey"`
	Answer   string
	ByWhom   string
	Saved    int64
}

func (tableAnswerRow) TableName() string { return "table_answers" }

// maxAnswers is how many of a unit's newest answers are read: a few for each kind of file.
const maxAnswers = 1000

// SaveTableAnswers remembers a unit's answers to questions about the column headings of an imported
// table, by question id.
func (s *Store) SaveTableAnswers(
	ctx context.Context, unit string, answers map[string]string, by string, at time.Time,
) error {
	if len(answers) == 0 {
		return nil
	}
	return s.db.Transaction(ctx, func(tx *gorm.DB) error {
		rows := make([]tableAnswerRow, 0, len(answers))
		// in one order, so that two at a time do not wait for each other
		for _, question := range slices.Sorted(maps.Keys(answers)) {
			if err := db.CheckText(question, answers[question]); err != nil {
				return err
			}
			rows = append(rows, tableAnswerRow{
				Unit:     unit,
				Question: question,
				Answer:   answers[question],
				ByWhom:   by,
				Saved:    db.Micros(at),
			})
		}
		return db.ErrorOf(db.Replace(tx, "unit", "question").Create(&rows), "keep the answers")
	})
}

// TableAnswers returns the newest maxAnswers answers that SaveTableAnswers has stored for a unit, by question id.
func (r *Reader) TableAnswers(ctx context.Context, unit string) (map[string]string, error) {
	var rows []tableAnswerRow
	err := r.db.Read(ctx).Where("unit = ?", unit).Order("saved DESC, question").Limit(maxAnswers).Find(&rows).Error
	if err != nil {
		return nil, fmt.Errorf("read the answers: %w", err)
	}
	return slicex.Index(rows, func(row tableAnswerRow) (string, string) { return row.Question, row.Answer }), nil
}
