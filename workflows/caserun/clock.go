package caserun

import (
	"slices"
	"time"

	"go.temporal.io/sdk/workflow"

	"gongzhi/activities"
	"gongzhi/calendar"
	"gongzhi/procedure"
)

// Clock is a running period of the case: of one round, or of the case as a whole (审批时限).
type Clock struct {
	name     string
	title    string
	basis    procedure.Basis
	deadline calendar.Deadline
	started  time.Time // an extension may move the anchor of the deadline
	alarms   []procedure.Alarm
	pauses   []calendar.Pause
	held     bool // paused by the procedure (补正)
	ordered  bool // paused by an official
	stopped  bool
	watched  bool                           // Watch runs a function when it expires
	expired  bool                           // it was watched and has run out
	extended bool                           // an operator has lengthened it
	fixed    bool                           // its due day is fixed, and no pause moves it
	reminds  activities.PlanRequest         // the request with which its alarms are recomputed
	missedBy *procedure.Holder              // the holder when it expired
	missed   map[procedure.Holder]time.Time // the deadline that each holder of a task has missed
	missedIn map[string]procedure.Holder    // by user: the holder in whose name the user passed on a late task
	limited  *limitation                    // nil: it ends before the limit, or the case has none
	partOf   *Clock                         // see Sharing
	version  int                            // grows whenever the dates change
}

// Deadline returns the end of the clock's period.
func (k *Clock) Deadline() calendar.Deadline { return k.deadline }

// Fix keeps every pause from moving the deadline, because it has been announced.
func (k *Clock) Fix() { k.fixed = true }

// IsPaused reports whether the procedure or an official has paused the clock.
func (k *Clock) IsPaused() bool { return k.held || k.ordered }

// IsPausable reports whether the clock runs, and a pause would move its deadline.
func (k *Clock) IsPausable() bool { return !k.IsPaused() && !k.stopped && !k.fixed }

func (k *Clock) nextAlarm() *procedure.Alarm {
	if k.IsPaused() || len(k.alarms) == 0 || k.limited.precedes(k.alarms[0]) {
		return nil
	}
	return &k.alarms[0]
}

func (k *Clock) removeAlarm(a *procedure.Alarm) {
	k.alarms = slices.DeleteFunc(slices.Clone(k.alarms), func(o procedure.Alarm) bool { return o == *a })
}

func (k *Clock) postponeAlarms(d time.Duration) {
	k.alarms = slices.Clone(k.alarms)
	for i := range k.alarms {
		k.alarms[i].At = k.alarms[i].At.Add(d)
	}
}

// due returns the deadline's moment, its day and whether it is provisional; zero values while the clock is paused.
func (k *Clock) due() (*time.Time, string, bool) {
	if k.IsPaused() || k.deadline.Open {
		return nil, "", false
	}
	return new(k.deadline.Due), k.deadline.Day.String(), k.deadline.Provisional
}

// RunningClock returns the clock with this name that has not been stopped, or nil. It may be paused.
func (f *caseState) RunningClock(name string) *Clock {
	if name == "" {
		return nil
	}
	i := slices.IndexFunc(f.clocks, func(k *Clock) bool { return k.name == name && !k.stopped })
	if i < 0 {
		return nil
	}
	return f.clocks[i]
}

// AddClock starts a clock with a deadline that is already computed.
func (c Deadlines) AddClock(name, title string, basis procedure.Basis, d calendar.Deadline, alarms []procedure.Alarm) *Clock {
	k := &Clock{name: name, title: title, basis: basis, deadline: d, started: d.Anchor, alarms: alarms}
	c.clocks = append(c.clocks, k)
	c.emit(c.ctx, procedure.ClockStarted, procedure.SystemEngine, "", procedure.Clocked{Clock: name, Title: title, Basis: basis, Deadline: d})
	return k
}

// StartClock starts a named clock of the case (审批时限) that runs for span from now. It returns nil if the case is over.
func (c Case) StartClock(name, title string, span procedure.Span, basis procedure.Basis) *Clock {
	return c.Deadlines().StartClockFrom(c.now(c.ctx), name, title, span, basis, false)
}

// StartClockFrom is StartClock for a clock that counts from anchor. If longest is set, span is a legal maximum, so an end on a day off
// does not move to the next working day.
func (c Deadlines) StartClockFrom(anchor time.Time, name, title string, span procedure.Span, basis procedure.Basis, longest bool) *Clock {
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
	k := c.AddClock(name, title, basis.Under(c.filing.Sources, &span), *p.Deadline, p.Alarms)
	c.noteEntry(pathEntry{key: key, clock: k})
	return k
}

// DeadlineFrom computes the end of a period that begins at anchor, by the current working calendar. title labels the activity. An
// error fails the case, and the result is then zero.
func (c Case) DeadlineFrom(anchor time.Time, title string, period calendar.Period) calendar.Deadline {
	p, ok := c.resolvePlan(activities.PlanRequest{Reckon: &activities.DeadlineInput{Anchor: anchor, Rule: calendar.Within(period)}}, title)
	if !ok {
		return calendar.Deadline{}
	}
	return *p.Deadline
}

