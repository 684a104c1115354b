package store

import (
	"context"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/bidding"
	"gongzhi/internal/store/db"
)

type letterRow struct {
	ID         string `gorm:"primaryKey"`
	CaseNumber string
	Supplier   string
	About      string
	Points     string
	At         int64
}

func (letterRow) TableName() string { return "supplier_letters" }

// HaveLetters returns which of some purchases have a letter.
func (r *Reader) HaveLetters(ctx context.Context, numbers []string) (map[string]bool, error) {
	have := map[string]bool{}
	for some := range slices.Chunk(numbers, casesPerQuery) {
		q := r.db.Read(ctx).Model(&letterRow{}).Where("case_number IN ?", db.Padded(some))
		found, err := db.Column[string](q, "case_number", "the purchases with letters")
		if err != nil {
			return nil, err
		}
		for _, number := range found {
			have[number] = true
		}
	}
	return have, nil
}

// Letters returns the suppliers' letters about a purchase, oldest first.
func (r *Reader) Letters(ctx context.Context, number string) ([]bidding.Letter, error) {
	q := r.db.Read(ctx).Where("case_number = ?", number).Order("at, id")
	return db.List(q, "the letters", func(l letterRow) (bidding.Letter, error) {
		who, _, err := r.SupplierByID(ctx, l.Supplier)
		return bidding.Letter{
			ID:       l.ID,
			Case:     l.CaseNumber,
			Supplier: who,
			About:    purchases.LetterAbout(l.About),
			Points:   l.Points,
			At:       db.Moment(l.At),
		}, err
	})
}

// AddLetter stores a supplier's letter, dated by the database's clock, unless its id exists. It refuses
// beyond the quotas.
func (w *Writer) AddLetter(ctx context.Context, l bidding.Letter, clock func(time.Time) time.Time) error {
	if err := db.CheckText(l.Case, l.Points); err != nil {
		return err
	}
	return w.db.Transaction(ctx, func(tx *gorm.DB) error {
		var who supplierRow
		if err := db.ForUpdate(tx).Where("id = ?", l.Supplier.ID).Take(&who).Error; err != nil {
			return fmt.Errorf("lock a supplier: %w", err)
		}

		var before []letterRow
		if err := tx.Where("case_number = ? AND supplier = ?", l.Case, who.ID).Find(&before).Error; err != nil {
			return fmt.Errorf("read the letters: %w", err)
		}
		if slices.ContainsFunc(before, func(b letterRow) bool { return b.ID == l.ID }) {
			return nil
		}
		if len(before) >= bidding.MaxLetters {
			return db.Conflict(bidding.CodeLetters, "您已就本次采购发送 %d 封来函。如仍有问题，请直接联系采购单位。",
				len(before))
		}

		var all int64
		if err := tx.Model(&letterRow{}).Where("case_number = ?", l.Case).Count(&all).Error; err != nil {
			return fmt.Errorf("count the letters: %w", err)
		}
		if all >= bidding.CaseLetters && len(before) >= bidding.ReservedLetters {
			return db.Conflict(bidding.CodeLetters,
				"本次采购的来函已有 %d 封，每家单位仅可发送 %d 封。如仍有问题，请以书面形式提交采购单位。",
				bidding.CaseLetters, bidding.ReservedLetters)
		}

		now, err := w.db.Clock(tx, clock)
		if err != nil {
			return err
		}

		row := letterRow{
			ID:         l.ID,
			CaseNumber: l.Case,
			Supplier:   who.ID,
			About:      string(l.About),
			Points:     l.Points,
			At:         db.Micros(now),
		}
		return db.ErrorOf(db.Once(tx, "id").Create(&row), "keep a letter")
	})
}
