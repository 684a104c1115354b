// Package config reads and checks the settings, and builds the connections that they describe.
package config

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"time"

	"gongzhi/internal/app/installation/keyring"
	"gongzhi/internal/notify/channel"
	"gongzhi/internal/personal"
	"gongzhi/internal/platform/outbound"
	"gongzhi/internal/sso"
	"gongzhi/internal/workplace"
	"gongzhi/server/rest"
)

// Config holds the program's settings. Load reads them from the environment; secrets may come from files.
type Config struct {
	DatabaseURL       string // GONGZHI_DATABASE_URL: sqlite:/path or postgres://…
	TemporalAddress   string // GONGZHI_TEMPORAL_ADDRESS
	TemporalNamespace string // GONGZHI_TEMPORAL_NAMESPACE
	// GONGZHI_TEMPORAL_UI_URL: where operators' browsers reach Temporal's own console; empty: there is none
	TemporalUIURL  string
	TemporalSearch string // GONGZHI_TEMPORAL_SEARCH: "yes" gives new cases search attributes
	WorkerVersions string // GONGZHI_WORKER_VERSIONS: "yes": only the workers of one version get work
	Listen         string // GONGZHI_LISTEN
	MetricsListen  string // GONGZHI_METRICS_LISTEN: host:port of /metrics, /healthz, /readyz; empty: none
	BlobURL        string // GONGZHI_BLOB_URL: file:///path or s3://bucket
	TrustedProxies string // GONGZHI_TRUSTED_PROXIES: comma-separated networks
	PlainHTTP      string // GONGZHI_PLAIN_HTTP: "yes" lets other machines sign in without TLS
	// GONGZHI_PAYLOAD_KEY: 64 hexadecimal digits; encrypts what goes through Temporal, in place of the key that is
	// derived from the ballot key. Former keys follow it, after commas
	PayloadKey string
	// Secrets is no setting: a program fills it in once it has opened the database, which keeps the retired keys.
	Secrets keyring.Secrets
	// GONGZHI_BALLOT_KEY: 64 hexadecimal digits; codes, pseudonyms and checkpoints of votes come from it
	BallotKey string
	// GONGZHI_CHECKPOINT_DIR: a folder that also keeps the newest checkpoint of each vote; empty: none
	CheckpointDir string
	// GONGZHI_WITNESSES: who else gets the checkpoints of votes: folders, https and mail addresses, comma-separated
	Witnesses string
	// GONGZHI_PUBLIC_URL: https://…, printed on letters and receipts; its path is the base path; empty: as
	// the request came in
	PublicURL    string
	FrameOrigins string // GONGZHI_FRAME_ORIGINS: comma-separated origins that may show the pages in a frame
	// GONGZHI_NOTICE_NUMBERS: result=17,leaders=17-1 where the notices of an election are numbered differently
	NoticeNumbers string

	TemporalAccess TemporalAccess
	Proxy          outbound.Proxy   // GONGZHI_PROXY, GONGZHI_NO_PROXY: the way out for every HTTP request
	OIDC           sso.Config       // GONGZHI_OIDC_…; without an issuer there are only passwords
	Workplace      workplace.Config // GONGZHI_WORKPLACE_…: the app in 企业微信 or 钉钉

	// GONGZHI_TEMPORAL_DATABASE_URL, GONGZHI_TEMPORAL_VISIBILITY_URL: Temporal's own databases, for backup
	// and restore only.
	TemporalDatabaseURL, TemporalVisibilityURL string

	Backup BackupSettings

	RecordDays string // GONGZHI_RECORD_DAYS: how long the audit log is kept
	// GONGZHI_PRIVATE_DAYS: how long the private fields of a form are kept after its case has ended; 0: for ever
	PrivateDays string
	// GONGZHI_PHONE_DAYS: how long the telephones on a roll are kept after its case has ended; 0: as long as the names
	PhoneDays string
	RollDays  string // GONGZHI_ROLL_DAYS: the same for the names on a roll; 0: for ever

	SMTPAddress  string // GONGZHI_SMTP_ADDRESS: host:port; empty: no mail
	SMTPUser     string // GONGZHI_SMTP_USER
	SMTPPassword string // GONGZHI_SMTP_PASSWORD
	SMTPFrom     string // GONGZHI_SMTP_FROM: 共治 <gongzhi@example.cn>
	SMTPTLS      string // GONGZHI_SMTP_TLS: starttls, tls, none
	SMTPHello    string // GONGZHI_SMTP_HELO: a name of this machine that resolves
	SMTPPace     string // GONGZHI_SMTP_PER_MINUTE: empty: no limit
	WebhookHosts string // GONGZHI_WEBHOOK_HOSTS: hosts that robots may be at, and inner networks that may be reached
	SMSFile      string // GONGZHI_SMS_FILE: where text messages are written; empty: none
	SMSDir       string // GONGZHI_SMS_DIR: a folder for them instead, with a file for each batch

	SMS channel.CloudSMSConfig // GONGZHI_SMS_PROVIDER and others; a provider replaces the two above for reminders

	// BallotKeyFile is where the key of votes is kept when BallotKey is empty. It is created when the database
	// has never had a key.
	BallotKeyFile string
}

