package repair

import (
	"context"
	"errors"
	"fmt"

	"gongzhi/internal/engine"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/workflows/recovery"
)

// Examine returns how a case's workflow differs from its event log, Long if it is open and near an engine limit, and
// otherwise InStep.
func (m Repairer) Examine(ctx context.Context, number string) (record.Drift, error) {
	drift, err := m.Recovery.Examine(ctx, number)
	if err != nil || drift != record.InStep {
		return drift, err
	}
	in, _, err := m.Inside(ctx, number)
	if err != nil || !in.Long() {
		return record.InStep, err
	}
	state, err := m.Store.CaseState(ctx, number)
	if err != nil || !state.Open() {
		return record.InStep, err
	}
	return record.Long, nil
}

// Rebuild starts a new workflow run for a case from its event log. drift is the result of Examine; if it is InStep or
// Long, the present run is stopped first. If the case cannot be rebuilt, the error is a *procedure.Error.
func (m Repairer) Rebuild(ctx context.Context, number string, drift record.Drift, by record.RepairRequest) error {
	batch := m.Recovery.Batch(by, false)
	err := m.rebuildInBatch(ctx, batch, number, drift, by)
	// nothing sends the signals later
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), engine.RebuildLimit)
	defer cancel()
	return errors.Join(err, batch.Finish(ctx))
}

// rebuildInBatch does the work of Rebuild in batch, which must not be a dry run. The caller must call
// batch.Finish afterwards.
func (m Repairer) rebuildInBatch(
	ctx context.Context, batch *recovery.Batch, number string, drift record.Drift, by record.RepairRequest,
) error {
	if drift == record.InStep || drift == record.Long {
		return m.replaceRun(ctx, batch, number, by)
	}
	return batch.Recover(ctx, number)
}

// TryRebuild rebuilds a case as a dry run, which changes nothing. If the case cannot be rebuilt, the error is a
// *procedure.Error.
func (m Repairer) TryRebuild(ctx context.Context, number string) error {
	return m.Recovery.Batch(record.RepairRequest{}, true).Recover(ctx, number)
}

// replaceRun rebuilds a case whose workflow still runs and may be taking commands. It first stops the run and appends
// its last events to the event log, so that each command is either in the log or still pending. Pending commands are
// sent to the new run.
func (m Repairer) replaceRun(ctx context.Context, batch *recovery.Batch, number string, by record.RepairRequest) error {
	head, err := m.prepareScript(ctx, batch, number)
	if err != nil {
		return err
	}

	// From here on the case has no run, so an interrupt must not stop the work.
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), engine.RebuildLimit)
	defer cancel()
	events, err := m.StopForRebuild(ctx, number, head, by)
	if err == nil && len(events) > 0 {
		_, err = m.Store.Append(ctx, number, events)
	}
	if err == nil {
		err = batch.Recover(ctx, number)
	}

	if err != nil { // not wrapped: a refusal would say that nothing has changed
		return fmt.Errorf(
			"%s 在引擎里可能已经停下，还没有重建好。记录都在，请再执行 recover，或者在运行监控里「校正」：%v",
			number, err,
		)
	}

	return nil
}

// prepareScript rebuilds a case in a dry run, so that batch caches its replay script until an event is added, and
// returns the sequence number of the case's last event. It refuses a case that has no recorded inputs and got a new
// event during the dry run, because that case would need a second search for its script, which may fail.
func (m Repairer) prepareScript(ctx context.Context, batch *recovery.Batch, number string) (int64, error) {
	before, err := m.Store.LastEvent(ctx, number)
	if err != nil {
		return 0, err
	}

	batch.SetDry(true)
	defer batch.SetDry(false)
	if err := batch.Recover(ctx, number); err != nil {
		return 0, err
	}

	after, err := m.Store.LastEvent(ctx, number)
	if err != nil || after.Seq == before.Seq {
		return after.Seq, err
	}
	journal, err := m.Store.Inputs(ctx, number)
	if err == nil && len(journal) == 0 {
		err = procedure.Errorf(procedure.Conflict, recovery.CodeUnrecoverable,
			"这件办件刚才有人办理，这次没有重建。请稍后再执行一次")
	}

	return after.Seq, err
}
