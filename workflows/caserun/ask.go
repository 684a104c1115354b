package caserun

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"go.temporal.io/sdk/workflow"

	"gongzhi/activities"
	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/workflows/gate"
)

// Round is one entry of a case into a stage, with its own tasks and deadline.
type Round struct {
	stage        procedure.Stage
	n            int
	label        string // «形式审查#2»: labels the round's activities and timers in the history
	tasks        []*task
	waiting      []assignment // 依次: the holders whose turn has not come
	clock        *Clock
	superior     *procedure.Holder
	superiors    map[string]procedure.Holder // by unit, if the communities are in several streets
	lane         *Lane
	subject      string
	ordinal      int
	failed       string // why the previous count failed: see WithFailedCount
	set          procedure.Set
	facts        json.RawMessage // the facts of the form that came with its answer; nil: no form came
	opened       int64           // the event that opened it: rounds are ordered by it
	ended        time.Time       // zero while it is open
	moot         func() bool     // reports that the round is no longer needed: see Until
	precondition precondition

	answer procedure.Answer
	text   string
	back   *task // the task whose answer returned the case (退回)
	undone *task // the earlier answer that was taken back (撤回), which ends this round
	off    bool  // an operator has returned a parallel round, which ends this one

	replaced  bool   // a migration has changed its stage, which is asked again
	overtaken string // the reason for closing its tasks when moot ends it; empty: the default
}

// runRound opens a stage's tasks, waits for the answers while reminders fire, closes the stage and returns the round. It returns nil
// if the case is over, or if the community has been merged (ForCommunity).
func (c Case) runRound(stage procedure.Stage, opts ...Option) *Round {
	if c.IsOver() {
		return nil
	}
	var a askOptions
	for _, o := range opts {
		o(&a)
	}
	stage = c.declaredStage(stage, a)
	stage.Seat = c.def.SeatOf(stage, c.filing.Initiator.Role)
	if stage.ForRequester && stage.Seat.Role == procedure.Member { // unrelated posts of the unit share this role
		stage.Seat.User = c.filing.Initiator.User
	}
	if c.entrusted != nil && a.person == nil {
		a.person = c.entrusted(stage)
	}
	if stage.Fallback != "" {
		stage.Seat = c.chooseSeat(stage)
	}
	if standing := c.takeOverRound(stage, &a); standing != nil {
		standing.report(a)
		return standing
	}
	if c.Corrections().IsCatchingUp() && !a.dueDay.IsZero() && !(a.owed && c.UsesNewPath(gate.PaymentIsLateAtOnce)) { // the day was computed in the past
		c.Corrections().StopCatchingUp()
		a.dueDay = c.LaterOfTodayAnd(a.dueDay)
	}
	c.Corrections().StopCatchingUp()
	key := stage.Name + *cmp.Or(a.series, &a.target)
	c.rounds[key]++
	r := &Round{stage: stage, n: c.rounds[key], lane: c.lane, subject: a.subject, ordinal: a.ordinal, failed: a.failedCount, set: a.set, moot: a.moot, precondition: a.precondition}
	r.overtaken = a.mootWhy
	r.label = fmt.Sprintf("%s#%d", stage.Title, r.n)
	c.markStep(fmt.Sprintf("%s#%d", key, r.n))
	if !c.openRound(r, a) {
		return nil
	}
	c.noteEntry(pathEntry{key: roundKey(stage, a), round: r})
	if a.round != nil {
		*a.round = r
	}
	return c.finishRound(r, a)
}

// taskText returns the instruction on h's task: Stage.Does with the reason for a failed previous count, if any. In a stage that an
// external system answers, a human holder is told to follow up on that system's answer instead.
func (r *Round) taskText(h procedure.Holder) string {
	if r.stage.System != "" && h.Role != procedure.Service {
		return "跟进「" + r.stage.System + "」的答复，对方不答复的代为登记"
	}
	if r.failed == "" {
		return r.stage.Does
	}
	return r.stage.Does + "（上次" + r.failed + "）"
}

// declaredStage returns the stage that a round asks: the one of the same name in the case's version of the procedure,
// with the round's edits. The interpreter of a definition builds the stage of each round itself.
func (c Case) declaredStage(stage procedure.Stage, a askOptions) procedure.Stage {
	if declared, found := c.def.Stage(stage.Name); found && c.interpreter == nil {
		stage = declared
	}
	for _, edit := range a.edits {
		stage.Options = slices.Clone(stage.Options)
		stage = edit(stage)
	}
	return stage
}

