package config

import (
	"errors"
	"fmt"
	"log/slog"
	"strconv"
	"time"

	"gongzhi/internal/notify"
	"gongzhi/internal/notify/channel"
)

// Senders validates and builds the configured mail, webhook and SMS senders. It also returns the hosts that
// webhooks may reach.
func (c Config) Senders(log *slog.Logger) (map[notify.Channel]notify.Sender, channel.Allowed, error) {
	senders := map[notify.Channel]notify.Sender{}
	var errs []error
	if c.SMTPAddress != "" {
		m, err := channel.NewMail(c.MailConfig(log), time.Now)
		if err != nil {
			errs = append(errs, fmt.Errorf("GONGZHI_SMTP_ADDRESS、GONGZHI_SMTP_FROM、GONGZHI_SMTP_TLS：%w", err))
		}
		senders[notify.Mail] = m
	}

	if c.SMTPPace != "" && c.MailsPerMinute() < 1 {
		errs = append(errs, errors.New("GONGZHI_SMTP_PER_MINUTE 须为正整数"))
	}
	allowed, err := c.AllowedHosts()
	errs = append(errs, err)
	if allowed.Any() {
		senders[notify.Webhook] = channel.NewWebhook(allowed, time.Now)
	}

	sms, err := c.newSMSSender(allowed)
	if sms != nil {
		senders[notify.SMS] = sms
	}
	return senders, allowed, errors.Join(append(errs, err)...)
}

// AllowedHosts returns the hosts and internal networks that requests may go to, with the proxy that leads there.
func (c Config) AllowedHosts() (channel.Allowed, error) {
	allowed, err := channel.ParseAllowed(c.WebhookHosts)
	if err != nil {
		return allowed, fmt.Errorf("GONGZHI_WEBHOOK_HOSTS：%w", err)
	}
	return allowed.Through(c.Proxy), nil
}

// MailConfig returns the settings of the mail channel.
func (c Config) MailConfig(log *slog.Logger) channel.MailConfig {
	return channel.MailConfig{
		Address:  c.SMTPAddress,
		User:     c.SMTPUser,
		Password: c.SMTPPassword,
		From:     c.SMTPFrom,
		TLS:      c.SMTPTLS,
		Hello:    c.SMTPHello,
		Log:      log,
	}
}

// MailsPerMinute returns the rate limit of the mail channel, or 0 if there is no limit.
func (c Config) MailsPerMinute() int { n, _ := strconv.Atoi(c.SMTPPace); return n }

// FileSMS returns the sender that writes text messages to c.SMSDir, or else c.SMSFile, for a local gateway. It is
// nil without either.
func (c Config) FileSMS() notify.Sender {
	switch {
	case c.SMSDir != "":
		return channel.NewSpoolSMS(c.SMSDir, time.Now)
	case c.SMSFile != "":
		return channel.NewFileSMS(c.SMSFile, time.Now)
	}
	return nil
}

// newSMSSender returns the sender of text messages: the cloud provider if one is configured, and otherwise FileSMS,
// which may be nil.
func (c Config) newSMSSender(allowed channel.Allowed) (notify.Sender, error) {
	if c.SMS.Provider == "" && c.SMS.Account == "" {
		return c.FileSMS(), nil
	}
	cloud, err := channel.NewCloudSMS(c.SMS, allowed, time.Now)
	if err != nil {
		return nil, err
	}
	return cloud, nil
}

// checkWorkplace validates the settings of the workplace app (企业微信 or 钉钉), which also requires a public URL.
func (c Config) checkWorkplace() error {
	err := c.Workplace.Check()
	if c.Workplace.On() && c.PublicURL == "" {
		err = errors.Join(err, errors.New("设置了 GONGZHI_WORKPLACE 就要设置 GONGZHI_PUBLIC_URL：消息和待办都要带链接"))
	}
	return err
}
