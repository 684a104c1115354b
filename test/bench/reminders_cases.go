package main

import (
	"context"
	"errors"
	"sync"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// remindCases measures the product's side of the figure reminders.
func (p *place) remindCases(ctx context.Context) (m morning, _ error) {
	err := p.starting(ctx, func(_ *shape, f *starter) (err error) {
		r := &ladder{place: p, starter: f, speed: p.clockSpeed(), due: map[string]bool{}, seen: map[string]int{}}
		m, err = r.measure(ctx)
		return err
	})
	return m, err
}

// ladder is one morning of real cases.
type ladder struct {
	*place
	*starter
	fires time.Time // the real moment of 09:00
	nine  time.Time // the same in the time of the cases
	speed int       // the speed of their clock

	mu     sync.Mutex
	due    map[string]bool // cases that are to be reminded
	seen   map[string]int  // reminders by case
	result morning
}

func (r *ladder) measure(ctx context.Context) (morning, error) {
	last, err := r.store.LastChange(ctx)
	if err != nil {
		return morning{}, err
	}
	if err := r.setUp(ctx); err != nil {
		return morning{}, err
	}
	if err := analyse(ctx, r.address); err != nil {
		return morning{}, err
	}
	if err := r.watch(ctx, &r.result, r.fires, func() error { return r.listen(ctx, last) }); err != nil {
		return morning{}, err
	}
	if err := eventually(ctx, r.patience(), func() (bool, error) { return r.delivered(ctx) }); err != nil {
		return morning{}, err
	}

	return r.result, nil
}

// setUp starts the cases. The first few, whose reminder is a day away, say how long the others will take.
func (r *ladder) setUp(ctx context.Context) error {
	began := time.Now()
	// ahead of the real time: nothing is overdue for the rest of the product
	day, _ := r.maker.cal.AddWorkdays(calendar.DateOf(began), 1)
	r.nine = day.Start().Add(9 * time.Hour)
	trial := procedure.Clock{Since: began, At: r.nine.Add(time.Hour), Speed: 1}

	err := r.together(ctx, r.trialStarts(), func(ctx context.Context, _, _ int) error {
		_, err := r.start(ctx, trial, remindDays)
		return err
	})
	if err != nil {
		return err
	}

	r.fires = r.afterAllStarts(time.Since(began) / time.Duration(r.trialStarts()))
	if err := r.together(ctx, r.deadlines, r.startInTime); err != nil {
		return err
	}
	r.result.NotStarted = r.deadlines - len(r.due)
	if len(r.due) == 0 {
		return errors.New("no case was started in time")
	}

	return nil
}

// remindDays is the period of the formal review in these cases, so that its first reminder is the next thing to happen.
var remindDays = int64(admission.FormalReview.RemindDays)

// startInTime starts a case, and awaits its reminder unless the minute has begun meanwhile.
func (r *ladder) startInTime(ctx context.Context, _, _ int) error {
	if time.Now().After(r.fires) {
		return nil
	}
	number, err := r.start(ctx, procedure.Clock{Since: r.fires, At: r.nine, Speed: int64(r.speed)}, remindDays)
	if err != nil || time.Now().After(r.fires) {
		return err
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.due[number] = true
	return nil
}

// listen reads the feed until every case was reminded, and a while longer: nobody may be reminded twice.
func (r *ladder) listen(ctx context.Context, last int64) error {
	limit, tick := time.NewTimer(time.Until(r.fires)+r.patience()), time.NewTicker(100*time.Millisecond)
	defer limit.Stop()
	defer tick.Stop()

	var complete time.Time
	for complete.IsZero() || time.Since(complete) < r.patience()/60 {
		changes, err := r.store.Changes(ctx, last, 5000)
		if err != nil {
			return err
		}

		r.note(changes, time.Now())
		if n := len(changes); n > 0 {
			last = changes[n-1].ID
			continue // there may be more
		}

		if complete.IsZero() && len(r.seen) == len(r.due) {
			complete = time.Now()
		}
		if !complete.IsZero() {
			if _, err := r.delivered(ctx); err != nil {
				return err
			}
		}

		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-limit.C:
			return nil // what is missing is told
		case <-tick.C:
		}
	}

	return nil
}

func (r *ladder) note(changes []record.Change, now time.Time) {
	for _, c := range changes {
		if c.Type != procedure.TaskReminded || !r.due[c.Case] {
			continue
		}
		r.seen[c.Case]++
		if r.seen[c.Case] > 1 {
			r.result.Twice++
			continue
		}
		own := momentOf(c.Case, r.nine)
		late := now.Sub(r.fires) - own.Sub(r.nine)/time.Duration(r.speed)
		if c.At.Before(own) || late < 0 {
			r.result.Early++
		}
		r.result.Late = append(r.result.Late, late)
		r.result.All = now.Sub(r.fires)
	}
	r.result.Missing = len(r.due) - len(r.seen)
}

// momentOf is when a case is to be reminded: at its own second of the minute of 09:00.
func momentOf(number string, nine time.Time) time.Time {
	return awaited.Spread([]procedure.Alarm{{At: nine, Rung: procedure.RungYellow}}, number)[0].At
}

// delivered notes when the messages of all reminders lay in the boxes of those who hold the posts.
func (r *ladder) delivered(ctx context.Context) (bool, error) {
	now := time.Now()
	waiting, err := r.store.NotifyBacklog(ctx, notify.Tick{Engine: now, Case: now})
	if err == nil && waiting.Outbox == 0 && r.result.Delivered == 0 {
		r.result.Delivered = now.Sub(r.fires)
	}
	return r.result.Delivered > 0, err
}
