package config

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func env(m map[string]string) func(string) string { return func(name string) string { return m[name] } }

func TestLoad(t *testing.T) {
	t.Parallel()
	secret := filepath.Join(t.TempDir(), "url")
	require.NoError(t, os.WriteFile(secret, []byte("postgres://u:p@h/db\n"), 0o600))

	c, err := Load(env(map[string]string{"GONGZHI_DATABASE_URL_FILE": secret, "GONGZHI_LISTEN": ":9000"}))
	require.NoError(t, err)
	require.Equal(t, "postgres://u:p@h/db", c.DatabaseURL, "a secret comes from its file without the line end")
	require.Equal(t, ":9000", c.Listen)
	require.Equal(t, "gongzhi", c.TemporalNamespace, "the default")

	_, err = Load(env(map[string]string{
		"GONGZHI_DATABASE_URL":      "x",
		"GONGZHI_DATABASE_URL_FILE": secret,
		"GONGZHI_BLOB_URL_FILE":     "/nowhere",
	}))
	require.ErrorContains(t, err, "GONGZHI_DATABASE_URL 与")
	require.ErrorContains(t, err, "GONGZHI_BLOB_URL_FILE", "every mistake is reported at once")
	require.ErrorContains(t, err, "/nowhere 不存在")

	_, err = Load(env(map[string]string{
		"GONGZHI_DATABASE_URL":      "postgres://u:p@h/db",
		"GONGZHI_DATABASE_URL_FILE": secret,
	}))
	require.NoError(t, err, "one value given in both ways is no contradiction")
}

func TestCheck(t *testing.T) {
	t.Parallel()
	good := Config{
		DatabaseURL:     "sqlite:/x",
		BlobURL:         "mem://",
		Listen:          ":1",
		TemporalAddress: "h:1",
		BallotKey:       strings.Repeat("0a", 32),
	}
	require.NoError(t, good.Check(true, true))

	for name, spoil := range map[string]func(*Config){
		"GONGZHI_DATABASE_URL":            func(c *Config) { c.DatabaseURL = "" },
		"GONGZHI_BLOB_URL":                func(c *Config) { c.BlobURL = "" },
		"GONGZHI_LISTEN":                  func(c *Config) { c.Listen = "8080" },
		"GONGZHI_METRICS_LISTEN":          func(c *Config) { c.MetricsListen = "9464" },
		"GONGZHI_TEMPORAL_ADDRESS":        func(c *Config) { c.TemporalAddress = "" },
		"GONGZHI_PLAIN_HTTP":              func(c *Config) { c.PlainHTTP = "maybe" },
		"GONGZHI_TRUSTED_PROXIES：「nginx」": func(c *Config) { c.TrustedProxies = "10.1.2.3,nginx" },
		"GONGZHI_WITNESSES":               func(c *Config) { c.Witnesses = "checkpoints" },
		"65535":                           func(c *Config) { c.Listen = ":80800" },
		"监听地址相同":                          func(c *Config) { c.MetricsListen = c.Listen },
		"GONGZHI_PAYLOAD_KEY":             func(c *Config) { c.PayloadKey = "short" },
		"GONGZHI_BALLOT_KEY 须":            func(c *Config) { c.BallotKey = "short" },
		"没有设置 GONGZHI_BALLOT_KEY":         func(c *Config) { c.BallotKey = "" },
		"GONGZHI_PUBLIC_URL":              func(c *Config) { c.PublicURL = "vote.example.cn/x" },
		"GONGZHI_TEMPORAL_UI_URL":         func(c *Config) { c.TemporalUIURL = "javascript:alert(1)" },
	} {
		bad := good
		spoil(&bad)
		require.ErrorContains(t, bad.Check(true, true), name)
	}

	worker := good
	worker.BlobURL = ""
	worker.Listen = ""
	worker.TrustedProxies = "nginx"
	worker.Witnesses = "checkpoints"
	require.NoError(t, worker.Check(false, true), "a worker does not read the settings of a server")
}

func TestVariablesAreNamedAlike(t *testing.T) {
	t.Parallel()
	for _, v := range Variables() {
		require.True(t, strings.HasPrefix(v, "GONGZHI_"), v)
	}
}

func TestAPasswordThatNobodyNeeds(t *testing.T) {
	t.Parallel()
	for user, missed := range map[string]bool{"": false, "gongzhi": true} {
		env := map[string]string{"GONGZHI_SMTP_USER": user, "GONGZHI_SMTP_PASSWORD_FILE": t.TempDir() + "/none"}
		_, err := Load(func(name string) string { return env[name] })
		require.Equal(t, missed, err != nil)
	}
}

func TestBackupSettings(t *testing.T) {
	t.Parallel()
	s, err := BackupSettings{Dir: "/backup", At: "3:05", Keep: "14"}.Schedule()
	require.NoError(t, err)
	require.Equal(t, 185*time.Minute, s.At)
	require.Equal(t, 14, s.Keep)
	require.NoError(t, BackupSettings{AlertHours: "0"}.check())

	for name, b := range map[string]BackupSettings{
		"DIR":         {Dir: "backup"},
		"AT":          {At: "24:00"},
		"KEEP":        {Keep: "0"},
		"ALERT_HOURS": {AlertHours: "两天"},
		"PASSPHRASE":  {Passphrase: "太短的口令"},
	} {
		require.ErrorContains(t, b.check(), "GONGZHI_BACKUP_"+name+" ")
	}

	_, err = Load(func(name string) string {
		return map[string]string{"GONGZHI_BACKUP_PASSPHRASE_FILE": os.DevNull}[name]
	})
	require.ErrorContains(t, err, "是空的")
}

func TestWitnessesAreFoldersAllowedHostsAndMailAddresses(t *testing.T) {
	t.Parallel()
	c := Config{
		WebhookHosts: "witness.example",
		SMTPAddress:  "mail.example.cn:25",
		Witnesses:    "/w, https://witness.example/votes,示例街道 <jie@example.cn>",
	}

	list, err := c.WitnessList()
	require.NoError(t, err)
	require.Equal(t, []Witness{
		{Name: "/w", Folder: "/w"},
		{Name: "https://witness.example/votes", URL: "https://witness.example/votes"},
		{Name: "示例街道 <jie@example.cn>", Mail: "jie@example.cn"},
	}, list)

	for _, c.Witnesses = range []string{
		"https://elsewhere.example/", "http://witness.example/", "checkpoints", "jie@",
	} {
		require.ErrorContains(t, errorOf(c.WitnessList()), "GONGZHI_WITNESSES", c.Witnesses)
	}

	require.ErrorContains(t, errorOf(Config{Witnesses: "jie@example.cn"}.WitnessList()), "GONGZHI_SMTP_ADDRESS")
}

func TestOnlyAnEngineWithoutADomainBypassesTheProxy(t *testing.T) {
	t.Parallel()
	for address, direct := range map[string]bool{
		"temporal:7233":            true,
		"temporal.example.cn:7233": false,
		"10.1.2.3:7233":            false,
		"[fd00::1]:7233":           false,
	} {
		require.Equal(t, direct, hasNoDomain(address), address)
	}
}
