// Package workflows holds the Temporal workflows: the building blocks that all procedures are written with (the methods of Case, called verbs), and
// one file per procedure that reads like its regulation. All I/O goes through activities.
package workflows

import (
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"go.temporal.io/sdk/temporal"
	"go.temporal.io/sdk/workflow"

	"gongzhi/activities"
	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/workflows/gate"
)

// Case is the API that procedures are written with; its methods are the verbs. It is a small value: the calling coroutine's context and the case's
// shared state. After a withdrawal, a termination or an error every verb does nothing and returns its zero value, so that a procedure needs no error
// handling and Close reports what happened. Loops must therefore continue only on a positive answer.
type Case struct {
	ctx  workflow.Context
	lane *lane
	*caseState
	aborting bool // the cleanup of an early end is running, so verbs work although the case is over
}

// isOver reports whether verbs must do nothing: the case has ended or failed, or is going back. It is false during the cleanup.
func (c Case) isOver() bool { return !c.aborting && (c.caseState.isOver() || c.isUnwinding()) }

// now returns the case time, or the time of the last step that the lane has taken over from an earlier pass of its section.
func (c Case) now(ctx workflow.Context) time.Time {
	if c.isCatchingUp() {
		return c.lane.past
	}
	return c.caseState.now(ctx)
}

// openWithFacts decodes a filing's facts into *matter and opens its case; each later correction overwrites *matter. describe must
// return the general Facts, such as title and communities, of the current *matter.
func openWithFacts[F any](ctx workflow.Context, def procedure.Procedure, filing procedure.Filing, matter *F, describe func() Facts) (Case, error) {
	read := func(raw json.RawMessage) (Facts, error) {
		var decoded F
		err := json.Unmarshal(raw, &decoded)
		*matter = decoded
		return describe(), err
	}
	facts, err := read(filing.Facts)
	if err != nil {
		return Case{}, fmt.Errorf("facts of %s: %w", filing.Case, err)
	}
	c := openCase(ctx, def.ForFiling(filing), filing, facts)
	c.OnAmend(read)
	c.encodeFacts = func() json.RawMessage {
		encoded, _ := json.Marshal(matter) // they were decoded from JSON
		return encoded
	}
	return c, nil
}

// openCase creates the state of a case and registers its update and signal handlers. It emits CaseStarted, or restores the saved
// state if the case has continued as new.
func openCase(ctx workflow.Context, def procedure.Procedure, filing procedure.Filing, facts Facts) Case {
	f := &caseState{def: def, filing: filing, facts: facts, clock: filing.Clock, state: procedure.Running, amendments: newAmendments(),
		rounds: map[string]int{}, tasks: map[string]*task{}, copies: map[string]*sentCopy{}, seen: map[string]procedure.Receipt{}}
	if f.clock.Speed == 0 {
		f.clock = procedure.RealClock()
	}
	f.searched = workflow.GetTypedSearchAttributes(ctx).ContainsKey(temporal.NewSearchAttributeKeyKeyword(procedure.SearchUnit))
	c := Case{ctx: ctx, lane: &lane{name: "1"}, caseState: f}
	f.markBusy(c.lane)
	f.clockSignals = workflow.GetSignalChannel(ctx, procedure.ClockSignal) // before the handler: a waiting command comes at once
	if f.player = playerOf(ctx); f.player == nil {
		c.acceptCommands(ctx)
	} else {
		f.player.kase = c
	}
	if f.journal() == nil {
		workflow.Go(ctx, f.followClock)
	}
	workflow.Go(ctx, c.receiveCalendar)
	if filing.Parent != nil {
		c.receiveFamily()
	}
	if filing.Resume != nil {
		f.restoreCommon(*filing.Resume)
		if len(f.children) > 0 {
			c.receiveFamily()
		}
		return c
	}
	f.emit(ctx, procedure.CaseStarted, filing.Initiator, filing.Command, procedure.Started{Filing: filing, Title: facts.Title})
	return c
}