type variable struct {
	name  string
	value *string
	def   string
}

// variables returns every environment variable with its default and a pointer to the field of c that it sets.
func (c *Config) variables() []variable {
	return []variable{
		{name: "GONGZHI_DATABASE_URL", value: &c.DatabaseURL, def: ""},
		{name: "GONGZHI_TEMPORAL_ADDRESS", value: &c.TemporalAddress, def: "127.0.0.1:7233"},
		{name: "GONGZHI_TEMPORAL_NAMESPACE", value: &c.TemporalNamespace, def: "gongzhi"},
		{name: "GONGZHI_TEMPORAL_TLS", value: &c.TemporalAccess.TLS, def: ""},
		{name: "GONGZHI_TEMPORAL_CA", value: &c.TemporalAccess.CA, def: ""},
		{name: "GONGZHI_TEMPORAL_CERT", value: &c.TemporalAccess.Cert, def: ""},
		{name: "GONGZHI_TEMPORAL_KEY", value: &c.TemporalAccess.Key, def: ""},
		{name: "GONGZHI_TEMPORAL_API_KEY", value: &c.TemporalAccess.APIKey, def: ""},
		{name: "GONGZHI_TEMPORAL_UI_URL", value: &c.TemporalUIURL, def: ""},
		{name: "GONGZHI_TEMPORAL_SEARCH", value: &c.TemporalSearch, def: ""},
		{name: "GONGZHI_TEMPORAL_DATABASE_URL", value: &c.TemporalDatabaseURL, def: ""},
		{name: "GONGZHI_TEMPORAL_VISIBILITY_URL", value: &c.TemporalVisibilityURL, def: ""},
		{name: "GONGZHI_BACKUP_DIR", value: &c.Backup.Dir, def: ""},
		{name: "GONGZHI_BACKUP_AT", value: &c.Backup.At, def: ""},
		{name: "GONGZHI_BACKUP_KEEP", value: &c.Backup.Keep, def: ""},
		{name: "GONGZHI_BACKUP_PASSPHRASE", value: &c.Backup.Passphrase, def: ""},
		{name: "GONGZHI_BACKUP_ALERT_HOURS", value: &c.Backup.AlertHours, def: ""},
		{name: "GONGZHI_WORKER_VERSIONS", value: &c.WorkerVersions, def: ""},
		{name: "GONGZHI_LISTEN", value: &c.Listen, def: "127.0.0.1:8080"},
		{name: "GONGZHI_METRICS_LISTEN", value: &c.MetricsListen, def: ""},
		{name: "GONGZHI_BLOB_URL", value: &c.BlobURL, def: ""},
		{name: "GONGZHI_TRUSTED_PROXIES", value: &c.TrustedProxies, def: ""},
		{name: "GONGZHI_PROXY", value: &c.Proxy.URL, def: ""},
		{name: "GONGZHI_NO_PROXY", value: &c.Proxy.Except, def: ""},
		{name: "GONGZHI_PLAIN_HTTP", value: &c.PlainHTTP, def: ""},
		{name: "GONGZHI_OIDC_ISSUER", value: &c.OIDC.Issuer, def: ""},
		{name: "GONGZHI_OIDC_CLIENT_ID", value: &c.OIDC.ClientID, def: ""},
		{name: "GONGZHI_OIDC_CLIENT_SECRET", value: &c.OIDC.Secret, def: ""},
		{name: "GONGZHI_OIDC_SCOPES", value: &c.OIDC.Scopes, def: "profile"},
		{name: "GONGZHI_OIDC_LOGIN_CLAIM", value: &c.OIDC.LoginClaim, def: "preferred_username"},
		{name: "GONGZHI_OIDC_CREATE", value: &c.OIDC.Create, def: ""},
		{name: "GONGZHI_WORKPLACE", value: &c.Workplace.Vendor, def: ""},
		{name: "GONGZHI_WORKPLACE_CORP_ID", value: &c.Workplace.CorpID, def: ""},
		{name: "GONGZHI_WORKPLACE_AGENT_ID", value: &c.Workplace.AgentID, def: ""},
		{name: "GONGZHI_WORKPLACE_CLIENT_ID", value: &c.Workplace.ClientID, def: ""},
		{name: "GONGZHI_WORKPLACE_SECRET", value: &c.Workplace.Secret, def: ""},
		{name: "GONGZHI_WORKPLACE_API_URL", value: &c.Workplace.API, def: ""},
		{name: "GONGZHI_WORKPLACE_OAPI_URL", value: &c.Workplace.OldAPI, def: ""},
		{name: "GONGZHI_WORKPLACE_AUTHORIZE_URL", value: &c.Workplace.Authorize, def: ""},
		{name: "GONGZHI_WORKPLACE_USER_PATH", value: &c.Workplace.UserPath, def: ""},
		{name: "GONGZHI_WORKPLACE_MONTHLY_CALLS", value: &c.Workplace.MonthlyCalls, def: ""},
		{name: "GONGZHI_WORKPLACE_VERIFY", value: &c.Workplace.Verification, def: ""},
		{name: "GONGZHI_PAYLOAD_KEY", value: &c.PayloadKey, def: ""},
		{name: "GONGZHI_BALLOT_KEY", value: &c.BallotKey, def: ""},
		{name: "GONGZHI_CHECKPOINT_DIR", value: &c.CheckpointDir, def: ""},
		{name: "GONGZHI_WITNESSES", value: &c.Witnesses, def: ""},
		{name: "GONGZHI_PUBLIC_URL", value: &c.PublicURL, def: ""},
		{name: "GONGZHI_FRAME_ORIGINS", value: &c.FrameOrigins, def: ""},
		{name: "GONGZHI_NOTICE_NUMBERS", value: &c.NoticeNumbers, def: ""},
		{name: "GONGZHI_RECORD_DAYS", value: &c.RecordDays, def: "1095"},
		{name: "GONGZHI_PRIVATE_DAYS", value: &c.PrivateDays, def: "1095"},
		{name: "GONGZHI_PHONE_DAYS", value: &c.PhoneDays, def: "365"},
		{name: "GONGZHI_ROLL_DAYS", value: &c.RollDays, def: "2190"},
		{name: "GONGZHI_SMTP_ADDRESS", value: &c.SMTPAddress, def: ""},
		{name: "GONGZHI_SMTP_USER", value: &c.SMTPUser, def: ""},
		{name: "GONGZHI_SMTP_PASSWORD", value: &c.SMTPPassword, def: ""},
		{name: "GONGZHI_SMTP_FROM", value: &c.SMTPFrom, def: ""},
		{name: "GONGZHI_SMTP_TLS", value: &c.SMTPTLS, def: "starttls"},
		{name: "GONGZHI_SMTP_HELO", value: &c.SMTPHello, def: ""},
		{name: "GONGZHI_SMTP_PER_MINUTE", value: &c.SMTPPace, def: ""},
		{name: "GONGZHI_WEBHOOK_HOSTS", value: &c.WebhookHosts, def: ""},
		{name: "GONGZHI_SMS_FILE", value: &c.SMSFile, def: ""},
		{name: "GONGZHI_SMS_DIR", value: &c.SMSDir, def: ""},
		{name: "GONGZHI_SMS_PROVIDER", value: &c.SMS.Provider, def: ""},
		{name: "GONGZHI_SMS_URL", value: &c.SMS.URL, def: ""},
		{name: "GONGZHI_SMS_ACCOUNT", value: &c.SMS.Account, def: ""},
		{name: "GONGZHI_SMS_SECRET", value: &c.SMS.Secret, def: ""},
		{name: "GONGZHI_SMS_SIGN", value: &c.SMS.Sign, def: ""},
		{name: "GONGZHI_SMS_COMPANY", value: &c.SMS.Company, def: ""},
		{name: "GONGZHI_SMS_CERT_SHA256", value: &c.SMS.Fingerprint, def: ""},
		{name: "GONGZHI_SMS_TEMPLATE_REMINDER", value: &c.SMS.Reminder, def: ""},
		{name: "GONGZHI_SMS_TEMPLATE_RECEIVED", value: &c.SMS.Received, def: ""},
		{name: "GONGZHI_SMS_TEMPLATE_RESULT", value: &c.SMS.Result, def: ""},
		{name: "GONGZHI_SMS_TEMPLATE_VOTE", value: &c.SMS.Vote, def: ""},
	}
}

