package backup

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"path/filepath"
	"slices"

	"gongzhi/app/installation/backupfile"
	"gongzhi/app/installation/datadir"
)

// passphrase returns what encrypts a new backup: the operator's passphrase, or else the newest recovery phrase. It
// returns "" only for an installation that has never had a phrase.
func (f Folder) passphrase(ctx context.Context) (string, error) {
	if settings := f.Config.Backup; settings.Passphrase != "" {
		return settings.Passphrase, settings.CheckPassphrase()
	}
	phrases, err := datadir.ReadPhrases(f.Dir)
	if err != nil {
		return "", err
	}
	if len(phrases) > 0 {
		return phrases[0], nil
	}

	db, err := backupfile.OpenSQLite(filepath.Join(f.Dir, datadir.RecordFile))
	if err != nil {
		return "", err
	}
	defer db.Close()

	err = db.QueryRowContext(ctx, "SELECT id FROM settings WHERE id = $1", backupfile.PhraseSetting).Scan(new(string))
	switch {
	case errors.Is(err, sql.ErrNoRows):
		return "", nil
	case err != nil:
		return "", fmt.Errorf("%s 读不出来：%w", datadir.RecordFile, err)
	}
	return "", fmt.Errorf("没有备份：%s 里没有恢复口令。请将口令写入该文件，或请系统管理员登录后重新设置",
		datadir.PhraseFile(f.Dir))
}

// open opens the backup file from, and returns the passphrase that opened it. It tries the operator's passphrase, the
// phrases that lie beside the data folder or beside the backup's folder, and last the answer of f.AskPhrase.
func (f Folder) open(ctx context.Context, from string) (*backupfile.Archive, string, error) {
	from, err := filepath.Abs(from)
	if err != nil {
		return nil, "", err
	}

	given := f.Config.Backup.Passphrase
	known := slices.Concat(
		[]string{"", given, backupfile.ParsePhrase(given)},
		datadir.PhrasesIn(filepath.Dir(f.Dir)),
		datadir.PhrasesIn(filepath.Dir(filepath.Dir(from))),
	)
	for i, passphrase := range known {
		if slices.Contains(known[:i], passphrase) { // each attempt takes about a second
			continue
		}
		if a, err := backupfile.Open(ctx, from, passphrase); !errors.Is(err, backupfile.ErrLocked) {
			return a, passphrase, err
		}
	}

	const advice = "请输入备份时的恢复口令（30 位数字）；备份时设置了 GONGZHI_BACKUP_PASSPHRASE 的，请输入该口令"
	var typed string
	if f.AskPhrase != nil {
		typed = f.AskPhrase()
	}
	if typed == "" {
		return nil, "", fmt.Errorf("%s 已加密，本机没有能打开它的口令。%s", from, advice)
	}

	for _, passphrase := range []string{backupfile.ParsePhrase(typed), typed} {
		if a, err := backupfile.Open(ctx, from, passphrase); !errors.Is(err, backupfile.ErrLocked) {
			return a, passphrase, err
		}
	}
	return nil, "", fmt.Errorf("口令不正确，无法打开 %s。%s", from, advice)
}
