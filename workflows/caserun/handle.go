package caserun

import (
	"errors"
	"slices"

	"go.temporal.io/sdk/temporal"
	"go.temporal.io/sdk/workflow"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/workflows/gate"
)

// This file validates and applies the commands that users send to a running case, which arrive as Temporal updates.

// toApplicationError converts a refusal into a Temporal application error: its type is the stable code,
// its detail the kind.
func toApplicationError(err error) error {
	if e, ok := errors.AsType[*procedure.Error](err); ok {
		return temporal.NewNonRetryableApplicationError(e.Message, e.Code, nil, string(e.Kind))
	}
	return err
}

// validateUpdate returns why a command is refused now, or nil. It is the update validator: it changes nothing, and what
// it refuses leaves no trace in the history.
func (c Case) validateUpdate(cmd procedure.Command) error {
	if _, known := c.seen[cmd.ID]; known { // the same command again: the handler repeats its receipt
		return nil
	}
	if cmd.Head > c.seq {
		return toApplicationError(record.ErrEngineBehind())
	}
	return toApplicationError(c.checkCommand(cmd))
}

// handleUpdate is the update handler of a case without a journal. It applies a command and replies with the resulting
// events once the case is idle again. It is idempotent.
func (c Case) handleUpdate(ctx workflow.Context, cmd procedure.Command) (procedure.Reply, error) {
	c.receiveClock()
	c.markRecorded(cmd.Head)

	// what has been done is reported although the case is being cancelled
	ctx, cancel := workflow.NewDisconnectedContext(ctx)
	defer cancel()

	if _, known := c.seen[cmd.ID]; known { // the first delivery may still be under way: handlers run in no fixed order
		err := workflow.Await(ctx, func() bool {
			r, known := c.seen[cmd.ID]
			return !known || r.Seq > 0 || c.err != nil
		})
		if r, known := c.seen[cmd.ID]; known {
			return c.buildReply(r), err
		}
	}

	h := c.asHandler(ctx)
	r, err := h.runCommand(cmd)
	if err != nil {
		h.flush(ctx) // other lanes may have left their events for this reply to carry
		return procedure.Reply{}, toApplicationError(err)
	}

	if len(c.pending) > batchSize {
		h.recordEvents(ctx)
	}
	c.updateSearchIndex(ctx)
	return c.buildReply(c.storeReceipt(r)), nil
}

// asHandler returns a Case for the coroutine that handles a command. It shares c's state, runs on ctx and
// has a new, empty lane.
func (c Case) asHandler(ctx workflow.Context) Case {
	return Case{ctx: ctx, lane: &Lane{}, caseState: c.caseState}
}

// runCommand waits for a command's turn, applies it, and returns its receipt once the case is idle again. The receipt
// has no Seq yet: see storeReceipt.
func (c Case) runCommand(cmd procedure.Command) (procedure.Receipt, error) {
	r := procedure.Receipt{Command: cmd.ID, Case: c.filing.Case, At: c.now(c.ctx)}
	c.seen[cmd.ID] = r
	if cmd.Action != procedure.ActStart {
		c.awaitTurn()
	}

	c.carriers++
	err := c.applyCommand(cmd)
	if err == nil {
		err = workflow.Await(c.ctx, c.isIdle)
	}

	c.carriers--
	if err != nil {
		delete(c.seen, cmd.ID)
	}
	return r, err
}

// awaitTurn waits until the case is idle and no other command is being applied. In a journalled case the driver
// has already waited.
func (c Case) awaitTurn() {
	free := func() bool { return c.carriers == 0 && c.isIdle() }
	if free() {
		return
	}
	if !c.serial { // a history may have earlier overlaps, which were not kept apart
		c.overlaps++
		c.serial = c.UsesNewPath(gate.OneCommandAtATime.At(c.overlaps))
	}
	if c.serial {
		_ = workflow.Await(c.ctx, free) // nobody cancels a command
	}
}

// storeReceipt completes and stores the receipt of an applied command, for deduplication.
func (state *caseState) storeReceipt(r procedure.Receipt) procedure.Receipt {
	r.Seq = state.seq
	state.seen[r.Command] = r
	state.sent = append(state.sent, r.Command)
	return r
}

// buildReply returns a command's reply with the pending events, and marks those as handed to the sender, who
// must record them.
func (state *caseState) buildReply(r procedure.Receipt) procedure.Reply {
	state.safe = state.seq
	return procedure.Reply{Receipt: r, Events: slices.Clone(state.pending)}
}

// isIdle reports whether the case has finished reacting to its inputs.
func (state *caseState) isIdle() bool {
	if state.outcome != nil || state.err != nil {
		return state.finished || state.err != nil
	}
	// An amendment wakes other lanes, which in turn can close it. So a lane that is about to wake counts as busy too.
	return state.busyLanes == 0 && !(state.everOpened && state.isAnyLaneWaking(func(*Lane) bool { return true }))
}

