package config

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// loadOne loads a single setting and returns its value.
func loadOne(t *testing.T, name, written string) string {
	t.Helper()
	c, err := Load(env(map[string]string{name: written}))
	require.NoError(t, err)
	all := c.variables()
	return *all[slices.IndexFunc(all, func(v variable) bool { return v.name == name })].value
}

func TestWhatCanBeUnderstoodIsForgiven(t *testing.T) {
	t.Parallel()
	first, second := strings.Repeat("0a", 32), strings.Repeat("0b", 32)
	for _, c := range [][3]string{
		{"GONGZHI_TRUSTED_PROXIES", "10.1.2.3，10.1.2.4", "10.1.2.3,10.1.2.4"},
		{"GONGZHI_TRUSTED_PROXIES", "10.1.2.3, 10。1。2。0／24； ::1、", "10.1.2.3,10.1.2.0/24,::1"},
		{"GONGZHI_WEBHOOK_HOSTS", "a.example.cn　http：//b.example.cn", "a.example.cn,http://b.example.cn"},
		{"GONGZHI_BALLOT_KEY", first + "，" + second, first + "," + second},
		{
			"GONGZHI_WITNESSES",
			"/甲，/乙 丙； 街道 <a@example.cn>、https://w.example/",
			"/甲,/乙 丙,街道 <a@example.cn>,https://w.example/",
		},
		{"GONGZHI_NOTICE_NUMBERS", "result＝17，leaders=17-1", "result=17,leaders=17-1"},
		{"GONGZHI_PUBLIC_URL", " “https：//zw.example.cn/gongzhi” ", "https://zw.example.cn/gongzhi"},
		{"GONGZHI_PROXY", "10.1.2.3：3128", "10.1.2.3:3128"},
		{"GONGZHI_LISTEN", "8081", "127.0.0.1:8081"},
		{"GONGZHI_METRICS_LISTEN", "0.0.0.0：９４６４", "0.0.0.0:9464"},
		{"GONGZHI_PLAIN_HTTP", "True", "yes"},
		{"GONGZHI_TEMPORAL_TLS", "no", ""},
		{"GONGZHI_OIDC_CREATE", "否", ""},
		{"GONGZHI_SMTP_TLS", "SSL", "tls"},
		{"GONGZHI_WORKPLACE", "钉钉", "dingtalk"},
		{"GONGZHI_SMS_PROVIDER", "移动云MAS", "mas"},
		{"GONGZHI_BACKUP_AT", " ３：０５", "3:05"},
		{"GONGZHI_BACKUP_KEEP", "１４ 份", "14"},
		{"GONGZHI_ROLL_DAYS", "730天", "730"},
		{"GONGZHI_BLOB_URL", "/srv/files#1", "file:///srv/files%231"},
	} {
		require.Equal(t, c[2], loadOne(t, c[0], c[1]), c[1])
	}
}

func TestWhatCouldMeanSomethingElseStaysAsWritten(t *testing.T) {
	t.Parallel()
	for _, c := range [][2]string{
		{"GONGZHI_SMTP_PASSWORD", " 口令，Ａ "},
		{"GONGZHI_BACKUP_PASSPHRASE", "一句够长的口令，带着全角的逗号"},
		{"GONGZHI_PROXY", "http://a:Ａ@10.1.2.3:3128"},
		{"GONGZHI_BACKUP_DIR", "/备份（一）"},
		{"GONGZHI_WITNESSES", "/见证/人大、政协"},
		{"GONGZHI_NOTICE_NUMBERS", "result=17、18"},
		{"GONGZHI_OIDC_CREATE", "groups=Ｇ（甲）"},
		{"GONGZHI_BACKUP_ALERT_HOURS", "2天"},
		{"GONGZHI_ROLL_DAYS", "天"},
	} {
		require.Equal(t, c[1], loadOne(t, c[0], c[1]))
	}
}
