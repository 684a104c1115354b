package caserun

import (
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/workflows/gate"
)

// An operator can suspend a case (挂起), and nobody can act on it meanwhile. So nobody becomes late or silent by it. A
// stage that ends by itself, such as a hearing, and every period that is only a default afterwards have the time that
// they had left. A legal period and a named day stay as they are: see suspension_holders.go for their holders.

// applySuspension suspends a case or lifts the suspension.
func (c Case) applySuspension(cmd procedure.Command) {
	if cmd.Action == procedure.ActContinue {
		c.liftSuspension(cmd)
	} else {
		c.suspended = new(c.now(c.ctx))
		c.emit(c.ctx, procedure.CaseSuspended, cmd.Actor, cmd.ID, procedure.Suspended{Since: *c.suspended})
	}

	for _, t := range c.liveTasks() {
		c.markBusy(t.round.lane) // every round waits for something else now
	}
}

// liftSuspension records the new deadlines first, so that the news of the lifting can name them. No alarm fires
// meanwhile, since the case is still suspended.
func (c Case) liftSuspension(cmd procedure.Command) {
	since := *c.suspended
	var restored []*Clock
	if len(c.clocks) > 0 && c.UsesNewPath(gate.SuspensionKeepsDays.At(cmd.ID)) {
		cause := redating{reason: "解除挂起", by: cmd.Actor, command: cmd.ID, ground: procedure.GroundSuspension}
		restored = c.restoreRounds(c.findRounds(c.keepsTimeWhenSuspended), since, cause)
		c.restoreAnswerPeriod(since, cause)
		c.spareHolders(since, restored)
	}

	if !c.IsOver() {
		c.emit(c.ctx, procedure.CaseContinued, cmd.Actor, cmd.ID, procedure.Suspended{Since: since})
	}
	c.suspended = nil
	c.postponeAlarmsSince(since, restored...)
}

// KeepThroughSuspension makes a suspension treat the default period of the named clock like a legal one. Its tasks also
// go on showing their deadline on the day of the lifting.
func (c Deadlines) KeepThroughSuspension(clock string) { c.keptClock = clock }

// keepsTimeWhenSuspended reports whether r ends by itself, or has a period that is only a default. A day that the
// workflow has named without counting a period, such as a day of an election's schedule, is no such period.
func (c Case) keepsTimeWhenSuspended(r *Round) bool {
	clock := r.clock
	isPeriod := !clock.fixed || clock.partOf != nil || r.stage.Within != nil
	isDefault := clock.ownBasis().IsDefault() && (clock.partOf == nil || clock.partOf.ownBasis().IsDefault())
	return r.endsByItself() || (isPeriod && isDefault && clock.name != c.keptClock)
}

func (r *Round) endsByItself() bool { return r.stage.Silence != procedure.Duty }

// restoreRounds gives rounds the days that they had left at the moment since. The default periods of later stages move
// with them, so that those stages lose no days. It returns the clocks whose alarms need no postponement.
func (c Case) restoreRounds(rounds []*Round, since time.Time, cause redating) (restored []*Clock) {
	for _, r := range rounds {
		if c.restoreDays(r.clock, r.stage.Unit(), since, cause) {
			restored = append(restored, r.clock)
		}
	}
	for _, clock := range slices.Clone(c.clocks) {
		if c.isDefaultPeriodOfLaterStage(clock) && c.restoreDays(clock, calendar.Workday, since, cause) {
			restored = append(restored, clock)
		}
	}

	return restored
}

// restoreHeldHearings gives the rounds that end by themselves the days that they had left when the correction p began
// to hold them. It leaves out the proposer's own clocks, and returns the clocks whose alarms need no postponement.
func (c Case) restoreHeldHearings(p *pendingCorrection, own []*Clock) []*Clock {
	rounds := c.findRounds(func(r *Round) bool {
		return r.endsByItself() && r.stage.Name != procedure.ConfirmationStage && !slices.Contains(own, r.clock)
	})
	if len(rounds) == 0 || !c.UsesNewPath(gate.HoldKeepsDays.At(p.Seq)) {
		return nil
	}

	cause := redating{reason: "更正", by: procedure.SystemEngine, ground: procedure.GroundHold}
	return c.restoreRounds(rounds, *p.heldSince, cause)
}

