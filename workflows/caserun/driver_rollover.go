package caserun

import (
	"go.temporal.io/sdk/workflow"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// This file decides when a case continues as a new Temporal run, to keep its history short. The new run starts from
// saved state (a checkpoint), or replays the stored inputs (the moves of the journal).

// newRun is what the next run of a case starts from.
type newRun struct {
	filing procedure.Filing
	moves  []Move // none after a checkpoint
}

// prepareNewRun takes the next step towards continue-as-new when that is wanted, and reports whether it has done
// anything. The case is first asked for a checkpoint. If it cannot save one now, the new run replays the journal, and
// the case saves one when it can.
func (d *driver) prepareNewRun(ctx workflow.Context) bool {
	replying := len(d.requests) > 0 && d.requests[0].taken
	if replying {
		return false
	}

	if next := d.checkpoint(); next != nil {
		d.requeueSignals()
		d.endRun(newRun{filing: *next})
		return true
	}

	if !d.wantsNewRun(ctx) || !d.progressed || d.tooLong || d.ended || d.kase.IsOver() || !d.isReadyForCommand() {
		return false
	}
	if !d.long {
		d.applyInput(ctx, Move{Long: true})
		return true
	}

	// The size is recorded, because it depends on the compressor.
	err := workflow.SideEffect(ctx, func(workflow.Context) any {
		encoded, err := Script{Journal: true, Moves: d.moves}.Encode()
		return err != nil || len(encoded) > MaxScript
	}).Get(&d.tooLong)
	if err != nil || d.tooLong {
		return false
	}

	d.endRun(newRun{filing: d.filing, moves: d.moves})
	return true
}

// manyLanes is the number of parallel branches (lanes) from which a replay may exceed Temporal's default task timeout.
// Each move visits every lane.
const manyLanes = 30

// wantsNewRun reports whether Temporal suggests continue-as-new, or the case needs the longer task timeout
// that later runs have.
func (d *driver) wantsNewRun(ctx workflow.Context) bool {
	return workflow.GetInfo(ctx).GetContinueAsNewSuggested() || (d.first && len(d.kase.parked) >= manyLanes)
}

// endRun schedules continue-as-new with next: the driver takes no more inputs, and records all events before
// the next run starts.
func (d *driver) endRun(next newRun) {
	d.nextRun = &next
	d.barrier = d.kase.seq
}

// requeueSignals copies the case's unread signals to the front of the driver's queue, since a checkpoint
// does not hold them.
func (d *driver) requeueSignals() {
	var unread []Move
	for _, name := range caseSignals {
		for _, payload := range d.inboxes[name] {
			unread = append(unread, Move{Signal: name, Value: payload})
		}
	}
	d.signals = append(unread, d.signals...)
}

// continueAsNew returns the error that starts the next run from d.nextRun. That run repeats the calls that
// have not returned.
func (d *driver) continueAsNew(ctx workflow.Context) error {
	moves := d.nextRun.moves
	script, err := Script{Journal: true, Moves: moves, Exact: len(moves) > 0, Pending: d.signals}.Encode()
	if err != nil {
		return err
	}
	filing := d.nextRun.filing
	filing.Clock = d.clock
	ctx = workflow.WithWorkflowTaskTimeout(ctx, record.LongTaskTimeout)
	return workflow.NewContinueAsNewError(ctx, record.RecoveredWorkflow, filing, d.kase.seq, script)
}
