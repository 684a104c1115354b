package caserun

import (
	"slices"

	"gongzhi/activities"
	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/worklist"
	"gongzhi/workflows/gate"
)

// An operator can extend the limit of a case (see limit.go): either by itself, or by extending a task beyond it. The
// deadlines that the limit has cut short then move with it, up to the end of their own periods.

// extendCase applies an extension that names no task.
func (c Case) extendCase(cmd procedure.Command) error {
	if err := c.extendLimit(cmd, nil); err != nil {
		return err
	}
	c.announceExtension()
	return nil
}

// passesLimit reports whether d, as the deadline of the round r, would be after the limit.
func (c Case) passesLimit(r *Round, d calendar.Deadline) bool {
	return r.lane.section != nil && c.isAfterLimit(d) && c.UsesNewPath(gate.DueWithinLimit.At(c.seq))
}

// extendBeyondLimit gives clock the extended deadline of p, which is after the limit. The limit is extended by as many
// days, so that the later stages keep theirs.
func (c Case) extendBeyondLimit(clock *Clock, p activities.Plan, cmd procedure.Command) error {
	if !c.UsesNewPath(gate.LimitIsExtended.At(cmd.ID)) { // the replay of an earlier release's refusal
		return procedure.Conflictf("extend.limit", "不得延至「%s」之后。", c.limit.title)
	}

	ofCase := cmd
	ofCase.Task = ""
	if err := c.checkCommand(ofCase); err != nil {
		return err
	}

	if whole := clock.partOf; whole != nil && whole.limited != nil && whole.limited.own != nil {
		whole.limited.own.Rule.Period.N += cmd.Days
	}
	if err := c.extendLimit(cmd, clock); err != nil {
		return err
	}

	if was := clock.limited; was != nil && was.own != nil && was.own.Due.Before(p.Deadline.Due) {
		was.own, was.basis = p.Deadline, clock.basis
	}
	if !clock.stopped && !c.IsOver() {
		clock.extended = true
		c.applyDeadline(clock, p, cmd.Actor, cmd.ID)
		c.wakeRoundsOn(clock)
	}

	c.announceExtension()
	return nil
}

// extendLimit lengthens the limit by cmd.Days, and moves the deadlines that depend on it, except that of one clock.
func (c Case) extendLimit(cmd procedure.Command, except *Clock) error {
	limit := c.limit
	longer := limit.countedFrom(limit.deadline.Anchor, limit.deadline.Rule)
	longer.Rule.Period.N += cmd.Days
	limit.reminds.RemindDays = worklist.LapseWarningDays

	p, runs := c.planDeadline(limit, "延期", longer)
	if !runs || limit.expired {
		return procedure.NoPeriodToExtend()
	}

	cause := redating{reason: "延期", by: cmd.Actor, command: cmd.ID}
	c.grace.isUsed = cmd.Actor.IsSystem()
	if c.grace.isUsed {
		cause.ground = procedure.GroundGrace
	}
	limit.extended = true
	c.recordDeadline(limit, p, cause)

	cause.by = procedure.SystemEngine
	for _, clock := range slices.Clone(c.clocks) { // a period comes before its shares
		if clock != except && !clock.stopped && !clock.IsPaused() {
			c.followLimit(clock, cause)
		}
	}
	return nil
}

// followLimit gives clock the days that an extension of the limit has made free for it.
func (c Case) followLimit(clock *Clock, cause redating) {
	switch {
	case clock.limited == nil:
	case clock.limited.own == nil:
		c.moveLater(clock, nil, cause)
	default:
		c.moveLater(clock, new(clock.recounted(*clock.limited.own)), cause)
	}

	if whole := clock.partOf; whole != nil && !whole.IsPaused() && whole.deadline.Rule.Period.N > clock.leaves {
		share := whole.recounted(whole.deadline)
		share.Rule.Period.N -= clock.leaves
		c.moveLater(clock, &share, cause)
	}
}

// redating is the cause for which a deadline moves.
type redating struct {
	reason  string // labels the activity
	by      procedure.Actor
	command string
	ground  string // see procedure.Clocked
}

// moveLater gives clock the deadline that own describes, or that of the limit if this is earlier or own is nil. It
// never shortens the clock, and reports whether the deadline has moved.
func (c Case) moveLater(clock *Clock, own *activities.DeadlineInput, cause redating) bool {
	var p activities.Plan
	runs := true
	if own != nil {
		p, runs = c.planDeadline(clock, cause.reason, *own)
	}

	input, basis := own, clock.ownBasis()
	var limited *limitation
	if runs && (own == nil || c.isAfterLimit(*p.Deadline)) {
		limited = &limitation{by: c.limit, own: p.Deadline, basis: basis}
		input, basis = new(c.limit.countedFrom(c.limit.deadline.Anchor, c.limit.deadline.Rule)), c.limit.basis
		p, runs = c.planDeadline(clock, cause.reason, *input)
	}
	if !runs {
		return false
	}

	if !p.Deadline.Due.After(clock.deadline.Due) {
		if limited != nil && clock.limited != nil { // it gets these days if the limit is extended
			clock.limited = limited
		}
		return false
	}

	clock.limited, clock.basis = limited, basis
	clock.pauses = input.Pauses
	clock.fixed = !input.On.IsZero()
	c.recordDeadline(clock, p, cause)
	c.wakeRoundsOn(clock)
	return true
}

// wakeRoundsOn marks the lanes of the open rounds on clock as busy, because they have to wait for other alarms.
func (c Case) wakeRoundsOn(clock *Clock) {
	for _, t := range c.liveTasks() {
		if t.round.clock == clock {
			c.markBusy(t.round.lane)
		}
	}
}

// ownDeadline returns the deadline that the clock would have without the limit, or nil if it would have none.
func (clock *Clock) ownDeadline() *calendar.Deadline {
	if clock.limited != nil {
		return clock.limited.own
	}
	return &clock.deadline
}

// ownBasis returns the basis that the clock would have without the limit.
func (clock *Clock) ownBasis() procedure.Basis {
	if clock.limited != nil {
		return clock.limited.basis
	}
	return clock.basis
}

// recounted returns the input that counts d again, with its own pauses and those that the clock has had.
func (clock *Clock) recounted(d calendar.Deadline) activities.DeadlineInput {
	if d.Rule.Period.N == 0 {
		return activities.DeadlineInput{Anchor: d.Anchor, On: d.Day}
	}

	input := clock.countedFrom(d.Anchor, d.Rule)
	for _, pause := range d.Pauses {
		isSame := func(o calendar.Pause) bool { return o.From.Equal(pause.From) }
		if !slices.ContainsFunc(input.Pauses, isSame) {
			input.Pauses = append(input.Pauses, pause)
		}
	}
	return input
}
