package channel

import (
	"log/slog"
	"net"
	"strings"
	"testing"

	"github.com/emersion/go-smtp"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/notify"
)

// plainPost starts a mail server without TLS.
func plainPost(t *testing.T, login bool) *post {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	p := &post{address: l.Addr().String()}
	server := smtp.NewServer(p)
	server.AllowInsecureAuth = login
	go func() { _ = server.Serve(l) }() // ends with the listener
	t.Cleanup(func() { _, _ = server.Close(), l.Close() })
	return p
}

func withoutTLS(c *MailConfig) { c.TLS = "none" }

func TestMailSignsInWithoutTLS(t *testing.T) {
	t.Parallel()
	p := plainPost(t, true)
	require.NoError(t, p.channel(t, withoutTLS).Send(t.Context(), []notify.Parcel{mailTo("li@example.cn", "a1")})[0])
	require.Len(t, p.mails, 1)
}

func TestMailNamesAndLogsTheCause(t *testing.T) {
	t.Parallel()
	secure, plain := openPost(t), plainPost(t, false)
	require.NoError(t, secure.channel(t).Try(t.Context()), "the control")

	for _, c := range []struct {
		at             *post
		change         func(*MailConfig)
		reason, advice string
	}{
		{secure, func(c *MailConfig) { c.Trust = nil }, "签发机构不受信任", "SSL_CERT_FILE"},
		{secure, func(c *MailConfig) { c.Password = "not-the-password" }, "不认账号", "GONGZHI_SMTP_PASSWORD"},
		{secure, func(c *MailConfig) { c.TLS = "tls" }, "不使用 TLS", "GONGZHI_SMTP_TLS"},
		{secure, withoutTLS, "没有提供可用的登录方式", "GONGZHI_SMTP_TLS"},
		{plain, func(*MailConfig) {}, "不支持 STARTTLS", "GONGZHI_SMTP_TLS"},
	} {
		var logged strings.Builder
		m := c.at.channel(t, c.change, func(c *MailConfig) { c.Log = slog.New(slog.NewTextHandler(&logged, nil)) })
		require.ErrorContains(t, m.Send(t.Context(), []notify.Parcel{mailTo("li@example.cn", "a1")})[0], c.reason)
		require.Contains(t, logged.String(), c.advice)
		require.NotContains(t, logged.String(), "not-the-password")
	}
}
