package config

import (
	"cmp"
	"errors"
	"fmt"
	"path/filepath"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"gongzhi/internal/app/installation/backupfile"
	"gongzhi/internal/app/installation/datadir"
)

// BackupSettings are the settings GONGZHI_BACKUP_….
type BackupSettings struct {
	Dir        string // DIR: where one machine puts a backup every day; empty: beside DataDir
	At         string // AT: 02:30
	Keep       string // KEEP: how many of them are kept
	Passphrase string // PASSPHRASE: encrypts every backup; empty: the recovery phrase does, if there is one
	// ALERT_HOURS: the age at which the last good backup is too old; 0: backups are made by other means
	AlertHours string

	// DataDir is the data folder of one machine, beside which its recovery phrases lie. It is empty in a cluster and
	// in a demo, which have no phrase and no backups by default.
	DataDir string
}

// Folder returns the folder of the daily backups, or "" if there is none.
func (b BackupSettings) Folder() string {
	if b.Dir == "" && b.DataDir != "" {
		return datadir.BackupsDir(b.DataDir)
	}
	return b.Dir
}

const minPassphraseLength = 12 // characters

// Schedule validates the settings and returns the schedule of the daily backup. The caller must set the functions.
func (b BackupSettings) Schedule() (*backupfile.Schedule, error) {
	var errs []error
	if b.Dir != "" && !filepath.IsAbs(b.Dir) {
		errs = append(errs, errors.New("GONGZHI_BACKUP_DIR 要写绝对路径，如 /backup"))
	}
	at, err := time.Parse("15:04", cmp.Or(b.At, "02:30"))
	if err != nil {
		errs = append(errs, errors.New("GONGZHI_BACKUP_AT 是每天备份的北京时间，应写作 02:30"))
	}

	keep, err := strconv.Atoi(cmp.Or(b.Keep, "7"))
	if err != nil || keep < 1 || keep > 1000 {
		errs = append(errs, errors.New("GONGZHI_BACKUP_KEEP 是保留几份备份：1 至 1000"))
	}

	return &backupfile.Schedule{
		Dir:  b.Folder(),
		At:   time.Duration(at.Hour())*time.Hour + time.Duration(at.Minute())*time.Minute,
		Keep: keep,
	}, errors.Join(errs...)
}

// MaxAge returns the age at which the last good backup raises an alert, or 0 if alerts are off.
func (b BackupSettings) MaxAge() (time.Duration, error) {
	hours, err := strconv.Atoi(cmp.Or(b.AlertHours, "48"))
	if err != nil || hours < 0 || hours > 8760 {
		return 0, errors.New("GONGZHI_BACKUP_ALERT_HOURS 是多少小时没有备份就告警：1 至 8760，或者写 0 表示不告警")
	}
	return time.Duration(hours) * time.Hour, nil
}

// ReportsFailedBackups reports whether a failed backup raises an alert: on one machine while it takes daily backups,
// and in a cluster unless its alerts are off. Otherwise no later backup might ever end the alert.
func (c Config) ReportsFailedBackups() bool {
	if !strings.HasPrefix(c.DatabaseURL, "postgres") {
		return c.Backup.Folder() != ""
	}
	maxAge, _ := c.Backup.MaxAge() // a mistake is reported with the settings
	return maxAge > 0
}

// CheckPassphrase refuses a passphrase shorter than minPassphraseLength. It accepts an empty one.
func (b BackupSettings) CheckPassphrase() error {
	if b.Passphrase != "" && utf8.RuneCountInString(b.Passphrase) < minPassphraseLength {
		return fmt.Errorf("GONGZHI_BACKUP_PASSPHRASE 至少要 %d 个字符", minPassphraseLength)
	}
	return nil
}

func (b BackupSettings) check() error {
	_, schedule := b.Schedule()
	_, age := b.MaxAge()
	return errors.Join(schedule, age, b.CheckPassphrase())
}
