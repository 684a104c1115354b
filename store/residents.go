package store

import (
	"context"

	"gorm.io/gorm"

	"gongzhi/internal/record"
	"gongzhi/store/db"
)

type residentCodeRow struct {
	Digest  string `gorm:"primaryKey"`
	Command string
	Notice  int
}

func (residentCodeRow) TableName() string { return "resident_codes" }

// SaveResidentCode links a resident's lookup code (查询码) to the command that filed the case. It is idempotent.
func (s *Store) SaveResidentCode(ctx context.Context, digest, command string, notice int) error {
	result := db.Once(s.db.Write(ctx)).Create(&residentCodeRow{digest, command, notice})
	return db.ErrorOf(result, "keep the code of a resident")
}

// ReplaceResidentCode makes a code the only one of its filing, and writes the audit entry. It is idempotent.
func (s *Store) ReplaceResidentCode(ctx context.Context, digest, command string, notice int, entry record.AuditEntry) error {
	err := s.db.Transaction(ctx, func(tx *gorm.DB) error {
		kept := db.Once(tx).Create(&residentCodeRow{digest, command, notice})
		if kept.Error != nil || kept.RowsAffected == 0 {
			return kept.Error
		}
		// A replaced code stays without its filing, so that a late repeat of its request does not bring it back.
		if err := tx.Model(&residentCodeRow{}).Where("command = ? AND digest <> ?", command, digest).Update("command", "").Error; err != nil {
			return err
		}
		return Audit(tx, entry)
	})
	return db.Wrap(err, "replace the code of a resident")
}

// ResidentCommand returns the id of the command for a lookup code, or "".
func (r *Reader) ResidentCommand(ctx context.Context, digest string) (string, error) {
	row, _, err := db.Optional[residentCodeRow](r.db.Read(ctx).Where("digest = ?", digest), "the code of a resident")
	return row.Command, err
}