// checkCommand returns why a command is not allowed now, or nil. The console's buttons use the same rules:
// procedure.Snapshot.
func (c Case) checkCommand(cmd procedure.Command) error {
	if cmd.Action == procedure.ActStart {
		if cmd.ID != c.filing.Command {
			return procedure.Errorf(procedure.Conflict, "case.started", "该办件已发起。")
		}
		return nil
	}

	if cmd.Action == procedure.ActReseat {
		return c.checkReseat(cmd)
	}
	if cmd.Action == procedure.ActMigrate {
		return c.checkMigrate(cmd)
	}

	d := c.snapshot(cmd)
	no := d.May
	if p := c.copies[cmd.Task]; p != nil {
		no = func(cmd procedure.Command) *procedure.Error { return d.MayRead(p.to, cmd) }
	}

	if err := no(cmd); err != nil {
		return err
	}
	if err := d.CheckArguments(cmd); err != nil {
		return err
	}

	return c.checkAssessment(cmd)
}

// applyCommand applies a validated command. It checks again, because another command may have come first.
func (c Case) applyCommand(cmd procedure.Command) error {
	if err := c.checkCommand(cmd); err != nil {
		return err
	}
	if err := c.prepareHandover(cmd); err != nil {
		return err
	}

	switch cmd.Action {
	case procedure.ActStart: // the case is open; there is nothing else to do
	case procedure.ActWithdraw:
		applicant := c.filing.ApplicantWord()
		o := procedure.Outcome{State: procedure.Withdrawn, Result: applicant + "在批准前撤销申请"}
		if title := c.findLastConsent(); title != "" {
			o.Result = applicant + "在「" + title + "」同意后撤销申请"
		}
		if c.withdrawal != "" {
			o.Result = c.withdrawal
		}
		if c.abortNotice != nil {
			o.Result = applicant + "在公告后撤销，已发布终止公告"
		}
		if cmd.Actor.Role == procedure.Resident {
			o.Result = "申请人撤回了申请"
		}
		if c.approved {
			o = procedure.Outcome{State: procedure.Cancelled, Result: applicant + "在批准后撤销事项"}
		}
		c.withdraw(o.OnGround(cmd.Ground), cmd)
	case procedure.ActTerminate:
		o := procedure.Outcome{State: procedure.Terminated, Result: "由运行监控人员终止"}
		c.setOutcome(o.OnGround(cmd.Ground), cmd.Actor, cmd.ID)
	case procedure.ActCopy:
		c.sendCopyTo(c.ctx, *cmd.Target, "抄送", cmd.Actor, cmd.ID)
	case procedure.ActPause:
		if cmd.IsDeferral() {
			c.deferDecision(cmd)
			return nil
		}
		for _, clock := range c.clocks {
			if clock.IsPausable() && clock.snapshot().TakesGround(cmd.Ground) {
				c.pauseClock(c.ctx, clock, cmd.Ground, cmd.Actor.Title(), cmd.Actor, cmd.ID)
				clock.ordered = true
			}
		}
	case procedure.ActResume:
		return c.resumeOrderedPauses(cmd)
	case procedure.ActComplain:
		c.complaints = append(c.complaints, cmd.ID)
		c.emit(c.ctx, procedure.CaseComplained, cmd.Actor, cmd.ID, procedure.Complained{Unit: cmd.Actor.Unit})
	case procedure.ActSuspend, procedure.ActContinue:
		c.applySuspension(cmd)
	case procedure.ActCloseReview:
		c.closeReview(cmd)
	case procedure.ActExtend:
		if cmd.Task != "" {
			return c.actOnTask(cmd)
		}
		return c.extendCase(cmd)
	case procedure.ActRepublish:
		c.republish(cmd)
	case procedure.ActPlace:
		c.recordPlacement(cmd)
	case procedure.ActAmend:
		return c.openAmendment(cmd)
	case procedure.ActCorrect:
		c.startCorrection(cmd)
	case procedure.ActDropCorrection:
		c.withdrawCorrection(cmd)
	case procedure.ActObject:
		c.recordNoticeObjection(cmd)
	case procedure.ActReply:
		c.recordObjectionReply(cmd)
	case procedure.ActSetAside:
		c.setAside(cmd)
	case procedure.ActSeparate:
		c.undoJoin(cmd.Actor, cmd.ID, "")
	case procedure.ActRedate:
		return c.redateAll(cmd)
	case procedure.ActMigrate:
		return c.migrate(cmd)
	case procedure.ActReseat:
		c.reseat(cmd)
	default:
		return c.actOnTask(cmd)
	}
	return nil
}

// resumeOrderedPauses applies ActResume: it resumes the clocks that an official has paused, unless the
// procedure also holds them.
func (c Case) resumeOrderedPauses(cmd procedure.Command) error {
	resumed := false
	for _, clock := range c.clocks {
		if !clock.ordered || clock.held || clock.stopped {
			continue
		}
		ok, err := c.resumeClock(c.ctx, clock, cmd.Actor, cmd.ID)
		if err != nil {
			return err
		}
		resumed = resumed || ok
	}

	if !resumed { // another command has resumed them
		return c.checkCommand(cmd)
	}
	c.limitOpenRounds()
	return nil
}

// wakeRound marks the round's lane as busy if the round can go on, so that the command's reply waits for it.
func (c Case) wakeRound(r *Round) {
	if r.hasEnded() ||
		slices.ContainsFunc(r.tasks, func(t *task) bool { return t.state == taskBlocked && !t.mustWait(r) }) ||
		len(r.waiting) > 0 {
		c.markBusy(r.lane)
	}
}