// Variables lists the names of all settings. Each may also be given as NAME_FILE.
func Variables() []string {
	var names []string
	for _, v := range new(Config).variables() {
		names = append(names, v.name)
	}
	return names
}

// Load reads each setting NAME through getenv, or from the file in NAME_FILE, or takes its default, and normalizes the
// values. Validation is left to Check.
func Load(getenv func(string) string) (Config, error) {
	var c Config
	var errs []error
	for _, v := range c.variables() {
		given := getenv(v.name)
		*v.value = cmp.Or(given, v.def)
		file := getenv(v.name + "_FILE")
		if file == "" {
			continue
		}

		content, err := os.ReadFile(file)
		text := strings.TrimSpace(string(content))
		switch {
		case given != "" && text != strings.TrimSpace(given): // Compose may pass one value of .env in both ways
			errs = append(errs, fmt.Errorf("%s 与 %s_FILE 只能给一个", v.name, v.name))
		case v.value == &c.SMTPPassword && c.SMTPUser == "":
			// nobody signs in, and Compose makes no file of an empty secret
		case err != nil:
			errs = append(errs, fmt.Errorf("%s_FILE：%s %s", v.name, file, describeUnreadable(err)))
		case v.value == &c.Backup.Passphrase && text == "": // backups would not be encrypted
			errs = append(errs, fmt.Errorf("%s_FILE：%s 是空的", v.name, file))
		default:
			*v.value = text
		}
	}

	c.normalize()
	return c, errors.Join(errs...)
}