// acceptCommands registers the Temporal update handler, with its validator, through which users' commands reach the case.
func (c Case) acceptCommands(ctx workflow.Context) {
	c.fail(workflow.SetUpdateHandlerWithOptions(ctx, procedure.ActUpdate, c.handleUpdate,
		workflow.UpdateHandlerOptions{Validator: c.validateUpdate, Description: "操作"}))
}

// followClock applies each signal that changes the case time (setClock), until ctx ends. It does not block in Receive, which would take
// a signal away before the command that arrives with it could see it.
func (f *caseState) followClock(ctx workflow.Context) {
	for workflow.Await(ctx, func() bool { return f.clockSignals.Len() > 0 }) == nil {
		f.receiveClock()
	}
}

// setClock replaces the mapping from engine time to case time, which makes every wait reset its timer.
func (f *caseState) setClock(k procedure.Clock) { f.clock, f.jumps = k, f.jumps+1 }

// receiveClock applies all pending clock signals without blocking. Update handlers need it: they run before followClock does.
func (f *caseState) receiveClock() {
	for {
		var k procedure.Clock
		if !f.clockSignals.ReceiveAsync(&k) {
			return
		}
		f.setClock(k)
	}
}

// Decide runs a stage and returns its answer, or NoAnswer if the case or the round ends without one. It opens tasks for one holder,
// or for several according to Stage.Sign, and sends reminders and escalations while it waits.
//
// Only the stage's name counts: the case asks it as its version of the procedure declares it. Edited changes one round.
func (c Case) Decide(stage procedure.Stage, opts ...Option) procedure.Answer {
	r := c.runRound(stage, opts...)
	if r == nil {
		return procedure.NoAnswer
	}
	return r.answer
}

// usesNewPath is the version gate (workflow.GetVersion): it reports whether the case takes the new code path of a change. It is
// false if the case is over or passed this point on older code. Call it before the first command that differs.
func (c Case) usesNewPath(change gate.ID) bool {
	return !c.isOver() && c.isNew(c.ctx, change)
}

// Together runs functions concurrently, each on its own lane, and waits for all of them.
func (c Case) Together(work ...func(Case)) {
	if c.isOver() {
		return
	}
	lanes := make([]*lane, len(work))
	for i := range lanes {
		lanes[i] = c.lane.newChild()
	}
	c.runLanes(lanes, work)
}

// runLanes runs work[i] on lanes[i], all concurrently, and waits for all of them.
func (c Case) runLanes(lanes []*lane, work []func(Case)) {
	left := len(work)
	for i, piece := range work {
		side := lanes[i]
		c.markBusy(side)
		workflow.Go(c.ctx, func(ctx workflow.Context) {
			k := Case{ctx: ctx, lane: side, caseState: c.caseState}
			piece(k)
			k.flush(ctx) // what the piece did last is durable before the case becomes idle
			side.endedOn = k.today()
			left--
			if left == 0 {
				c.markBusy(c.lane)
			}
			c.markIdle(side)
			c.updateSearchIndex(ctx)
		})
	}
	c.markIdle(c.lane)
	// Also a cancelled case waits here: every piece ends by itself, and nothing is recorded after the case has been closed.
	ctx, cancel := workflow.NewDisconnectedContext(c.ctx)
	defer cancel()
	c.fail(workflow.Await(ctx, func() bool { return left == 0 }))
	c.lane.rejoin(lanes)
	c.lane.reached = dayReachedTogether(lanes, c.today())
}

// Each runs the same function concurrently for several units.
func (c Case) Each(units []string, work func(c Case, unit string)) {
	pieces := make([]func(Case), len(units))
	for i, unit := range units {
		pieces[i] = func(c Case) { work(c, unit) }
	}
	c.Together(pieces...)
}

