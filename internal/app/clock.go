package app

import (
	"context"
	"encoding/json"
	"fmt"
	"sync"
	"time"

	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store/stores"
)

// This file provides the program's two times. Engine time is the machine's time, which Temporal uses. Case time is the
// time of deadlines and events. They are the same in production, but a demo can speed up or advance case time.

// clock provides case time, as a mapping from engine time.
type clock struct {
	mu      sync.Mutex
	mapping procedure.Clock
	jumping sync.Mutex // held for a whole jump, so that no case gets an older mapping after a newer one
	store   clockStore
	signal  signalFunc
	skipped SkippedTime // nil: real time passes
}

type clockStore interface {
	Setting(ctx context.Context, name string) (string, bool, error)
	SaveSetting(ctx context.Context, name, value string) error
	Cases(ctx context.Context, s record.Scope, f record.CaseFilter) (record.Page[record.Case], error)
}

type signalFunc func(ctx context.Context, numbers []string, signal string, payload any) error

// Mapping returns the current mapping from engine time to case time. Each filing takes a copy of it to its workflow.
func (k *clock) Mapping() procedure.Clock {
	if k.skipped != nil {
		return procedure.Clock{Since: k.skipped.EngineNow(), At: k.skipped.CaseNow(), Speed: 1}
	}
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.mapping
}

// Now returns the current case time.
func (k *clock) Now() time.Time { return k.Mapping().Case(k.engineNow()) }

// engineNow returns the current engine time, which sessions, caches and retries use: the machine's time,
// except in a simulation.
func (k *clock) engineNow() time.Time {
	if k.skipped != nil {
		return k.skipped.EngineNow()
	}
	return time.Now()
}

// loadOrCreateDemoClock puts a demo's stored clock in force at the given speed; without one, it creates a clock whose
// case time is start. If the clock is new or its speed has changed, it stores the clock and signals every open case.
func (k *clock) loadOrCreateDemoClock(ctx context.Context, start time.Time, speed int64) error {
	old, known, err := loadClock(ctx, k.store)
	if err != nil {
		return err
	}
	if !known {
		return k.saveAndSignal(ctx, procedure.Clock{Since: time.Now(), At: start, Speed: speed})
	}

	if old.Speed == speed {
		k.mu.Lock()
		k.mapping = old
		k.mu.Unlock()
		return nil
	}

	now := time.Now()
	return k.saveAndSignal(ctx, procedure.Clock{Since: now, At: old.Case(now), Speed: speed})
}

// loadClock reads a demo's stored clock. For a production database, which has none, it returns the real clock
// and known = false.
func loadClock(ctx context.Context, s clockStore) (clock procedure.Clock, known bool, err error) {
	text, known, err := s.Setting(ctx, config.DemoClockSetting)
	if err != nil || !known {
		return procedure.RealClock(), false, err
	}
	if err := json.Unmarshal([]byte(text), &clock); err != nil {
		return clock, true, fmt.Errorf("setting %s: %w", config.DemoClockSetting, err)
	}
	return clock, true, nil
}

// CaseTime returns a database's current case time, which is virtual in a demo. Command-line tools date what
// they store by it.
func CaseTime(ctx context.Context, s *stores.Store) (time.Time, error) {
	clock, _, err := loadClock(ctx, s)
	return clock.Case(time.Now()), err
}

// Jump sets and stores the demo's time, signals every open case and returns the new mapping. It does not check
// that to is later. It goes on if ctx is cancelled, because a case without the signal would keep the earlier time.
func (k *clock) Jump(ctx context.Context, to time.Time) (procedure.Clock, error) {
	const timeout = 5 * time.Minute
	k.jumping.Lock()
	defer k.jumping.Unlock()
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), timeout)
	defer cancel()

	k.mu.Lock()
	next := procedure.Clock{Since: time.Now(), At: to, Speed: k.mapping.Speed}
	k.mu.Unlock()
	return next, k.saveAndSignal(ctx, next)
}

// saveAndSignal stores a new mapping of the demo's clock, puts it in force and sends it to every open case.
func (k *clock) saveAndSignal(ctx context.Context, next procedure.Clock) error {
	text, err := json.Marshal(next)
	if err != nil {
		return err
	}
	if err := k.store.SaveSetting(ctx, config.DemoClockSetting, string(text)); err != nil {
		return err
	}

	k.mu.Lock()
	k.mapping = next
	k.mu.Unlock()

	open, err := record.ReadAll(func(after string) (record.Page[record.Case], error) {
		return k.store.Cases(ctx, record.Scope{{Everything: true}}, record.CaseFilter{
			Open:  new(true),
			Sort:  "started",
			After: after,
			Limit: 200,
		})
	})
	if err != nil {
		return err
	}

	numbers := slicex.Map(open, func(c record.Case) string { return c.Number })
	return k.signal(ctx, numbers, procedure.ClockSignal, next)
}

// fromDatabase converts a time of the database's clock to case time. In a simulation it ignores t and returns
// the current time.
func (k *clock) fromDatabase(t time.Time) time.Time {
	if k.skipped != nil { // the database's clock does not skip
		return k.Now()
	}
	return k.Mapping().Case(t)
}

// demoClock is the clock as the API moves it. With each jump it does the periodic work that would have run in
// the skipped time.
type demoClock struct{ *services }

// Jump moves the demo's time forward. It first delivers the waiting reminders, which the jump would make outdated.
// Afterwards it erases expired personal data and schedules a run of the detectors.
func (c demoClock) Jump(ctx context.Context, to time.Time) (procedure.Clock, error) {
	if c.notifier != nil {
		c.runSkippedJob(ctx, c.queueReminders)
	}
	if err := c.Deliver(ctx); err != nil {
		return procedure.Clock{}, err
	}

	defer c.runSkippedJob(ctx, c.eraseExpired)
	if sweeper, ok := c.sweeper.(*fallbackSweep); ok {
		defer sweeper.sweepAfterJump()
	}
	return c.caseClock.Jump(ctx, to)
}

// Deliver turns the waiting messages into deliveries.
func (c demoClock) Deliver(ctx context.Context) error {
	if c.notifier == nil {
		return nil
	}
	_, err := c.fanOut(ctx)
	return each.IgnoreBadItems(err)
}

// fromEngine converts engine time to case time.
func (k *clock) fromEngine(t time.Time) time.Time { return k.Mapping().Case(t) }

// runSkippedJob runs a periodic job that a jump of the clock skips. An error is only logged: the job's next run
// retries the work.
func (c demoClock) runSkippedJob(ctx context.Context, run func(context.Context) error) {
	if err := run(ctx); err != nil {
		c.log.WarnContext(ctx, "a job failed in a jump of the clock", "error", err)
	}
}
