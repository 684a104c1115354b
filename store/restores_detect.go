package store

import (
	"context"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongzhi/internal/record"
)

// instanceSetting keeps the result of selectInstance for the PostgreSQL database in which the programs have last run.
const instanceSetting = "database.instance"

// selectInstance identifies a PostgreSQL database by what a restore changes. A dump is loaded into new tables, and a recovery from
// archived WAL begins a new timeline.
const selectInstance = `SELECT concat_ws('.', system_identifier, left(pg_walfile_name(pg_current_wal_lsn()), 8),
	(SELECT oid FROM pg_database WHERE datname = current_database()), CAST(CAST('feed' AS regclass) AS oid)) FROM pg_control_system()`

// RestoreDetector notices that a PostgreSQL database was restored with PostgreSQL's own tools. It is not safe for concurrent use, but
// any number of programs may each have one.
type RestoreDetector struct {
	Store *Store

	watching bool  // an earlier check has succeeded
	head     int64 // of the feed, at that check
}

// Check records a restore if the database is another instance than before, and returns it. One that has been replaced under the running
// program and still has all that the last check saw is a standby that has taken over, not a restore.
func (d *RestoreDetector) Check(ctx context.Context, now time.Time) (restore *record.Restore, err error) {
	s := d.Store
	if !s.db.Postgres() {
		return nil, nil
	}
	var instance string
	if err := s.db.Write(ctx).Raw(selectInstance).Scan(&instance).Error; err != nil {
		return nil, fmt.Errorf("identify the database instance: %w", err)
	}
	kept, known, err := s.Setting(ctx, instanceSetting)
	if err == nil && !known {
		kept, err = s.KeepSetting(ctx, instanceSetting, instance)
	}
	if err != nil {
		return nil, err
	}
	head, err := s.LastChange(ctx)
	if err != nil {
		return nil, err
	}
	if kept != instance {
		failover := d.watching && head >= d.head
		err = s.db.Transaction(ctx, func(tx *gorm.DB) error {
			changed := tx.Model(&settingRow{}).Where("id = ? AND value = ?", instanceSetting, kept).Update("value", instance)
			if changed.Error != nil {
				return fmt.Errorf("note the database instance: %w", changed.Error)
			}
			if changed.RowsAffected == 0 || failover { // none: another program was first
				return nil
			}
			restore, err = recordRestore(tx, time.Time{}, now)
			return err
		})
		if err != nil {
			return nil, err
		}
	}
	d.watching = true
	d.head = head
	return restore, nil
}
