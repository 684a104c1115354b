package caserun

import (
	"cmp"
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/workflows/gate"
)

// A notice may have appeared in an outside medium before its step was entered here. This file lets a workflow count
// from that day once somebody has recorded it (登记发布情况).

// OnPlacement registers follow to run after each placement of a notice from which deadlines count.
func (c Case) OnPlacement(follow func(c Case, placed procedure.Placed)) { c.onPlacement = follow }

// recordPlacement records a placement, and carries out its consequences on a lane of their own.
func (c Case) recordPlacement(cmd procedure.Command) {
	placed := *cmp.Or(cmd.Placed, &procedure.Placed{})
	c.emit(c.ctx, procedure.NoticePlaced, cmd.Actor, cmd.ID, placed)
	if cmd.Placed == nil || c.onPlacement == nil || !c.UsesNewPath(gate.PeriodsRunFromPlacement) {
		return
	}

	c.runningConsequences++
	c.runDetached(func(c Case) {
		c.onPlacement(c, placed)
		c.runningConsequences--
	})
}

// ClockOf returns the clock of a stage's open round, or nil.
func (c Deadlines) ClockOf(s procedure.Stage) *Clock {
	for _, t := range c.liveTasks() {
		if t.round.stage.Name == s.Name {
			return t.round.clock
		}
	}
	return nil
}

// RecountFrom counts the period of a clock from another moment, unless the clock is nil or has a fixed day. Holders
// whose task becomes overdue in this way get a deadline of their own. why labels the activity.
func (c Deadlines) RecountFrom(clock *Clock, why string, anchor time.Time) {
	if clock == nil || clock.fixed || clock.deadline.Anchor.Equal(anchor) {
		return
	}

	wasOverdue := !c.now(c.ctx).Before(clock.deadline.Due)
	c.RedateFrom(clock, why, anchor, clock.deadline.Rule)
	for _, t := range c.liveTasks() {
		isHeld := t.round.clock == clock && t.state == taskOpen && !t.unmanned
		if isHeld && !wasOverdue {
			c.resumeTask(t)
		}
	}
}
