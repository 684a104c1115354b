package caserun

import (
	"go.temporal.io/sdk/temporal"
	"go.temporal.io/sdk/workflow"

	"gongzhi/internal/procedure"
	"gongzhi/workflows/gate"
)

// This file ends a case, either normally or early, as when it is withdrawn or terminated.

// DemandAtEnd sets Outcome.Asks, which is what this case demands of its parent case when it ends. For example, a
// supplier's upheld challenge (质疑) can demand a new tender.
func (c Links) DemandAtEnd(answer procedure.Answer) { c.asks = answer }

// Expire marks the case as ending because its time is up, so that the schedule is recorded as the actor who closes it.
func (c Execution) Expire() { c.expired = true }

// End ends the case from any parallel branch, in the name of by. Further calls on the main branch then do nothing, and
// its Close records o.
func (c Case) End(o procedure.Outcome, by procedure.Actor) { c.setOutcome(o, by, "") }

// SetHandler registers what the case does when it ends early, before its abort notice. nil removes it.
func (c EarlyEnd) SetHandler(last func(c Case, o procedure.Outcome)) { c.onEarlyEnd = last }

// SetNotice sets the notice that is published if the case ends early. nil removes it.
func (c EarlyEnd) SetNotice(notice *procedure.Posted) { c.abortNotice = notice }

// Notice returns the notice that EarlyEnd.SetNotice has set, or nil.
func (c EarlyEnd) Notice() *procedure.Posted { return c.abortNotice }

// SetWithdrawalResult sets what the record says of a withdrawal that publishes no notice.
func (c EarlyEnd) SetWithdrawalResult(result string) { c.withdrawal = result }

// setOutcome ends the case, so that every verb does nothing from here on. The first outcome wins.
func (state *caseState) setOutcome(o procedure.Outcome, by procedure.Actor, command string) {
	if state.outcome == nil {
		state.outcome = &o
		state.endedBy = by
		state.endCommand = command
	}
}

// Close ends the case with a state and a sentence, as CloseWith does. The workflow must return its results.
func (c Case) Close(state procedure.CaseState, result string) (procedure.Outcome, error) {
	return c.CloseWith(procedure.Outcome{State: state, Result: result})
}

// CloseWith ends the case: it closes the open tasks and clocks, records the outcome and signals it to the linked cases.
// An earlier outcome, such as a withdrawal, takes precedence over the argument, and the cleanup of EarlyEnd.SetCleanup
// then runs. If the case has failed, it only returns that error.
func (c Case) CloseWith(outcome procedure.Outcome) (procedure.Outcome, error) {
	c.AwaitChanges()
	ctx, cancel := workflow.NewDisconnectedContext(c.ctx)
	defer cancel()

	if temporal.IsCanceledError(c.err) { // cancelled in the engine, not by an official
		c.err = nil
		c.setOutcome(procedure.Outcome{
			State:  procedure.Terminated,
			Result: "办件在流程引擎中被取消",
		}, procedure.SystemEngine, "")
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
		c.Fail(workflow.Await(ctx, func() bool { return c.runningWatches == 0 }))
	}

	for _, t := range c.liveTasks() {
		c.dropTask(ctx, t, procedure.DropCaseEnded, "办件已结束："+c.outcome.Result)
	}
	if p := c.correction.pending; p != nil && !p.withdrawn {
		c.emit(ctx, procedure.CorrectionDropped, procedure.SystemEngine, "",
			procedure.Abandoned{Proposal: p.Seq, CaseEnded: true})
	}

	for _, clock := range c.clocks {
		c.stopClock(ctx, clock)
	}

	if early {
		c.flush(ctx)
		lane := Case{ctx: ctx, lane: c.lane, caseState: c.caseState, aborting: true}
		lane.EarlyEnd().CleanUp(c.cleanup, c.outcome.RemovalReason())
		if c.onEarlyEnd != nil {
			c.onEarlyEnd(lane, *c.outcome)
		}
		// An amendment or correction whose consequences are still running has yet to record the end of its waits.
		hasRunningChange := c.runningConsequences > 0 && !c.lane.isAmendment
		if hasRunningChange && lane.UsesNewPath(gate.EarlyEndAwaitsChanges) {
			c.Fail(workflow.Await(ctx, func() bool { return c.runningConsequences == 0 }))
		}
		if c.abortNotice != nil && lane.UsesNewPath(gate.EarlyEndIsAnnounced) {
			lane.Post(*c.abortNotice) // directly before the closing event, from which the recorder takes the reason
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

// handlersFinished reports whether no command is being applied. In a journalled case, queued commands do not count: the
// driver answers them.
func (c Case) handlersFinished() bool {
	if j := c.journal(); j != nil {
		return !j.acting
	}
	return workflow.AllHandlersFinished(c.ctx)
}
