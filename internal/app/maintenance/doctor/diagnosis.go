package doctor

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"syscall"
	"time"

	"go.temporal.io/sdk/client"

	"gongzhi/internal/app/installation/codec"
	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/app/installation/datadir"
	"gongzhi/internal/app/installation/keyring"
	"gongzhi/internal/procedure"
	"gongzhi/internal/store"
	"gongzhi/internal/store/stores"
)

// Diagnosis is what the doctor command examines.
type Diagnosis struct {
	Config  config.Config
	Unread  error    // the error of config.Load
	Unknown []string // variables that look like settings and are none
	Server  bool     // the program serves the API, and so uses the file store and the identity provider
	// Folder is the data folder of a single machine. Its engine is not running if Config has no address for it.
	Folder string
	// StoredEngine reads the identity of that engine from its file.
	StoredEngine func(context.Context) (string, error)
	MailTo       string // who gets a test mail; empty: nobody
	SMSTo        string // the mobile number that gets test messages; empty: none
	Limit        time.Duration
}

// examination is one run of a Diagnosis. The checks run at once and share two connections, each made by the
// first that needs it.
type examination struct {
	Diagnosis
	store   func() (*stores.Store, error)
	engine  func() (client.Client, error)
	closers chan func() error
}

// Run checks the settings, keys and connections, prints the findings, and fails if a check fails. It leaves only
// test messages behind.
func (d Diagnosis) Run(ctx context.Context, out io.Writer) error {
	connecting, cancel := context.WithTimeout(ctx, d.Limit)
	defer cancel()
	e := &examination{Diagnosis: d, closers: make(chan func() error, 2)}

	e.store = sync.OnceValues(func() (*stores.Store, error) {
		s, err := stores.Open(connecting, store.Options{URL: d.Config.DatabaseURL, Inspect: true})
		if err == nil {
			e.closers <- s.Close
		}
		return s, err
	})

	e.engine = sync.OnceValues(func() (client.Client, error) {
		if d.Config.TemporalAddress == "" {
			return nil, errors.New("the engine is not running")
		}
		cfg := d.Config
		if _, _, err := codec.Converters(cfg.PayloadKey); err != nil { // reported with the settings
			cfg.PayloadKey = ""
		}
		c, err := cfg.Dial(cfg.TemporalNamespace, slog.New(slog.DiscardHandler), nil)
		if err == nil {
			e.closers <- func() error { c.Close(); return nil }
		}
		return c, err
	})

	checks := slices.Concat(e.dataChecks(), e.engineChecks(), e.machineChecks(), e.outsideChecks(), e.workplaceChecks(),
		e.backupChecks())
	err := Run(ctx, out, d.Limit, d.secrets(), checks)
	for len(e.closers) > 0 {
		err = errors.Join(err, (<-e.closers)())
	}

	return err
}

// secrets returns the configured passwords and keys, which must be removed from printed errors.
func (d Diagnosis) secrets() []string {
	c := d.Config
	all := []string{
		c.SMTPPassword,
		c.OIDC.Secret,
		c.Workplace.Secret,
		c.SMS.Secret,
		c.Backup.Passphrase,
		c.TemporalAccess.APIKey,
		os.Getenv("AWS_SECRET_ACCESS_KEY"),
		os.Getenv("AWS_SESSION_TOKEN"),
	}

	for _, address := range []string{c.DatabaseURL, c.TemporalDatabaseURL, c.TemporalVisibilityURL, c.BlobURL} {
		_, secrets, _ := SplitURLSecrets(address)
		all = append(all, secrets...)
	}
	return append(all, strings.Split(c.BallotKey+","+c.PayloadKey, ",")...)
}

// settingName returns the setting to name in advice: the given one in a cluster, and --data on a single machine.
func (d Diagnosis) settingName(setting string) string {
	if d.Folder != "" {
		return "--data"
	}
	return setting
}

