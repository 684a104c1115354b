package caserun

import (
	"gongzhi/internal/procedure"
)

// deferDecision pauses the periods of a case that a meeting has put off, apart from its limit, from the day of that
// meeting. It records the deferral also for a period that is paused already. No earlier release accepts this command,
// so it needs no gate.
func (c Case) deferDecision(cmd procedure.Command) {
	for _, clock := range c.clocks {
		if clock.stopped || clock.fixed || clock == c.limit {
			continue
		}

		paused := procedure.Clocked{
			Clock:      clock.name,
			Title:      clock.title,
			Basis:      clock.basis,
			Deadline:   clock.deadline,
			Ground:     cmd.Ground,
			Wait:       cmd.Actor.Title(),
			DeferredOn: cmd.Happened.Day,
		}
		c.emit(c.ctx, procedure.ClockPaused, cmd.Actor, cmd.ID, paused)
		if !clock.IsPaused() {
			c.beginPause(c.ctx, clock, cmd.Ground, paused.PausedFrom(c.now(c.ctx)))
		}
		clock.ordered, clock.deferred = true, true
	}

	c.copyBackfill(cmd)
}

// EndDeferral resumes the named clock if a meeting has put the case off, and nobody has resumed it since.
func (c Deadlines) EndDeferral(name string) {
	clock := c.RunningClock(name)
	if clock == nil || !clock.deferred || c.IsOver() {
		return
	}

	_, err := c.resumeClock(c.ctx, clock, procedure.SystemEngine, "")
	c.Fail(err)
	c.KeepWithinLimit(clock)
}
