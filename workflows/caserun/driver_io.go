package caserun

import (
	"cmp"
	"encoding/json"
	"slices"
	"time"

	"go.temporal.io/sdk/workflow"

	"gongzhi/internal/procedure"
)

// This file has the I/O that the driver (driver.go) does for a case, such as receiving signals and starting activities.
// Each input reaches the case as a Move.

// caseSignals are the signals that reach a case through openInbox.
var caseSignals = []string{
	procedure.CalendarSignal, procedure.FamilySignal, procedure.JoinSignal, procedure.RollSignal, procedure.SheetSignal,
}

// hasSignals reports whether a signal or the workflow's cancellation waits to be received.
func (d *driver) hasSignals(ctx workflow.Context) bool {
	waiting := func(name string) bool { return workflow.GetSignalChannel(ctx, name).Len() > 0 }
	return waiting(procedure.ClockSignal) || slices.ContainsFunc(caseSignals, waiting) ||
		(d.root.Err() != nil && !d.cancelled)
}

// receiveSignals queues new signals and a cancellation as moves. A clock signal needs no move, since each move
// carries its time.
func (d *driver) receiveSignals(ctx workflow.Context) {
	for workflow.GetSignalChannel(ctx, procedure.ClockSignal).ReceiveAsync(&d.clock) {
		d.stopTimer()
	}

	d.kase.clock = d.clock
	for _, name := range caseSignals {
		for channel := workflow.GetSignalChannel(ctx, name); channel.Len() > 0; {
			var payload json.RawMessage
			if channel.ReceiveAsync(&payload) {
				d.signals = append(d.signals, Move{Signal: name, Value: payload})
			}
		}
	}

	if d.root.Err() != nil && !d.cancelled {
		d.cancelled = true
		d.signals = append(d.signals, Move{Cancel: true})
	}
}

// startCalls starts the case's pending calls whose preceding events have been recorded.
func (d *driver) startCalls() {
	if d.nextRun != nil {
		return
	}
	for _, c := range d.blocked.Calls {
		if c.started || c.barrier > d.kase.recorded {
			continue
		}
		c.started = true
		workflow.Go(c.ctx, func(ctx workflow.Context) {
			m := Move{Call: c.ID}
			if err := c.run(ctx, &m.Value); err != nil {
				m.Failed = true
				m.Error = err.Error()
			}
			d.results = append(d.results, m)
			d.woken = true
		})
	}
}

// startRecording starts to store the next batch of events in the background. It does nothing while a batch is being
// written, or if the events up to d.barrier are stored already.
func (d *driver) startRecording(ctx workflow.Context) {
	d.senders = len(d.requests)
	if d.kase.isIdle() {
		d.kase.flush(ctx)
	}
	if d.writing || d.kase.recorded >= d.barrier {
		return
	}
	d.writing = true
	batch, reserve := d.kase.nextBatch(d.missing)
	workflow.Go(ctx, func(ctx workflow.Context) {
		d.missing, d.recordErr = d.kase.writeBatch(ctx, batch, reserve)
		d.writing = false
		d.woken = true
	})
}

// engineTimer is the one timer that a case has in Temporal.
type engineTimer struct {
	until  time.Time
	cancel workflow.CancelFunc
}

// firstTimer returns the timer of the case that is due first, or nil. Among equal ones, lanes go in the order
// of their numbers.
func (d *driver) firstTimer() *Timer {
	if len(d.blocked.Timers) == 0 || d.ended {
		return nil
	}
	return slices.MinFunc(d.blocked.Timers, func(a, b *Timer) int {
		return cmp.Or(a.Until.Compare(b.Until), cmp.Compare(len(a.Lane), len(b.Lane)), cmp.Compare(a.Lane, b.Lane))
	})
}

// dueTimer returns the first timer if it is due. It returns nil while a command that the API accepted
// before then is queued.
func (d *driver) dueTimer(ctx workflow.Context) *Timer {
	t := d.firstTimer()
	if t == nil || t.Until.After(laterOf(d.caseTime(ctx), d.due)) {
		return nil
	}
	if slices.ContainsFunc(d.requests, func(r *request) bool { return !r.taken && r.command.At.Before(t.Until) }) {
		return nil
	}
	return t
}

// setTimer sets the one Temporal timer to the case's earliest timer, or cancels it if none lies ahead. While the case
// is busy, it leaves a timer in place that fires earlier than necessary.
func (d *driver) setTimer(ctx workflow.Context) {
	first := d.firstTimer()
	if d.timer != nil {
		early := first == nil || d.timer.until.Before(first.Until)
		if (early && !d.kase.isIdle()) || (!early && d.timer.until.Equal(first.Until)) {
			return
		}
	}

	d.stopTimer()
	if first == nil || !first.Until.After(laterOf(d.caseTime(ctx), d.due)) { // one that is due waits for a command
		return
	}
	options := workflow.AwaitOptions{
		Timeout:      d.clock.Sleep(first.Until.Sub(d.caseTime(ctx))),
		TimerOptions: workflow.TimerOptions{Summary: first.why},
	}
	timer := &engineTimer{until: first.Until}
	d.timer = timer
	ctx, timer.cancel = workflow.WithCancel(ctx)

	workflow.Go(ctx, func(ctx workflow.Context) {
		_, err := workflow.AwaitWithOptions(ctx, options, Never)
		if err == nil && d.timer == timer {
			d.timer = nil
			d.due = timer.until
			d.woken = true
		}
	})
}

func (d *driver) stopTimer() {
	if d.timer != nil {
		d.timer.cancel()
		d.timer = nil
	}
}
