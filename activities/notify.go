package activities

import (
	"context"
	"errors"
	"net/url"
	"slices"
	"sync"
	"time"

	"go.temporal.io/sdk/activity"

	"gongzhi/internal/notify"
	"gongzhi/procedure"
)

// Outbox is the table of messages and deliveries.
type Outbox interface {
	FanOut(ctx context.Context, t notify.Tick) (notify.Fanned, error)
	ClaimDeliveries(ctx context.Context, t notify.Tick, until time.Time, limit int) ([]notify.Delivery, error)
	SettleDeliveries(ctx context.Context, claim string, results []notify.Result) error
	Robots
}

// Notifier holds the dependencies of the notification activities. It has no loop of its own: a Temporal schedule runs them.
type Notifier struct {
	Outbox  Outbox
	Senders map[notify.Channel]notify.Sender // of the channels that are set up
	Now     func() time.Time                 // engine time
	Clock   func() procedure.Clock
	// PublicURL is the base of links in messages; if it is empty they have no link.
	PublicURL      string
	MailsPerMinute int // 0: unlimited
}

const (
	deliveryBatch = 500
	// DeliveryLimit is the timeout of one batch. The claim on deliveries that are not settled expires shortly after it.
	DeliveryLimit = 3 * time.Minute
	claimSlack    = time.Minute
	// destinationLimit is the timeout for one destination, and maxDestinations the number of destinations served concurrently.
	destinationLimit = 2 * time.Minute
	maxDestinations  = 16
	settleLimit      = 20 * time.Second
)

func (p *Notifier) tick() notify.Tick {
	now := p.Now()
	t := notify.Tick{Engine: now, Case: p.Clock().Case(now)}
	for _, c := range notify.Outside() {
		if p.Senders[c] != nil {
			t.Channels = append(t.Channels, c)
		}
	}
	return t
}

// FanOutMessages creates the deliveries of at most 500 messages.
func (p *Notifier) FanOutMessages(ctx context.Context) (notify.Fanned, error) {
	return p.Outbox.FanOut(ctx, p.tick())
}

// Posted counts the outcomes of one batch of deliveries.
type Posted struct {
	Sent   int  `json:"sent"`
	Again  int  `json:"again"`
	Failed int  `json:"failed"`
	More   bool `json:"more"` // there are more to be sent at once
}

// SendDeliveries sends at most 500 deliveries. Destinations are served concurrently, so one that does not answer delays no other.
func (p *Notifier) SendDeliveries(ctx context.Context) (Posted, error) {
	t := p.tick()
	list, err := p.Outbox.ClaimDeliveries(ctx, t, t.Engine.Add(DeliveryLimit+claimSlack), deliveryBatch)
	if err != nil || len(list) == 0 {
		return Posted{}, err
	}
	ctx, cancel := untilWorkerStops(ctx)
	defer cancel()
	var (
		total Posted
		stuck bool
		errs  []error
		mu    sync.Mutex
		work  sync.WaitGroup
		slots = make(chan struct{}, maxDestinations)
	)
	for _, to := range p.groupByDestination(list) {
		slots <- struct{}{}
		work.Go(func() {
			defer func() { <-slots }()
			results, failing := p.deliver(ctx, to)
			// What left must be written down even when this program is told to stop.
			settling, cancel := context.WithTimeout(context.WithoutCancel(ctx), settleLimit)
			defer cancel()
			err := p.Outbox.SettleDeliveries(settling, list[0].Claim, results)
			mu.Lock()
			defer mu.Unlock()
			errs = append(errs, err)
			stuck = stuck || failing
			for _, r := range results {
				switch r.State {
				case notify.Sent:
					total.Sent++
				case notify.Failed:
					total.Failed++
				default:
					total.Again++
				}
			}
		})
	}
	work.Wait()
	// When a station fails, what is left waits for the next run: it may be for the same station.
	total.More = len(list) == deliveryBatch && !stuck
	return total, errors.Join(errs...)
}

