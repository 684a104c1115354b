package caserun

import (
	"cmp"
	"slices"

	"go.temporal.io/sdk/workflow"

	"gongzhi/internal/procedure"
)

// This file continues a long-running case as a new Temporal run before it reaches Temporal's limits. Its main user is
// approved community work (an admission), which can be carried out for years.

// Temporal refuses updates after 2,000 in one run, and suggests continue-as-new at 1,800 or when the history is long.
// An admission without a journal also continues as new when it has applied this many commands.
const manyCommands = 1200

// maxRememberedCommands is how many command ids a new run keeps for deduplication: enough for every retry that
// can be under way.
const maxRememberedCommands = 300

// isHistoryLong reports whether the case should continue as new as soon as it can save its state.
func (c Case) isHistoryLong() bool {
	if j := c.journal(); j != nil {
		return j.long
	}
	return !c.player.isPlaying() && workflow.GetInfo(c.ctx).GetContinueAsNewSuggested()
}

// ShouldContinueAsNew reports whether the history has grown long and nothing is open but rounds that the next run
// resumes. It is checked only between two periods of execution: during approval the case's position is its call stack,
// which a new run cannot restore.
func (c Execution) ShouldContinueAsNew(lanes *UnitLanes) bool {
	long := c.isHistoryLong() || (!c.player.isPlaying() && len(c.seen) > manyCommands)
	watched := slices.ContainsFunc(c.clocks, func(clock *Clock) bool { return clock.watched && !clock.stopped })
	busy := slices.ContainsFunc(c.liveTasks(), func(t *task) bool {
		return !slices.ContainsFunc(lanes.All, func(r *UnitLane) bool { return r.round == t.round })
	})
	return long && !busy && len(c.complaints) == 0 && c.suspended == nil && !watched && c.runningConsequences == 0
}

// ContinueAsNew records all events and continues the case in a new run, which resumes at the given period of
// execution with the rounds of lanes still open. Its number, event log and commands are unaffected. A case that
// ends meanwhile is closed instead.
func (c Execution) ContinueAsNew(period int, lanes *UnitLanes) (procedure.Outcome, error) {
	idle := func() bool {
		return c.handlersFinished() &&
			(c.IsOver() || (c.areChangesSettled() && !slices.ContainsFunc(lanes.All, (*UnitLane).isBetweenRounds)))
	}

	for !c.IsOver() {
		c.markBusy(c.lane)
		c.applyFamilySignals()
		c.recordEvents(c.ctx)
		c.markIdle(c.lane)
		c.Fail(workflow.Await(c.ctx, idle))
		unrecorded := c.journal() == nil && c.recorded < c.seq // a driver records them itself
		if !unrecorded && !c.hasFamilySignals() {
			break
		}
	}

	if c.IsOver() { // somebody ended the case meanwhile
		return c.Close(procedure.Terminated, "")
	}
	open, err := saveRounds(lanes.All)
	if err != nil {
		return procedure.Outcome{}, err
	}

	next := c.filing
	next.Resume = new(c.saveCommon())
	next.Resume.Period = period
	next.Resume.Open = open
	next.Resume.Corrections = c.corrections
	return procedure.Outcome{}, c.continueWith(next)
}

// continueWith makes this run drop all further events, and returns the continue-as-new error that starts a run
// with the filing next.
func (c Case) continueWith(next procedure.Filing) error {
	next.Clock = c.clock
	c.continued = &next
	return workflow.NewContinueAsNewError(c.ctx, string(next.WorkflowType()), next)
}

// saveCommon returns the state that every procedure passes to its next run at continue-as-new.
func (state *caseState) saveCommon() procedure.Resume {
	r := procedure.Resume{
		Seq:        state.seq,
		Rounds:     state.rounds,
		Seen:       state.recentReceipts(),
		Executing:  state.executing,
		Complaints: state.complaints,
		Suspended:  state.suspended,
		Published:  state.published,
	}

	for _, child := range state.children {
		r.Children = append(r.Children, *child)
	}
	for _, id := range state.copyIDs {
		if k := state.copies[id]; !k.read {
			r.Copies = append(r.Copies, procedure.UnreadCopy{ID: id, To: k.to})
		}
	}

	return r
}

// recentReceipts returns the receipts of the last maxRememberedCommands commands, by command id.
func (state *caseState) recentReceipts() map[string]procedure.Receipt {
	out := map[string]procedure.Receipt{}
	for _, id := range state.sent[max(0, len(state.sent)-maxRememberedCommands):] {
		out[id] = state.seen[id]
	}
	return out
}

// restoreCommon restores the state that saveCommon returned, and marks the case as approved and executing.
func (state *caseState) restoreCommon(r procedure.Resume) {
	state.seq = r.Seq
	state.recorded = r.Seq
	state.safe = r.Seq
	state.corrections = r.Corrections
	state.executing, state.complaints = r.Executing, r.Complaints
	state.state = procedure.Executing
	state.approved = true
	state.published = r.Published
	state.rounds = r.Rounds
	state.seen = r.Seen
	state.suspended = r.Suspended
	state.sent = workflow.DeterministicKeys(r.Seen)
	slices.SortStableFunc(state.sent, func(a, b string) int { return cmp.Compare(r.Seen[a].Seq, r.Seen[b].Seq) })
	for _, unread := range r.Copies {
		state.addCopy(unread.ID, unread.To)
	}

	for _, child := range r.Children {
		state.children = append(state.children, &child)
	}
}
