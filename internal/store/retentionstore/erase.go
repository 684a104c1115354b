package retentionstore

import (
	"context"
	"errors"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongzhi/calendar"
	"gongzhi/internal/personal"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
)

// EraseExpired announces the erasure of personal data past its retention period, and erases it after the grace period,
// both audited. It also cancels premature announcements, and erases old drafts and workflow inputs. now is case time.
// It may run concurrently.
func (s *Store) EraseExpired(ctx context.Context, periods personal.Periods, now time.Time) error {
	today := calendar.DateOf(now)
	errs := []error{s.core.EraseOldDrafts(ctx, periods, now), s.core.EraseInputs(ctx, now)}
	for _, part := range rollParts {
		var ended int64 // the retention period is over for cases that ended before this
		if days := periods.Days(part); days > 0 {
			ended = db.Micros(today.AddDays(-days).Start())
		}

		// The period was made longer, or the clock was wrong.
		err := s.db.Write(ctx).Exec(`DELETE FROM roll_erasures WHERE part = ? AND erased = 0
			AND (announced >= ? OR EXISTS (SELECT 1 FROM cases WHERE number = roll AND changed_at >= ?))`,
			part, db.Micros(today.AddDays(2).Start()), ended).Error
		if err != nil {
			return fmt.Errorf("take announcements back: %w", err)
		}

		due := func(tx *gorm.DB) *gorm.DB {
			return s.queryRollParts(tx, part).
				Where("NOT open AND changed_at < ? AND number NOT IN (SELECT roll FROM roll_holds)", ended).
				Where("COALESCE(erased, 0) = 0 AND COALESCE(announced, 0) < ?",
					db.Micros(today.AddDays(-personal.Grace).Start()))
		}

		var rolls []rollPart
		if err := due(s.db.Read(ctx)).Order("number").Scan(&rolls).Error; err != nil {
			return fmt.Errorf("look for rolls whose period is over: %w", err)
		}

		name := func(roll rollPart) string { return fmt.Sprintf("办件 %s 的个人信息（%s）", roll.Number, part) }
		errs = append(errs, each.Do(ctx, rolls, name, func(roll rollPart) error {
			return s.db.Transaction(ctx, func(tx *gorm.DB) error {
				return s.announceOrErase(tx, due, roll.Number, part, now)
			})
		}))
	}

	return errors.Join(errs...)
}

// announceOrErase announces the erasure of a part of a case's personal data, or erases it if already announced, and
// audits that. It does nothing if the query due no longer selects the case once that is locked.
func (s *Store) announceOrErase(
	tx *gorm.DB, due func(*gorm.DB) *gorm.DB, number string, part personal.Part, now time.Time,
) error {
	entry, err := lockRoll(tx, number)
	if err != nil {
		return err
	}

	var still []rollPart
	if err := due(tx).Where("number = ?", number).Scan(&still).Error; err != nil || len(still) == 0 {
		return err
	}

	row := erasureRow{Roll: number, Part: part, Announced: still[0].Announced}
	if row.Announced == 0 {
		row.Announced, entry.What = db.Micros(now), fmt.Sprintf("%s保存期满，%d 天以后删除",
			part.Title(), personal.Grace)
	} else {
		row.Erased, entry.What = db.Micros(now), "删除期满的"+part.Title()
		if err := s.eraseRollPart(tx, number, part); err != nil {
			return err
		}
	}

	if err := db.Replace(tx, "roll", "part").Create(&row).Error; err != nil {
		return err
	}
	entry.At, entry.By = now, procedure.SystemSchedule
	return store.AppendAuditEntry(tx, entry)
}

// eraseRollPart erases one part of a case's personal data. For personal.Names it also deletes the attachments that show
// a voter's choice.
func (s *Store) eraseRollPart(tx *gorm.DB, number string, part personal.Part) error {
	if err := s.core.ErasePersonal(tx, number, part); err != nil || part != personal.Names {
		return err
	}
	return errors.Join(
		tx.Exec("INSERT INTO erased_files (sha256) SELECT DISTINCT sha256 FROM attachments WHERE case_number = ? AND ballot ON CONFLICT DO NOTHING",
			number).Error,
		tx.Exec("DELETE FROM attachments WHERE case_number = ? AND ballot", number).Error,
	)
}

// RemoveErasedFiles calls remove to delete the content of each erased attachment, unless a remaining attachment has
// the same content.
func (s *Store) RemoveErasedFiles(ctx context.Context, remove func(ctx context.Context, sha256 string) error) error {
	var keys []string
	err := errors.Join(
		s.db.Write(ctx).Exec("DELETE FROM erased_files WHERE EXISTS (SELECT 1 FROM erased_files) AND sha256 IN (SELECT sha256 FROM attachments)").Error,
		s.db.Read(ctx).Raw("SELECT sha256 FROM erased_files WHERE sha256 NOT IN (SELECT sha256 FROM attachments)").
			Scan(&keys).Error,
	)
	if err != nil {
		return fmt.Errorf("look for erased files: %w", err)
	}

	return each.Do(ctx, keys, each.Named("文件"), func(key string) error {
		if err := remove(ctx, key); err != nil {
			return fmt.Errorf("remove an erased file: %w", err)
		}
		result := s.db.Write(ctx).Exec("DELETE FROM erased_files WHERE sha256 = ?", key)
		return db.ErrorOf(result, "forget an erased file")
	})
}