// finishRound waits for the answers of an open round, closes its remaining tasks and its clock, and records that the stage was
// left. It returns r with its answer set, or nil when the case is over.
func (c Case) finishRound(r *Round, a askOptions) *Round {
	stage := r.stage
	for !r.isSettled() && !c.IsOver() && !r.isCancelled() {
		c.awaitRoundChange(r)
	}
	if c.IsOver() {
		return nil
	}
	if !r.replaced {
		r.conclude()
		c.applyOperatorReturn(r)
	}
	r.ended = c.now(c.ctx)
	r.report(a)
	left := procedure.Left{Stage: stage.Name, Title: stage.Title, Round: r.n, Answer: r.answer, Text: r.text, Happened: r.happened()}
	c.lane.reached = calendar.Date{}
	if left.Happened != nil {
		c.lane.reached = left.Happened.Day
	}
	if stage.Sign.IsCosigned() && !r.isSettled() && r.answer != procedure.NoAnswer && c.UsesNewPath(gate.CosigningCutShort) {
		left.Answer, left.Text = procedure.NoAnswer, "会签没有完成，不形成结论（已有的答复："+r.text+"）"
	}
	for _, t := range r.tasks {
		if t.isLive() {
			cause, why := r.dropReason()
			c.dropTask(c.ctx, t, cause, why)
		}
	}
	if r.clock != nil && stage.Clock == "" {
		c.StopClock(r.clock)
	}
	c.emit(c.ctx, procedure.StageLeft, procedure.SystemEngine, "", left)
	return r
}

// report stores what a asks to know of the round's answer.
func (r *Round) report(a askOptions) {
	if a.answerer != nil {
		*a.answerer = r.decider()
	}
	if a.hasForm != nil {
		*a.hasForm = r.facts != nil
	}
}

// applyOperatorReturn makes Return r's answer if an operator gave it on an added signer's task (前加签), which r.conclude ignores.
func (c Case) applyOperatorReturn(r *Round) {
	i := slices.IndexFunc(r.tasks, func(t *task) bool { return t.state == taskDone && t.answer == procedure.Return })
	if i >= 0 && r.answer != procedure.Return && c.UsesNewPath(gate.SentBackFromAdviser) {
		r.answer = procedure.Return
		r.back = r.tasks[i]
		r.text = procedure.Option{Answer: procedure.Return}.Word()
	}
}

// markStep records a step's name in the workflow history, and panics if a replay finds another name. Activities and timers look
// alike in every step, so reordered steps would otherwise silently get each other's plans and answers.
func (c Case) markStep(step string) {
	if c.player.isReplaying() {
		return
	}
	var recorded string
	err := workflow.SideEffect(c.ctx, func(workflow.Context) any { return step }).Get(&recorded)
	c.Fail(err)
	if err == nil && recorded != step {
		panic(fmt.Sprintf("the history goes on with %s, the code with %s", recorded, step))
	}
}

// openRound resolves r's holders and deadline, enters the stage and opens the tasks. It returns false where runRound returns nil.
func (c Case) openRound(r *Round, a askOptions) bool {
	req := activities.PlanRequest{Seat: r.stage.Seat, Target: a.target, Person: a.person, Chosen: a.people, EscalateTo: r.stage.EscalateTo, RemindDays: r.stage.RemindDays, People: true}
	reminds := req
	req.Stage, req.Round, req.OfEach, req.System = r.stage.Name, r.n, a.ofEach, r.stage.System
	req.Beside = a.beside
	req.Opening = &activities.Opening{Kind: c.filing.Kind, Version: c.filing.Version, Filer: c.filing.Initiator, Excludes: r.stage.Excludes, Sign: r.stage.Sign,
		Judges: c.excludesApplicant(r.stage), OtherLeader: r.stage.OtherLeader}
	shared := c.planShare(&a)
	running := c.RunningClock(r.stage.Clock)
	c.Deadlines().KeepWithinLimit(running)
	switch {
	case running != nil:
		req.Running = &running.deadline
	case a.dueWith != nil:
		req.Running = a.dueWith
	case !a.dueDay.IsZero():
		req.Reckon = &activities.DeadlineInput{Anchor: c.now(c.ctx), On: a.dueDay, OnWorkday: a.onWorkday}
	case r.stage.Within != nil:
		period, err := r.stage.Within.Period(c.filing.Figures)
		if err != nil {
			c.Fail(err)
			return false
		}
		req.Reckon = &activities.DeadlineInput{Anchor: c.periodStart(r.stage), Rule: calendar.Within(period)}
	}
	p, ok := c.resolvePlan(req, r.label+"：开启")
	var limited *limitation
	if running == nil {
		limited = c.limitPlan(r, reminds, &p)
	}
	if !ok || c.IsOver() || p.Merged {
		return false
	}
	if a.beside != "" && len(p.Holders) > 1 {
		r.stage.Sign = procedure.Any
	}
	r.opened = c.emit(c.ctx, procedure.StageEntered, procedure.SystemEngine, a.command, procedure.Entered{
		Stage: r.stage.Name, Title: r.stage.Title, Segment: r.stage.Segment, Round: r.n, Why: r.failed})
	r.superior, r.superiors = p.Superior, p.Superiors
	switch {
	case running != nil:
		r.clock = running
		running.alarms, running.reminds = p.Alarms, reminds
	case p.Deadline != nil:
		name := r.stage.Clock
		if name == "" {
			name = fmt.Sprintf("%s#%d%s", r.stage.Name, r.n, a.target)
			if a.series != nil && c.RunningClock(name) != nil && c.UsesNewPath(gate.ClockOfSeries) { // one post is asked about each of several units
				name += "/" + *a.series
			}
		}
		r.clock = c.Deadlines().AddClock(name, r.stage.Title, r.stage.Under(c.filing.Sources).Basis, *p.Deadline, p.Alarms)
		r.clock.reminds, r.clock.fixed, r.clock.missed = reminds, !a.dueDay.IsZero(), a.missed
		r.clock.limited, r.clock.partOf = limited, shared
		if limited != nil || shared != nil { // it counts from the start of that other clock
			r.clock.pauses = slices.Clone(p.Deadline.Pauses)
			r.clock.fixed = r.clock.fixed && limited == nil
		}
	}
	if a.owed && r.isOverdue(c.now(c.ctx)) && c.UsesNewPath(gate.PaymentIsLateAtOnce) {
		r.clock.missed = map[procedure.Holder]time.Time{}
		for _, s := range assignmentsOf(p) {
			r.clock.missed[s.Holder] = r.clock.deadline.Due
		}
	}
	c.openTasks(r, p, a)
	return true
}

