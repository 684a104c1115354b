package retry

import (
	"context"
	"errors"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"

	"gongzhi/internal/platform/panics"
)

// Loop delivers the items of a queue at least once. Any number of processes may run it on one queue.
type Loop[T any] struct {
	Policy Policy
	Now    func() time.Time
	// Timeout bounds one call of Send. Items are claimed for twice as long.
	Timeout time.Duration
	// Claim leases the items that are due until a time. An item that is not settled by then is due again.
	Claim   func(ctx context.Context, now, until time.Time) ([]T, error)
	History func(T) History
	// Destination, if set, names the receiver of an item. Destinations are served concurrently, so a slow
	// one delays no other.
	Destination func(T) string
	// Send attempts the items of one destination and returns an error or nil for each. It may change the
	// items and their order.
	Send func(ctx context.Context, items []T) []error
	// Settle stores the outcomes of the items of one destination.
	Settle func(ctx context.Context, items []T, outcomes []Outcome) error
}

const (
	maxDestinations = 16 // that are served at a time
	settleTimeout   = 20 * time.Second
)

// Run makes one pass: it leases the due items, sends them and stores the outcomes, which it returns with any error
// of Claim or Settle.
func (l Loop[T]) Run(ctx context.Context) ([]Outcome, error) {
	now := l.Now()
	items, err := l.Claim(ctx, now, now.Add(2*l.Timeout))
	if err != nil {
		return nil, err
	}

	groups := l.groupByDestination(items)
	outcomes := make([][]Outcome, len(groups))
	var work errgroup.Group
	work.SetLimit(maxDestinations)

	for i, group := range groups {
		deliver := func() error {
			outcomes[i] = l.attempt(ctx, group)
			// What has been sent must be stored even if the program is stopping, or it would be sent again.
			settling, cancel := context.WithTimeout(context.WithoutCancel(ctx), settleTimeout)
			defer cancel()
			return l.Settle(settling, group, outcomes[i])
		}
		work.Go(func() error { return panics.Catch(deliver) })
	}

	err = work.Wait()
	return slices.Concat(outcomes...), err
}

func (l Loop[T]) groupByDestination(items []T) (groups [][]T) {
	index := map[string]int{}
	for _, item := range items {
		var to string
		if l.Destination != nil {
			to = l.Destination(item)
		}
		if _, known := index[to]; !known {
			index[to] = len(groups)
			groups = append(groups, nil)
		}
		groups[index[to]] = append(groups[index[to]], item)
	}
	return groups
}

// attempt sends the items of one destination within l.Timeout, and returns the outcome of each according to l.Policy.
func (l Loop[T]) attempt(ctx context.Context, items []T) (outcomes []Outcome) {
	sending, cancel := context.WithTimeout(ctx, l.Timeout)
	defer cancel()
	errs := l.Send(sending, items)
	now := l.Now()
	for i, item := range items {
		o := l.Policy.Judge(l.History(item), errs[i], now)
		o.Interrupted = o.Err != nil && ctx.Err() != nil
		outcomes = append(outcomes, o)
	}
	return outcomes
}

// SendEach adapts a function that sends one item to Loop.Send. It sends the items in order, and
// continues after a failure.
func SendEach[T any](send func(context.Context, *T) error) func(context.Context, []T) []error {
	return func(ctx context.Context, items []T) (errs []error) {
		for i := range items {
			errs = append(errs, send(ctx, &items[i]))
		}
		return errs
	}
}

// SettleEach adapts a function that stores one outcome to Loop.Settle. It skips interrupted attempts,
// whose leases run out.
func SettleEach[T any](settle func(context.Context, T, Outcome) error) func(context.Context, []T, []Outcome) error {
	return func(ctx context.Context, items []T, outcomes []Outcome) (err error) {
		for i, o := range outcomes {
			if !o.Interrupted {
				err = errors.Join(err, settle(ctx, items[i], o))
			}
		}
		return err
	}
}
