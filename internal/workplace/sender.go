package workplace

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/notify"
	"gongzhi/internal/platform/retry"
)

// This file sends notifications as message cards through the messenger WeCom or DingTalk (the vendor), within the
// vendor's limits on messages to one person.

// Sent is an attempt at a delivery that the vendor has answered.
type Sent struct {
	Delivery string
	N        int // counts the answered attempts at the delivery, from 0
	User     string
	At       time.Time
	Receipt  string    // to ask for the outcome with; empty: the answer was final
	Asked    int       // how often the outcome was asked for
	Next     time.Time // when to ask for the outcome next; zero: never
}

var errStore = errors.New("数据库未响应，消息未发送")

// Station returns the key that groups messages by destination: always "", because all go to one app. It
// implements notify.Sender.
func (*Link) Station(notify.Parcel) string { return "" }

// Send queues each parcel's to-do, sends the parcel as a card, and returns one error for each. After a failure that
// concerns everybody, it sends no more cards but still queues the to-dos. It implements notify.Sender.
func (l *Link) Send(ctx context.Context, parcels []notify.Parcel) []error {
	errs := make([]error, len(parcels))
	var stop error
	for i, p := range parcels {
		if errs[i] = l.queueTodo(ctx, p); errs[i] != nil {
			continue
		}

		errs[i] = stop
		if stop != nil {
			continue
		}
		err := l.sendParcel(ctx, p)

		failure, ok := err.(*Error)
		errs[i] = err
		switch {
		case !ok:
		case failure.Class == Exhausted:
			stop = &retry.PermanentError{Reason: failure.Reason, Channel: true}
			errs[i] = stop
		case failure.Class == NoMember || failure.Class == Refused:
			errs[i] = &retry.PermanentError{Reason: failure.Reason}
		default: // retried, so that they go out once the operator has corrected the cause
			stop = &retry.Postponed{Reason: failure.Error()}
		}
	}

	return errs
}

// sendParcel sends one parcel and records the attempt. It postpones the parcel if the recipient has reached the
// vendor's message limit.
func (l *Link) sendParcel(ctx context.Context, p notify.Parcel) error {
	times, answered, err := l.Store.WorkplaceSends(ctx, p.Person.User, p.ID)
	if err != nil {
		return errStore
	}

	for _, limit := range l.App.Limits() {
		if len(times) < limit.Most {
			continue
		}
		if free := times[limit.Most-1].Add(limit.Within); free.After(l.Now()) {
			return &retry.Postponed{
				Until: free,
				Reason: fmt.Sprintf("%s每人每%s最多接收 %d 条，为避免消息丢失，将稍后发送",
					l.Vendor().Title(), limit.Title, limit.Most),
			}
		}
	}

	receipt, err := l.App.Send(ctx, p.Choice.Workplace, l.newCard(p, answered))
	l.recordPartStatus(ctx, Messages, err)
	if err == nil || ClassOf(err) == NoMember {
		s := Sent{Delivery: p.ID, N: answered, User: p.Person.User, At: l.Now(), Receipt: receipt}
		ctx := context.WithoutCancel(ctx)
		if receipt != "" {
			s.Next = s.At.Add(firstAsk)
		} else {
			l.logError(ctx, l.Store.NoteWorkplaceMember(ctx, s.User, err == nil))
		}
		l.logError(ctx, l.Store.NoteWorkplaceSend(ctx, s))
	}

	return err
}

// newCard builds the card of a message. Vendors drop repeated messages, so the footer has the delivery's id and
// answered, the number of earlier attempts that the vendor answered. A retry after a lost answer thus sends the same
// card, which arrives once.
func (l *Link) newCard(p notify.Parcel, answered int) Card {
	c := Card{
		Title:  p.Subject,
		Text:   p.Text,
		Link:   cmp.Or(p.DirectLink(), l.PublicURL+"/desk"),
		Footer: fmt.Sprintf("%s · %.6s", p.At.In(calendar.Zone).Format("1月2日 15:04"), p.ID),
	}
	if answered > 0 {
		c.Footer += fmt.Sprintf("-%d", answered)
	}
	return c
}

// queueTodo stores that the parcel's recipient needs a to-do, if the app has to-dos and the recipient holds the task.
func (l *Link) queueTodo(ctx context.Context, p notify.Parcel) error {
	if _, has := l.App.(TodoList); !has || !p.ForHolder() {
		return nil
	}
	if l.Store.WantTodo(ctx, Todo{
		Source:  p.ID,
		Task:    p.Task,
		User:    p.Person.User,
		Account: p.Choice.Workplace,
	}) != nil {
		return errStore
	}
	return nil
}
