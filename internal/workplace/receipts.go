package workplace

import (
	"context"
	"errors"
	"time"
)

// Receipts is the part of an App whose vendor accepts a message first and delivers or drops it later.
type Receipts interface {
	// Outcome reports whether the vendor has dealt with a message, and why it was dropped if it was.
	Outcome(ctx context.Context, receipt string) (known bool, dropped string, err error)
}

// askAfter are the waits before each request for an outcome. Each costs a call, and the vendor answers for 24 hours.
var askAfter = []time.Duration{5 * time.Second, time.Minute, 10 * time.Minute, time.Hour, 6 * time.Hour}

const (
	// FollowEvery is the interval at which FollowUp should run.
	FollowEvery = 5 * time.Second
	// A batch is leased for longer than its calls can take, so that no other process repeats them.
	followBatch = 100
	followLimit = time.Minute
	followLease = 2 * time.Minute
	keepSends   = 48 * time.Hour
)

// FollowUp asks for the outcomes of messages and brings to-dos in line with their tasks. day is today in case time. Several processes may
// run it at once.
func (l *Link) FollowUp(ctx context.Context, day string) error {
	err := l.Store.ForgetWorkplaceSends(ctx, l.Now().Add(-keepSends))
	if list, has := l.App.(TodoList); has {
		err = errors.Join(err, l.followTodos(ctx, list, day))
	}
	if receipts, has := l.App.(Receipts); has {
		err = errors.Join(err, l.followReceipts(ctx, receipts))
	}
	return err
}

// concernsAll reports whether the calls that follow a failed one would fail too.
func concernsAll(err error) bool {
	return err != nil && ClassOf(err) != NoMember && ClassOf(err) != Refused
}

func (l *Link) followReceipts(ctx context.Context, receipts Receipts) error {
	list, err := l.Store.ClaimReceipts(ctx, l.Now(), l.Now().Add(followLease), followBatch)
	if err != nil {
		return err
	}
	calls, cancel := context.WithTimeout(ctx, followLimit)
	defer cancel()
	var failure error
	for _, s := range list {
		known, reason := false, ""
		if !concernsAll(failure) {
			known, reason, failure = receipts.Outcome(calls, s.Receipt)
			l.note(calls, Outcomes, failure)
		}
		if unknown := reason == l.Vendor().Title()+noMember.reason; unknown || known && reason == "" {
			l.logged(ctx, l.Store.NoteWorkplaceMember(ctx, s.User, !unknown))
		}
		s.Asked, s.Next = s.Asked+1, time.Time{}
		switch {
		case known:
		case s.Asked < len(askAfter):
			s.Next = l.Now().Add(askAfter[s.Asked])
		default:
			reason = l.Vendor().Title() + "收下了，但查不到有没有送达"
		}
		if err := l.Store.SettleReceipt(ctx, s, known && reason != "", reason); err != nil {
			return err
		}
	}
	return nil
}
