package app

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"strconv"
	"strings"
	"time"

	"gongzhi/activities"
	"gongzhi/internal/notify"
	"gongzhi/internal/notify/channel"
	"gongzhi/internal/ops"
	"gongzhi/server/notifyapi"
	"gongzhi/store/stores"
)

// tellEvery is how often what was recorded is told to people.
const tellEvery = 10 * time.Second

// senders makes the channels that are set up, and says where webhooks may go.
func (c Config) senders(log *slog.Logger) (map[notify.Channel]notify.Sender, channel.Allowed, error) {
	senders := map[notify.Channel]notify.Sender{}
	var errs []error
	if c.SMTPAddress != "" {
		m, err := channel.NewMail(c.mailConfig(log), time.Now)
		if err != nil {
			errs = append(errs, fmt.Errorf("GONGZHI_SMTP：%w", err))
		}
		senders[notify.Mail] = m
	}
	if c.SMTPPace != "" && c.mailsPerMinute() < 1 {
		errs = append(errs, errors.New("GONGZHI_SMTP_PER_MINUTE 须为正整数"))
	}
	allowed, err := channel.ParseAllowed(c.WebhookHosts)
	if err != nil {
		errs = append(errs, fmt.Errorf("GONGZHI_WEBHOOK_HOSTS：%w", err))
	}
	if allowed.Any() {
		senders[notify.Webhook] = channel.NewWebhook(allowed, time.Now)
	}
	sms, err := c.sms()
	if sms != nil {
		senders[notify.SMS] = sms
	}
	errs = append(errs, err)
	return senders, allowed, errors.Join(errs...)
}

func (c Config) mailConfig(log *slog.Logger) channel.MailConfig {
	return channel.MailConfig{Address: c.SMTPAddress, User: c.SMTPUser, Password: c.SMTPPassword, From: c.SMTPFrom, TLS: c.SMTPTLS, Hello: c.SMTPHello, Log: log}
}

func (c Config) mailsPerMinute() int { n, _ := strconv.Atoi(c.SMTPPace); return n }

// notifier tells people what was recorded.
func (a *App) notifier(cfg Config, s *stores.Store, k *clock) (*activities.Notifier, error) {
	senders, _, err := cfg.senders(a.log)
	if err != nil {
		return nil, err
	}
	if a.faults != nil {
		a.faults.Senders(senders)
	}
	return &activities.Notifier{
		Outbox: s, Senders: senders, Now: time.Now, Clock: k.Mapping, PublicURL: strings.TrimSuffix(cfg.PublicURL, "/"), MailsPerMinute: cfg.mailsPerMinute(),
	}, nil
}

// notifying is what the routes of messages stand on.
func notifying(cfg Config, s *stores.Store, log *slog.Logger) (notifyapi.Notifying, error) {
	senders, allowed, err := cfg.senders(log)
	n := notifyapi.Notifying{Messages: s, Webhook: allowed.Check}
	for _, c := range notify.Outside() {
		if senders[c] != nil {
			n.Channels = append(n.Channels, c)
		}
	}
	if robots := senders[notify.Webhook]; robots != nil {
		n.Robot = func(ctx context.Context, p notify.Parcel) error {
			err := activities.SendToRobot(ctx, s, robots, []notify.Parcel{p}, time.Now)[0]
			if postponed := (*notify.Postponed)(nil); errors.As(err, &postponed) { // nobody keeps a message of this kind for later
				return errors.New("机器人这一分钟收到的消息已经够多，请过一分钟再试")
			}
			return err
		}
	}
	free := map[notify.Channel]notify.Sender{notify.Mail: senders[notify.Mail], notify.SMS: cfg.fileSMS()}
	n.PostChannels = slices.DeleteFunc(notify.Outside(), func(c notify.Channel) bool { return free[c] == nil })
	if len(n.PostChannels) > 0 {
		n.Post = func(ctx context.Context, way notify.Channel, p notify.Parcel) error {
			return free[way].Send(ctx, []notify.Parcel{p})[0]
		}
	}
	return n, err
}

// failures are what did not arrive, for the list of what does not move.
type failures struct{ *stores.Reader }

// maxFailures bounds one sweep; the causes are few: an address, a server.
const maxFailures = 5000

// FailedDeliveries implements ops.FailedDeliveries.
func (f failures) FailedDeliveries(ctx context.Context) ([]ops.FailedDelivery, error) {
	lost, err := f.Undelivered(ctx, maxFailures)
	list := make([]ops.FailedDelivery, 0, len(lost))
	for _, d := range lost {
		to, fault := d.Message.To, d.ChannelFault()
		if d.Kind.ForResident() && fault == "" { // no operator can correct a resident's number; the case's deliveries show it
			continue
		}
		list = append(list, ops.FailedDelivery{
			ID: d.ID, Case: d.Case, Title: d.Message.Title, Person: d.Person.Name + "（" + d.Person.User + "）", Unit: to.Unit, UnitName: to.UnitName,
			Channel: d.Channel.Title(), Why: cmp.Or(fault, d.Reason), Shared: fault != "", At: d.At,
		})
	}
	return list, err
}
