package store

import (
	"context"

	"gorm.io/gorm"

	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
)

type residentCodeRow struct {
	Digest  string `gorm:"primaryKey"`
	Command string
	Notice  int
}

func (residentCodeRow) TableName() string { return "resident_codes" }

// SaveResidentCode links the digest of a tracking code (查询码) to the id of the resident's command. It is idempotent.
// notice is the version of the privacy notice that the resident was shown.
func (s *Store) SaveResidentCode(ctx context.Context, digest, command string, notice int) error {
	result := db.Once(s.db.Write(ctx)).Create(&residentCodeRow{Digest: digest, Command: command, Notice: notice})
	return db.ErrorOf(result, "keep the code of a resident")
}

// ReplaceResidentCode is SaveResidentCode that also revokes the command's other codes and audits entry. A
// repeat does nothing.
func (s *Store) ReplaceResidentCode(
	ctx context.Context, digest, command string, notice int, entry record.AuditEntry,
) error {
	err := s.db.Transaction(ctx, func(tx *gorm.DB) error {
		kept := db.Once(tx).Create(&residentCodeRow{Digest: digest, Command: command, Notice: notice})
		if kept.Error != nil || kept.RowsAffected == 0 {
			return kept.Error
		}
		// A replaced code stays without its filing, so that a late repeat of its request does not bring it back.
		err := tx.Model(&residentCodeRow{}).Where("command = ? AND digest <> ?", command, digest).
			Update("command", "").Error
		if err != nil {
			return err
		}
		return Audit(tx, entry)
	})
	return db.Wrap(err, "replace the code of a resident")
}

// ResidentCommand returns the id of the command that a tracking code's digest belongs to, or "" for an
// unknown or revoked code.
func (r *Reader) ResidentCommand(ctx context.Context, digest string) (string, error) {
	row, _, err := db.Optional[residentCodeRow](r.db.Read(ctx).Where("digest = ?", digest), "the code of a resident")
	return row.Command, err
}
