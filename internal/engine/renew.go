package engine

import (
	"context"
	"errors"
	"fmt"
	"time"

	enumspb "go.temporal.io/api/enums/v1"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// A case can be rebuilt, which means that its Temporal workflow is replaced by a new run that starts from the case's
// stored event log. This file stops the old run, and handles commands that arrive while there is no run.

// stoppedForRebuild is the reason with which StopForRebuild terminates a run.
const stoppedForRebuild = "按记录重建，随即由新的一次运行接着办理"

// RebuildLimit is how long a case may be without a run after StopForRebuild. Commands wait meanwhile; afterwards the
// case counts as lost.
const RebuildLimit = 3 * time.Minute

// StopForRebuild terminates a case's latest run, and returns its events after sequence number head, up to the first
// gap. The caller must append those events before it reads the event log, because the processes that first received
// them may append them much later.
func (insp *Inspector) StopForRebuild(
	ctx context.Context, number string, head int64, by record.RepairRequest,
) ([]procedure.Event, error) {
	id := procedure.WorkflowID(number)
	latestRun := record.Inside{Workflow: id}
	if err := insp.terminate(ctx, latestRun, by, stoppedForRebuild); err != nil {
		return nil, fmt.Errorf("stop %s: %w", number, err)
	}

	later := map[int64]procedure.Event{}
	history := insp.client.GetWorkflowHistory(ctx, id, "", false, enumspb.HISTORY_EVENT_FILTER_TYPE_ALL_EVENT)
	for history.HasNext() {
		entry, err := history.Next()
		if err != nil {
			return nil, fmt.Errorf("read the history of %s: %w", number, err)
		}
		events, _, err := decodeCaseEvents(insp.data, entry, map[int64]bool{})
		if err != nil {
			return nil, fmt.Errorf("event %d of %s: %w", entry.GetEventId(), id, err)
		}
		for _, e := range events {
			if e.Seq > head {
				later[e.Seq] = e
			}
		}
	}

	var events []procedure.Event
	for seq := head + 1; later[seq].Seq == seq; seq++ { // what follows a gap was never confirmed to anybody
		events = append(events, later[seq])
	}
	return events, nil
}

// errBetweenRuns is not a refusal. The command stays pending, and is sent to the next run.
var errBetweenRuns = errors.New("the case is being rebuilt")

// explainMissingRun returns the error for a command that found no running workflow: CaseOver,
// errBetweenRuns or ErrEngineLost.
func (e *Engine) explainMissingRun(ctx context.Context, number string) error {
	state, err := e.record.CaseState(ctx, number) // a workflow records the end of its case before it ends
	if err != nil {
		return err
	}
	if !state.Open() {
		return procedure.CaseOver()
	}
	switch rebuilt, err := e.isBeingRebuilt(ctx, number); {
	case err != nil:
		return err
	case rebuilt:
		return errBetweenRuns
	}
	return record.ErrEngineLost()
}

// isBeingRebuilt reports whether a case has a running workflow again, or was stopped by StopForRebuild less than
// RebuildLimit ago.
func (e *Engine) isBeingRebuilt(ctx context.Context, number string) (bool, error) {
	id := procedure.WorkflowID(number)
	described, err := e.client.DescribeWorkflowExecution(ctx, id, "")
	if isNotFound(err) {
		return false, nil
	}
	if err != nil {
		return false, fmt.Errorf("describe %s: %w", number, err)
	}

	run := described.GetWorkflowExecutionInfo()
	if run.GetStatus() != enumspb.WORKFLOW_EXECUTION_STATUS_TERMINATED {
		return run.GetStatus() == enumspb.WORKFLOW_EXECUTION_STATUS_RUNNING, nil
	}
	if time.Since(run.GetCloseTime().AsTime()) > RebuildLimit { //gongzhi:wallclock the engine closes a run in real time
		return false, nil
	}

	history := e.client.GetWorkflowHistory(ctx, id, run.GetExecution().GetRunId(), false,
		enumspb.HISTORY_EVENT_FILTER_TYPE_CLOSE_EVENT)
	if !history.HasNext() {
		return false, nil
	}

	last, err := history.Next()
	if err != nil {
		return false, fmt.Errorf("read the end of %s: %w", number, err)
	}
	return last.GetWorkflowExecutionTerminatedEventAttributes().GetReason() == stoppedForRebuild, nil
}