// dataChecks returns the checks of the settings, the database and the keys, and on a single machine of the data folder.
func (e *examination) dataChecks() []Check {
	checks := []Check{{Name: "设置", Run: e.checkSettings}}
	if e.Config.AuditRetention() > 0 {
		checks = append(checks, Check{Name: "操作日志", Run: e.checkAuditRetention})
	}
	if e.Folder != "" {
		checks = append(checks, Check{Name: "数据目录", Target: e.Folder, Settings: "--data", Run: e.checkFolder},
			Check{Name: "数据文件", Settings: "--data", Run: e.checkDataFiles})
	}
	return append(
		checks,
		newURLCheck("数据库", e.Config.DatabaseURL, e.settingName("GONGZHI_DATABASE_URL"), e.checkDatabase),
		Check{Name: "密钥", Settings: e.settingName("GONGZHI_DATABASE_URL"), Run: e.checkKeys},
	)
}

// newURLCheck returns a Check that calls run. It fails instead if address is empty, or so malformed that errors
// could leak a password.
func newURLCheck(name, address, setting string, run func(context.Context) Finding) Check {
	public, _, ok := SplitURLSecrets(address)
	switch {
	case strings.HasPrefix(address, "sqlite:"):
		public = address
	case address == "":
		run = func(context.Context) Finding { return Findingf(Failed, "没有设置 %s", setting) }
	case !ok:
		run = func(context.Context) Finding { return newMalformedURLFinding(setting) }
	}
	return Check{Name: name, Target: public, Settings: setting, Run: run}
}

func newMalformedURLFinding(setting string) Finding {
	return Finding{
		Level:  Failed,
		Text:   "地址的写法不对",
		Advice: setting + "：开头要有 postgres://、file:// 或 s3://；口令里的 / # ? @ % 要写成 %2F %23 %3F %40 %25",
	}
}

// ExplainAddress rewrites err, from the service at address, as advice without secrets that names setting. It returns
// nil if err is nil.
func ExplainAddress(c config.Config, err error, setting, address string) error {
	if err == nil {
		return nil
	}
	f := Explain(err, setting)
	if _, _, ok := SplitURLSecrets(address); !ok {
		f = newMalformedURLFinding(setting)
	}
	return errors.New(f.Describe(Diagnosis{Config: c}.secrets()))
}

func (e *examination) checkSettings(context.Context) Finding {
	f := Findingf(OK, "写法都对")
	if e.Unknown != nil {
		f = Findingf(Warning, "没有这些设置，是不是写错了：%s", strings.Join(e.Unknown, "、"))
	}
	if err := errors.Join(e.Unread, CheckSettings(e.Config, e.Server, e.Folder == "")); err != nil {
		if e.Unknown != nil {
			err = errors.Join(err, errors.New(f.Text))
		}
		return Findingf(Failed, "%v", err)
	}
	return f
}

// checkFolder checks that the data folder is writable, was not moved to a cluster, and has no entry of another
// owner, such as root.
func (e *examination) checkFolder(context.Context) Finding {
	entries, err := os.ReadDir(e.Folder)
	if err != nil {
		return Explain(err, "--data")
	}
	if err := CheckWritableFolder(e.Folder, false); err != nil {
		return Explain(err, "--data")
	}
	if err := datadir.CheckNotMoved(e.Folder); err != nil {
		return Findingf(Failed, "%v", err)
	}

	owner := ownerOf(e.Folder)
	for _, entry := range slices.DeleteFunc(entries, datadir.IsIgnorableEntry) {
		if o := ownerOf(filepath.Join(e.Folder, entry.Name())); owner > 0 && o >= 0 && o != owner {
			return Finding{
				Level:  Failed,
				Text:   entry.Name() + " 不属于目录的所有者，服务可能打不开",
				Advice: "用 chown -R 把整个目录交给运行程序的账号",
			}
		}
	}

	if owner != os.Geteuid() {
		return Findingf(Warning, "当前账号不是目录的所有者，查不出权限的问题。请用运行程序的账号执行")
	}
	return Findingf(OK, "可以读写")
}

