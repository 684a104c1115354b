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
	"gongzhi/internal/procedure"
	"gongzhi/workflows/gate"
)

// This file runs one stage of a case, such as a review. It gives tasks to the responsible officials (holders), sends
// reminders, and waits for their answers. A stage can be entered several times, and each time is a Round.

// Round is one entry of a case into a stage, with its own tasks and deadline.
type Round struct {
	stage        procedure.Stage
	n            int
	label        string // stage title and round number («形式审查#2»), which label its activities and timers
	tasks        []*task
	waiting      []assignment // if holders are asked in turn (依次), those whose turn has not come
	clock        *Clock
	superior     *procedure.Holder
	superiors    map[string]procedure.Holder // by unit, if the communities are in several streets
	lane         *Lane
	subject      string
	ordinal      int
	failed       string // why the previous count failed: see WithFailedCount
	ownTitle     string // see TitledForSeat
	set          procedure.Set
	earliest     calendar.Date   // see DatedFrom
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

	isOwed    bool   // it opened after a deadline that is owed to somebody outside: see Owed
	replaced  bool   // a migration has changed its stage, which is asked again
	overtaken string // the reason for closing its tasks when moot ends it; empty: the default
}

// runRound opens a stage's tasks, waits for the answers while reminders fire, closes the stage and returns the round.
// It returns nil if the case is over, if its version lacks the stage, or if the community has been merged
// (ForCommunity).
func (c Case) runRound(stage procedure.Stage, opts ...Option) *Round {
	if c.IsOver() || c.lacks(stage) {
		return nil
	}

	var ask askOptions
	for _, option := range opts {
		option(&ask)
	}
	stage = c.declaredStage(stage, ask)
	c.chooseWhomToAsk(&stage, &ask)

	// After a correction the case passes its steps again. A round whose answer is still valid is not asked a second
	// time.
	if standing := c.takeOverRound(stage, &ask); standing != nil {
		standing.report(ask)
		return standing
	}
	c.returnToPresent(&ask)

	r := c.nextRound(stage, ask)
	if !c.openRound(r, ask) {
		return nil
	}
	c.noteEntry(pathEntry{key: roundKey(stage, ask), round: r})
	if ask.round != nil {
		*ask.round = r
	}
	return c.finishRound(r, ask)
}

// lacks reports whether the case's version of the steps lacks a stage: see procedure.Stage.AbsentIn.
func (c Case) lacks(stage procedure.Stage) bool {
	return c.def.Differences.Lacks(c.declaredStage(stage, askOptions{}))
}

// chooseWhomToAsk sets the seat at which this case asks the stage, and the person to whom the stage is entrusted.
func (c Case) chooseWhomToAsk(stage *procedure.Stage, ask *askOptions) {
	stage.Seat = c.def.SeatOf(*stage, c.filing.Initiator.Role)
	if stage.ForRequester && stage.Seat.Role == procedure.Member { // unrelated posts of the unit share this role
		stage.Seat.User = c.filing.Initiator.User
	}
	if c.entrusted != nil && ask.person == nil {
		ask.person = c.entrusted(*stage)
	}
	if stage.Fallback != "" {
		stage.Seat = c.chooseSeat(*stage)
	}
	stage.Seat.OrHead = stage.FallsToHead()
}

// returnToPresent stops the lane from reusing an earlier pass of its section (see IsCatchingUp). A due day that was
// computed during that reuse moves to today if it has passed, unless it ends a period (see DueAfter) or is the day
// of a payment that is owed (see Owed).
func (c Case) returnToPresent(ask *askOptions) {
	isDayFromPast := c.Corrections().IsCatchingUp() && !ask.dueDay.IsZero()
	keepsDay := isDayFromPast && ask.owed && c.UsesNewPath(gate.PaymentIsLateAtOnce)

	c.Corrections().StopCatchingUp() // first, so that today is the present day
	endsPeriod := isDayFromPast && !keepsDay && ask.keepsLast && ask.dueDay == ask.lastDay
	keepsDay = keepsDay || (endsPeriod && c.Deadlines().keepsPassedDay(ask.dueDay))
	if isDayFromPast && !keepsDay {
		ask.dueDay = c.LaterOfTodayAnd(ask.dueDay)
	}
}

// nextRound numbers a new round of a stage, marks it in the history and returns it. The round is not open yet.
func (c Case) nextRound(stage procedure.Stage, ask askOptions) *Round {
	key := stage.Name + *cmp.Or(ask.series, &ask.target)
	c.rounds[key]++
	n := c.rounds[key]

	r := &Round{
		stage:        stage,
		n:            n,
		label:        fmt.Sprintf("%s#%d", stage.Title, n),
		lane:         c.lane,
		subject:      ask.subject,
		ordinal:      ask.ordinal,
		failed:       ask.failedCount,
		ownTitle:     ask.ownTitle,
		set:          ask.set,
		earliest:     ask.earliest,
		moot:         ask.moot,
		overtaken:    ask.mootWhy,
		precondition: ask.precondition,
	}
	c.markStep(fmt.Sprintf("%s#%d", key, n))
	return r
}

