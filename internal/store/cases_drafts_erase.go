package store

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"gorm.io/gorm"

	"gongzhi/calendar"
	"gongzhi/internal/personal"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/jsonlike"
)

// EraseOldDrafts deletes the drafts, preparations, their unattached files and the claims of filed drafts once older
// than periods.Private days plus the grace period. A period of 0 keeps all. It skips drafts and preparations about a
// case, which go with its private fields.
func (s *Store) EraseOldDrafts(ctx context.Context, periods personal.Periods, now time.Time) error {
	if periods.Private == 0 {
		return nil
	}

	before := db.Micros(calendar.DateOf(now).AddDays(-periods.Private - personal.Grace).Start())
	var drafts []draftRow
	var preparations []preparationRow

	err := errors.Join(
		s.db.Read(ctx).Where("saved < ? AND id NOT LIKE 'opinion-%'", before).Find(&drafts).Error,
		s.db.Read(ctx).Where("at < ?", before).Find(&preparations).Error,
	)
	if err != nil {
		return fmt.Errorf("look for old drafts: %w", err)
	}

	err = s.db.Write(ctx).Exec(
		"DELETE FROM claims WHERE subject LIKE ? AND (SELECT stored FROM commands WHERE id = claims.command) < ?",
		record.DraftClaimPrefix+"%", before,
	).Error

	nameDraft := func(row draftRow) string { return "草稿 " + row.ID }
	draftsErr := each.Do(ctx, drafts, nameDraft, func(row draftRow) error {
		return s.db.Transaction(ctx, func(tx *gorm.DB) error { return s.eraseDraft(tx, row) })
	})

	namePreparation := func(row preparationRow) string { return "代拟稿 " + row.ID }
	preparationsErr := each.Do(ctx, preparations, namePreparation, func(row preparationRow) error {
		return s.db.Transaction(ctx, func(tx *gorm.DB) error { return s.erasePreparation(tx, row) })
	})
	return errors.Join(err, draftsErr, preparationsErr)
}

// eraseDraft deletes a draft and its files, unless it has been saved again.
func (s *Store) eraseDraft(tx *gorm.DB, row draftRow) error {
	d, err := s.vault.decryptDraft(row)
	if err != nil {
		return fmt.Errorf("open an old draft: %w", err)
	}
	deleted := tx.Where("version = ?", row.Version).Delete(&row)
	if deleted.Error != nil || deleted.RowsAffected == 0 {
		return deleted.Error
	}
	return eraseUnsentFiles(tx, d.User, func(id string) bool {
		return slices.Contains(d.Files, id) || strings.Contains(string(d.Form), id)
	})
}

// erasePreparation deletes a preparation and its files, unless it belongs to a case or has been saved
// since row was read.
func (s *Store) erasePreparation(tx *gorm.DB, row preparationRow) error {
	p, err := s.vault.decryptPreparation(row)
	if err != nil {
		return fmt.Errorf("open an old preparation: %w", err)
	}
	if p.Case != "" {
		return nil
	}
	deleted := tx.Where("version = ?", row.Version).Delete(&row)
	if deleted.Error != nil || deleted.RowsAffected == 0 {
		return deleted.Error
	}
	files := slices.Concat(p.Content.Files, p.Content.Papers)
	return eraseUnsentFiles(tx, p.By, func(id string) bool { return slices.Contains(files, id) })
}

// eraseUnsentFiles deletes the matching uploads of a user that neither a case nor another draft has. RemoveErasedFiles
// deletes their contents.
func eraseUnsentFiles(tx *gorm.DB, user string, match func(id string) bool) error {
	var ids []string
	err := tx.Model(&attachmentRow{}).Where("case_number = '' AND by_user = ?", user).
		Where("NOT EXISTS (SELECT 1 FROM drafts WHERE drafts.user_id = by_user AND drafts.files LIKE "+
			jsonlike.DraftWithFile+")").
		Pluck("id", &ids).Error
	if err != nil {
		return fmt.Errorf("read the unsent files: %w", err)
	}

	ids = slices.DeleteFunc(ids, func(id string) bool { return !match(id) })
	if len(ids) == 0 {
		return nil
	}
	return errors.Join(
		tx.Exec("INSERT INTO erased_files (sha256) SELECT DISTINCT sha256 FROM attachments WHERE id IN ? ON CONFLICT DO NOTHING",
			ids).Error,
		tx.Exec("DELETE FROM attachments WHERE id IN ? AND case_number = ''", ids).Error,
	)
}