// Await blocks until enough is true or w.Until has come (nil: no date). It records the beginning and the end of the wait, so that
// pages show what the case waits for. It records nothing if enough is true already.
func (c Case) Await(w procedure.Waiting, enough func() bool) {
	if c.isOver() || enough() {
		return
	}
	if w.Until != nil && w.Until.After(c.caseState.now(c.ctx)) { // an earlier pass has waited for another day, or not to the end
		c.stopCatchingUp()
	}
	c.once("wait "+w.What, func() {
		c.stopCatchingUp()
		w.Wait = fmt.Sprintf("wait#%d", c.seq+1)
		c.Expect(w)
		c.finishWait(w, enough)
	})
}

// finishWait blocks until an open wait ends, and records its end.
func (c Case) finishWait(w procedure.Waiting, enough func() bool) {
	c.lane.wait, c.lane.reached = &w, calendar.Date{}
	c.waitUntil(w.Until, w.For, enough)
	c.lane.wait = nil
	if c.isOver() && w.What == procedure.WaitChild && !enough() {
		w.For = "不再等待" + w.For
	}
	w.Basis = w.Basis.Under(c.filing.Sources, nil)
	c.emit(c.ctx, procedure.WaitClosed, procedure.SystemEngine, "", w)
}

// Expect records that the case waits for something, without blocking. Settle records that it has happened.
func (c Case) Expect(w procedure.Waiting) {
	if !c.isOver() {
		w.Basis = w.Basis.Under(c.filing.Sources, nil)
		c.emit(c.ctx, procedure.WaitOpened, procedure.SystemEngine, "", w)
	}
}

// Settle closes the wait that Expect opened.
func (c Case) Settle(w procedure.Waiting) {
	if !c.isOver() {
		c.emit(c.ctx, procedure.WaitClosed, procedure.SystemEngine, "", w)
	}
}

// Phase sets the case's state, for example to Executing after the approval, and records the change with text.
func (c Case) Phase(state procedure.CaseState, text string) {
	c.once("phase", func() {
		c.caseState.state = state
		c.emit(c.ctx, procedure.CasePhased, procedure.SystemEngine, "", procedure.Phased{State: state, Text: text})
	})
}

// Post publishes the notice n under a new id, with the current case time as its publication time.
func (c Case) Post(n procedure.Posted) {
	c.once(noticeKey(n.What), func() {
		c.stopCatchingUp()
		c.hasPosted = true
		n.Notice, n.From = c.nextNoticeID(), c.now(c.ctx)
		c.emit(c.ctx, procedure.NoticePosted, procedure.SystemEngine, "", n)
	})
}

// Show publishes the notice n, and records span as its minimum display period (公示). It does not wait for that period.
func (c Case) Show(n procedure.Posted, span procedure.Span, basis procedure.Basis) {
	if c.isOver() {
		return
	}
	least, err := span.Period(c.filing.Figures)
	c.fail(err)
	n.Least, n.Basis = &least, basis.Under(c.filing.Sources, &span)
	c.Post(n)
}

// CopyTo sends the case for information (抄送) to each holder of seat, with the note why. target is the unit of a seat at AtTarget.
func (c Case) CopyTo(why string, seat procedure.Seat, target string) {
	if c.isOver() {
		return
	}
	p, ok := c.resolvePlan(activities.PlanRequest{Seat: seat, Target: target, People: true}, "抄送")
	if !ok {
		return
	}
	for _, h := range p.Holders {
		c.once("copy "+h.Unit+"/"+string(h.Role)+"/"+why, func() { c.sendCopyTo(c.ctx, h, why, procedure.SystemEngine, "") })
	}
}

// Enter emits the event that adds a row to a register (台账). The activity that stores the event fills in the row's values.
func (c Case) Enter(row procedure.Registered) {
	key := "entry " + row.Register + "/" + row.State + "/" + row.Set.Unit + "/" + row.Set.Period
	c.once(key, func() { c.emit(c.ctx, procedure.RegisterEntered, procedure.SystemEngine, "", row) })
}

// Forbid makes the case irrevocable: its initiator can no longer withdraw it, and it does not end with its parent.
func (c Case) Forbid() { c.irrevocable = c.irrevocable || !c.isUnwinding() }

// Approve marks the application as approved: a later withdrawal ends the case in another state (准入后撤销).
func (c Case) Approve() {
	if !c.isOver() {
		c.approved = true
	}
}

