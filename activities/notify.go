package activities

import (
	"context"
	"fmt"
	"net/url"
	"slices"
	"sort"
	"time"

	"go.temporal.io/sdk/activity"

	"gongzhi/internal/notify"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/platform/retry"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// Outbox is the table of messages and deliveries.
type Outbox interface {
	FanOut(ctx context.Context, t notify.Tick) (notify.Fanned, error)
	ClaimDeliveries(ctx context.Context, t notify.Tick, until time.Time, limit int) ([]notify.Delivery, error)
	SettleDeliveries(ctx context.Context, claim string, results []notify.Result) error
	Robots
}

// Notifier holds the dependencies of the notification activities. It has no loop of its own: a Temporal
// schedule runs them.
type Notifier struct {
	Outbox   Outbox
	Senders  map[notify.Channel]notify.Sender // one for each configured channel
	External notify.Sender                    // sends to people without an account
	Now      func() time.Time                 // engine time
	Clock    func() procedure.Clock
	// PublicURL is the base of links in messages; if it is empty they have no link.
	PublicURL      string
	MailsPerMinute int // 0: unlimited
}

const (
	deliveryBatch = 500
	// DeliveryLimit is the timeout of one batch. The claim on deliveries that are not settled expires shortly after it.
	DeliveryLimit = 3 * time.Minute
	// destinationLimit is the timeout for one destination. Twice of it, the length of a claim, must
	// exceed DeliveryLimit.
	destinationLimit = 2 * time.Minute
)

// newTick returns the current engine time and case time, with the external channels that have a sender.
func (p *Notifier) newTick() notify.Tick {
	now := p.Now()
	t := notify.Tick{Engine: now, Case: p.Clock().Case(now)}
	t.Channels = slicex.Filter(notify.ExternalChannels(), func(c notify.Channel) bool { return p.Senders[c] != nil })
	return t
}

// FanOut creates the deliveries, one for each recipient and channel, of a batch of pending messages. Its result holds
// also if its error names bad messages or templates.
func (p *Notifier) FanOut(ctx context.Context) (notify.Fanned, error) {
	return p.Outbox.FanOut(ctx, p.newTick())
}

// FanOutMessages is FanOut for the workflow, which must go on to send the good messages. The job that prompts the
// workflow reports the bad ones.
func (p *Notifier) FanOutMessages(ctx context.Context) (notify.Fanned, error) {
	fanned, err := p.FanOut(ctx)
	return fanned, each.IgnoreBadItems(err)
}

// Posted counts the outcomes of one batch of deliveries.
type Posted struct {
	Sent   int  `json:"sent"`
	Again  int  `json:"again"` // deliveries that will be retried
	Failed int  `json:"failed"`
	More   bool `json:"more"` // more deliveries may be due: send the next batch now
}

// SendDeliveries claims at most 500 due deliveries, sends them and stores their outcomes. Destinations are served
// concurrently, so one that does not respond delays no other.
func (p *Notifier) SendDeliveries(ctx context.Context) (Posted, error) {
	ctx, cancel := untilWorkerStops(ctx)
	defer cancel()

	claim := func(ctx context.Context, _, until time.Time) ([]notify.Delivery, error) {
		return p.Outbox.ClaimDeliveries(ctx, p.newTick(), until, deliveryBatch)
	}
	loop := retry.Loop[notify.Delivery]{
		Policy:      notify.Retries,
		Now:         p.Now,
		Timeout:     destinationLimit,
		History:     notify.Delivery.History,
		Claim:       claim,
		Destination: p.destination,
		Send:        p.send,
		Settle:      p.saveOutcomes,
	}
	outcomes, err := loop.Run(ctx)
	return countOutcomes(outcomes), err
}

// countOutcomes sums up the outcomes of one batch, and decides whether the next batch should follow at once.
func countOutcomes(outcomes []retry.Outcome) Posted {
	total := Posted{More: len(outcomes) == deliveryBatch}
	for _, outcome := range outcomes {
		switch {
		case outcome.Err == nil:
			total.Sent++
		case outcome.Next.IsZero():
			total.Failed++
		default:
			total.Again++
			// After a failure the rest waits for the next run: it may be for the same destination.
			total.More = total.More && isRateLimited(outcome.Err)
		}
	}
	return total
}

// untilWorkerStops returns a context that ends as soon as the worker begins to stop. That leaves the rest of its grace
// period for recording what has been sent, which would otherwise be sent again.
func untilWorkerStops(ctx context.Context) (context.Context, context.CancelFunc) {
	var stopping <-chan struct{}
	if activity.IsActivity(ctx) {
		stopping = activity.GetWorkerStopChannel(ctx)
	}
	ctx, cancel := context.WithCancel(ctx)
	go func() {
		select {
		case <-stopping:
			cancel()
		case <-ctx.Done():
		}
	}()
	return ctx, cancel
}

// whyUnsendable returns a reason if the delivery cannot be read, or its channel or address was removed after it was
// queued, and "" if it can be sent.
func (p *Notifier) whyUnsendable(d notify.Delivery) string {
	switch {
	case d.Unreadable != "":
		return d.Unreadable
	case p.senderOf(d) == nil:
		return notify.Unconfigured(d.Channel)
	case d.Kind != notify.ToExternal && d.Channel != notify.Webhook && !d.Choice.HasAddress(d.Channel):
		return "未填写" + d.Channel.AddressTitle()
	}
	return ""
}

// destination returns the key that groups deliveries by server or chat robot. For an unsendable delivery the
// key is the reason.
func (p *Notifier) destination(d notify.Delivery) string {
	if why := p.whyUnsendable(d); why != "" {
		return why
	}
	return fmt.Sprint(d.Channel, d.Kind == notify.ToExternal, p.senderOf(d).Station(p.newParcel(d)))
}

func (p *Notifier) senderOf(d notify.Delivery) notify.Sender {
	if d.Kind == notify.ToExternal {
		return p.External
	}
	return p.Senders[d.Channel]
}

// newParcel converts a delivery into the input of a notify.Sender. A message to a resident gets no link.
func (p *Notifier) newParcel(d notify.Delivery) notify.Parcel {
	parcel := notify.Parcel{
		ID:       d.ID,
		Letter:   d.Letter,
		Person:   d.Person,
		Kind:     d.Kind,
		Case:     d.Case,
		Task:     d.Task,
		At:       d.At,
		Link:     p.linkOf(d),
		Choice:   d.Choice,
		External: d.Message.External,
		Reminder: d.Message.Reminder,
	}
	if d.Kind.ForResident() {
		parcel.Link, parcel.Result = "", d.Message.Remark
	}
	return parcel
}

// linkOf returns the URL of the page that a message is about (by default its case, else the desk), or ""
// without a PublicURL.
func (p *Notifier) linkOf(d notify.Delivery) string {
	switch {
	case p.PublicURL == "":
		return ""
	case d.Message.Page != "":
		return p.PublicURL + d.Message.Page
	case d.Kind == notify.TermEnds:
		return p.PublicURL + "/elections"
	case d.Kind == notify.Feedback:
		return p.PublicURL + "/feedback?tab=waiting"
	case d.Kind == notify.FeedbackAnswer:
		return p.PublicURL + "/feedback?tab=own"
	case d.Kind == notify.System:
		return p.PublicURL + "/systems"
	case d.Kind == notify.Review:
		return p.PublicURL + "/ops"
	case d.Kind == notify.Prepared || d.Kind == notify.Returned:
		return p.PublicURL + "/desk"
	case d.Message.Contract != "":
		return p.PublicURL + "/contracts/" + url.PathEscape(d.Message.Contract)
	case d.Case == "":
		return p.PublicURL + "/desk"
	}
	return p.PublicURL + "/cases/" + url.PathEscape(d.Case)
}

// send sends one destination's deliveries and returns an error or nil for each. For mail and chat robots, which have
// rate limits, it first sorts list in place, urgent deliveries first; the results follow that order.
func (p *Notifier) send(ctx context.Context, list []notify.Delivery) []error {
	if why := p.whyUnsendable(list[0]); why != "" {
		return slices.Repeat([]error{&retry.PermanentError{Reason: why}}, len(list))
	}

	channel := list[0].Channel
	if channel == notify.Webhook || channel == notify.Mail {
		sort.SliceStable(list, func(i, j int) bool { return list[i].Kind.Urgent() && !list[j].Kind.Urgent() })
	}

	parcels := slicex.Map(list, p.newParcel)
	sender := p.senderOf(list[0])
	switch channel {
	case notify.Webhook:
		return SendToRobot(ctx, p.Outbox, sender, parcels, p.Now)
	case notify.Mail:
		limit := rateLimit{title: "邮件服务器", address: "smtp", perMinute: p.MailsPerMinute}
		return limit.send(ctx, p.Outbox, sender, parcels, p.Now())
	}

	return sender.Send(ctx, parcels)
}

func (p *Notifier) saveOutcomes(ctx context.Context, list []notify.Delivery, outcomes []retry.Outcome) error {
	results := make([]notify.Result, len(list))
	for i, o := range outcomes {
		results[i] = notify.Settle(list[i], o, p.Clock().Case(o.At))
	}
	return p.Outbox.SettleDeliveries(ctx, list[0].Claim, results)
}