// Pause pauses the named clock, if it is running. ground is the code of the reason, and wait says on whom the case waits.
func (c Deadlines) Pause(name, ground, wait string) {
	if k := c.RunningClock(name); k != nil && !c.IsOver() {
		c.pauseClock(c.ctx, k, ground, wait, procedure.SystemEngine, "")
		k.held = true
	}
}

// Resume ends the pause that Pause began; the clock keeps its remaining days. It stays paused if an official has paused it too.
func (c Deadlines) Resume(name string) {
	k := c.RunningClock(name)
	if k == nil || !k.held || c.IsOver() {
		return
	}
	if k.ordered {
		k.held = false
		return
	}
	_, err := c.resumeClock(c.ctx, k, procedure.SystemEngine, "")
	c.Fail(err)
}

// Extend lengthens the named clock (延期) by the period `by`. If its unit is not the clock's, it counts from the current deadline.
func (c Deadlines) Extend(name string, by calendar.Period) {
	k := c.RunningClock(name)
	if k == nil || c.IsOver() {
		return
	}
	in := k.countedFrom(k.deadline.Anchor, k.deadline.Rule)
	in.Rule.Period.N += by.N
	if by.Unit != k.deadline.Rule.Period.Unit {
		in.Anchor, in.Rule = k.deadline.Due.Add(-time.Second), calendar.Within(by)
	}
	c.once("extension "+name, func() { c.redateClock(k, "延期", in) })
}

// applyDeadline gives a clock and its tasks the recomputed dates of p, and records the change.
func (c Case) applyDeadline(k *Clock, p activities.Plan, by procedure.Actor, command string) {
	was := k.deadline.Day.String()
	k.deadline, k.alarms = *p.Deadline, p.Alarms
	k.version++
	c.emit(c.ctx, procedure.ClockRedated, by, command, procedure.Clocked{Clock: k.name, Title: k.title, Basis: k.basis, Deadline: k.deadline, Was: was})
	c.redateTasks(c.ctx, k, k.IsPaused())
}

// StopClock stops a clock because its duty is fulfilled. It does nothing if k is nil or already stopped, or while the case goes back.
func (c Case) StopClock(k *Clock) {
	if !c.Corrections().IsGoingBack() {
		c.stopClock(c.ctx, k)
	}
}

func (f *caseState) stopClock(ctx workflow.Context, k *Clock) {
	if k == nil || k.stopped {
		return
	}
	k.stopped = true
	k.version++
	f.emit(ctx, procedure.ClockStopped, procedure.SystemEngine, "", procedure.Clocked{Clock: k.name, Title: k.title, Basis: k.basis, Deadline: k.deadline})
}

// pauseClock records k's pause and clears its tasks' deadlines, unless k is paused already. The caller then sets k.held or k.ordered.
func (f *caseState) pauseClock(ctx workflow.Context, k *Clock, ground, wait string, by procedure.Actor, command string) {
	if k.IsPaused() {
		return
	}
	k.version++
	k.pauses = append(k.pauses, calendar.Pause{From: f.now(ctx), Ground: procedure.GroundTitle(ground)})
	f.emit(ctx, procedure.ClockPaused, by, command, procedure.Clocked{Clock: k.name, Title: k.title, Basis: k.basis, Deadline: k.deadline, Ground: ground, Wait: wait})
	f.redateTasks(ctx, k, true)
}

// resumeClock ends a clock's pause, and recomputes and records its deadline, alarms and task dates. It reports whether this call
// resumed the clock: during the computation another command may have resumed it, or the case may have ended.
func (c Case) resumeClock(ctx workflow.Context, k *Clock, by procedure.Actor, command string) (bool, error) {
	now := c.now(ctx)
	pauses := slices.Clone(k.pauses)
	pauses[len(pauses)-1].To = &now
	r := k.reminds
	r.Reckon = &activities.DeadlineInput{Anchor: k.deadline.Anchor, Rule: k.deadline.Rule, Pauses: pauses}
	p, err := c.runPlanActivity(ctx, r, k.title+"：恢复计时")
	if err != nil || !k.IsPaused() || k.stopped || c.IsOver() {
		return false, err
	}
	k.held, k.ordered = false, false
	k.pauses, k.deadline, k.alarms = pauses, *p.Deadline, p.Alarms
	k.version++
	c.emit(ctx, procedure.ClockResumed, by, command, procedure.Clocked{Clock: k.name, Title: k.title, Basis: k.basis, Deadline: k.deadline})
	c.redateTasks(ctx, k, false)
	return true, nil
}

// redateTasks records a new deadline for each open task on clock k. If paused is set, it records that the tasks have no deadline.
func (f *caseState) redateTasks(ctx workflow.Context, k *Clock, paused bool) {
	for _, t := range f.liveTasks() {
		if t.round.clock == k {
			p := procedure.Redated{Task: t.id}
			if !paused {
				p = f.refreshTaskDeadline(ctx, t)
			}
			f.emit(ctx, procedure.TaskRedated, procedure.SystemEngine, "", p)
		}
	}
}
