package store

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"gongzhi/features/purchases/placement"
	"gongzhi/internal/record"
	core "gongzhi/store"
	"gongzhi/store/db"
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
	q := r.db.Read(ctx).Where("case_number = ?", number).Order("seq, id")
	return db.List(q, "the placements", func(row placementRow) (placement.Placement, error) { return db.Decode[placement.Placement](row.Body) })
}

// AddPlacement stores where a notice of case number was published, and audits that under its title. A known p.ID changes nothing.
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
		return core.Audit(tx, record.AuditEntry{Kind: record.AuditOperation, What: "登记公告的发布情况", Thing: number, Name: title,
			Changes: []record.AuditChange{{Name: "发布情况", After: p.Text()}}})
	})
}
