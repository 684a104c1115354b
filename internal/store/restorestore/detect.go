package restorestore

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/jackc/pgx/v5/pgconn"
	"gorm.io/gorm"

	"gongzhi/internal/platform/dberror"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
)

// instanceSetting keeps the result of selectInstance for the PostgreSQL database in which the programs have last run.
const instanceSetting = "database.instance"

// selectInstance identifies a PostgreSQL database by what a restore changes. A dump is loaded into new tables, and a
// promotion or a recovery from archived WAL begins a new timeline. The result is empty on a standby.
const selectInstance = `SELECT CASE WHEN pg_is_in_recovery() THEN '' ELSE
	concat_ws('.', system_identifier, left(pg_walfile_name(pg_current_wal_lsn()), 8),
	(SELECT oid FROM pg_database WHERE datname = current_database()), CAST(CAST('feed' AS regclass) AS oid)) END FROM pg_control_system()`

// commitDelay is how long after its timestamp an event is assumed to be committed at the latest. Cases commit side by
// side, so a lost event may be a little older than the last one that was kept.
const commitDelay = time.Minute

var (
	errStandby      = errors.New("the database is a standby")
	errUnidentified = errors.New("PostgreSQL refuses to identify the database instance")
)

// DetectRestore records and returns a restore if the PostgreSQL instance differs from the one noted before, and notes
// the present one. It returns nil otherwise, and on SQLite. A standby that has taken over counts too, because nothing
// in it shows whether it received everything: even a synchronous one may have been left behind for another.
func (s *Store) DetectRestore(ctx context.Context, now time.Time) (*record.Restore, error) {
	if !s.db.Postgres() {
		return nil, nil
	}
	return detectRestore(s.db.Write(ctx), now)
}

// DetectRestoresOnConnect makes every connection run DetectRestore before it is used, so that nothing is written to a
// promoted standby before the restore is recorded. It calls report with each restore that this store records.
func (s *Store) DetectRestoresOnConnect(report func(record.Restore)) {
	s.db.CheckConnections(func(conn *gorm.DB) (done bool, err error) {
		restore, err := detectRestore(conn, s.core.EngineTime())
		switch {
		case errors.Is(err, errUnidentified):
			// A hosted PostgreSQL may always refuse, and must still be usable.
			return true, nil
		case errors.Is(err, errStandby), dberror.IsUnwritable(err):
			// Reading goes on, and the connection may outlast this state.
			return false, nil
		case restore != nil:
			report(*restore)
		}
		return err == nil, err
	})
}

// detectRestore is DetectRestore on a session. Of programs that call it at once, one records the restore, and the
// others wait for its commit.
func detectRestore(session *gorm.DB, now time.Time) (restore *record.Restore, err error) {
	instance, err := readInstance(session)
	if err != nil {
		return nil, err
	}

	kept, known, err := db.Optional[store.SettingRow](session.Where("id = ?", instanceSetting), "the database instance")
	if err != nil || kept.Value == instance {
		return nil, err
	}
	if !known {
		noted := db.Once(session, "id").Create(&store.SettingRow{ID: instanceSetting, Value: instance})
		return nil, db.ErrorOf(noted, "note the database instance")
	}

	err = session.Transaction(func(tx *gorm.DB) error {
		changed := tx.Model(&store.SettingRow{}).Where("id = ? AND value = ?", instanceSetting, kept.Value).
			Update("value", instance)
		if changed.Error != nil || changed.RowsAffected == 0 { // no row: another program was first
			return db.ErrorOf(changed, "note the database instance")
		}
		restore, err = advanceCountersAndMarkRestore(tx, time.Time{}, now, commitDelay)
		return err
	})
	if err != nil {
		return nil, err
	}

	return restore, nil
}

// readInstance returns the result of selectInstance.
func readInstance(session *gorm.DB) (instance string, _ error) {
	err := session.Raw(selectInstance).Scan(&instance).Error
	switch {
	case isLastingRefusal(err):
		return "", fmt.Errorf("%w: %w", errUnidentified, err)
	case err != nil:
		return "", fmt.Errorf("identify the database instance: %w", err)
	case instance == "":
		return "", errStandby
	}
	return instance, nil
}

// isLastingRefusal reports whether PostgreSQL withholds a function. A cancelled query or a lack of memory is no such
// refusal, because the next attempt may succeed.
func isLastingRefusal(err error) bool {
	const (
		insufficientPrivilege = "42501"
		undefinedFunction     = "42883"
		featureNotSupported   = "0A000"
	)

	failure, ok := errors.AsType[*pgconn.PgError](err)
	return ok && slices.Contains([]string{insufficientPrivilege, undefinedFunction, featureNotSupported}, failure.Code)
}
