package store

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"gongzhi/internal/record"
	core "gongzhi/internal/store"
	"gongzhi/internal/store/db"
)

// This file stores a district's ocid prefix, which begins the identifiers of its purchases in the Open Contracting
// Data Standard.

type settingRow struct {
	ID    string `gorm:"primaryKey"`
	Value string
}

func (settingRow) TableName() string { return "settings" }

func prefixSettingKey(district string) string { return "ocds.prefix." + district }

// OpenDataPrefix returns the ocid prefix of a district, or "" if none is set.
func (r *Reader) OpenDataPrefix(ctx context.Context, district string) (string, error) {
	var row settingRow
	result := r.db.Read(ctx).Where("id = ?", prefixSettingKey(district)).Limit(1).Find(&row)
	return row.Value, db.ErrorOf(result, "read the prefix of open data")
}

// SetOpenDataPrefix stores the ocid prefix of a district, and writes a change to the audit log.
func (w *Writer) SetOpenDataPrefix(ctx context.Context, district, prefix string) error {
	return w.db.Transaction(ctx, func(tx *gorm.DB) error {
		if err := core.LockDeclaredClaims(tx); err != nil {
			return err
		}

		var old settingRow
		err := tx.Where("id = ?", prefixSettingKey(district)).Limit(1).Find(&old).Error
		if err != nil || old.Value == prefix {
			return err
		}
		if err := db.Replace(tx, "id").Create(&settingRow{prefixSettingKey(district), prefix}).Error; err != nil {
			return fmt.Errorf("set the prefix of open data: %w", err)
		}
		return core.Audit(tx, record.AuditEntry{
			Kind:    record.AuditUnit,
			What:    "设置开放数据前缀",
			Thing:   district,
			Changes: []record.AuditChange{{Name: "前缀", Before: old.Value, After: prefix}},
		})
	})
}
