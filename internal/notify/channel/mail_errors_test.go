package channel

import (
	"crypto/tls"
	"log/slog"
	"net"
	"net/textproto"
	"strings"
	"syscall"
	"testing"

	"github.com/emersion/go-smtp"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/notify"
	"gongzhi/internal/platform/retry"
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
		{secure, func(c *MailConfig) { c.Password = "not-the-password" }, "账号认证失败", "GONGZHI_SMTP_PASSWORD"},
		{secure, func(c *MailConfig) { c.TLS = "tls" }, "不使用 TLS", "GONGZHI_SMTP_TLS"},
		{secure, withoutTLS, "未提供可用的登录方式", "GONGZHI_SMTP_TLS"},
		{plain, func(*MailConfig) {}, "不支持 STARTTLS", "GONGZHI_SMTP_TLS"},
	} {
		var logged strings.Builder
		m := c.at.channel(t, c.change, func(c *MailConfig) { c.Log = slog.New(slog.NewTextHandler(&logged, nil)) })
		require.ErrorContains(t, m.Send(t.Context(), []notify.Parcel{mailTo("li@example.cn", "a1")})[0], c.reason)
		require.Contains(t, logged.String(), c.advice)
		require.NotContains(t, logged.String(), "not-the-password")
	}
}

func TestARefusedSenderIsALastingFaultOfTheChannel(t *testing.T) {
	t.Parallel()
	p := openPost(t)
	require.NoError(t, p.channel(t).Try(t.Context()), "the control")
	p.refuse["gongzhi@example.cn"] = &smtp.SMTPError{Code: 553, Message: "sender not owned by user"}

	parcels := []notify.Parcel{mailTo("li@example.cn", "a1"), mailTo("wu@example.cn", "a2")}
	errs := p.channel(t).Send(t.Context(), parcels)
	require.ErrorAs(t, errs[1], new(*retry.Postponed))
	for _, err := range []error{errs[0], p.channel(t).Try(t.Context())} {
		var failure *MailError
		require.ErrorAs(t, err, &failure)
		require.Equal(t, "邮件服务器不接受发件人（553）", failure.Reason)
		require.Contains(t, failure.Advice, "GONGZHI_SMTP_FROM")
		require.True(t, failure.IsLasting())
	}
	require.Empty(t, p.to)
}

func TestOneRefusalByPolicyIsNoFaultOfTheChannel(t *testing.T) {
	t.Parallel()
	p := openPost(t)
	p.refuse["li@example.org"] = &smtp.SMTPError{
		Code:         554,
		EnhancedCode: smtp.EnhancedCode{5, 7, 1},
		Message:      "Relay access denied",
	}

	parcels := []notify.Parcel{mailTo("li@example.org", "a1"), mailTo("wu@example.cn", "a2")}
	errs := p.channel(t).Send(t.Context(), parcels)

	var failure *retry.PermanentError
	require.ErrorAs(t, errs[0], &failure)
	require.Equal(t, "邮件服务器拒收（554）", failure.Reason)
	require.False(t, failure.Channel)
	require.NoError(t, errs[1], "the server takes the mails of its own domain")
}

func TestOnlyARefusalThatNeedsAChangeIsLasting(t *testing.T) {
	t.Parallel()
	require.True(t, isLasting(&textproto.Error{Code: 535}))
	require.False(t, isLasting(&textproto.Error{Code: 454}))
	require.False(t, isLasting(&textproto.Error{Code: 550, Msg: "Connection frequency limited"}))
	require.False(t, isLasting(syscall.ECONNREFUSED))
}

func TestARefusedHandshakeNamesTheSettingForOldServers(t *testing.T) {
	t.Parallel()
	_, advice := mailReason(&net.OpError{Op: "remote error", Err: tls.AlertError(40)})
	require.Contains(t, advice, "GODEBUG=tlsrsakex=1")
}

func TestARefusedMailKeepsTheServersReply(t *testing.T) {
	t.Parallel()
	p := openPost(t)
	for _, code := range []int{451, 452, 550} {
		p.refuse["li@example.org"] = &smtp.SMTPError{Code: code, Message: "relay not permitted"}

		err := p.channel(t).Send(t.Context(), []notify.Parcel{mailTo("li@example.org", "a1")})[0]

		require.NotContains(t, err.Error(), "relay", "a reply may name the recipient")
		require.ErrorContains(t, ServerReply(err), "relay not permitted")
	}
}
