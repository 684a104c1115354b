package caserun

import (
	"slices"

	"go.temporal.io/sdk/temporal"
	"go.temporal.io/sdk/workflow"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// This file queues the commands that users send to a case as Temporal updates, so that the case handles one at a time.

// request is an update that waits for its turn or its reply. The case takes them in the order in which the API accepted
// them, each when it is idle.
type request struct {
	command procedure.Command
	taken   bool
	done    bool
	reply   procedure.Reply
	err     error
}

// acceptRequests registers queueRequest and validateRequest as the handler and validator of the Temporal update that
// carries commands.
func (d *driver) acceptRequests(ctx workflow.Context) error {
	options := workflow.UpdateHandlerOptions{Validator: d.validateRequest, Description: "操作"}
	return workflow.SetUpdateHandlerWithOptions(ctx, procedure.ActUpdate, d.queueRequest, options)
}

// validateRequest validates a command that can be applied at once, so that a refusal leaves no trace in the history. It
// returns nil for a command that must queue, which takeRequest validates later.
func (d *driver) validateRequest(cmd procedure.Command) error {
	if len(d.requests) > 0 || !d.isReadyForCommand() || d.nextRun != nil {
		return nil
	}
	return d.kase.validateUpdate(cmd)
}

// queueRequest is the update handler. It queues a command by the time at which the API accepted it, and
// blocks until its reply.
func (d *driver) queueRequest(ctx workflow.Context, cmd procedure.Command) (procedure.Reply, error) {
	r := &request{command: cmd}
	place := len(d.requests)
	for place > 0 && !d.requests[place-1].taken && d.requests[place-1].command.At.After(cmd.At) {
		place--
	}
	d.requests = slices.Insert(d.requests, place, r)
	d.woken = true
	ctx, cancel := workflow.NewDisconnectedContext(ctx)
	defer cancel()
	_ = workflow.Await(ctx, func() bool { return r.done })
	return r.reply, r.err
}

// isReadyForCommand reports whether the case is idle and no command is being applied.
func (d *driver) isReadyForCommand() bool { return !d.acting && d.kase.isIdle() }

// takeRequest takes the next queued command if the case is ready for one, and reports whether it did. It refuses an
// invalid command, repeats the receipt of a known one, and applies any other.
func (d *driver) takeRequest(ctx workflow.Context) bool {
	if len(d.requests) == 0 || d.requests[0].taken || !d.isReadyForCommand() {
		return false
	}

	r := d.requests[0]
	if err := d.kase.validateUpdate(r.command); err != nil {
		d.finishRequest(procedure.Reply{}, err)
		return true
	}

	r.taken = true
	d.kase.markRecorded(r.command.Head)
	if receipt, repeated := d.kase.seen[r.command.ID]; repeated {
		d.receipt = receipt
		d.refusal = nil
		return true
	}

	d.applyInput(ctx, Move{Command: &r.command})
	return true
}

// sendReply answers the current command once it has been applied or refused, and reports whether it did. The reply
// carries the events that are not stored yet, and the command's sender stores them.
func (d *driver) sendReply() bool {
	if len(d.requests) == 0 || !d.requests[0].taken || d.acting {
		return false
	}
	if d.refusal != nil {
		d.finishRequest(procedure.Reply{}, toApplicationError(d.refusal))
		return true
	}

	if len(d.kase.pending) > batchSize {
		d.barrier = d.kase.seq
	}
	if d.kase.recorded < d.barrier {
		return false
	}

	d.finishRequest(d.kase.buildReply(d.receipt), nil)
	return true
}

// finishRequest removes the first queued command, and lets its update handler return reply and err.
func (d *driver) finishRequest(reply procedure.Reply, err error) {
	r := d.requests[0]
	d.requests = d.requests[1:]
	r.reply = reply
	r.err = err
	r.done = true
}

// handBackRequests fails all queued updates with CodeContinuing if continues, else CodeRunFailed, so that their
// commands are resent.
func (d *driver) handBackRequests(ctx workflow.Context, continues bool) {
	code := record.CodeRunFailed
	if continues {
		code = record.CodeContinuing
	}
	for len(d.requests) > 0 {
		d.finishRequest(procedure.Reply{}, temporal.NewApplicationError("the run has ended", code))
	}
	_ = workflow.Await(ctx, func() bool { return workflow.AllHandlersFinished(ctx) })
}