// findRounds returns the open rounds that match, one for each running clock. It leaves out stages without reminders,
// whose deadline only ends an offer to act.
func (c Case) findRounds(matches func(*Round) bool) (rounds []*Round) {
	for _, t := range c.liveTasks() {
		r := t.round
		isListed := slices.ContainsFunc(rounds, func(o *Round) bool { return o.clock == r.clock })
		if r.hasRunningDeadline() && !isListed && matches(r) {
			rounds = append(rounds, r)
		}
	}
	return rounds
}

func (r *Round) hasRunningDeadline() bool {
	return r.stage.HasReminders() && r.clock != nil && !r.clock.IsPaused() && !r.clock.deadline.Open
}

// isDefaultPeriodOfLaterStage reports whether clock runs for a stage that is not open yet, and no law sets its period.
// The period of a decision, for example, runs during the hearings.
func (c Case) isDefaultPeriodOfLaterStage(clock *Clock) bool {
	isOfStage := slices.ContainsFunc(c.def.Stages, func(s procedure.Stage) bool { return s.Clock == clock.name })
	isInUse := slices.ContainsFunc(c.liveTasks(), func(t *task) bool { return t.round.clock == clock })
	hasPeriod := clock.deadline.Rule.Period.N > 0
	isDefault := clock.ownBasis().IsDefault() && clock.name != c.keptClock
	return isOfStage && !isInUse && hasPeriod && clock.IsPausable() && isDefault
}

// restoreDays moves the deadline of clock so that it has as much time left as at the moment since. unit is the one in
// which a named day is moved. It reports whether the deadline is now ahead.
func (c Case) restoreDays(clock *Clock, unit calendar.Unit, since time.Time, cause redating) bool {
	own := clock.ownDeadline()
	if own == nil || !clock.deadline.Due.After(since) {
		return false
	}

	now := c.now(c.ctx)
	pause := calendar.Pause{From: laterOf(since, clock.started), To: &now, Ground: procedure.ActSuspend.Title()}
	if cause.ground == procedure.GroundHold {
		pause.Ground = "等待确认更正"
	}
	firstDay, today := calendar.DateOf(pause.From), calendar.DateOf(now)
	countsHours := own.Rule.Period.Unit == calendar.Hour
	if firstDay == today && !countsHours {
		return true
	}
	if firstDay == own.Day && !countsHours { // the day on which a pause begins counts, which would leave no day
		pause.From = firstDay.Start().Add(-time.Second)
	}

	input := clock.recounted(*own)
	switch {
	case input.On.IsZero():
		input.Pauses = append(input.Pauses, pause)
	case unit == calendar.Workday:
		input.Skipping = &pause
	default:
		input.On = input.On.AddDays(calendar.DateOf(pause.From).DaysUntil(today))
		input.OnWorkday = true
	}

	delay := clock.alarmDelay()
	if c.moveLater(clock, &input, cause) {
		clock.postponeAlarms(delay)
	}
	return clock.deadline.Due.After(now)
}

// alarmDelay returns by how much the clock's alarms have been postponed, as they are while a correction holds the case.
func (clock *Clock) alarmDelay() time.Duration {
	i := slices.IndexFunc(clock.alarms, func(a procedure.Alarm) bool { return a.Rung == procedure.RungRed })
	if i < 0 {
		return 0
	}
	return clock.alarms[i].At.Sub(clock.deadline.Due)
}

// postponeAlarmsSince postpones the alarms of all clocks by the time in which they have run, since a moment, while
// nobody could act.
func (c Case) postponeAlarmsSince(since time.Time, except ...*Clock) {
	for _, clock := range c.clocks {
		if !slices.Contains(except, clock) {
			clock.postponeAlarms(c.now(c.ctx).Sub(laterOf(since, clock.deadline.Anchor)))
		}
	}
}

func laterOf(a, b time.Time) time.Time {
	if a.After(b) {
		return a
	}
	return b
}
