package app

import (
	"context"
	"errors"
	"sync"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/notify"
	"gongzhi/internal/slicex"
)

// This file queues periodic reminders: the daily summary messages ("digests"), and the messages about duties. A duty is
// work that somebody owes although no workflow task asks for it.

// digestDay is the last day whose digests this process has queued. The database prevents duplicates from
// several processes.
type digestDay struct {
	sync.Mutex
	day calendar.Date
}

// digestLimit bounds one run of the digests. Its cost follows the number of cases that are due or late.
const digestLimit = 10 * time.Minute

// queueDigests queues today's summaries (每日汇总). It does nothing before notify.DigestTime, or if this process
// has already done so.
func (c *services) queueDigests(ctx context.Context) error {
	return c.queueDigestsWith(ctx, c.listReadableDuties)
}

// listReadableDuties returns the duties that can be read. The sweep reports the others.
func (c *services) listReadableDuties(ctx context.Context) []awaited.Duty {
	duties, _ := c.cases.Duties().All(ctx)
	return duties
}

// queueDigestsWith is queueDigests. It calls listDuties only if the digests are due.
func (c *services) queueDigestsWith(ctx context.Context, listDuties func(context.Context) []awaited.Duty) error {
	ctx, cancel := context.WithTimeout(ctx, digestLimit)
	defer cancel()
	c.lastDigest.Lock()
	defer c.lastDigest.Unlock()
	now := c.caseClock.Now()
	today := calendar.DateOf(now)
	if c.lastDigest.day == today || now.Before(notify.DigestTime(today)) {
		return nil
	}

	duties := listDuties(ctx)
	if err := c.queueDutyMessages(ctx, duties); err != nil { // first, so that no digest repeats an escalation
		return err
	}
	if err := c.store.QueueDigests(ctx, now, c.cases.RecusedUsers, duties...); err != nil {
		return err
	}

	c.lastDigest.day = today
	return nil
}

// remindOfDuties queues the reminders about duties that are now due to be sent, also if other duties cannot be read.
// It is idempotent.
func (c *services) remindOfDuties(ctx context.Context) error {
	return c.queueDutyMessages(ctx, c.listReadableDuties(ctx))
}

// queueReminders does the work of remindOfDuties and queueDigests, and derives the duties once for both.
func (c *services) queueReminders(ctx context.Context) error {
	duties := c.listReadableDuties(ctx)
	return errors.Join(
		c.queueDutyMessages(ctx, duties),
		c.queueDigestsWith(ctx, func(context.Context) []awaited.Duty { return duties }),
	)
}

func (c *services) queueDutyMessages(ctx context.Context, duties []awaited.Duty) error {
	cal, err := c.store.Calendar(ctx, "")
	if err != nil {
		return err
	}
	now := c.caseClock.Now()
	messages := slicex.FlatMap(duties, func(d awaited.Duty) []notify.Message {
		return notify.DutyMessages(d, cal, now)
	})
	return c.store.QueueMessages(ctx, messages)
}

// fanOut queues messages about incidents, and then creates the deliveries of a batch of pending messages. Its result
// holds also with an error.
func (c *services) fanOut(ctx context.Context) (notify.Fanned, error) {
	unqueued := c.store.QueueIncidents(ctx, c.caseClock.Now())
	fanned, err := c.notifier.FanOut(ctx)
	return fanned, errors.Join(unqueued, err)
}

// remindInApp queues reminders, digests and news of incidents, and delivers all waiting messages in-app only. It serves
// a program without a worker.
func (c *services) remindInApp(ctx context.Context) error {
	unqueued := errors.Join(c.store.QueueIncidents(ctx, c.caseClock.Now()), c.queueReminders(ctx))
	for {
		fanned, err := c.store.FanOut(ctx, notify.Tick{Engine: c.caseClock.engineNow(), Case: c.caseClock.Now()})
		if !fanned.More {
			return errors.Join(unqueued, err)
		}
	}
}
