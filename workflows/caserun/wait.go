package caserun

import (
	"fmt"
	"slices"
	"time"

	"go.temporal.io/sdk/workflow"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// This file lets a workflow wait for a condition or a time, such as the end of the seven days for which a notice is
// displayed. The condition is a function named enough, which returns true once there is no need to wait longer.
//
// A case can do several things at once, such as asking ten communities. Each such branch is a lane, and a wait blocks
// only its own lane. Times are the case's time, which is the real time except in the demo, whose clock can jump ahead.

// Await blocks until enough is true or w.Until has come (nil: no date). It records the beginning and the end of the
// wait, so that pages show what the case waits for. It records nothing if enough is true already.
func (c Case) Await(w procedure.Waiting, enough func() bool) {
	if c.IsOver() || enough() {
		return
	}

	// After a correction of the form, a workflow may run a part of its code a second time. While it is "catching up",
	// it skips what the first pass has done, including its waits. A wait that ends in the future cannot be skipped: the
	// first pass has waited for another day, or not to the end.
	if w.Until != nil && w.Until.After(c.caseState.now(c.ctx)) {
		c.Corrections().StopCatchingUp()
	}

	// once skips the function if the lane is still catching up, and the first pass has had this wait.
	c.once("wait "+w.What, func() {
		c.Corrections().StopCatchingUp()
		w.Wait = fmt.Sprintf("wait#%d", c.seq+1) // the wait's id, from the number of the event that will open it
		c.Expect(w)
		c.finishWait(w, enough)
	})
}

// finishWait blocks until an open wait ends, and records its end.
func (c Case) finishWait(w procedure.Waiting, enough func() bool) {
	c.lane.wait, c.lane.reached = &w, calendar.Date{} // WaitUntil explains why reached is cleared
	c.correction.waiting = append(c.correction.waiting, c.lane)
	c.WaitUntil(w.Until, w.For, enough)
	c.correction.waiting = slices.DeleteFunc(c.correction.waiting, func(l *Lane) bool { return l == c.lane })
	c.lane.wait = nil

	// The case has ended while it still waited for another case that it had started.
	if c.IsOver() && w.What == procedure.WaitChild && !enough() {
		w.For = "不再等待" + w.For // "no longer waiting for …"
	}

	// Basis is the legal ground of the wait. Under makes it cite the district's own rule, if one sets the period.
	w.Basis = w.Basis.Under(c.filing.Sources, nil)
	c.emit(c.ctx, procedure.WaitClosed, procedure.SystemEngine, "", w)
}

// Expect records that the case waits for something, without blocking. Settle records that it has happened.
func (c Case) Expect(w procedure.Waiting) {
	if !c.IsOver() {
		w.Basis = w.Basis.Under(c.filing.Sources, nil)
		c.emit(c.ctx, procedure.WaitOpened, procedure.SystemEngine, "", w)
	}
}

// Settle closes the wait that Expect opened.
func (c Case) Settle(w procedure.Waiting) {
	if !c.IsOver() {
		c.emit(c.ctx, procedure.WaitClosed, procedure.SystemEngine, "", w)
	}
}

// WaitUntil blocks until enough is true, the case is over or the case's time reaches *until (nil: never). It reports
// whether enough became true. why labels the timer in Temporal's history. Before it blocks, it flushes the case's new
// events, which means that it has them stored.
//
// A case normally gets its timers and other inputs directly from Temporal. It can also be "played", as when it is
// rebuilt from its stored inputs. c.player then hands it one input, called a move, each time that all lanes are
// blocked.
func (c Case) WaitUntil(until *time.Time, why string, enough func() bool) bool {
	for {
		c.player.noteProgress()     // tells the player that this lane is not blocked yet
		if c.IsOver() || enough() { // the caller flushes these events with its next ones
			return enough()
		}

		lastStoredBeforeFlush := c.recorded // the number of the last event that is known to be in the database
		c.flush(c.ctx)
		if c.IsOver() || enough() {
			return enough()
		}

		// If the time has passed already, there is nothing to wait for. The exception is a played lane that has just
		// waited for the database. If two lanes have done so, they resume in no fixed order. So each sets its timer
		// below, and the moves, which name a lane, decide which of them goes first.
		hasTimePassed := until != nil && !until.After(c.caseState.now(c.ctx))
		needsOwnMove := c.player.isPlaying() && c.recorded != lastStoredBeforeFlush
		if hasTimePassed && !needsOwnMove {
			return false
		}

		// A jump of the demo's clock wakes the lane too, so that the loop sets the timer for the time that is left.
		jumpsBefore := c.jumps
		wake := func() bool { return enough() || c.IsOver() || c.jumps != jumpsBefore }

		// parked has the wake condition of each waiting lane. The reply to a command waits until the lanes are idle,
		// and other code looks there to see which of them are about to wake.
		c.parked[c.lane] = wake

		// reached is set if the lane's last step was entered late, such as a meeting of 2 March that was entered on
		// 5 March. The next step may then count from 2 March. After a wait it no longer does.
		c.lane.reached = calendar.Date{}
		c.markIdle(c.lane)
		c.updateSearchIndex(c.ctx) // the attributes by which Temporal can search for the case

		var fired bool // a move has fired the lane's timer; after a timer of Temporal, the loop checks the time again
		var err error
		switch {
		case until == nil:
			err = workflow.Await(c.ctx, wake)
		case c.player.isPlaying():
			fired, err = c.player.sleep(c.ctx, c.lane, *until, why, wake)
		default:
			_, err = workflow.AwaitWithOptions(c.ctx, workflow.AwaitOptions{
				Timeout:      c.clock.Sleep(until.Sub(c.caseState.now(c.ctx))),
				TimerOptions: workflow.TimerOptions{Summary: why},
			}, wake)
		}

		c.Fail(err) // does nothing if err is nil
		delete(c.parked, c.lane)
		c.markBusy(c.lane)
		if fired {
			return false
		}
	}
}

// Never is the condition of a wait that only its time ends.
func Never() bool { return false }

// AwaitEvent blocks until the case has a further event or enough is true, and reports whether it should go on. It
// records no wait.
func (c Case) AwaitEvent(enough func() bool) bool {
	lastEvent := c.seq // events are numbered in order
	return workflow.Await(c.ctx, func() bool { return c.seq != lastEvent || enough() }) == nil && !enough()
}