// awaitRoundChange opens or unblocks the tasks whose turn has come, and then waits for an answer, an alarm or a clock change. If an
// alarm comes first, it records the reminder.
func (c Case) awaitRoundChange(r *Round) {
	if len(r.waiting) > 0 && !slices.ContainsFunc(r.tasks, (*task).isLive) {
		c.openSeatTask(r, r.waiting[0], "")
		r.waiting = r.waiting[1:]
	}
	for _, t := range r.tasks { // an extra signer before or after has answered, or has been removed
		if t.state == taskBlocked && !t.mustWait(r) {
			t.state = taskOpen
			c.emit(c.ctx, procedure.TaskUnblocked, procedure.SystemEngine, "", procedure.Tasked{Task: t.id})
			if !t.unmanned {
				c.resumeTask(t)
			}
		}
	}
	c.limitRound(r)
	var until *time.Time
	var alarm *procedure.Alarm
	version := 0
	still := c.frozenSince(r)
	if r.clock != nil {
		version = r.clock.version
		if alarm = r.clock.nextAlarm(); alarm != nil && still == nil {
			until = &alarm.At
		}
	}
	own := r.taskWithNextOwnAlarm()
	var due *ownDeadline
	if own != nil {
		due = own.own
	}
	ownFirst := own != nil && still == nil && (until == nil || due.alarm.At.Before(*until))
	if ownFirst {
		until = &due.alarm.At
	}
	changed := func() bool {
		clockMoved := r.clock != nil && r.clock.version != version
		ownDeadlineMoved := own != nil && own.own != due
		return c.frozenSince(r) != still || clockMoved || r.taskWithNextOwnAlarm() != own || ownDeadlineMoved
	}
	progress := r.stateFingerprint()
	if c.WaitUntil(until, r.label, func() bool { return r.isSettled() || r.isCancelled() || changed() || r.stateFingerprint() != progress }) || c.IsOver() {
		return
	}
	switch {
	case ownFirst:
		c.fireOwnAlarm(own)
	case alarm != nil:
		r.clock.removeAlarm(alarm)
		c.fireAlarm(r, *alarm)
	}
}

// isCancelled reports whether a take-back, a return in a parallel round, a migration or the condition of Until ends the round.
func (r *Round) isCancelled() bool {
	return r.undone != nil || r.off || r.replaced || r.moot != nil && r.moot()
}

// hasEnded reports whether the round takes no more answers, although its tasks may still be open.
func (r *Round) hasEnded() bool { return r.isSettled() || r.isCancelled() }

// isOverdue reports whether now is past the round's deadline. A paused clock has none.
func (r *Round) isOverdue(now time.Time) bool {
	if r.clock == nil {
		return false
	}
	due, _, _ := r.clock.due()
	return due != nil && !now.Before(*due)
}

// fireAlarm records a reminder for each open task, if the stage HasReminders. A red card also closes the tasks as unanswered and
// drops the holders whose turn has not come. If the stage's Silence is Duty the tasks stay open, and an urgent case escalates at once.
func (c Case) fireAlarm(r *Round, a procedure.Alarm) {
	if !r.stage.HasReminders() && c.UsesNewPath(gate.NoRemindersOfOptionalStage) {
		return
	}
	for _, t := range r.tasks {
		if !t.isLive() {
			continue
		}
		p, concerned := c.reminderFor(t, a.Rung)
		if !concerned {
			continue
		}
		c.emit(c.ctx, procedure.TaskReminded, procedure.SystemClock, "", p)
		if a.Rung == procedure.RungRed && r.stage.Silence == procedure.Duty && c.facts.Urgent {
			c.escalateAtOnce(t)
		}
		if a.Rung == procedure.RungRed && r.stage.Silence != procedure.Duty {
			dropped := t.close(procedure.DropSilent, procedure.WhySilent)
			t.state, t.answer = taskSilent, procedure.Silent
			c.emit(c.ctx, procedure.TaskClosed, procedure.SystemClock, "", dropped)
		}
	}
	if a.Rung == procedure.RungRed && r.stage.Silence != procedure.Duty {
		r.waiting = nil // the step ends: nobody else's turn comes
	}
}
