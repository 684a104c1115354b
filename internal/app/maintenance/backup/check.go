package backup

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	historypb "go.temporal.io/api/history/v1"
	"gocloud.dev/gcerrors"

	"gongzhi/calendar"
	"gongzhi/internal/app/installation/backupfile"
	"gongzhi/internal/app/installation/codec"
	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/app/installation/datadir"
	"gongzhi/internal/app/installation/filestore"
	"gongzhi/internal/app/installation/keyring"
	"gongzhi/internal/app/maintenance/integrity"
	"gongzhi/internal/app/polls"
	"gongzhi/internal/engine"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/stores"
)

// backupCheck checks a backup that was just written or restored. It prints one line for each thing that it has checked
// or left out, and collects the errors for its verdict.
type backupCheck struct {
	out     io.Writer
	cfg     config.Config
	rebuild string // the command that rebuilds running cases from the record
	// keysOptional is for the command backup, which works without the keys. Keys that it is given are
	// tried all the same.
	keysOptional bool
	errs         []error
	keyErrors    int  // how many of errs are caused by wrong or missing keys
	lacksKey     bool // an optional key was not given
	// damaged has a case's number by the path of each attachment that a new backup has found missing or altered.
	damaged    map[string]string
	lacksFiles bool // a restored backup has such attachments
}

func (c *backupCheck) printf(format string, args ...any) { fmt.Fprintf(c.out, format+"\n", args...) }

func (c *backupCheck) addError(format string, args ...any) {
	c.errs = append(c.errs, fmt.Errorf(format, args...))
}

// verdict returns the collected errors as one error under heading, or nil if there are none. It also fails
// if ctx has ended. Scripts read the verdicts of backup and restore, so their words stay.
func (c *backupCheck) verdict(ctx context.Context, heading string) error {
	switch {
	case ctx.Err() != nil:
		return fmt.Errorf("核验没有做完：%w", ctx.Err())
	case len(c.errs) > 0:
		return fmt.Errorf("%s：\n%w", heading, errors.Join(c.errs...))
	}
	return nil
}

// restoreVerdict is verdict for a restore. Its heading quotes two Chinese phrases: data names what was restored; again
// says how to retry.
func (c *backupCheck) restoreVerdict(ctx context.Context, data, again string) error {
	if len(c.errs) == c.keyErrors {
		return c.verdict(ctx, "备份没有通过核验，问题只在密钥。"+data+
			"是完整的，改正密钥以后用 doctor 命令核对，不必重新恢复。要再恢复一次的，"+again)
	}
	return c.verdict(ctx, "备份没有通过核验，"+data+"不能直接使用。要再恢复一次的，"+again)
}

// checkRestored adds an error if a restored hash chain is broken, or most attachments in the file store at the URL
// filesAt are damaged. If they are fewer it only names them, since they stop nothing else.
func (c *backupCheck) checkRestored(ctx context.Context, s *stores.Store, filesAt string) {
	err := integrity.VerifyAll(ctx, c.out, s, filesAt, c.cfg)
	if c.lacksFiles = errors.Is(err, integrity.ErrOnlyFiles); err != nil && !c.lacksFiles {
		c.addError("记录和附件：%w", err)
	}
}

// passed returns the phrase for a restore without errors.
func (c *backupCheck) passed() string {
	if c.lacksFiles {
		return "除上列附件外，核验都通过。" + repairAdvice
	}
	return "以上核验都通过"
}

const repairAdvice = "这些附件可从较早的备份找回，见手册「找回单个附件」"

func (c *backupCheck) printManifest(m *backupfile.Manifest) {
	if m == nil {
		c.printf("清单：没有，这是较早版本的备份；只核对了 zip 自己的校验码")
		return
	}
	c.printf(
		"清单：%s 由 %s 版备份，数据库结构第 %d 版，%d 件办件（在办 %d 件），%d 个账号；%d 个文件的 SHA-256 都相符",
		m.Time.In(calendar.Zone).Format("2006-01-02 15:04:05"), m.Version, m.Schema, m.Counts.Cases, m.Counts.OpenCases,
		m.Counts.Accounts, len(m.Members),
	)

	if backupfile.IsInFuture(m.Time) {
		c.printf("注意：这份备份的时间还没有到，是备份时或者现在机器的时间不对。它不一定是最新的一份，" +
			"用它启动以后期限到了也不会提醒。请先核对机器的时间；时间是对的，请改用日期正常的最新一份")
	}
}

