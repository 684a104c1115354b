package app

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"gongzhi/activities"
	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/app/polls"
	"gongzhi/internal/notify"
	"gongzhi/internal/ops"
	"gongzhi/internal/platform/retry"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store/stores"
	"gongzhi/internal/workplace"
	"gongzhi/server/notifyapi"
)

// This file connects the notification code to the configured channels, such as mail, SMS and webhooks.

const notifyEvery = 10 * time.Second

func (a *App) newNotifier(cfg config.Config, s *stores.Store, k *clock) (*activities.Notifier, error) {
	senders, _, err := cfg.Senders(a.log)
	if err != nil {
		return nil, err
	}

	if a.faults != nil {
		a.faults.Senders(senders)
	}

	return &activities.Notifier{
		Outbox:         s,
		Senders:        senders,
		Now:            time.Now,
		Clock:          k.Mapping,
		PublicURL:      strings.TrimSuffix(cfg.PublicURL, "/"),
		MailsPerMinute: cfg.MailsPerMinute(),
	}, nil
}

// marked returns the sender, which in a demonstration or a training district marks each message.
func (c *services) marked(sender notify.Sender) notify.Sender {
	if c.demo == nil {
		return sender
	}
	return notify.TrainingSender{Sender: sender}
}

// sendExternal hands a message for a person without an account to the module that has queued it.
func (c *services) sendExternal(ctx context.Context, p notify.Parcel) error {
	send := c.feature(p.External.Module).SendExternal
	if send == nil {
		return errMissingFeature()
	}
	return send(ctx, p)
}

// newNotifying returns what the notification API needs: the message store, the configured channels, the check of
// webhook addresses, and the functions Robot and Post, which send one message at once, without the outbox.
func (c *services) newNotifying() (notifyapi.Notifying, error) {
	senders, allowed, err := c.cfg.Senders(c.log)
	n := notifyapi.Notifying{Messages: c.store, Webhook: allowed.Check}
	n.Channels = slicex.Filter(notify.ExternalChannels(), func(c notify.Channel) bool { return senders[c] != nil })
	if robots := senders[notify.Webhook]; robots != nil {
		n.Robot = func(ctx context.Context, p notify.Parcel) error {
			err := activities.SendToRobot(ctx, c.store, c.marked(robots), []notify.Parcel{p}, time.Now)[0]
			// a message of this kind is not queued for a retry
			if _, postponed := errors.AsType[*retry.Postponed](err); postponed {
				return errors.New("机器人消息发送过于频繁，请一分钟后重试")
			}
			return err
		}
	}

	free := map[notify.Channel]notify.Sender{notify.Mail: senders[notify.Mail], notify.SMS: c.cfg.FileSMS()}
	n.PostChannels = slices.DeleteFunc(notify.ExternalChannels(), func(c notify.Channel) bool { return free[c] == nil })
	if len(n.PostChannels) > 0 {
		n.Post = func(ctx context.Context, way notify.Channel, p notify.Parcel) error {
			return c.marked(free[way]).Send(ctx, []notify.Parcel{p})[0]
		}
	}

	return n, err
}

// newWitnesses returns the configured recipients of the checkpoints of votes.
func (c *services) newWitnesses() (witnesses []ballot.Witness, _ error) {
	senders, _, err := c.cfg.Senders(c.log)
	if err != nil {
		return nil, err
	}
	addresses, err := c.cfg.WitnessList()
	for _, address := range addresses {
		witnesses = append(witnesses, polls.NewWitness(polls.WitnessAddress(address), senders))
	}
	return witnesses, err
}

// failedDeliveries reads the dead channels and the deliveries that were given up, for the detector of undelivered
// messages.
type failedDeliveries struct {
	*stores.Reader
	channels []notify.Channel // those that are configured
	now      func() time.Time // engine time
}

// DeadChannels returns why mail or SMS is dead, by the channel's title. Each robot fails alone, and the workplace app
// has a detector of its own.
func (f failedDeliveries) DeadChannels(ctx context.Context) (map[string]string, error) {
	dead := map[string]string{}
	for _, channel := range f.channels {
		if channel != notify.Mail && channel != notify.SMS {
			continue
		}

		outage, err := f.ChannelOutage(ctx, channel, f.now())
		if err != nil {
			return nil, err
		}
		if outage.IsDead() {
			dead[channel.Title()] = outage.Reason
		}
	}
	return dead, nil
}

// maxFailures limits the deliveries that one sweep reads. They have few causes, such as an address or a server.
const maxFailures = 5000

// FailedDeliveries returns at most maxFailures deliveries that were given up. It omits those to residents unless the
// whole channel has failed.
func (f failedDeliveries) FailedDeliveries(ctx context.Context) ([]ops.FailedDelivery, error) {
	lost, err := f.Undelivered(ctx, maxFailures)
	list := make([]ops.FailedDelivery, 0, len(lost))
	for _, d := range lost {
		to, fault := d.Message.To, d.ChannelFault()
		// no operator can correct a resident's number; the case's deliveries show it
		if d.Kind.ForResident() && fault == "" {
			continue
		}
		list = append(list, ops.FailedDelivery{
			ID:       d.ID,
			Case:     d.Case,
			Title:    d.Message.Title,
			Person:   d.Person.Name + "（" + d.Person.User + "）",
			Unit:     to.Unit,
			UnitName: to.UnitName,
			Channel:  d.Channel.Title(),
			Why:      cmp.Or(fault, d.Reason),
			Shared:   fault != "",
			At:       d.At,
		})
	}

	return list, err
}

// linkWorkplace sets c.workplace to the configured app in 企业微信 or 钉钉, if any, and adds its channel to
// c.notifying.Channels.
func (c *services) linkWorkplace() (err error) {
	if !c.cfg.Workplace.On() {
		return nil
	}
	c.notifying.Channels = slices.DeleteFunc(notify.ExternalChannels(), func(ch notify.Channel) bool {
		return ch != notify.Workplace && !slices.Contains(c.notifying.Channels, ch)
	})
	c.workplace, err = workplace.Open(c.cfg.Workplace, c.cfg.Proxy, c.store, strings.TrimSuffix(c.cfg.PublicURL, "/"),
		time.Now, c.log)
	if err != nil {
		return err
	}

	c.workplace.Training = c.demo != nil
	return nil
}