// OnAmend registers renew, which decodes and applies the new facts whenever the form changes, by a correction (补正) or an amendment.
func (c Case) OnAmend(renew func(json.RawMessage) (Facts, error)) { c.caseState.applyFacts = renew }

// applyForm replaces the case's facts by those of the corrected application in cmd, and returns the Amends for the answer's
// event. If the facts cannot be decoded, it fails the case and returns nil.
func (f *caseState) applyForm(cmd procedure.Command, at procedure.Stage) *procedure.Amends {
	a := cmd.Amended
	facts, err := f.applyFacts(a.Facts)
	if err != nil {
		f.err = fmt.Errorf("facts of the corrected %s: %w", f.filing.Case, err)
		return nil
	}
	community := ""
	moves := at.Revises() || cmd.Correction != nil && f.filing.Definition != ""
	if moves && len(facts.Communities) == 1 && !slices.Equal(facts.Communities, f.facts.Communities) {
		community = facts.Communities[0]
	}
	f.facts, f.filing.Facts = facts, a.Facts
	f.corrections++
	f.asOf = procedure.AsOf{Case: f.filing.Case, Command: cmd.ID}
	if a.Part == nil {
		f.amended = f.seq + 1
	}
	filled := a.Filled || (at.Anew || at.Decides) && f.filing.Definition != "" // such a stage of a definition corrects nothing
	return &procedure.Amends{Version: f.corrections + 1, Title: a.Title, Filled: filled, Clerical: a.Clerical, KeptFrom: a.KeptFrom, Urgency: a.Urgency,
		Community: community, Part: a.Part}
}

// Ask sets Outcome.Asks: what this case demands of its parent when it ends, such as a new tender after an upheld 质疑.
func (c Case) Ask(answer procedure.Answer) { c.asks = answer }

// Expire marks the case as ending because its time is up, so that the schedule is recorded as the actor who closes it.
func (c Case) Expire() { c.expired = true }

// setOutcome ends the case, so that every verb does nothing from here on. The first outcome wins.
func (f *caseState) setOutcome(o procedure.Outcome, by procedure.Actor, command string) {
	if f.outcome == nil {
		f.outcome, f.endedBy, f.endCommand = &o, by, command
	}
}

// Close ends the case with a state and a sentence, as CloseWith does. The workflow must return its results.
func (c Case) Close(state procedure.CaseState, result string) (procedure.Outcome, error) {
	return c.CloseWith(procedure.Outcome{State: state, Result: result})
}

// CloseWith ends the case: it closes the open tasks and clocks, records the outcome and signals it to the linked cases. An earlier
// outcome, such as a withdrawal, takes precedence over the argument, and the cleanup of OnAbort then runs. If the case has failed,
// it only returns that error.
func (c Case) CloseWith(outcome procedure.Outcome) (procedure.Outcome, error) {
	c.awaitChanges()
	ctx, cancel := workflow.NewDisconnectedContext(c.ctx)
	defer cancel()
	if temporal.IsCanceledError(c.err) { // cancelled in the engine, not by an official
		c.err = nil
		c.setOutcome(procedure.Outcome{State: procedure.Terminated, Result: "办件在流程引擎中被取消"}, procedure.SystemEngine, "")
	}
	if c.err != nil {
		return procedure.Outcome{}, c.err
	}
	early := c.outcome != nil
	by := procedure.SystemEngine
	if c.expired {
		by = procedure.SystemSchedule
	}
	outcome.Asks = c.asks
	c.setOutcome(outcome, by, "")
	if c.runningWatches > 0 { // nothing is recorded after the case has been closed
		c.fail(workflow.Await(ctx, func() bool { return c.runningWatches == 0 }))
	}
	for _, t := range c.liveTasks() {
		c.dropTask(ctx, t, procedure.DropCaseEnded, "办件已结束："+c.outcome.Result)
	}
	if p := c.correction.pending; p != nil && !p.withdrawn {
		c.emit(ctx, procedure.CorrectionDropped, procedure.SystemEngine, "", procedure.Abandoned{Proposal: p.Seq, CaseEnded: true})
	}
	for _, k := range c.clocks {
		c.stopClock(ctx, k)
	}
	if early {
		c.flush(ctx)
		k := Case{ctx: ctx, lane: c.lane, caseState: c.caseState, aborting: true}
		k.cleanUp(c.cleanup, c.outcome.Result)
		if c.onEarlyEnd != nil {
			c.onEarlyEnd(k)
		}
		if c.abortNotice != nil && k.usesNewPath(gate.EarlyEndIsAnnounced) {
			k.Post(*c.abortNotice) // directly before the closing event, from which the recorder takes the reason
		}
	}
	c.emit(ctx, procedure.CaseClosed, c.endedBy, c.endCommand, procedure.Closed{Outcome: *c.outcome})
	c.recordEvents(ctx) // no later command could carry the last event
	c.finished = true
	c.markIdle(c.lane)
	c.updateSearchIndex(ctx)
	c.notifyFamilyOfEnd(ctx, early)
	err := workflow.Await(ctx, c.handlersFinished)
	return *c.outcome, err
}

