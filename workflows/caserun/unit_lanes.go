package caserun

import (
	"gongzhi/internal/procedure"
)

// This file runs one long-lived parallel branch (lane) for each unit. A stage on such a lane may stay open for years,
// so on continue-as-new its round is passed to the next run with its tasks and deadline. Closing it and asking again
// would change the tasks' ids and holders, and would record events that a case rebuilt from its event log does not
// emit.

// UnitLanes are lanes, one for each unit, that go on beside the lane that has started them. Their open rounds are
// passed on when the case continues as new. The zero value has none.
type UnitLanes struct {
	All []*UnitLane

	running int
	waiting *Lane       // the lane that is blocked in AwaitUnits, or nil
	enough  func() bool // the condition for which it waits
}

// UnitLane is the state of the lane for one unit.
type UnitLane struct {
	Unit     string
	UnitName string // as the procedure has noted it
	Done     bool   // the lane waits for no further round
	round    *Round // its last round; nil: none has opened yet
}

// Stage returns the name of the stage of the lane's last round, or "".
func (u *UnitLane) Stage() string {
	if u.round == nil {
		return ""
	}
	return u.round.stage.Name
}

// AskedUnit returns the name of the unit that the lane's last round has asked.
func (u *UnitLane) AskedUnit() string { return u.round.tasks[0].seat.UnitName }

// isBetweenRounds reports whether the lane has yet to act on an answer, or to open its next round. It cannot be
// saved until it has.
func (u *UnitLane) isBetweenRounds() bool {
	return !u.Done && (u.round == nil || u.round.isSettled())
}

// Start adds u to lanes, and runs work on it. Unlike Each, it does not wait.
func (c Units) Start(lanes *UnitLanes, u *UnitLane, work func(Case)) {
	side := c.lane.newChild()
	lanes.running++
	lanes.All = append(lanes.All, u)
	if u.round != nil {
		u.round.lane = side
	}
	c.startLane(side, func(lane Case) {
		work(lane)
		lane.flush(lane.ctx)
		lanes.running--
		c.WakeAwaiting(lanes)
	})
}

// DecideOn is Decide on the lane u. asked is false if the case is over, or if the unit has been merged (ForCommunity).
func (c Units) DecideOn(u *UnitLane, stage procedure.Stage, opts ...Option) (answer procedure.Answer, asked bool) {
	return answerOf(c.runRound(stage, append(opts, Tracking(&u.round))...))
}

// ResumeOn is DecideOn for the round that was open on u when the case continued as new. A new run does not
// know the round's options Until and Edited, so they must be given again.
func (c Units) ResumeOn(u *UnitLane, opts ...Option) (answer procedure.Answer, asked bool) {
	var a askOptions
	for _, o := range opts {
		o(&a)
	}
	u.round.stage = c.declaredStage(u.round.stage, a)
	u.round.moot = a.moot
	return answerOf(c.finishRound(u.round, askOptions{}))
}

// answerOf returns the answer of the round r, and whether there is a round.
func answerOf(r *Round) (answer procedure.Answer, asked bool) {
	if r == nil {
		return procedure.NoAnswer, false
	}
	return r.answer, true
}

// AwaitUnits blocks until all lanes have ended, or until enough is true when WakeAwaiting is called.
func (c Units) AwaitUnits(lanes *UnitLanes, enough func() bool) {
	lanes.waiting, lanes.enough = c.lane, enough
	c.markIdle(c.lane)
	c.awaitLanes(func() bool { return lanes.waiting == nil })
}

// WakeAwaiting ends AwaitUnits if its condition holds. Call it after changing what that condition reads.
func (c Units) WakeAwaiting(lanes *UnitLanes) {
	if lanes.waiting != nil && (lanes.running == 0 || lanes.enough()) {
		c.markBusy(lanes.waiting)
		lanes.waiting = nil
	}
}

// AwaitAllUnits blocks until all lanes have ended. The caller must have told them to end.
func (c Units) AwaitAllUnits(lanes *UnitLanes) {
	c.awaitLanes(func() bool { return lanes.running == 0 })
}
