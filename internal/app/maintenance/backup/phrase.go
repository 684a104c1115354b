package backup

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"

	"gongzhi/internal/app/installation/backupfile"
	"gongzhi/internal/app/installation/datadir"
	"gongzhi/internal/store/stores"
)

// passphrase returns what encrypts a new backup: the operator's passphrase, or else the newest recovery phrase. It
// returns "" only for a database that has never had a phrase: one that lies beside it is another installation's.
func (f Folder) passphrase(ctx context.Context) (string, error) {
	if settings := f.Config.Backup; settings.Passphrase != "" {
		return settings.Passphrase, settings.CheckPassphrase()
	}

	db, err := backupfile.OpenSQLite(filepath.Join(f.Dir, datadir.RecordFile))
	if err != nil {
		return "", err
	}
	defer db.Close()

	switch _, hasHadPhrase, err := (plainSettings{db}).read(ctx, backupfile.PhraseSetting); {
	case err != nil:
		return "", fmt.Errorf("%s 读不出来：%w", datadir.RecordFile, err)
	case !hasHadPhrase:
		return "", nil
	}

	if phrases, err := datadir.ReadPhrases(f.Dir); err != nil {
		return "", err
	} else if len(phrases) > 0 {
		return phrases[0], nil
	}
	return "", fmt.Errorf("没有备份：%s 里没有恢复口令。请将口令写入该文件，或请系统管理员登录后重新设置",
		datadir.PhraseFile(f.Dir))
}

// keepPhrase lets the recovery phrase that opened a backup encrypt the backups of the restored database s. If this
// machine has replaced it, the newer phrase encrypts them, and an administrator is asked for one that he has on paper.
// The folder's own phrases keep their order, and those of its neighbours count only if it lacks the opener.
func (f Folder) keepPhrase(ctx context.Context, s *stores.Store, opener string) error {
	if opener == "" || opener != backupfile.ParsePhrase(opener) {
		return nil
	}

	own, err := datadir.ReadPhrases(f.Dir)
	if err != nil {
		return err
	}
	byFolder := [][]string{own}
	if !slices.Contains(own, opener) {
		byFolder = datadir.PhrasesIn(filepath.Dir(f.Dir))
	}

	newest := opener
	hasReplaced := func(phrases []string) bool { return slices.Index(phrases, opener) > 0 }
	if i := slices.IndexFunc(byFolder, hasReplaced); i >= 0 {
		newest = byFolder[i][0]
		if err := s.SaveSetting(ctx, backupfile.PhraseSetting, ""); err != nil {
			return err
		}
	}

	if slices.Contains(own, newest) {
		return nil
	}
	return datadir.AddPhrase(f.Dir, newest)
}

// open opens the backup file from, and returns the passphrase that opened it. It tries the operator's passphrase, the
// phrases that lie beside the data folder, and last the answer of f.AskPhrase.
func (f Folder) open(ctx context.Context, from string) (*backupfile.Archive, string, error) {
	given := f.Config.Backup.Passphrase
	beside := slices.Concat(datadir.PhrasesIn(filepath.Dir(f.Dir))...)
	known := append([]string{"", given, backupfile.ParsePhrase(given)}, beside...)
	if a, passphrase, err := openWithAny(ctx, from, known...); !errors.Is(err, backupfile.ErrLocked) {
		return a, passphrase, err
	}

	const advice = "请输入备份时的恢复口令（30 位数字）；备份时设置了 GONGZHI_BACKUP_PASSPHRASE 的，请输入该口令"
	var typed string
	if f.AskPhrase != nil {
		typed = f.AskPhrase()
	}
	if typed == "" {
		return nil, "", fmt.Errorf("%s 已加密，本机没有能打开它的口令。%s", from, advice)
	}

	a, passphrase, err := openWithAny(ctx, from, backupfile.ParsePhrase(typed), typed)
	if errors.Is(err, backupfile.ErrLocked) {
		err = fmt.Errorf("口令不正确，无法打开 %s。%s", from, advice)
	}
	return a, passphrase, err
}

// openWithAny opens a backup file with the first of passphrases that fits, and returns that one too.
func openWithAny(ctx context.Context, from string, passphrases ...string) (*backupfile.Archive, string, error) {
	for i, passphrase := range passphrases {
		if slices.Contains(passphrases[:i], passphrase) { // an attempt may take a second
			continue
		}
		if a, err := backupfile.Open(ctx, from, passphrase); !errors.Is(err, backupfile.ErrLocked) {
			return a, passphrase, err
		}
	}
	return nil, "", backupfile.ErrLocked
}
