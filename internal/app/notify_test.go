package app

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/notify"
	"gongzhi/internal/notify/channel"
)

func TestSenders(t *testing.T) {
	t.Parallel()
	none, err := (&services{cfg: config.Config{}}).newNotifying()
	require.NoError(t, err)
	require.Empty(t, none.Channels, "what is not set up is not offered")
	require.Error(t, none.Webhook("https://robot.example/"))

	all := config.Config{
		SMTPAddress:  "mail.example.cn:587",
		SMTPFrom:     "共治 <gongzhi@example.cn>",
		SMTPTLS:      "starttls",
		WebhookHosts: "robot.example",
		SMSFile:      "/tmp/sms",
	}
	n, err := (&services{cfg: all}).newNotifying()
	require.NoError(t, err)
	require.Equal(t, []notify.Channel{notify.Mail, notify.Webhook, notify.SMS}, n.Channels)
	require.NoError(t, n.Webhook("https://robot.example/"))
	require.Error(t, n.Webhook("https://evil.example/"))

	good := all
	good.DatabaseURL = "sqlite:/x"
	good.TemporalAddress = "h:1"
	good.BallotKey = strings.Repeat("0a", 32)
	require.NoError(t, good.Check(false, true))
	for name, spoil := range map[string]func(*config.Config){
		"GONGZHI_SMTP_FROM":      func(c *config.Config) { c.SMTPFrom = "" },
		"邮件服务器":                  func(c *config.Config) { c.SMTPAddress = "mail.example.cn" },
		"邮件加密方式":                 func(c *config.Config) { c.SMTPTLS = "yes" },
		"GONGZHI_WEBHOOK_HOSTS：": func(c *config.Config) { c.WebhookHosts = "https://robot.example/send" },
	} {
		bad := good
		spoil(&bad)
		require.ErrorContains(t, bad.Check(false, true), name)
	}
}

func TestAProviderTakesNoFreeText(t *testing.T) {
	t.Parallel()
	c := config.Config{
		WebhookHosts: "127.0.0.0/8",
		SMS: channel.CloudSMSConfig{
			Provider: "mas",
			URL:      "http://127.0.0.1/sms/submit",
			Account:  "a",
			Secret:   "the-secret",
			Sign:     "s",
			Company:  "c",
		},
	}
	n, err := (&services{cfg: c}).newNotifying()
	require.NoError(t, err)
	require.Contains(t, n.Channels, notify.SMS)
	require.Empty(t, n.PostChannels)

	c.SMSDir = t.TempDir()
	n, err = (&services{cfg: c}).newNotifying()
	require.NoError(t, err)
	require.Equal(t, []notify.Channel{notify.SMS}, n.PostChannels)

	c.SMS.Sign = ""
	require.ErrorContains(t, c.Check(false, true), "GONGZHI_SMS_SIGN")
}