// checkCounts adds an error if the database's row counts differ from the manifest's. Without a
// manifest it does nothing.
func (c *backupCheck) checkCounts(ctx context.Context, record backupfile.Tables, m *backupfile.Manifest) {
	if m == nil {
		return
	}
	if got, err := backupfile.Count(ctx, record); err != nil {
		c.addError("记录读不出来：%w", err)
	} else if got != m.Counts {
		c.addError("恢复出来的数量与清单不符：清单是 %+v，恢复出来是 %+v", m.Counts, got)
	}
}

// checkAttachments names each attachment of a case that the manifest lacks, or whose original in the file store at the
// URL filesAt is damaged. That is an error only if it is true of most.
func (c *backupCheck) checkAttachments(
	ctx context.Context, record backupfile.Tables, m *backupfile.Manifest, filesAt string,
) {
	if m.Counts.Attachments == 0 { // their folder may not exist yet
		return
	}
	bucket, err := filestore.Open(ctx, filesAt, c.cfg.Proxy)
	if err != nil {
		c.addError("附件读不出来：%w", err)
		return
	}
	defer bucket.Close()

	secrets, _ := keyring.ReadSecrets(ctx, c.cfg.Keys(), manifestFingerprints(m.Keys)) // checkKeys reports an error
	c.damaged = map[string]string{}
	stored := map[string]bool{} // by path, since cases share files
	all, locked := 0, 0
	var failure error
	err = backupfile.EachAttachment(ctx, record, func(number, name, sha256 string) {
		all++
		path := datadir.FilesFolder + "/" + sha256
		stored[path] = true
		_, isCopied := m.Members[path]
		switch err := (filestore.Blobs{Bucket: bucket, Secrets: secrets}).Verify(ctx, sha256); {
		case !isCopied, errors.Is(err, filestore.ErrChanged):
			c.damaged[path] = number
			c.printf("注意：%s 的附件「%s」缺少或者被改动过（%s）", number, name, path)
		case errors.Is(err, filestore.ErrKeyLost):
			locked++
		case err != nil && gcerrors.Code(err) != gcerrors.NotFound: // it may have been erased since
			failure = err
		}
	})

	switch widespread := integrity.CheckDamage(len(c.damaged), len(stored)); {
	case err != nil:
		c.addError("记录读不出来：%w", err)
	case failure != nil:
		c.addError("附件读不出来：%w", failure)
	case widespread != nil:
		c.addError("%w", widespread)
	case len(c.damaged) > 0:
		c.printf("附件：除上列文件外都在备份里，备份可以使用。%s", repairAdvice)
	default:
		c.printf("附件：办件的 %s都在备份里，内容相符", integrity.CountFiles(all, locked))
	}
}

func (c *backupCheck) checkHashChains(ctx context.Context, s *stores.Store) {
	var details strings.Builder
	if err := integrity.VerifyAll(ctx, &details, s, "", c.cfg); err != nil {
		c.addError("记录：%w。是哪些，见命令 verify all", err)
		return
	}
	c.printf("记录：全部办件的记录链和操作日志都完整")
}

// checkLedgers adds an error if a poll's ledger contradicts its checkpoints. If unlocked is false (no ballot key), it
// only prints a note.
func (c *backupCheck) checkLedgers(ctx context.Context, s *stores.Store, unlocked bool) {
	if !unlocked {
		c.printf("表决的票：没有核对，要有表决密钥")
		return
	}
	switch l, err := polls.CheckLedgers(ctx, s); {
	case err != nil:
		c.addError("表决的票读不出来：%w", err)
	case l.Faults != nil:
		c.addError("表决的票不完整：%s", joinFirstTen(l.Faults))
	default:
		c.printf("表决的票：%d 次表决的 %d 条记录与检查点相符", l.Polls, l.Leaves)
	}
}

