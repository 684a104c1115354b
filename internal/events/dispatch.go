package events

import (
	"context"
	"encoding/json"
	"net/http"
	"sync"
	"time"

	"gongzhi/internal/access"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/platform/panics"
	"gongzhi/internal/platform/retry"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// Another system can subscribe to the events of cases. This file queues each event for each subscription as a "push",
// and sends the pushes as webhooks.

// Queue stores subscriptions and their pushes. Any number of servers may work on it at once.
type Queue interface {
	Reader
	ClaimPush(ctx context.Context, subscription string, now, until time.Time) (*record.Push, error)
	QueuePushes(ctx context.Context, sub record.Subscription, to int64, pushes []record.Push, now time.Time) error
	SettlePush(ctx context.Context, p record.Push, o record.PushOutcome) error
	Subscription(ctx context.Context, account, id string) (record.Subscription, error)
	Subscriptions(ctx context.Context, account string) ([]record.Subscription, error)
	Visible(ctx context.Context, scope record.Scope, numbers []string) (map[string]bool, error)
}

// Dispatcher delivers events to subscriptions, at least once. Each subscription has its own goroutine, so a slow
// receiver delays no other.
type Dispatcher struct {
	Queue Queue
	// Principal returns the principal of a service account, or nil if it is disabled.
	Principal func(ctx context.Context, code string) (*access.Principal, error)
	// Check refuses a URL that is not on the allow-list, and Client is the client that enforces the rest of it.
	Check  func(url string) error
	Client *http.Client
	Now    func() time.Time // real time: receivers check the age of a signature

	serving  sync.Map // ids of subscriptions
	failures sync.Map // by id of a subscription, the error with which its last goroutine ended
	running  sync.WaitGroup
}

const queueBatch = 200

// Dispatch starts, for each active subscription that has none running, a goroutine that queues and sends its webhooks.
// It does not wait, so its error names the subscriptions whose last goroutine has failed.
func (d *Dispatcher) Dispatch(ctx context.Context) error {
	all, err := d.Queue.Subscriptions(ctx, "")
	if err != nil {
		return err
	}

	name := func(sub record.Subscription) string { return "对接系统 " + sub.Account + " 的订阅 " + sub.ID }
	return each.Do(ctx, all, name, func(sub record.Subscription) error {
		if sub.State != record.SubscriptionActive {
			return nil
		}

		last, _ := d.failures.Load(sub.ID)
		d.startServing(ctx, sub)
		failure, _ := last.(error)
		return failure
	})
}

// startServing calls serve in a goroutine, unless one is running for the subscription, and keeps its error.
func (d *Dispatcher) startServing(ctx context.Context, sub record.Subscription) {
	if _, busy := d.serving.LoadOrStore(sub.ID, true); busy {
		return
	}

	d.running.Go(func() {
		defer d.serving.Delete(sub.ID)
		err := panics.Catch(func() error { return d.serve(ctx, sub) })
		isDeleted := procedure.AsError(err) != nil
		if err == nil || isDeleted || ctx.Err() != nil {
			d.failures.Delete(sub.ID)
			return
		}
		d.failures.Store(sub.ID, err)
	})
}

// Wait returns when what Dispatch has started is done.
func (d *Dispatcher) Wait() { d.running.Wait() }

// serve queues a subscription's new events as pushes (webhook deliveries), and sends pushes until none is due.
func (d *Dispatcher) serve(ctx context.Context, sub record.Subscription) error {
	for {
		more, err := d.enqueueAndSend(ctx, sub.Account, sub.ID)
		if err != nil || !more {
			return err
		}
	}
}

// enqueueAndSend queues new events for subscription id and tries to send one due push. more tells the caller to
// call again. It reloads subscription and account, so that a change applies to the next request, and does nothing
// if either is disabled.
func (d *Dispatcher) enqueueAndSend(ctx context.Context, account, id string) (more bool, err error) {
	sub, err := d.Queue.Subscription(ctx, account, id)
	if err != nil || sub.State != record.SubscriptionActive {
		return false, err
	}

	who, err := d.Principal(ctx, account)
	if who == nil {
		return false, err
	}
	if more, err = d.enqueue(ctx, sub, who); err != nil {
		return false, err
	}
	if d.Now().Before(sub.NotBefore) {
		return more, nil
	}

	outcomes, err := retry.Loop[attempt]{
		Policy:  retries,
		Now:     d.Now,
		Timeout: 2 * Timeout, // the client's own timeout comes first
		Claim: func(ctx context.Context, now, until time.Time) ([]attempt, error) {
			return d.claim(ctx, sub, who, now, until)
		},
		History: attempt.retryHistory,
		Send:    retry.SendEach(func(ctx context.Context, a *attempt) error { return d.send(ctx, sub, a) }),
		Settle: retry.SettleEach(func(ctx context.Context, a attempt, o retry.Outcome) error {
			return d.Queue.SettlePush(ctx, a.push, a.outcome(o))
		}),
	}.Run(ctx)

	return more || len(outcomes) > 0, err
}

// enqueue queues pushes for the subscription's next batch of events, advances its position, and reports
// whether more follow.
func (d *Dispatcher) enqueue(
	ctx context.Context, sub record.Subscription, who *access.Principal,
) (more bool, err error) {
	b, err := Read(ctx, d.Queue, who, Query{After: sub.Position, Types: sub.Types, Limit: queueBatch})
	if err != nil || b.Next == sub.Position {
		return false, err
	}
	pushes := make([]record.Push, len(b.Events))
	for i, e := range b.Events {
		if pushes[i], err = PushOf(sub.ID, e); err != nil {
			return false, err
		}
	}
	return b.More, d.Queue.QueuePushes(ctx, sub, b.Next, pushes, d.Now())
}

// PushOf builds the webhook delivery (push) of event e for the subscription with that id. It stores and sends nothing.
func PushOf(subscription string, e FeedEvent) (record.Push, error) {
	body, err := json.Marshal(e)
	return record.Push{
		Subscription: subscription,
		ID:           e.ID,
		Position:     e.position,
		Case:         e.Data.Case,
		Type:         e.Type,
		Body:         string(body),
	}, err
}

// claim leases a subscription's next due push, if any, and marks it as withheld if the account may no
// longer see its case.
func (d *Dispatcher) claim(
	ctx context.Context, sub record.Subscription, who *access.Principal, now, until time.Time,
) ([]attempt, error) {
	p, err := d.Queue.ClaimPush(ctx, sub.ID, now, until)
	if p == nil || err != nil {
		return nil, err
	}
	if p.Case == "" {
		return []attempt{{push: *p}}, nil
	}
	visible, err := d.Queue.Visible(ctx, who.Scope, []string{p.Case})
	return []attempt{{push: *p, withheld: !visible[p.Case]}}, err
}
