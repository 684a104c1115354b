package ballot

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"gongzhi/internal/platform/groupcommit"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// How many ballots share a transaction, and how long it may take.
const (
	maxBallots   = 256
	batchTimeout = 30 * time.Second
)

// Caster accepts ballots, several in one transaction. The polls' store implements it.
type Caster interface {
	Cast(ctx context.Context, casts []Cast, clock func(time.Time) time.Time) []Accepted
}

// Box casts ballots with group commit: those that arrive while a transaction runs share the next one, since they
// would wait for their poll's lock anyway.
type Box struct {
	Store Caster
	Clock func(time.Time) time.Time // turns the database's time into case time

	once   sync.Once
	writer groupcommit.Writer[*queuedBallot]
}

type queuedBallot struct {
	cast   Cast
	result Accepted
}

// Cast blocks until the ballot is accepted or refused, or ctx ends. If ctx ends first, the ballot may still be
// accepted; repeating the request returns its receipt.
func (b *Box) Cast(ctx context.Context, c Cast) (Receipt, error) {
	b.once.Do(func() {
		b.writer.Write = b.writeBatch
		b.writer.Most = maxBallots
		b.writer.Budget = batchTimeout
	})
	in := &queuedBallot{cast: c}
	if err := b.writer.Do(ctx, in); err != nil {
		return Receipt{}, err
	}
	return in.result.Receipt, in.result.Err
}

// Wait blocks until all queued ballots are written. Call it after the last Cast and before closing the store.
func (b *Box) Wait() { b.writer.Wait() }

// writeBatch casts a batch of ballots. A refusal is the result of its ballot; any other error fails the batch. Ballots
// of a failed batch may have been stored anyway, and repeating the request then returns the receipt.
func (b *Box) writeBatch(ctx context.Context, in []*queuedBallot) error {
	casts := slicex.Map(in, func(one *queuedBallot) Cast { return one.cast })
	ends := b.Store.Cast(ctx, casts, b.Clock)
	if len(ends) != len(casts) {
		return fmt.Errorf("cast: %d ends for %d ballots", len(ends), len(casts))
	}
	for i, end := range ends {
		if _, refused := errors.AsType[*procedure.Error](end.Err); end.Err != nil && !refused {
			return end.Err
		}
		in[i].result = end
	}
	return nil
}