// handlersFinished reports whether no command is being applied. In a journalled case, queued commands do not count: the driver
// answers them.
func (c Case) handlersFinished() bool {
	if j := c.journal(); j != nil {
		return !j.acting
	}
	return workflow.AllHandlersFinished(c.ctx)
}

// fail stores the case's first error, which ends the case. It ignores nil.
func (c Case) fail(err error) {
	if err != nil && c.err == nil {
		c.err = err
	}
}

// waitUntil flushes the pending events and blocks until enough is true, the case is over or the case time reaches *until (nil: never).
// It reports whether enough became true. why labels the timer, which a jump of the demo's clock resets.
func (c Case) waitUntil(until *time.Time, why string, enough func() bool) bool {
	for {
		c.player.noteProgress()
		if c.isOver() || enough() { // the caller flushes these events with its next ones
			return enough()
		}
		recorded := c.recorded
		c.flush(c.ctx)
		if c.isOver() || enough() {
			return enough()
		}
		// Lanes that have waited for the recorder go on in no fixed order, so a script names it.
		if until != nil && !until.After(c.caseState.now(c.ctx)) && (!c.player.isPlaying() || c.recorded == recorded) {
			return false
		}
		jumps := c.jumps
		wake := func() bool { return enough() || c.isOver() || c.jumps != jumps }
		c.parked[c.lane], c.lane.reached = wake, calendar.Date{}
		c.markIdle(c.lane)
		c.updateSearchIndex(c.ctx)
		var fired bool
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
		c.fail(err)
		delete(c.parked, c.lane)
		c.markBusy(c.lane)
		if fired {
			return false
		}
	}
}

// resolvePlan runs the activity that resolves holders and deadlines. On an error it fails the case and returns false.
func (c Case) resolvePlan(r activities.PlanRequest, summary string) (activities.Plan, bool) {
	p, err := c.runPlanActivity(workflow.WithValue(c.ctx, laneKey{}, c.lane.name), r, summary)
	c.fail(err)
	return p, err == nil
}

// runPlanActivity completes r with the case's own data, and runs the activity that resolves holders and deadlines.
func (f *caseState) runPlanActivity(ctx workflow.Context, r activities.PlanRequest, summary string) (p activities.Plan, err error) {
	r.Case, r.District, r.Initiator, r.Communities, r.Now = f.filing.Case, f.filing.District, f.filing.Initiator.Unit, f.facts.Communities, f.now(ctx)
	r.AsOf = f.asOf
	return p, readActivity(ctx, summary, coreActivities.Plan, &p, r)
}

func (c Case) today() calendar.Date { return calendar.DateOf(c.now(c.ctx)) }

func (c Case) laterOfTodayAnd(d calendar.Date) calendar.Date {
	if today := c.today(); d.Before(today) {
		return today
	}
	return d
}
