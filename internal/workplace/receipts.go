package workplace

import (
	"context"
	"errors"
	"time"

	"gongzhi/internal/platform/retry"
)

// Receipts is the part of an App whose vendor accepts a message first and delivers or drops it later.
type Receipts interface {
	// Outcome reports whether the vendor has dealt with a message, and why it was dropped if it was.
	Outcome(ctx context.Context, receipt string) (known bool, dropped string, err error)
}

// firstAsk is the wait before the first request for an outcome, and askAgain the policy of the others. Each costs a
// call, and the vendor answers for 24 hours.
const firstAsk = 5 * time.Second

var askAgain = retry.Policy{
	MaxAttempts: 5,
	Waits:       []time.Duration{time.Minute, 10 * time.Minute, time.Hour, 6 * time.Hour},
}

const (
	// FollowEvery is the interval at which FollowUp should run.
	FollowEvery = 5 * time.Second
	followBatch = 100
	followLimit = time.Minute // for the calls of one batch
	keepSends   = 48 * time.Hour
)

// FollowUp deletes old records of sent messages, updates the vendor's to-dos to match their tasks, and asks whether
// accepted messages were delivered. day is today in case time. Several processes may run it at once.
func (l *Link) FollowUp(ctx context.Context, day string) error {
	err := l.Store.ForgetWorkplaceSends(ctx, l.Now().Add(-keepSends))
	if list, has := l.App.(TodoList); has {
		err = errors.Join(err, l.syncTodos(ctx, list, day))
	}
	if receipts, has := l.App.(Receipts); has {
		err = errors.Join(err, l.followReceipts(ctx, receipts))
	}
	return err
}

// affectsAllCalls reports whether the calls that follow a failed one would fail too.
func affectsAllCalls(err error) bool {
	return err != nil && ClassOf(err) != NoMember && ClassOf(err) != Refused
}

// followReceipts claims a batch of messages that the vendor has accepted, asks whether each was delivered, and
// stores the results.
func (l *Link) followReceipts(ctx context.Context, receipts Receipts) error {
	var failure error              // the error of the last call
	dropped := map[string]string{} // the vendor's reasons, by receipt
	_, err := retry.Loop[Sent]{
		Policy:  askAgain,
		Now:     l.Now,
		Timeout: followLimit,
		Claim: func(ctx context.Context, now, until time.Time) ([]Sent, error) {
			return l.Store.ClaimReceipts(ctx, now, until, followBatch)
		},
		History: func(s Sent) retry.History { return retry.History{Failures: s.Asked} },
		Send: retry.SendEach(func(ctx context.Context, s *Sent) error {
			known := false
			if !affectsAllCalls(failure) {
				known, dropped[s.Receipt], failure = receipts.Outcome(ctx, s.Receipt)
				l.recordPartStatus(ctx, Outcomes, failure)
			}
			if !known {
				return errors.New(l.Vendor().Title() + "已接收，但无法查询送达结果")
			}
			return nil
		}),
		Settle: retry.SettleEach(func(ctx context.Context, s Sent, o retry.Outcome) error {
			return l.settleReceipt(ctx, s, o, dropped[s.Receipt])
		}),
	}.Run(ctx)

	return err
}

// settleReceipt stores the result o of asking whether message s was delivered, or when to ask again, and whether the
// recipient's account exists. dropped is the vendor's reason for not delivering s, and fails the delivery. If the last
// query fails, only its error is noted.
func (l *Link) settleReceipt(ctx context.Context, s Sent, o retry.Outcome, dropped string) error {
	if unknown := dropped == l.Vendor().Title()+noMember.reason; unknown || (o.Err == nil && dropped == "") {
		l.logError(ctx, l.Store.NoteWorkplaceMember(ctx, s.User, !unknown))
	}
	s.Asked, s.Next = s.Asked+1, o.Next
	if o.Err != nil && o.Next.IsZero() {
		return l.Store.SettleReceipt(ctx, s, false, o.Err.Error())
	}
	return l.Store.SettleReceipt(ctx, s, o.Err == nil && dropped != "", dropped)
}
