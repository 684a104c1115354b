package store

import (
	"context"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongzhi/internal/record"
	"gongzhi/store/db"
)

// instanceSetting keeps the result of selectInstance for the PostgreSQL database in which the programs have last run.
const instanceSetting = "database.instance"

// selectInstance identifies a PostgreSQL database by what a restore changes. A dump is loaded into new tables, and a
// recovery from archived WAL begins a new timeline.
const selectInstance = `SELECT concat_ws('.', system_identifier, left(pg_walfile_name(pg_current_wal_lsn()), 8),
	(SELECT oid FROM pg_database WHERE datname = current_database()), CAST(CAST('feed' AS regclass) AS oid)) FROM pg_control_system()`

// DetectRestore records and returns a restore if the PostgreSQL instance differs from the one noted before, and notes
// the present one. It returns nil otherwise, and on SQLite. A standby that has taken over counts too, because nothing
// shows whether it received everything.
func (s *Store) DetectRestore(ctx context.Context, now time.Time) (restore *record.Restore, err error) {
	if !s.db.Postgres() {
		return nil, nil
	}

	var instance string
	if err := s.db.Write(ctx).Raw(selectInstance).Scan(&instance).Error; err != nil {
		return nil, fmt.Errorf("identify the database instance: %w", err)
	}
	kept, known, err := s.Setting(ctx, instanceSetting)
	if err == nil && !known {
		kept, err = s.InitSetting(ctx, instanceSetting, instance)
	}

	if err != nil || kept == instance {
		return nil, err
	}

	err = s.db.Transaction(ctx, func(tx *gorm.DB) error {
		changed := tx.Model(&settingRow{}).Where("id = ? AND value = ?", instanceSetting, kept).
			Update("value", instance)
		if changed.Error != nil || changed.RowsAffected == 0 { // no row: another program was first
			return db.ErrorOf(changed, "note the database instance")
		}
		restore, err = advanceCountersAndMarkRestore(tx, time.Time{}, now)
		return err
	})
	if err != nil {
		return nil, err
	}

	return restore, nil
}
