package store

import (
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongzhi/internal/purchases/placement"
	"gongzhi/internal/record"
	core "gongzhi/internal/store"
	"gongzhi/internal/store/db"
)

type placementRow struct {
	ID         string `gorm:"primaryKey"`
	CaseNumber string
	Seq        int64 // simultaneous records may share one; the id orders them
	Body       string
}

func (placementRow) TableName() string { return "notice_placements" }

// Placements returns the records of where a case's notices were published, oldest first.
func (r *Reader) Placements(ctx context.Context, number string) ([]placement.Placement, error) {
	byCase, err := r.PlacementsByCase(ctx, []string{number})
	return append([]placement.Placement{}, byCase[number]...), err
}

// casesPerQuery bounds the parameters of one statement.
const casesPerQuery = 512

// PlacementsByCase is Placements for several cases.
func (r *Reader) PlacementsByCase(ctx context.Context, numbers []string) (map[string][]placement.Placement, error) {
	byCase := map[string][]placement.Placement{}
	for some := range slices.Chunk(numbers, casesPerQuery) {
		var rows []placementRow
		err := r.db.Read(ctx).Where("case_number IN ?", db.Padded(some)).Order("seq, id").Find(&rows).Error
		if err != nil {
			return nil, fmt.Errorf("read the placements: %w", err)
		}
		for _, row := range rows {
			placed, err := db.Decode[placement.Placement](row.Body)
			if err != nil {
				return nil, err
			}
			byCase[row.CaseNumber] = append(byCase[row.CaseNumber], placed)
		}
	}
	return byCase, nil
}

// AddPlacement stores where a notice of case number was published, and audits that under its title. A known
// p.ID changes nothing.
func (w *Writer) AddPlacement(ctx context.Context, number, title string, p placement.Placement) error {
	if err := db.CheckText(p.Medium, p.Where, p.Why); err != nil {
		return err
	}

	body, err := db.Encode(p)
	if err != nil {
		return err
	}

	return w.db.Transaction(ctx, func(tx *gorm.DB) error {
		var before int64
		if err := tx.Model(&placementRow{}).Where("case_number = ?", number).Count(&before).Error; err != nil {
			return fmt.Errorf("count the placements: %w", err)
		}
		added := db.Once(tx, "id").Create(&placementRow{ID: p.ID, CaseNumber: number, Seq: before + 1, Body: body})
		if err := db.ErrorOf(added, "add a placement"); err != nil || added.RowsAffected == 0 {
			return err
		}
		return core.Audit(tx, record.AuditEntry{
			Kind:    record.AuditCase,
			What:    "登记公告的发布情况",
			Thing:   number,
			Name:    title,
			Changes: []record.AuditChange{{Name: "发布情况", After: p.Text()}},
		})
	})
}