// ownerOf returns the user id of a file's owner, or -1 if the file cannot be examined.
func ownerOf(name string) int {
	var stat syscall.Stat_t
	if syscall.Stat(name, &stat) != nil {
		return -1
	}
	return int(stat.Uid)
}

// checkDatabase checks that the program's database opens, has the current schema and is writable.
func (e *examination) checkDatabase(ctx context.Context) Finding {
	setting := e.settingName("GONGZHI_DATABASE_URL")
	if e.Folder != "" {
		entries, err := os.ReadDir(e.Folder)
		if err != nil {
			return Findingf(Skipped, "先要有数据目录")
		}
		if len(slices.DeleteFunc(entries, datadir.IsIgnorableEntry)) == 0 {
			return Findingf(Warning,
				"数据目录是空的，第一次启动时建立数据库。已经用过的，请核对 --data，看磁盘是否已经挂载")
		}
	}

	s, err := e.store()
	if said, ok := errors.AsType[*procedure.Error](err); ok && said.Code == "schema.older" && e.Folder != "" {
		return Findingf(Warning, "结构旧于本程序，启动时自动升级。请先备份")
	}
	if err != nil {
		return Explain(err, setting)
	}

	v, err := s.Vitals(ctx)
	if err != nil {
		return Explain(err, setting)
	}

	setup, err := s.Setup(ctx)
	switch {
	case err != nil:
		return Explain(err, setting)
	case setup.ReadOnly:
		return Finding{Level: Failed, Text: "数据库是只读的", Advice: setting + "：是不是连到了备库"}
	}

	text := fmt.Sprintf("%s %s，结构第 %d 版，%s", v.Kind, v.Version, setup.Schema, setup.Durability)
	_, demo, err := s.Setting(ctx, config.DemoClockSetting)
	switch {
	case err != nil:
		return Explain(err, setting)
	case demo:
		return Findingf(Warning, "%s。这是演示或者培训的数据库，只能用 gongzhi up --demo 启动", text)
	}

	return Findingf(OK, "%s", text)
}

// checkKeys compares the configured ballot and payload keys with the fingerprints in the database.
func (e *examination) checkKeys(ctx context.Context) Finding {
	s, err := e.store()
	if err != nil {
		return Findingf(Skipped, "指纹在数据库里，先要打得开数据库")
	}

	ballot, err := keyring.ReadFingerprints(ctx, s, keyring.BallotSetting)
	payload, err2 := keyring.ReadFingerprints(ctx, s, keyring.PayloadSetting)
	if err := errors.Join(err, err2); err != nil {
		return Explain(err, e.settingName("GONGZHI_DATABASE_URL"))
	}

	ballotOnly, payloadErr := e.Config, error(nil)
	ballotOnly.PayloadKey = ""
	switch key := e.Config.PayloadKey; {
	case key == "" && len(payload.Required()) > 0:
		payloadErr = keyring.ErrNoPayloadKey
	case payload.MissingIndexes(keyring.PayloadFingerprints(key)) != nil:
		payloadErr = keyring.ErrOtherPayloadKey
	}

	err = keyring.Check(ctx, ballotOnly.Keys(), s, false)
	if e.Config.BallotKey+e.Config.BallotKeyFile == "" {
		err = errors.New("没有设置 GONGZHI_BALLOT_KEY")
	}
	if err := errors.Join(err, payloadErr); err != nil {
		return Findingf(Failed, "%v", err)
	}
	if len(ballot)+len(payload) == 0 {
		return Findingf(OK, "数据库里还没有指纹，第一次启动时登记")
	}

	return Findingf(OK, "与数据库里的指纹相符：表决密钥 %d 个，引擎密钥 %d 个",
		len(ballot.Required()), len(payload.Required()))
}
