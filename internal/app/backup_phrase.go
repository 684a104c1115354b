package app

import (
	"context"
	"sync"
	"time"

	"gongzhi/internal/app/installation/backupfile"
	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/app/installation/datadir"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/stores"
)

// backupPhrase implements admin.BackupPhrase on one machine. The database stores only when a phrase was confirmed.
type backupPhrase struct {
	dataDir string
	store   *stores.Store

	mutex   sync.Mutex
	offered map[string]string // by user, until it is confirmed: a page that is reloaded shows the same
}

// newBackupPhrase returns nil where no phrase is used: in a cluster, in a demo, and with an operator's passphrase.
func newBackupPhrase(settings config.BackupSettings, s *stores.Store) *backupPhrase {
	if settings.DataDir == "" || settings.Passphrase != "" {
		return nil
	}
	return &backupPhrase{dataDir: settings.DataDir, store: s, offered: map[string]string{}}
}

// current returns the phrase that encrypts backups, or "" if it is not confirmed or its file is lost.
func (p *backupPhrase) current(ctx context.Context) (string, error) {
	confirmedAt, _, err := p.store.Setting(ctx, backupfile.PhraseSetting)
	phrases, _ := datadir.ReadPhrases(p.dataDir) // the backup and Confirm report an unreadable file
	if err != nil || confirmedAt == "" || len(phrases) == 0 {
		return "", err
	}
	return phrases[0], nil
}

// isNeeded reports whether an administrator has yet to write down a phrase.
func (p *backupPhrase) isNeeded(ctx context.Context) (bool, error) {
	phrase, err := p.current(ctx)
	return phrase == "", err
}

func (p *backupPhrase) Offer(user string) string {
	p.mutex.Lock()
	defer p.mutex.Unlock()

	if p.offered[user] == "" {
		p.offered[user] = backupfile.NewPhrase()
	}
	return p.offered[user]
}

func (p *backupPhrase) Confirm(ctx context.Context, user, typed string) error {
	p.mutex.Lock()
	defer p.mutex.Unlock()

	current, err := p.current(ctx)
	if err != nil {
		return err
	}
	phrase := backupfile.ParsePhrase(typed)
	switch offered := p.offered[user]; {
	case offered == "" && phrase != "" && phrase == current: // a repeated request
		return nil
	case offered == "":
		return procedure.Conflictf("phrase.outdated", "其他系统管理员已确认另一口令，或系统已重启。您抄录的口令无效，请勿保留。")
	case phrase != offered:
		return procedure.Invalidf("phrase.wrong", "输入的恢复口令与显示的不一致。请返回核对抄录的内容。")
	}

	if err := datadir.AddPhrase(p.dataDir, phrase); err != nil {
		return procedure.Conflictf("phrase.unwritable", "恢复口令无法保存到服务器的 %s。"+
			"请运维人员检查该位置的写入权限和磁盘空间，或设置 GONGZHI_BACKUP_PASSPHRASE。", datadir.PhraseFile(p.dataDir))
	}
	entry := record.AuditEntry{Kind: record.AuditOperation, What: "设置备份的恢复口令", Area: record.Everywhere}
	err = p.store.SaveAuditedSetting(ctx, backupfile.PhraseSetting, time.Now().Format(time.RFC3339), entry)
	if err == nil {
		clear(p.offered) // another administrator's open page must not replace this phrase
	}
	return err
}
