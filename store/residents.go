package store

import (
	"context"
	"fmt"

	"gorm.io/gorm/clause"
)

type residentCodeRow struct {
	Digest  string `gorm:"primaryKey"`
	Command string
	Notice  int
}

func (residentCodeRow) TableName() string { return "resident_codes" }

// KeepResidentCode links a resident's lookup code (查询码) to the command that filed the case. It is idempotent.
func (s *Store) KeepResidentCode(ctx context.Context, digest, command string, notice int) error {
	if err := s.db.Write(ctx).Clauses(clause.OnConflict{DoNothing: true}).Create(&residentCodeRow{digest, command, notice}).Error; err != nil {
		return fmt.Errorf("keep the code of a resident: %w", err)
	}
	return nil
}

// ResidentCommand returns the id of the command for a lookup code, or "".
func (r *Reader) ResidentCommand(ctx context.Context, digest string) (string, error) {
	var row residentCodeRow
	if err := r.db.Read(ctx).Where("digest = ?", digest).Limit(1).Find(&row).Error; err != nil {
		return "", fmt.Errorf("read the code of a resident: %w", err)
	}
	return row.Command, nil
}
