// Package keyring reads the installation's keys, and checks them against the fingerprints in its database.
package keyring

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"gongzhi/internal/record"
)

// Keys are the keys that a program is given. Each setting lists keys with commas between them: the first
// writes, all read.
type Keys struct {
	BallotKey     string
	BallotKeyFile string // read if BallotKey is empty
	PayloadKey    string
}

const givenUpPrefix = "given up "

// Prints are the fingerprints of all keys of one kind that have encrypted data, oldest first.
type Prints []string

// FingerprintSetting returns the name of the database setting with fingerprint i: setting for 0, then setting.2,
// setting.3 and so on.
func FingerprintSetting(setting string, i int) string {
	if i == 0 {
		return setting
	}
	return setting + "." + strconv.Itoa(i+1)
}

// ReadFingerprints returns the key fingerprints that are stored under setting, setting.2, setting.3 and so
// on, oldest first.
func ReadFingerprints(ctx context.Context, s SettingReader, setting string) (all Prints, _ error) {
	for {
		kept, there, err := s.Setting(ctx, FingerprintSetting(setting, len(all)))
		if err != nil || !there {
			return all, err
		}
		all = append(all, kept)
	}
}

// Required returns the fingerprints whose keys a program must have: all that are neither given up nor retired.
func (k Prints) Required() []string {
	return slices.DeleteFunc(slices.Clone(k), isGivenUpOrRetired)
}

func isGivenUpOrRetired(kept string) bool {
	return strings.HasPrefix(kept, givenUpPrefix) || strings.HasPrefix(kept, Retired)
}

// MissingIndexes returns the indexes of the required fingerprints that are not among given.
func (k Prints) MissingIndexes(given []string) (at []int) {
	for i, p := range k {
		if !isGivenUpOrRetired(p) && !slices.Contains(given, p) {
			at = append(at, i)
		}
	}
	return at
}

// checkAndRegisterKeys stores prints[0], the fingerprint of the key that encrypts, if it is new, and returns all stored
// ones. It returns refusal if prints lacks a required key, and another error if prints[0] is retired.
func checkAndRegisterKeys(
	ctx context.Context, setting string, prints []string, s Settings, refusal error,
) (Prints, error) {
	for { // again after noting: another program may have been first
		kept, err := ReadFingerprints(ctx, s, setting)
		switch {
		case err != nil:
			return nil, err
		case kept.MissingIndexes(prints) != nil:
			return nil, refusal
		case kept.refuseRetired(prints) != nil:
			return nil, kept.refuseRetired(prints)
		case slices.Contains(kept, prints[0]):
			return kept, nil
		}
		if _, err := s.InitSetting(ctx, FingerprintSetting(setting, len(kept)), prints[0]); err != nil {
			return nil, err
		}
	}
}

// Check returns an error if the configured keys lack a required one or begin with a retired one. It writes nothing. A
// kind of key that is not configured passes, except that a missing ballot key file is an error if the database needs it
// and optional is false.
func Check(ctx context.Context, k Keys, s Settings, optional bool) error {
	if err := checkOverriddenFile(ctx, k, s); err != nil {
		return err
	}
	for _, kind := range Kinds() {
		kept, err := ReadFingerprints(ctx, s, kind.Setting)
		if err != nil {
			return err
		}
		given, err := kind.Given(k)
		switch {
		case err != nil:
			return err
		case kept.refuseRetired(given) != nil:
			return fmt.Errorf("%s：%w", kind.Title, kept.refuseRetired(given))
		case kept.MissingIndexes(given) == nil:
		case given != nil:
			return kind.Wrong
		case kind.Setting == BallotSetting && k.BallotKeyFile != "" && !optional:
			return errNoBallotKey(k.BallotKeyFile)
		}
	}
	return nil
}

// Kind is one of the installation's two keys.
type Kind struct {
	Name, Title, Setting string
	Variable             string
	Loss                 string                                // what giving it up costs
	Wrong                error                                 // returned if a required key is missing
	Given                func(Keys) (prints []string, _ error) // returns the fingerprints of the configured keys
}

