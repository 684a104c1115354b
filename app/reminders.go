package app

import (
	"context"
	"errors"
	"sync"

	"gongzhi/calendar"
	"gongzhi/internal/notify"
)

// digestDay is the last day whose digests this process has queued. The database keeps several processes from telling anybody twice.
type digestDay struct {
	sync.Mutex
	day calendar.Date
}

// queueReminders queues the messages that no event causes: those about new incidents, and once a day the digests.
func (c *services) queueReminders(ctx context.Context) error {
	return errors.Join(c.store.QueueIncidents(ctx, c.caseClock.Now()), c.queueDigests(ctx))
}

func (c *services) queueDigests(ctx context.Context) error {
	c.digested.Lock()
	defer c.digested.Unlock()
	now := c.caseClock.Now()
	today := calendar.DateOf(now)
	if c.digested.day == today || now.Before(notify.DigestTime(today)) {
		return nil
	}
	if err := c.store.QueueDigests(ctx, now, c.cases.RecusedUsers); err != nil {
		return err
	}
	c.digested.day = today
	return nil
}

// fanOut queues the reminders that are due, and makes the deliveries of waiting messages. If the former fails, the next call retries it.
func (c *services) fanOut(ctx context.Context) (notify.Fanned, error) {
	if err := c.queueReminders(ctx); err != nil && ctx.Err() == nil {
		c.log.WarnContext(ctx, "reminders were not queued", "error", err)
	}
	return c.notifier.FanOutMessages(ctx)
}

// remindInApp is fanOut for a program without a worker. It makes only in-app deliveries, and goes on until no message waits.
func (c *services) remindInApp(ctx context.Context) error {
	err := c.queueReminders(ctx)
	for f := (notify.Fanned{More: true}); f.More && err == nil; {
		f, err = c.store.FanOut(ctx, notify.Tick{Engine: c.caseClock.engineNow(), Case: c.caseClock.Now()})
	}
	return err
}
