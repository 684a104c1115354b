package store

import (
	"context"
	"fmt"
	"unicode"

	"gorm.io/gorm"

	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
)

// SettingRow is a named value.
type SettingRow struct {
	ID    string `gorm:"primaryKey"`
	Value string
}

func (SettingRow) TableName() string { return "settings" }

// SaveSetting stores a named value, such as the clock of a demo.
func (s *Store) SaveSetting(ctx context.Context, name, value string) error {
	return saveSetting(s.db.Write(ctx), name, value)
}

func saveSetting(session *gorm.DB, name, value string) error {
	return db.ErrorOf(db.Replace(session, "id").Create(&SettingRow{ID: name, Value: value}), "save the setting")
}

// SaveAuditedSetting stores a named value and its entry in the audit log, both or neither.
func (s *Store) SaveAuditedSetting(ctx context.Context, name, value string, entry record.AuditEntry) error {
	return s.db.Transaction(ctx, func(tx *gorm.DB) error {
		if err := LockDeclaredClaims(tx); err != nil {
			return err
		}

		if err := saveSetting(tx, name, value); err != nil {
			return err
		}
		return Audit(tx, entry)
	})
}

// InitSetting stores a value unless there is one, and returns the stored value: of several processes that start
// together, the first wins.
func (s *Store) InitSetting(ctx context.Context, name, value string) (string, error) {
	if err := db.Once(s.db.Write(ctx), "id").Create(&SettingRow{ID: name, Value: value}).Error; err != nil {
		return "", fmt.Errorf("keep the setting: %w", err)
	}
	kept, _, err := s.Setting(ctx, name)
	return kept, err
}

// Setting returns the value kept under a name, and whether there is one.
func (r *Reader) Setting(ctx context.Context, name string) (string, bool, error) {
	row, found, err := db.Optional[SettingRow](r.db.Read(ctx).Where("id = ?", name), "the setting")
	return row.Value, found, err
}

// ListSettings returns the values whose names begin with prefix, by name.
func (r *Reader) ListSettings(ctx context.Context, prefix string) (map[string]string, error) {
	var rows []SettingRow
	err := r.db.Read(ctx).Where("id BETWEEN ? AND ?", prefix, prefix+string(unicode.MaxRune)).Find(&rows).Error
	if err != nil {
		return nil, fmt.Errorf("read the settings: %w", err)
	}
	values := map[string]string{}
	for _, row := range rows {
		values[row.ID] = row.Value
	}
	return values, nil
}

// TakeSetting deletes a setting in tx, and returns refusal if there is none. Of concurrent transactions,
// only one succeeds.
func TakeSetting(tx *gorm.DB, name string, refusal error) error {
	return db.RequireChange(tx.Where("id = ?", name).Delete(&SettingRow{}), "delete the setting", refusal)
}
