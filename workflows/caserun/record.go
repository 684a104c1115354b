package caserun

import (
	"time"

	"go.temporal.io/sdk/temporal"
	"go.temporal.io/sdk/workflow"

	"gongzhi/internal/procedure"
)

// This file gets the events that a case emits into its event log in the database.

// flush makes the pending events durable before the case waits or continues. During a command that is the sender's job:
// the events go back in the update's reply, Temporal stores them with the update, and the sender records them before it
// responds. Events caused by timers have no sender, so the workflow records them itself. A journalled case does not
// wait for that: only its later calls do.
func (state *caseState) flush(ctx workflow.Context) {
	state.player.noteProgress()
	j := state.journal()
	carried := state.carriers > 0 || (j != nil && j.senders > 0)
	switch {
	case carried && len(state.pending) <= batchSize, state.safe >= state.seq:
	case j != nil:
		j.barrier = state.seq
	default:
		state.recordEvents(ctx)
	}
}

// Flush makes the case's events durable, unless the case is over and records them itself. Every wait does so.
func (c Case) Flush() {
	if !c.IsOver() {
		c.flush(c.ctx)
	}
}

// AwaitStoredEvents blocks until all events are in the store. Call it before an activity that reads them.
func (c Case) AwaitStoredEvents() { c.recordEvents(c.ctx) }

// recordEvents writes all events not known to be recorded, in order: one writer at a time, while the others wait for
// their events. Events sent in a reply are nearly always recorded already, and are resent only if they are missing. It
// uses a disconnected context, so that events are recorded even while the case is being cancelled.
//
// Recording is a regular activity, so Temporal has the events before the database does. A local activity would write
// them before the workflow task that produced them is committed. After a crash that task would run again at another
// time, perhaps without the update that caused it, and the event log would be ahead of the workflow for ever.
func (state *caseState) recordEvents(ctx workflow.Context) {
	ctx, cancel := workflow.NewDisconnectedContext(ctx)
	defer cancel()
	if j := state.journal(); j != nil { // the driver writes them, before it makes this call
		j.barrier = state.seq
		_ = j.makeCall(ctx, &Call{run: runNothing}, nil)
		return
	}

	for want, missing := state.seq, false; state.recorded < want; {
		if state.writing {
			_ = workflow.Await(ctx, func() bool { return !state.writing })
			continue
		}

		state.writing = true
		batch, reserve := state.nextBatch(missing)
		var err error
		if state.player.isPlaying() { // all that a script leads to is on record
			err = state.player.makeCall(ctx, &Call{Activity: coreActivities.Record, run: runNothing}, nil)
			missing = false
			state.markRecorded(batch[len(batch)-1].Seq)
		} else {
			missing, err = state.writeBatch(ctx, batch, reserve)
		}

		state.writing = false
		if err != nil { // it retries for ever: only a history that contradicts the code comes here
			state.err = err
			return
		}
	}
}

// nextBatch returns up to batchSize pending events to store next. It may skip the events that replies have handed to
// the senders of commands, who store them, and then sets reserve. It skips none if missing is set, which means that the
// store lacks earlier events.
func (state *caseState) nextBatch(missing bool) (batch []procedure.Event, reserve bool) {
	batch = state.pending[:min(len(state.pending), batchSize)]
	carried := state.safe - state.recorded
	if !missing && 0 < carried && carried < int64(len(batch)) { // batches end where histories have them end
		return batch[carried:], true
	}
	return batch, false
}

// writeBatch stores a batch of events and marks them as recorded, unless the store lacks earlier events, which it
// reports as missing. Pass reserve as nextBatch returned it.
func (state *caseState) writeBatch(
	ctx workflow.Context, batch []procedure.Event, reserve bool,
) (missing bool, err error) {
	ctx = workflow.WithActivityOptions(ctx, workflow.ActivityOptions{
		StartToCloseTimeout: 5 * time.Second,
		Summary:             "记录", // a worker that dies while it records delays the case by this
		RetryPolicy: &temporal.RetryPolicy{
			InitialInterval:    200 * time.Millisecond,
			BackoffCoefficient: 2,
			MaximumInterval:    time.Minute,
		},
	})

	// In older histories the activity has no result, so missing stays false.
	err = workflow.ExecuteActivity(ctx, coreActivities.Record, state.filing.Case, batch, reserve).Get(ctx, &missing)
	if err == nil && !missing {
		state.markRecorded(batch[len(batch)-1].Seq)
	}
	return missing, err
}

func runNothing(workflow.Context, any) error { return nil }

// markRecorded drops the pending events up to seq, which are known to be recorded.
func (state *caseState) markRecorded(seq int64) {
	if seq <= state.recorded || seq > state.seq {
		return
	}
	state.pending = state.pending[len(state.pending)-int(state.seq-seq):]
	state.recorded, state.safe = seq, max(state.safe, seq)
}

// batchSize keeps one message, to the recorder or in a reply, far below the engine's limit of 2 MiB, however many
// communities are concerned.
const batchSize = 100
