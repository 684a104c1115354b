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

// KeepResidentCode keeps which command has filed the case of a code (查询码). It may be repeated.
func (s *Store) KeepResidentCode(ctx context.Context, digest, command string, notice int) error {
	if err := s.db.Write(ctx).Clauses(clause.OnConflict{DoNothing: true}).Create(&residentCodeRow{digest, command, notice}).Error; err != nil {
		return fmt.Errorf("keep the code of a resident: %w", err)
	}
	return nil
}

// ResidentCommand is the command that has filed the case of a code; empty: there is none.
func (r *Reader) ResidentCommand(ctx context.Context, digest string) (string, error) {
	var row residentCodeRow
	if err := r.db.Read(ctx).Where("digest = ?", digest).Limit(1).Find(&row).Error; err != nil {
		return "", fmt.Errorf("read the code of a resident: %w", err)
	}
	return row.Command, nil
}
