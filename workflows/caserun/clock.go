package caserun

import (
	"slices"
	"time"

	"go.temporal.io/sdk/workflow"

	"gongzhi/activities"
	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// This file keeps the deadlines of a case. A Clock is one running deadline with its reminders (alarms), and can be
// paused, extended or stopped. Its dates depend on the working-day calendar, so an activity computes them.

// Clock is a running deadline, either for one entry into a stage (a Round) or for the case as a whole (审批时限).
type Clock struct {
	name      string
	title     string
	basis     procedure.Basis
	deadline  calendar.Deadline
	started   time.Time // when it began; an extension may move deadline.Anchor
	alarms    []procedure.Alarm
	pauses    []calendar.Pause
	held      bool // paused by the procedure, as while an applicant supplies missing papers
	ordered   bool // paused by an official
	deferred  bool // that official has recorded a deferral: see deferral.go
	stopped   bool
	watched   bool                           // Watch runs a function when it expires
	expired   bool                           // it was watched and has run out
	extended  bool                           // an operator has lengthened it
	announced bool                           // it is the limit, and a lane warns of its end
	fixed     bool                           // its due day is fixed, and no pause moves it
	reminds   activities.PlanRequest         // the request with which its alarms are recomputed
	missedBy  *procedure.Holder              // who had the task when the clock expired
	missed    map[procedure.Holder]time.Time // the deadline that each holder of a task has missed
	missedIn  map[string]procedure.Holder    // by user: the holder in whose name the user passed on a late task
	limited   *limitation                    // set if the case's overall limit applies to it: see limit.go
	partOf    *Clock                         // see Sharing
	leaves    int                            // the working days of partOf that are kept for later stages
	version   int                            // grows whenever the dates change
}

// Deadline returns the end of the clock's period.
func (clock *Clock) Deadline() calendar.Deadline { return clock.deadline }

// Fix keeps every pause from moving the deadline, because it has been announced.
func (clock *Clock) Fix() { clock.fixed = true }

// IsPaused reports whether the procedure or an official has paused the clock.
func (clock *Clock) IsPaused() bool { return clock.held || clock.ordered }

// IsPausable reports whether the clock runs, and a pause would move its deadline.
func (clock *Clock) IsPausable() bool { return !clock.IsPaused() && !clock.stopped && !clock.fixed }

func (clock *Clock) nextAlarm() *procedure.Alarm {
	if clock.IsPaused() || len(clock.alarms) == 0 || clock.limited.precedes(clock.alarms[0]) {
		return nil
	}
	return &clock.alarms[0]
}

func (clock *Clock) removeAlarm(a *procedure.Alarm) {
	clock.alarms = slices.DeleteFunc(slices.Clone(clock.alarms), func(o procedure.Alarm) bool { return o == *a })
}

func (clock *Clock) postponeAlarms(d time.Duration) {
	clock.alarms = slices.Clone(clock.alarms)
	for i := range clock.alarms {
		clock.alarms[i].At = clock.alarms[i].At.Add(d)
	}
}

// due returns the deadline's moment, its day and whether it is provisional; zero values while the clock is paused.
func (clock *Clock) due() (*time.Time, string, bool) {
	if clock.IsPaused() || clock.deadline.Open {
		return nil, "", false
	}
	return new(clock.deadline.Due), clock.deadline.Day.String(), clock.deadline.Provisional
}

// RunningClock returns the clock with this name that has not been stopped, or nil. It may be paused.
func (state *caseState) RunningClock(name string) *Clock {
	if name == "" {
		return nil
	}
	i := slices.IndexFunc(state.clocks, func(clock *Clock) bool { return clock.name == name && !clock.stopped })
	if i < 0 {
		return nil
	}
	return state.clocks[i]
}

// AddClock starts a clock with a deadline that is already computed.
func (c Deadlines) AddClock(
	name, title string, basis procedure.Basis, d calendar.Deadline, alarms []procedure.Alarm,
) *Clock {
	clock := &Clock{name: name, title: title, basis: basis, deadline: d, started: d.Anchor, alarms: alarms}
	c.clocks = append(c.clocks, clock)
	c.emit(c.ctx, procedure.ClockStarted, procedure.SystemEngine, "", procedure.Clocked{
		Clock:    name,
		Title:    title,
		Basis:    basis,
		Deadline: d,
	})
	return clock
}

// StartClock starts a named clock of the case (审批时限) that runs for span from now. It returns nil if
// the case is over.
func (c Case) StartClock(name, title string, span procedure.Span, basis procedure.Basis) *Clock {
	return c.Deadlines().StartClockFrom(c.now(c.ctx), name, title, span, basis, false)
}

// StartClockFrom is StartClock for a clock that counts from anchor. If longest is set, span is a legal maximum, so an
// end on a day off does not move to the next working day.
func (c Deadlines) StartClockFrom(
	anchor time.Time, name, title string, span procedure.Span, basis procedure.Basis, longest bool,
) *Clock {
	if c.IsOver() {
		return nil
	}

	key := "clock " + name
	if earlier, found := c.takeOver(key); found {
		return earlier.clock
	}
	if outdated, found := c.lane.section.takeEarlier(key); found {
		c.StopClock(outdated.clock)
	}

	period, err := span.Period(c.filing.Figures)
	if err != nil {
		c.Fail(err)
		return nil
	}

	rule := calendar.Within(period)
	if longest {
		rule.Roll = calendar.None
	}
	p, ok := c.resolvePlan(activities.PlanRequest{Reckon: &activities.DeadlineInput{Anchor: anchor, Rule: rule}}, title)
	if !ok {
		return nil
	}

	clock := c.AddClock(name, title, basis.Under(c.filing.Sources, &span), *p.Deadline, p.Alarms)
	c.noteEntry(pathEntry{key: key, clock: clock})
	return clock
}

// DeadlineFrom computes the end of a period that begins at anchor, by the current working calendar. title labels the
// activity. An error fails the case, and the result is then zero.
func (c Case) DeadlineFrom(anchor time.Time, title string, period calendar.Period) calendar.Deadline {
	p, ok := c.resolvePlan(activities.PlanRequest{
		Reckon: &activities.DeadlineInput{Anchor: anchor, Rule: calendar.Within(period)},
	}, title)
	if !ok {
		return calendar.Deadline{}
	}
	return *p.Deadline
}

// Pause pauses the named clock, if it is running. ground is the code of the reason, and wait says on
// whom the case waits.
func (c Deadlines) Pause(name, ground, wait string) {
	if clock := c.RunningClock(name); clock != nil && !c.IsOver() {
		c.pauseClock(c.ctx, clock, ground, wait, procedure.SystemEngine, "")
		clock.held = true
	}
}

// Resume ends the pause that Pause began; the clock keeps its remaining days. It stays paused if an official
// has paused it too.
func (c Deadlines) Resume(name string) {
	clock := c.RunningClock(name)
	if clock == nil || !clock.held || c.IsOver() {
		return
	}
	if clock.ordered {
		clock.held = false
		return
	}
	_, err := c.resumeClock(c.ctx, clock, procedure.SystemEngine, "")
	c.Fail(err)
}

// Extend lengthens the named clock (延期) by the period `by`. If its unit is not the clock's, it counts from the
// current deadline.
func (c Deadlines) Extend(name string, by calendar.Period) {
	clock := c.RunningClock(name)
	if clock == nil || c.IsOver() {
		return
	}
	in := clock.countedFrom(clock.deadline.Anchor, clock.deadline.Rule)
	in.Rule.Period.N += by.N
	if by.Unit != clock.deadline.Rule.Period.Unit {
		in.Anchor, in.Rule = clock.deadline.Due.Add(-time.Second), calendar.Within(by)
	}
	c.once("extension "+name, func() { c.redateClock(clock, "延期", in) })
}

// applyDeadline gives a clock and its tasks the recomputed dates of p, and records the change.
func (c Case) applyDeadline(clock *Clock, p activities.Plan, by procedure.Actor, command string) {
	c.recordDeadline(clock, p, redating{by: by, command: command})
}

// recordDeadline is applyDeadline for a cause that may have a ground.
func (c Case) recordDeadline(clock *Clock, p activities.Plan, cause redating) {
	was := clock.deadline.Day.String()
	clock.deadline, clock.alarms = *p.Deadline, p.Alarms
	clock.version++
	c.emit(c.ctx, procedure.ClockRedated, cause.by, cause.command, procedure.Clocked{
		Clock:    clock.name,
		Title:    clock.title,
		Basis:    clock.basis,
		Deadline: clock.deadline,
		Ground:   cause.ground,
		Was:      was,
	})
	c.redateTasks(c.ctx, clock, clock.IsPaused())
}

// StopClock stops a clock because its duty is fulfilled. It does nothing if clock is nil or already stopped, or while
// the case goes back.
func (c Case) StopClock(clock *Clock) {
	if !c.Corrections().IsGoingBack() {
		c.stopClock(c.ctx, clock)
	}
}

func (state *caseState) stopClock(ctx workflow.Context, clock *Clock) {
	if clock == nil || clock.stopped {
		return
	}
	clock.stopped = true
	clock.version++
	state.emit(ctx, procedure.ClockStopped, procedure.SystemEngine, "", procedure.Clocked{
		Clock:    clock.name,
		Title:    clock.title,
		Basis:    clock.basis,
		Deadline: clock.deadline,
	})
}

// pauseClock records clock's pause and clears its tasks' deadlines, unless clock is paused already. The caller then
// sets clock.held or clock.ordered.
func (state *caseState) pauseClock(
	ctx workflow.Context, clock *Clock, ground, wait string, by procedure.Actor, command string,
) {
	if clock.IsPaused() {
		return
	}
	state.emit(ctx, procedure.ClockPaused, by, command, procedure.Clocked{
		Clock:    clock.name,
		Title:    clock.title,
		Basis:    clock.basis,
		Deadline: clock.deadline,
		Ground:   ground,
		Wait:     wait,
	})
	state.beginPause(ctx, clock, ground, state.now(ctx))
}

// beginPause adds an open pause to a running clock, and clears its tasks' deadlines.
func (state *caseState) beginPause(ctx workflow.Context, clock *Clock, ground string, from time.Time) {
	clock.version++
	clock.pauses = append(clock.pauses, calendar.Pause{From: from, Ground: procedure.GroundTitle(ground)})
	state.redateTasks(ctx, clock, true)
}

// resumeClock ends a clock's pause, and recomputes and records its deadline, alarms and task dates. It reports whether
// this call resumed the clock: during the computation another command may have resumed it, or the case may have ended.
func (c Case) resumeClock(ctx workflow.Context, clock *Clock, by procedure.Actor, command string) (bool, error) {
	now := c.now(ctx)
	pauses := slices.Clone(clock.pauses)
	pauses[len(pauses)-1].To = &now
	r := clock.reminds
	r.Reckon = &activities.DeadlineInput{Anchor: clock.deadline.Anchor, Rule: clock.deadline.Rule, Pauses: pauses}
	p, err := c.runPlanActivity(ctx, r, clock.title+"：恢复计时")
	if err != nil || !clock.IsPaused() || clock.stopped || c.IsOver() {
		return false, err
	}

	clock.held, clock.ordered = false, false
	clock.deferred = false
	clock.pauses = pauses
	clock.deadline = *p.Deadline
	clock.alarms = p.Alarms
	clock.version++

	c.emit(ctx, procedure.ClockResumed, by, command, procedure.Clocked{
		Clock:    clock.name,
		Title:    clock.title,
		Basis:    clock.basis,
		Deadline: clock.deadline,
	})

	c.redateTasks(ctx, clock, false)
	return true, nil
}

// redateTasks records a new deadline for each open task on clock. If paused is set, it records that the tasks
// have no deadline.
func (state *caseState) redateTasks(ctx workflow.Context, clock *Clock, paused bool) {
	for _, t := range state.liveTasks() {
		if t.round.clock == clock {
			p := procedure.Redated{Task: t.id}
			if !paused {
				p = state.refreshTaskDeadline(ctx, t)
			}
			state.emit(ctx, procedure.TaskRedated, procedure.SystemEngine, "", p)
		}
	}
}
