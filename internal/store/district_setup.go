package store

import (
	"context"

	"gorm.io/gorm"

	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
)

func districtSetupSetting(district string) string { return "setup." + district }

// DistrictSetup returns what a district has chosen on the page 开始使用; the zero value if it has chosen nothing.
func (r *Reader) DistrictSetup(ctx context.Context, district string) (record.DistrictSetup, error) {
	text, found, err := r.Setting(ctx, districtSetupSetting(district))
	if !found {
		return record.DistrictSetup{}, err
	}
	return db.Decode[record.DistrictSetup](text)
}

// SaveDistrictSetup stores a district's choices. It also appends entry to the audit log, if that lists any change.
func (s *Store) SaveDistrictSetup(
	ctx context.Context, district string, setup record.DistrictSetup, entry record.AuditEntry,
) error {
	return s.db.Transaction(ctx, func(tx *gorm.DB) error {
		if err := LockDeclaredClaims(tx); err != nil {
			return err
		}

		if err := PutDistrictSetup(tx, district, setup); err != nil || len(entry.Changes) == 0 {
			return err
		}
		return Audit(tx, entry)
	})
}

// PutDistrictSetup stores a district's choices in tx.
func PutDistrictSetup(tx *gorm.DB, district string, setup record.DistrictSetup) error {
	text, err := db.Encode(setup)
	if err != nil {
		return err
	}
	return db.ErrorOf(db.Replace(tx, "id").Create(&SettingRow{ID: districtSetupSetting(district), Value: text}),
		"save the district's setup")
}