// taskTitle returns the title of h's task.
func (r *Round) taskTitle(h procedure.Holder) string {
	if r.ownTitle != "" && h.Role == r.stage.Seat.Role {
		return r.ownTitle
	}
	return r.stage.Title
}

// taskText returns the instruction on h's task: Stage.Does with the reason for a failed previous count, if any. In a
// stage that an external system answers, a human holder is told to follow up on that system's answer instead.
func (r *Round) taskText(h procedure.Holder) string {
	if r.stage.System != "" && h.Role != procedure.Service {
		return "跟进「" + r.stage.System + "」的答复，对方未答复时代为登记"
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

// finishRound waits for the answers of an open round, closes its remaining tasks and its clock, and records that the
// stage was left. It returns r with its answer set, or nil when the case is over.
func (c Case) finishRound(r *Round, ask askOptions) *Round {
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
	r.report(ask)

	left := procedure.Left{
		Stage:    stage.Name,
		Title:    stage.Title,
		Round:    r.n,
		Answer:   r.answer,
		Text:     r.text,
		Happened: r.happened(),
	}
	c.lane.reached = calendar.Date{}
	if left.Happened != nil {
		c.lane.reached = left.Happened.Day
	}
	isCutShort := stage.Sign.IsCosigned() && !r.isSettled() && r.answer != procedure.NoAnswer
	if isCutShort && c.UsesNewPath(gate.CosigningCutShort) {
		left.Answer = procedure.NoAnswer
		left.Text = "会签未完成，不形成结论（已有的答复：" + r.text + "）"
	}

	c.dropRemainingTasks(r)
	if r.clock != nil && stage.Clock == "" {
		c.StopClock(r.clock)
	}
	c.emit(c.ctx, procedure.StageLeft, procedure.SystemEngine, "", left)
	return r
}

// dropRemainingTasks closes the tasks that are still live when their round has ended.
func (c Case) dropRemainingTasks(r *Round) {
	for _, t := range r.tasks {
		if t.isLive() {
			cause, why := r.dropReason()
			c.dropTask(c.ctx, t, cause, why)
		}
	}
}

// report fills in the variables that the options AnsweredBy, NotingForm and NotingDay have registered in a.
func (r *Round) report(a askOptions) {
	if a.answerer != nil {
		*a.answerer = r.decider()
	}
	if a.hasForm != nil {
		*a.hasForm = r.facts != nil
	}
	if a.happenedOn != nil {
		*a.happenedOn = cmp.Or(r.happened(), &procedure.Happened{}).Day
	}
}

// applyOperatorReturn makes Return r's answer if an operator gave it on an added signer's task (前加签), which
// r.conclude ignores.
func (c Case) applyOperatorReturn(r *Round) {
	i := slices.IndexFunc(r.tasks, func(t *task) bool { return t.state == taskDone && t.answer == procedure.Return })
	if i >= 0 && r.answer != procedure.Return && c.UsesNewPath(gate.SentBackFromAdviser) {
		r.answer = procedure.Return
		r.back = r.tasks[i]
		r.text = procedure.Option{Answer: procedure.Return}.Word()
	}
}

// markStep records a step's name in the workflow history, and panics if a replay finds another name. Activities and
// timers look alike in every step, so reordered steps would otherwise silently get each other's plans and answers.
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

// openRound resolves r's holders and deadline, enters the stage and opens the tasks. It returns false where runRound
// returns nil.
func (c Case) openRound(r *Round, ask askOptions) bool {
	reminds := reminderRequest(r.stage, ask)
	req := c.openingRequest(r, ask)
	shared := c.planShare(&ask)
	running := c.RunningClock(r.stage.Clock)
	c.Deadlines().KeepWithinLimit(running)
	if err := c.requestDeadline(&req, r.stage, ask, running); err != nil {
		c.Fail(err)
		return false
	}

	plan, ok := c.resolvePlan(req, r.label+"：开启")
	var limited *limitation
	if running == nil {
		limited = c.limitPlan(r, reminds, &plan)
	}
	if !ok || c.IsOver() || plan.Merged {
		return false
	}

	c.enterStage(r, plan, ask)
	switch {
	case running != nil:
		r.clock = running
		r.clock.alarms = plan.Alarms
		r.clock.reminds = reminds
	case plan.Deadline != nil:
		c.startRoundClock(r, plan, ask, limited, shared)
		r.clock.reminds = reminds
	}
	if ask.owed && r.isOverdue(c.now(c.ctx)) && c.UsesNewPath(gate.PaymentIsLateAtOnce) {
		r.isOwed = c.givesNextWorkday(c.ctx, r)
		if !r.isOwed { // earlier releases gave the holders no time of their own
			r.markDeadlineMissed(plan)
		}
	}
	if ask.fromStep && r.isOverdue(c.now(c.ctx)) { // nobody is silent before he has been asked
		r.stage.Silence = procedure.Duty
	}

	c.openTasks(r, plan, ask)
	return true
}

// reminderRequest returns the request for a stage's holders and superiors, which its clock keeps to plan its alarms.
func reminderRequest(stage procedure.Stage, ask askOptions) activities.PlanRequest {
	return activities.PlanRequest{
		Seat:       stage.Seat,
		Target:     ask.target,
		Person:     ask.person,
		Chosen:     ask.people,
		EscalateTo: stage.EscalateTo,
		RemindDays: stage.RemindDays,
		People:     true,
	}
}

// openingRequest returns reminderRequest with what only the opening of a round needs, such as who must be recused.
func (c Case) openingRequest(r *Round, ask askOptions) activities.PlanRequest {
	req := reminderRequest(r.stage, ask)
	req.Stage = r.stage.Name
	req.Round = r.n
	req.OfEach = ask.ofEach
	req.System = r.stage.System
	req.Beside = ask.beside

	req.Opening = &activities.Opening{
		Kind:        c.filing.Kind,
		Version:     c.filing.Version,
		Filer:       c.filing.Initiator,
		Excludes:    r.stage.Excludes,
		Sign:        r.stage.Sign,
		Judges:      c.excludesApplicant(r.stage),
		OtherLeader: r.stage.OtherLeader,
		Clerked:     c.def.Clerks.HoldTasks && req.Seat.Role.Level() == procedure.Community,
	}
	return req
}

// requestDeadline sets in req where a round's deadline comes from: the stage's running clock, a deadline or a day that
// the workflow has named, or the stage's own period. A round with none of these has no deadline.
func (c Case) requestDeadline(
	req *activities.PlanRequest, stage procedure.Stage, ask askOptions, running *Clock,
) error {
	switch {
	case running != nil:
		req.Running = &running.deadline
	case ask.dueWith != nil:
		req.Running = ask.dueWith
	case !ask.dueDay.IsZero():
		req.Reckon = &activities.DeadlineInput{Anchor: c.now(c.ctx), On: ask.dueDay, OnWorkday: ask.onWorkday}
	case stage.Within != nil:
		period, err := stage.Within.Period(c.filing.Figures)
		if err != nil {
			return err
		}
		req.Reckon = &activities.DeadlineInput{Anchor: c.periodStart(stage, ask), Rule: calendar.Within(period)}
	}
	return nil
}

// enterStage records that the case enters r's stage, and notes in r how its holders sign and who their superiors are.
func (c Case) enterStage(r *Round, plan activities.Plan, ask askOptions) {
	if ask.beside != "" && len(plan.Holders) > 1 {
		r.stage.Sign = procedure.Any
	}

	entered := procedure.Entered{
		Stage:   r.stage.Name,
		Title:   r.stage.Title,
		Segment: r.stage.Segment,
		Round:   r.n,
		Why:     r.failed,
	}
	r.opened = c.emit(c.ctx, procedure.StageEntered, procedure.SystemEngine, ask.command, entered)
	r.superior = plan.Superior
	r.superiors = plan.Superiors
}

// startRoundClock gives r a new clock with the plan's deadline. limited is set if another clock cuts that deadline
// short, and shared if the deadline is a share of another clock's period.
func (c Case) startRoundClock(r *Round, plan activities.Plan, ask askOptions, limited *limitation, shared *Clock) {
	name := c.roundClockName(r, ask)
	basis := r.stage.Under(c.filing.Sources).Basis
	r.clock = c.Deadlines().AddClock(name, r.stage.Title, basis, *plan.Deadline, plan.Alarms)

	r.clock.fixed = !ask.dueDay.IsZero() && limited == nil
	r.clock.missed = ask.missed
	r.clock.limited = limited
	r.clock.partOf = shared
	if shared != nil {
		r.clock.leaves = ask.share().Leaves
	}
	if limited != nil || shared != nil { // it counts from the start of that other clock
		r.clock.pauses = slices.Clone(plan.Deadline.Pauses)
	}
}

// roundClockName returns the name that the stage gives its clock, or else one that tells r from the other rounds.
func (c Case) roundClockName(r *Round, ask askOptions) string {
	if r.stage.Clock != "" {
		return r.stage.Clock
	}

	name := fmt.Sprintf("%s#%d%s", r.stage.Name, r.n, ask.target)
	isTaken := ask.series != nil && c.RunningClock(name) != nil // one post is asked about each of several units
	if isTaken && c.UsesNewPath(gate.ClockOfSeries) {
		name += "/" + *ask.series
	}
	return name
}

// markDeadlineMissed notes that each holder of the plan has missed the round's deadline already.
func (r *Round) markDeadlineMissed(plan activities.Plan) {
	r.clock.missed = map[procedure.Holder]time.Time{}
	for _, assigned := range assignmentsOf(plan) {
		r.clock.missed[assigned.Holder] = r.clock.deadline.Due
	}
}

// awaitRoundChange opens or unblocks the tasks whose turn has come, and then waits for an answer, an alarm or a clock
// change. If an alarm comes first, it records the reminder.
func (c Case) awaitRoundChange(r *Round) {
	c.openTasksInTurn(r)
	c.limitRound(r)

	// The wait ends with the next alarm of the round's clock. A frozen round has no alarms.
	var until *time.Time
	var alarm *procedure.Alarm
	clockVersion := 0
	frozen := c.frozenSince(r)
	if r.clock != nil {
		clockVersion = r.clock.version
		alarm = r.clock.nextAlarm()
		if alarm != nil && frozen == nil {
			until = &alarm.At
		}
	}

	// A task with a deadline of its own may have an earlier alarm.
	ownTask := r.taskWithNextOwnAlarm()
	var own *ownDeadline
	if ownTask != nil {
		own = ownTask.own
	}
	isOwnFirst := ownTask != nil && frozen == nil && (until == nil || own.alarm.At.Before(*until))
	if isOwnFirst {
		until = &own.alarm.At
	}

	haveAlarmsChanged := func() bool {
		clockMoved := r.clock != nil && r.clock.version != clockVersion
		ownDeadlineMoved := ownTask != nil && ownTask.own != own
		return c.frozenSince(r) != frozen || clockMoved || r.taskWithNextOwnAlarm() != ownTask || ownDeadlineMoved
	}
	progress := r.stateFingerprint()
	hasChanged := func() bool { return r.hasEnded() || haveAlarmsChanged() || r.stateFingerprint() != progress }
	if c.WaitUntil(until, r.label, hasChanged) || c.IsOver() {
		return
	}

	switch {
	case isOwnFirst:
		c.fireOwnAlarm(ownTask)
	case alarm != nil:
		r.clock.removeAlarm(alarm)
		c.fireAlarm(r, *alarm)
	}
}

// openTasksInTurn opens the task of the next holder once no task is live, and unblocks the tasks that need wait no
// longer.
func (c Case) openTasksInTurn(r *Round) {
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
}

// isCancelled reports whether a take-back, a return in a parallel round, a migration or the condition of
// Until ends the round.
func (r *Round) isCancelled() bool {
	return r.undone != nil || r.off || r.replaced || (r.moot != nil && r.moot())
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

// fireAlarm records a reminder for each open task, if the stage HasReminders. A red card also closes the tasks as
// unanswered and drops the holders whose turn has not come. If the stage's Silence is Duty the tasks stay open, and an
// urgent case escalates at once.
func (c Case) fireAlarm(r *Round, a procedure.Alarm) {
	if !r.stage.HasReminders() && c.UsesNewPath(gate.NoRemindersOfOptionalStage) {
		return
	}

	isRed := a.Rung == procedure.RungRed
	endsStage := isRed && r.stage.Silence != procedure.Duty
	staysOpen := endsStage && r.stage.MustReach && c.AwaitsUnreached(r)
	for _, t := range r.tasks {
		if !t.isLive() {
			continue
		}
		p, concerned := c.reminderFor(t, a.Rung)
		if !concerned {
			continue
		}
		c.emit(c.ctx, procedure.TaskReminded, procedure.SystemClock, "", p)
		if isRed && !endsStage && c.facts.Urgent {
			c.escalateAtOnce(t)
		}
		if endsStage && (!staysOpen || !t.unmanned) {
			c.closeUnanswered(t)
		}
	}

	if endsStage {
		r.waiting = nil // nobody else's turn comes
	}
	if staysOpen {
		r.stage.Silence = procedure.Duty
	}
}

// closeUnanswered closes a task whose period has ended.
func (c Case) closeUnanswered(t *task) {
	why := procedure.WhySilent
	if t.unmanned {
		why = procedure.WhyUnreached
	}
	dropped := t.close(procedure.DropSilent, why)
	t.state, t.answer = taskSilent, procedure.Silent
	c.emit(c.ctx, procedure.TaskClosed, procedure.SystemClock, "", dropped)
}

// AwaitsUnreached reports whether r outlasts its period, because nobody can answer one of its tasks. r may be nil.
func (c Case) AwaitsUnreached(r *Round) bool {
	isUnreached := func(t *task) bool { return t.isLive() && t.unmanned }
	return r != nil && slices.ContainsFunc(r.tasks, isUnreached) && c.UsesNewPath(gate.PeriodAwaitsUnreached)
}