// checkKeys adds an error for each ballot or payload key that does not match the fingerprints in s, or is missing
// (unless c.keysOptional). It sets c.cfg.Secrets.
func (c *backupCheck) checkKeys(ctx context.Context, s keyring.SettingReader) {
	c.cfg.Secrets, _ = keyring.ReadSecrets(ctx, c.cfg.Keys(), s) // the loop reports an error
	for _, kind := range keyring.Kinds() {
		kept, err := keyring.ReadFingerprints(ctx, s, kind.Setting)
		given, unreadable := kind.Given(c.cfg.Keys())
		setting := "GONGZHI_" + strings.ToUpper(kind.Name) + "_KEY"
		switch err = errors.Join(err, unreadable); {
		case err != nil:
			c.addError("%s读不出来：%w", kind.Title, err)
		case len(kept.Required()) == 0:
			c.printf("%s：这份数据不需要", kind.Title)
		case kept.MissingIndexes(given) == nil:
			c.printf("%s：与数据库记下的指纹相符", kind.Title)
		case given != nil && kind.Setting == keyring.BallotSetting &&
			kept.MissingIndexes(c.keyFileFingerprints()) == nil:
			c.keyErrors++
			c.addError("%s不对：设置里的 %s 优先于备份里的 %s，而那个文件里的才是对的。请去掉这项设置（或者 %[2]s_FILE），或者把文件里的密钥加在它的逗号后面",
				kind.Title, setting, datadir.KeyFile)
		case given != nil:
			c.keyErrors++
			c.addError("%s不对：这份数据要用 %d 个，给出的里面缺 %d 个。请把备份时的密钥写进 %s，有几个的用逗号分隔",
				kind.Title, len(kept.Required()), len(kept.MissingIndexes(given)), setting)
		case c.keysOptional:
			c.lacksKey = true
			c.printf("%s：没有试。它不在备份里，也没有设置 %s；恢复时要有它", kind.Title, setting)
		default:
			c.keyErrors++
			c.addError("缺少%s：它不在备份里，也没有设置 %s。没有它程序不能启动", kind.Title, setting)
		}
	}
}

// keyFileFingerprints returns the fingerprints of the backup's own key file, whatever the settings say.
func (c *backupCheck) keyFileFingerprints() []string {
	// an unreadable file has none
	own, _ := keyring.BallotFingerprints(keyring.Keys{BallotKeyFile: c.cfg.BallotKeyFile})
	return own
}

// reportRecordOnly prints which cases must be rebuilt after restoring a backup without the engine, and for
// which that may fail.
func (c *backupCheck) reportRecordOnly(ctx context.Context, tables backupfile.Tables) {
	open, err := backupfile.OpenCases(ctx, tables)
	if err != nil {
		c.addError("记录读不出来：%w", err)
		return
	}

	c.printf("流程引擎：不在备份里，没有核对。恢复以后，%d 件在办的办件要%s", len(open), c.rebuildAdvice())
	searched, err := backupfile.CasesWithoutInputs(ctx, tables)
	if err != nil { // a cluster that has not been migrated yet lacks the table
		searched = open
	}
	if len(searched) > 0 {
		c.printf("注意：其中 %d 件是升级以前发起的，没有记下重建要用的经过，不一定能重建：%s。%s",
			len(searched), joinFirstTen(searched), dryRunAdvice)
	}

	if err != nil {
		return
	}

	switch long, err := backupfile.CasesWithManyInputs(ctx, tables, record.ManyInputs); {
	case err != nil:
		c.addError("记录读不出来：%w", err)
	case len(long) > 0:
		c.printf("注意：其中 %d 件的经过很长，不一定能重建：%s。%s", len(long), joinFirstTen(long), dryRunAdvice)
	}
}

// dryRunAdvice says how to learn whether cases can be rebuilt. recover passes over those that its engine has.
const dryRunAdvice = "能不能，请恢复到别处，对空的引擎执行 recover --dry-run；有不能重建的，要连引擎一起备份"

func (c *backupCheck) rebuildAdvice() string {
	return "用 " + c.rebuild + " 从记录重建（先加 --dry-run 看一遍）"
}

