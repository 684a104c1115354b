package restorestore

import (
	"context"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongzhi/calendar"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
)

// A restored backup does not know which numbers were issued after it was taken. So a restore advances every counter by
// more than can have been issued. The amount grows with real time, so a second restore of the same backup also skips
// the numbers that were issued after the first.
const (
	minSkippedNumbers       = 1000
	skippedNumbersPerSecond = 10
)

type restoreRow struct {
	Place     int64 `gorm:"primaryKey;autoIncrement:false"`
	KeptPlace int64
	KeptUntil int64
	At        int64
	Skipped   int64
	LastYear  int
}

func (restoreRow) TableName() string { return "restores" }

func (r restoreRow) restore() *record.Restore {
	restore := &record.Restore{Position: r.Place, KeptPosition: r.KeptPlace, At: db.Moment(r.At), Skipped: r.Skipped}
	if r.KeptUntil != 0 {
		restore.KeptUntil = db.Moment(r.KeptUntil)
	}
	return restore
}

// RecordRestore prepares a restored database for use: it advances all counters and the feed beyond what may have been
// given out since the backup, and marks the restore in the feed. backedUp, the time of the backup or zero if unknown,
// and now are engine time.
func (s *Store) RecordRestore(ctx context.Context, backedUp, now time.Time) (restore *record.Restore, err error) {
	err = s.db.Transaction(ctx, func(tx *gorm.DB) error {
		// or the next start would record it again
		if err := tx.Delete(&store.SettingRow{ID: instanceSetting}).Error; err != nil {
			return fmt.Errorf("forget the database instance: %w", err)
		}
		restore, err = advanceCountersAndMarkRestore(tx, backedUp, now, 0)
		return err
	})
	return restore, err
}

// advanceCountersAndMarkRestore does the work of RecordRestore in tx. The marker says that events are kept until margin
// before the last one in the database.
func advanceCountersAndMarkRestore(
	tx *gorm.DB,
	backedUp, now time.Time,
	margin time.Duration,
) (*record.Restore, error) {
	if backedUp.IsZero() {
		var err error
		if backedUp, err = readLastActivity(tx, now); err != nil {
			return nil, err
		}
	}

	row := restoreRow{At: db.Micros(now), Skipped: countSkippedNumbers(backedUp, now)}
	if err := tx.Exec("UPDATE counters SET n = n + ?", row.Skipped).Error; err != nil {
		return nil, fmt.Errorf("skip numbers: %w", err)
	}
	if err := tx.Raw("UPDATE feed SET last = last WHERE id = 1 RETURNING last").Scan(&row.KeptPlace).Error; err != nil {
		return nil, fmt.Errorf("lock the feed: %w", err)
	}

	// Changes that have no feed position yet get one after the restore's marker, because a reader may have seen them in
	// another order, or not at all.
	const lastEvent = `SELECT coalesce((SELECT at FROM new_changes WHERE case_number <> '' ORDER BY id DESC LIMIT 1),
		(SELECT at FROM changes WHERE case_number <> '' ORDER BY id DESC LIMIT 1), 0)`
	if err := tx.Raw(lastEvent).Scan(&row.KeptUntil).Error; err != nil {
		return nil, fmt.Errorf("read the last event: %w", err)
	}

	// In a demo, case time may be ahead of real time.
	row.LastYear = calendar.DateOf(db.Moment(max(row.At, row.KeptUntil))).Year
	row.KeptUntil = max(0, row.KeptUntil-margin.Microseconds())

	// Use the time in microseconds as the new position. The feed grows by less than one position per microsecond, so
	// this is beyond every cursor, including those after an earlier restore.
	row.Place = max(row.At, row.KeptPlace+1)
	if err := tx.Exec("UPDATE feed SET last = ? WHERE id = 1", row.Place).Error; err != nil {
		return nil, fmt.Errorf("advance the feed: %w", err)
	}
	if err := tx.Create(&store.ChangeRow{ID: row.Place, Type: string(record.Restored), At: row.At}).Error; err != nil {
		return nil, fmt.Errorf("write the feed: %w", err)
	}
	if err := tx.Create(&row).Error; err != nil {
		return nil, fmt.Errorf("record the restore: %w", err)
	}

	return row.restore(), nil
}

// readLastActivity returns when the last command was stored, or else the last audit entry, or else now. It
// estimates a backup's time.
func readLastActivity(tx *gorm.DB, now time.Time) (time.Time, error) {
	var last int64
	err := tx.Raw("SELECT COALESCE((SELECT max(stored) FROM commands), (SELECT max(at) FROM deeds WHERE at < ?), ?)",
		db.Micros(now), db.Micros(now)).Scan(&last).Error
	return db.Moment(last), db.Wrap(err, "read the time of the last activity")
}

// countSkippedNumbers returns how far a restore advances the counters, which grows with the backup's age. The age
// counts from the full hour, so that backups of the same hour can be restored in any order.
func countSkippedNumbers(backedUp, now time.Time) int64 {
	elapsed := max(0, now.Sub(backedUp.Truncate(time.Hour)))
	return minSkippedNumbers + int64(elapsed/(time.Second/skippedNumbersPerSecond))
}

// NextRestore returns the first restore after a position of the feed, or nil.
func (r *Reader) NextRestore(ctx context.Context, after int64) (*record.Restore, error) {
	row, found, err := db.Optional[restoreRow](r.db.Read(ctx).Where("place > ?", after).Order("place"),
		"the next restore")
	if !found {
		return nil, err
	}
	return row.restore(), nil
}
