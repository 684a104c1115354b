package channel

import (
	"context"
	"errors"
	"fmt"
	stdmail "net/mail"
	"net/textproto"
	"strings"

	"github.com/wneessen/go-mail"

	"gongzhi/internal/platform/netfault"
)

// MailError is a failure of the mail server or of the connection to it. Its text is shown to users; the rest is
// for the operator.
type MailError struct {
	Reason string
	Advice string // the settings to look at
	Err    error

	lasting bool
}

func (e *MailError) Error() string { return e.Reason }
func (e *MailError) Unwrap() error { return e.Err }

// IsLasting implements notify.Refusal.
func (e *MailError) IsLasting() bool { return e.lasting }

// logFailure logs a server or connection error, and returns it as a *MailError.
func (m *Mail) logFailure(ctx context.Context, err error) error {
	e := &MailError{Err: err, lasting: isLasting(err)}
	e.Reason, e.Advice = mailReason(err)
	return m.logged(ctx, e)
}

// logged logs e and returns it.
func (m *Mail) logged(ctx context.Context, e *MailError) error {
	detail := e.Err.Error()
	if sending, ok := errors.AsType[*mail.SendError](e.Err); ok { // its own text names the recipient
		detail = sending.Reason.String()
	}
	m.log.WarnContext(ctx, "the mail server cannot be used", "kind", e.Reason, "remedy", e.Advice, "error", detail)
	return e
}

// isLasting reports whether the server has refused the connection or the login for good, or TLS cannot be agreed on.
func isLasting(err error) bool {
	if reply, replied := errors.AsType[*textproto.Error](err); replied {
		return reply.Code >= 500 && !rateLimitText.MatchString(reply.Msg)
	}

	switch netfault.Of(err) {
	case netfault.NotTLS, netfault.Untrusted, netfault.WrongName, netfault.Expired, netfault.Certificate,
		netfault.Handshake:
		return true
	}
	return false
}

// senderRefused returns the error for a permanent reply to MAIL FROM, which every mail would get.
func senderRefused(code int, err error) *MailError {
	return &MailError{
		Reason:  fmt.Sprintf("邮件服务器不接受发件人（%d）", code),
		Advice:  "GONGZHI_SMTP_FROM 是否为该账号可用的发件人，以及 GONGZHI_SMTP_USER（如对方要求登录）",
		Err:     err,
		lasting: true,
	}
}

// mailReason returns the reason and advice for an error, by its type and reply code. The library has no types for a
// missing extension or a failed login, so those are recognised by the beginning of their text.
func mailReason(err error) (reason, advice string) {
	const address, account = "GONGZHI_SMTP_ADDRESS、GONGZHI_SMTP_TLS", "GONGZHI_SMTP_USER、GONGZHI_SMTP_PASSWORD"
	var reply *textproto.Error
	replied, login := errors.As(err, &reply), strings.HasPrefix(err.Error(), "SMTP AUTH failed")
	switch cause := netfault.Of(err); {
	case cause == netfault.Timeout:
		return "邮件服务器无响应", address + "：" + cause.Advice() + "；465 端口通常须设为 tls"
	case cause == netfault.Handshake:
		return "邮件服务器连接失败：" + string(cause), address + "：" + cause.Advice() +
			"；仅支持 RSA 密钥交换的旧服务器，须为程序设置环境变量 GODEBUG=tlsrsakex=1"
	case cause != "":
		return "邮件服务器连接失败：" + string(cause), address + "：" + cause.Advice()
	case replied && reply.Code < 500:
		return fmt.Sprintf("邮件服务器暂不接收（%d）", reply.Code), "邮件服务器的日志"
	case replied && (reply.Code == 530 || reply.Code == 538): // RFC 3207 and RFC 4954
		return fmt.Sprintf("邮件服务器要求加密（%d）", reply.Code), address
	case replied && login:
		return "邮件服务器账号认证失败", account + "；部分邮箱须使用授权码"
	case replied:
		return fmt.Sprintf("邮件服务器拒绝连接（%d）", reply.Code), "GONGZHI_SMTP_HELO，以及对方是否允许本机的地址"
	case strings.HasPrefix(err.Error(), "STARTTLS mode set to"):
		return "邮件服务器不支持 STARTTLS", address
	case strings.HasPrefix(err.Error(), "server does not support SMTP AUTH"),
		errors.Is(err, mail.ErrNoSupportedAuthDiscovered):
		return "邮件服务器未提供可用的登录方式",
			"GONGZHI_SMTP_TLS：部分服务器须加密后登录；无需登录的，请删除 GONGZHI_SMTP_USER"
	}

	return "邮件服务器连接失败", address
}

// Try tests the settings: it connects to the SMTP server, signs in and names the sender. It names no recipient, and
// sends nothing.
func (m *Mail) Try(ctx context.Context) error {
	client, err := mail.NewClient(m.host, m.options...)
	if err != nil {
		return m.logFailure(ctx, err)
	}

	connection, err := client.DialToSMTPClientWithContext(ctx)
	if err != nil {
		return m.logFailure(ctx, err)
	}
	defer func() { _ = client.CloseWithSMTPClient(connection) }() // the server may be gone already

	err = connection.Mail((&stdmail.Address{Address: m.from.Address}).String())
	if reply, replied := errors.AsType[*textproto.Error](err); replied && isLasting(reply) {
		return m.logged(ctx, senderRefused(reply.Code, err))
	}
	if err != nil {
		return m.logFailure(ctx, err)
	}
	return nil
}

// repliedError is the outcome of one mail together with the server's reply. Its text leaves the reply out, because that
// may name the recipient.
type repliedError struct{ outcome, reply error }

func (e *repliedError) Error() string { return e.outcome.Error() }
func (e *repliedError) Unwrap() error { return e.outcome }

// ServerReply returns what the mail server has replied to a mail that failed with err, or nil. See also MailError.
func ServerReply(err error) error {
	if replied, ok := errors.AsType[*repliedError](err); ok {
		return replied.reply
	}
	return nil
}