// untilWorkerStops returns a context that ends as soon as the worker begins to stop. That leaves the rest of its grace period for recording
// what has been sent, which would otherwise be sent again.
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

// destination holds what goes to one server or robot: a parcel for each delivery.
type destination struct {
	sender     notify.Sender // nil: the channel is not set up any more
	parcels    []notify.Parcel
	deliveries []notify.Delivery
}

// groupByDestination groups deliveries by destination, in their order.
func (p *Notifier) groupByDestination(list []notify.Delivery) map[string]*destination {
	destinations := map[string]*destination{}
	for _, d := range list {
		parcel := p.parcel(d)
		sender := p.Senders[d.Channel]
		station := string(d.Channel)
		if sender != nil && d.Channel != notify.Webhook && !d.Choice.Addressed(d.Channel) {
			sender, station = unaddressed(d.Channel), station+" without an address"
		} else if sender != nil {
			station += " " + sender.Station(parcel)
		}
		to := destinations[station]
		if to == nil {
			to = &destination{sender: sender}
			destinations[station] = to
		}
		to.parcels, to.deliveries = append(to.parcels, parcel), append(to.deliveries, d)
	}
	return destinations
}

// unaddressed refuses the parcels of a channel whose address was removed or lost after they were queued.
type unaddressed notify.Channel

func (unaddressed) Station(notify.Parcel) string { return "" }

func (c unaddressed) Send(_ context.Context, parcels []notify.Parcel) []error {
	return slices.Repeat([]error{&notify.PermanentError{Reason: "没有" + notify.Channel(c).AddressTitle()}}, len(parcels))
}

func (p *Notifier) parcel(d notify.Delivery) notify.Parcel {
	parcel := notify.Parcel{ID: d.ID, Letter: d.Letter, Person: d.Person, Kind: d.Kind, Case: d.Case, Task: d.Task, At: d.At, Link: p.linkOf(d), Choice: d.Choice}
	if d.Kind.ForResident() {
		parcel.Link, parcel.Result = "", d.Message.Remark
	}
	return parcel
}

// linkOf is where a message leads: the case, and where it has none the contract, or the communities that have to elect.
func (p *Notifier) linkOf(d notify.Delivery) string {
	switch {
	case p.PublicURL == "":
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
		return p.link("")
	case d.Message.Contract != "":
		return p.PublicURL + "/contracts/" + url.PathEscape(d.Message.Contract)
	}
	return p.link(d.Case)
}

// link is the address of a case, or of the desk.
func (p *Notifier) link(number string) string {
	switch {
	case p.PublicURL == "":
		return ""
	case number == "":
		return p.PublicURL + "/desk"
	}
	return p.PublicURL + "/cases/" + url.PathEscape(number)
}

// deliver sends a destination's load and returns the result of each delivery. failing reports that some are to be retried.
func (p *Notifier) deliver(ctx context.Context, to *destination) (results []notify.Result, failing bool) {
	var errs []error
	if to.sender == nil {
		for _, d := range to.deliveries {
			errs = append(errs, &notify.PermanentError{Reason: notify.Unconfigured(d.Channel)})
		}
	} else {
		sending, cancel := context.WithTimeout(ctx, destinationLimit)
		defer cancel()
		switch to.deliveries[0].Channel {
		case notify.Webhook:
			to.urgentFirst()
			errs = SendToRobot(sending, p.Outbox, to.sender, to.parcels, p.Now)
		case notify.Mail:
			to.urgentFirst()
			errs = rateLimit{"邮件服务器", "smtp", p.MailsPerMinute}.send(sending, p.Outbox, to.sender, to.parcels, p.Now())
		default:
			errs = to.sender.Send(sending, to.parcels)
		}
	}
	now := p.Now()
	at := p.Clock().Case(now)
	for i, d := range to.deliveries {
		r := notify.Settle(d, errs[i], now, at)
		failing = failing || r.State == notify.Queued && !full(errs[i])
		results = append(results, r)
	}
	return results, failing
}