// checkEngine adds an error for open cases whose history in the engine's tables is missing, damaged, behind the event
// log, or cannot be decrypted.
func (c *backupCheck) checkEngine(ctx context.Context, record, tables backupfile.Tables) {
	open, err := backupfile.OpenCases(ctx, record)
	if err != nil {
		c.addError("记录读不出来：%w", err)
		return
	}

	data, _, err := codec.Converters(c.cfg.PayloadKeys())
	if err != nil { // checkKeys reports it
		data, _, _ = codec.Converters("")
	}

	var missing, damaged, behind, locked []string
	sealed := 0
	e, err := backupfile.ReadEngine(ctx, tables, c.cfg.TemporalNamespace)
	for i := 0; i < len(open) && err == nil; i++ {
		reached, decoded := int64(0), true
		input, reading := e.ReadHistory(ctx, procedure.WorkflowID(open[i]), func(event *historypb.HistoryEvent) {
			seq, err := engine.LastSeq(data, event)
			reached, decoded = max(reached, seq), decoded && err == nil
		})
		if reading == nil && decoded {
			var last int64
			if last, reading = backupfile.LastEvent(ctx, record, open[i]); reached < last {
				behind = append(behind, open[i])
			}
		}

		switch {
		case errors.Is(reading, backupfile.ErrNotRunning):
			missing = append(missing, open[i])
		case errors.Is(reading, backupfile.ErrDamaged):
			damaged = append(damaged, open[i])
		case reading != nil:
			err = reading
		case codec.IsEncrypted(input):
			sealed++
			if keyring.CheckDecrypts(c.cfg.PayloadKeys(), input) != nil {
				locked = append(locked, open[i])
			}
		}
	}

	switch {
	case err != nil:
		c.addError("流程引擎的数据不能用：%w。%d 件在办的办件要%s", err, len(open), c.rebuildAdvice())
		return
	case len(missing) > 0:
		c.addError("%d 件在办的办件里，有 %d 件不在流程引擎的数据里：%s。它们要%s",
			len(open), len(missing), joinFirstTen(missing), c.rebuildAdvice())
	case len(damaged)+len(behind) == 0:
		c.printf("流程引擎：历史从头读到尾，%d 件在办的办件都在它的数据里", len(open))
	}

	if len(behind) > 0 {
		c.addError("%d 件在办的办件里，有 %d 件在流程引擎里的进度比记录旧：%s。它们要%s",
			len(open), len(behind), joinFirstTen(behind), c.rebuildAdvice())
	}
	if len(damaged) > 0 {
		c.addError("%d 件在办的办件里，有 %d 件在流程引擎里的历史残缺或者读不出来：%s。它们要%s",
			len(open), len(damaged), joinFirstTen(damaged), c.rebuildAdvice())
	}

	switch {
	case sealed == 0, len(locked) > 0 && c.lacksKey:
	case len(locked) > 0:
		if c.keyErrors > 0 { // otherwise the key is right, and the content is damaged
			c.keyErrors++
		}
		c.addError("现有的密钥解不开流程引擎里的 %d 件办件：%s", len(locked), joinFirstTen(locked))
	default:
		c.printf("流程引擎：加密的 %d 件，都解开了第一条内容", sealed)
	}
}

func joinFirstTen(numbers []string) string {
	if len(numbers) > 10 {
		return strings.Join(numbers[:10], "、") + " 等"
	}
	return strings.Join(numbers, "、")
}

// recordRestore records the restore in s, which then skips case numbers that may have been issued since the
// backup. m may be nil.
func (c *backupCheck) recordRestore(ctx context.Context, s *stores.Store, m *backupfile.Manifest) {
	var backedUp time.Time
	if m != nil {
		backedUp = m.Time
	}
	// an interrupted restore may still be started
	restore, err := s.RecordRestore(context.WithoutCancel(ctx), backedUp, time.Now())
	if err != nil {
		c.addError("没能跳过备份以后可能用过的编号：%w", err)
		return
	}
	c.printf("编号：备份以后发出过的号不能再用，所以今年各类办件的编号和清单的版本号都跳过 %d 个。比如原来该编 001 的，现在编 %d。明年照常从 001 编起",
		restore.Skipped, restore.Skipped+1)
	c.printf("编号：确实知道办件最后发到几号的，启动以前可以用命令 last-numbers 声明，就接着那个号编")
	c.printf("对接系统：用这份数据启动以后，它们会收到一条「数据已从备份恢复」的事件，接着收到新的事件，不用重新设置")
}
