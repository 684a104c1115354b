package store

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"gongzhi/internal/store/db"
)

// CancelBallot deletes ballot n (a round of voting) of a case, and reports whether it is gone. It keeps a ballot for
// which a count sheet was entered, or a voter is recorded as having collected a ballot paper.
func (w *Writer) CancelBallot(ctx context.Context, number string, n int) (gone bool, err error) {
	err = w.db.Transaction(ctx, func(tx *gorm.DB) error {
		var ballots []ballotRow
		if err := db.ForUpdate(tx).Where("case_number = ? AND n = ?", number, n).Find(&ballots).Error; err != nil {
			return fmt.Errorf("lock the ballot: %w", err)
		}
		var sheets, papers int64
		if err := tx.Model(&sheetRow{}).Where("case_number = ? AND n = ?", number, n).Count(&sheets).Error; err != nil {
			return fmt.Errorf("count the sheets: %w", err)
		}
		if err := tx.Model(&handoutRow{}).Where("case_number = ? AND ballot = ? AND back_at = 0", number, n).
			Count(&papers).Error; err != nil {
			return fmt.Errorf("count the ballot papers that were collected: %w", err)
		}
		gone = sheets+papers == 0
		if !gone || len(ballots) == 0 {
			return nil
		}
		return db.ErrorOf(tx.Delete(&ballots[0]), "delete the ballot")
	})
	return gone, err
}