// describeUnreadable says why a file could not be read, to follow its name.
func describeUnreadable(err error) string {
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return "不存在"
	case errors.Is(err, fs.ErrPermission):
		return "没有权限读，请让运行程序的账号能读它"
	case errors.Is(err, syscall.EISDIR):
		return "是目录，不是文件"
	}
	return "读不了（" + err.Error() + "）"
}

// IdentityProvider returns the OpenID Connect provider, or nil if none is configured.
func (c Config) IdentityProvider() (*sso.Provider, error) {
	if c.OIDC.Issuer+c.OIDC.ClientID == "" {
		return nil, nil
	}
	return sso.New(c.OIDC, c.Proxy)
}

// minAuditDays covers any six calendar months, the retention that 网络安全法 requires of logs.
const minAuditDays = 184

// AuditRetention returns the retention period of the audit log. It is 0 for a missing setting, and for an invalid one,
// which Check refuses.
func (c Config) AuditRetention() time.Duration {
	days, err := strconv.Atoi(c.RecordDays)
	if err != nil || days > 36500 {
		return 0
	}
	return time.Duration(days) * 24 * time.Hour
}

// CheckpointDirs returns the folders for copies of checkpoints: beside the key file, if there is one, and
// GONGZHI_CHECKPOINT_DIR.
func (c Config) CheckpointDirs() []string {
	var folders []string
	if c.BallotKeyFile != "" {
		folders = append(folders, filepath.Join(filepath.Dir(c.BallotKeyFile), "checkpoints"))
	}
	if c.CheckpointDir != "" {
		folders = append(folders, c.CheckpointDir)
	}
	return folders
}

// Periods returns how many days rolls and private form fields are kept; 0 is no limit. It refuses values so low that
// they may be years.
func (c Config) Periods() (personal.Periods, error) {
	var errs []error
	read := func(name, text string, least int) int {
		days, err := strconv.Atoi(cmp.Or(text, "0"))
		if err != nil || (days != 0 && days < least) || days > 36500 {
			errs = append(errs, fmt.Errorf("%s 是办结以后保存的天数：%d 至 36500，或者写 0 表示不删除", name, least))
		}
		return days
	}
	p := personal.Periods{
		Phones:  read("GONGZHI_PHONE_DAYS", c.PhoneDays, 30),
		Names:   read("GONGZHI_ROLL_DAYS", c.RollDays, 365),
		Private: read("GONGZHI_PRIVATE_DAYS", c.PrivateDays, 30),
	}
	return p, errors.Join(errs...)
}

// Site parses the public URL and the origins that may show the pages in a frame.
func (c Config) Site() (rest.Site, error) { return rest.ReadSite(c.PublicURL, c.FrameOrigins) }

// Proxies parses the addresses and networks of the trusted proxies.
func (c Config) Proxies() (rest.Proxies, error) {
	var all rest.Proxies
	for _, item := range splitAtCommas(c.TrustedProxies) {
		proxy, err := rest.ReadProxies([]string{item})
		if err != nil {
			return nil, fmt.Errorf(
				"GONGZHI_TRUSTED_PROXIES：「%s」不是 IP 地址或网段，应写作 10.1.2.3 或 10.1.2.0/24，不带端口", item,
			)
		}
		all = append(all, proxy...)
	}
	return all, nil
}

// Keys returns the settings of the installation's keys.
func (c Config) Keys() keyring.Keys {
	return keyring.Keys{BallotKey: c.BallotKey, BallotKeyFile: c.BallotKeyFile, PayloadKey: c.PayloadKey}
}

// PayloadKeys returns all keys of the engine's payloads, separated by commas. The first encrypts.
func (c Config) PayloadKeys() string { return c.Secrets.PayloadKeys(c.PayloadKey) }

// DemoClockSetting is the name under which the demo's clock is kept, so that a demo goes on in its own
// time after a restart.
const DemoClockSetting = "demo.clock"
