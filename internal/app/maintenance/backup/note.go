package backup

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"io"
	"time"

	"gongzhi/internal/app/installation/backupfile"
)

// noteBackup stores the present time in setting, for a good backup also its damaged attachments, and closes db. err is
// the error from opening db; it and any later failure are only printed.
func noteBackup(ctx context.Context, out io.Writer, setting string, damaged map[string]string, db *sql.DB, err error) {
	if err == nil {
		err = errors.Join(plainSettings{db}.note(ctx, setting, damaged), db.Close())
	}
	if err != nil {
		fmt.Fprintf(out, "备份的结果没能记进数据库，「系统健康」不知道有这一次：%v\n", err)
	}
}

// plainSettings reads and writes settings with plain SQL, because the store refuses the schema of an earlier release.
type plainSettings struct{ db *sql.DB }

func (s plainSettings) read(ctx context.Context, name string) (value string, found bool, _ error) {
	err := s.db.QueryRowContext(ctx, "SELECT value FROM settings WHERE id = $1", name).Scan(&value)
	if errors.Is(err, sql.ErrNoRows) {
		return "", false, nil
	}
	return value, err == nil, err
}

func (s plainSettings) save(ctx context.Context, name, value string) error {
	const upsert = `INSERT INTO settings (id, value) VALUES ($1, $2)
		ON CONFLICT (id) DO UPDATE SET value = excluded.value`
	_, err := s.db.ExecContext(ctx, upsert, name, value)
	return err
}

// note does the work of noteBackup.
func (s plainSettings) note(ctx context.Context, setting string, damaged map[string]string) error {
	if setting == backupfile.GoodSetting {
		history, err := backupfile.ReadHistory(ctx, s.read)
		if err != nil {
			return err
		}
		if err := s.save(ctx, backupfile.DamageSetting, history.DamageAfter(damaged)); err != nil {
			return err
		}
		// after a change of the date, the times give no order
		if _, err := s.db.ExecContext(ctx, "DELETE FROM settings WHERE id = $1", backupfile.FailedSetting); err != nil {
			return err
		}
	}
	return s.save(ctx, setting, time.Now().Format(time.RFC3339Nano))
}