// Kinds returns the two kinds of key: the ballot key and the engine's payload key.
func Kinds() []Kind {
	return []Kind{
		{
			Name:     "ballot",
			Title:    "表决密钥",
			Setting:  BallotSetting,
			Variable: "GONGZHI_BALLOT_KEY",
			Loss: "用它加密的业主清册、选民名单、全部附件、响应文件、供应商资料、草稿、代拟稿和办件里的保密内容，再也打不开；已发出的投票码全部作废；" +
				"没有另设引擎密钥的，流程引擎里的历史也读不出，在办的办件须执行 recover 命令按记录重建，才能接着办理；" +
				"在办的表决、选举和采购只能终止后重新发起；动态口令要由管理员清除后重新设置，通知地址要本人重新填写；" +
				"以后导出的档案换用另一个公钥，已经导出的档案和表决数据仍可用原来的公钥核验。",
			Wrong: ErrOtherBallotKey,
			Given: BallotFingerprints,
		},
		{
			Name:     "payload",
			Title:    "引擎密钥",
			Setting:  PayloadSetting,
			Variable: "GONGZHI_PAYLOAD_KEY",
			Loss: "流程引擎里用它加密的历史再也读不出，在办的办件暂时不能办理。办理记录和附件不受影响：" +
				"执行 recover 命令，它们就按记录重建，接着办理，待办和期限不变。个别不能重建的，recover 会列出来，只能终止后重新发起。",
			Wrong: ErrOtherPayloadKey,
			Given: func(k Keys) ([]string, error) { return PayloadFingerprints(k.PayloadKey), nil },
		},
	}
}

// KindNamed finds a kind by its name on the command line.
func KindNamed(name string) (Kind, error) {
	for _, kind := range Kinds() {
		if kind.Name == name {
			return kind, nil
		}
	}
	return Kind{}, errors.New("密钥类型须为 ballot（表决密钥）或 payload（引擎密钥）")
}

type keyStore interface {
	Settings
	SaveSetting(ctx context.Context, name, value string) error
	WriteAudit(ctx context.Context, e record.AuditEntry) error
}

// GiveUp marks as lost the required keys that k lacks, with an audit entry for each, so that programs start
// without them. name is the kind: ballot or payload. Unless confirmed, it changes nothing and its error says
// what would be lost.
func GiveUp(ctx context.Context, k Keys, s keyStore, name string, confirmed bool) (report string, _ error) {
	kind, err := KindNamed(name)
	if err != nil {
		return "", err
	}

	if kind.Setting == BallotSetting {
		if err := checkOverriddenFile(ctx, k, s); err != nil {
			return "", err
		}
	}

	kept, err := ReadFingerprints(ctx, s, kind.Setting)
	if err != nil {
		return "", err
	}
	given, err := kind.Given(k)
	if err != nil {
		return "", err
	}

	lost := kept.MissingIndexes(given)
	if lost == nil {
		return "", fmt.Errorf("该数据库使用过的%s均未丢失，无需放弃", kind.Title)
	}
	if !confirmed {
		return "",
			fmt.Errorf("使用过的 %d 个%s中缺少 %d 个。放弃的后果：%s\n此操作不可撤销，请先在备份和设置中查找。如确已丢失，请停止所有程序后加 --yes 重新执行。本次未作改动",
				len(kept.Required()), kind.Title, len(lost), kind.Loss)
	}

	for _, i := range lost { // the audit entry first: no key is given up without one
		entry := record.AuditEntry{
			Kind:    record.AuditOperation,
			What:    "放弃丢失的密钥",
			Thing:   FingerprintSetting(kind.Setting, i),
			Name:    kind.Title,
			Changes: []record.AuditChange{{Name: "指纹", Before: kept[i], After: "已放弃"}},
		}
		if err := s.WriteAudit(ctx, entry); err != nil {
			return "", err
		}
		if err := s.SaveSetting(ctx, entry.Thing, givenUpPrefix+kept[i]); err != nil {
			return "", err
		}
	}

	return fmt.Sprintf("已放弃 %d 个%s，并写入操作日志。%s", len(lost), kind.Title, kind.Loss), nil
}

// SettingReader reads the settings of a database, or of a backup's manifest.
type SettingReader interface {
	Setting(ctx context.Context, name string) (string, bool, error)
}

// Settings is a database that keeps the fingerprints of keys in its settings.
type Settings interface {
	SettingReader
	// InitSetting stores a value unless the setting has one, and returns the stored value.
	InitSetting(ctx context.Context, name, value string) (string, error)
}
