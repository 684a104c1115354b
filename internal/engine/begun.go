package engine

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	commonpb "go.temporal.io/api/common/v1"
	enumspb "go.temporal.io/api/enums/v1"
	"go.temporal.io/api/serviceerror"
	workflowpb "go.temporal.io/api/workflow/v1"
	"go.temporal.io/api/workflowservice/v1"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// AnyInput returns the raw start payload of some open case, or nil if there is none.
func (insp *Inspector) AnyInput(ctx context.Context) (*commonpb.Payload, error) {
	for _, query := range openCaseQueries {
		r, err := insp.client.ListWorkflow(ctx, &workflowservice.ListWorkflowExecutionsRequest{
			Namespace: insp.namespace,
			Query:     query,
			PageSize:  1,
		})
		if errors.As(err, new(*serviceerror.NamespaceNotFound)) {
			return nil, nil
		}
		if err != nil {
			return nil, fmt.Errorf("list the cases of the engine: %w", err)
		}

		for _, w := range r.GetExecutions() {
			at := w.GetExecution()
			history := insp.client.GetWorkflowHistory(ctx, at.GetWorkflowId(), at.GetRunId(), false,
				enumspb.HISTORY_EVENT_FILTER_TYPE_ALL_EVENT)
			if !history.HasNext() {
				continue
			}
			first, err := history.Next()
			if err != nil {
				return nil, fmt.Errorf("read the history of %s: %w", at.GetWorkflowId(), err)
			}
			if in := first.GetWorkflowExecutionStartedEventAttributes().GetInput().GetPayloads(); len(in) > 0 {
				return in[0], nil
			}
		}
	}
	return nil, nil
}

// Forget deletes a case's closed workflow, if any, so that the case can be started again under its number. It
// refuses a running one.
func (insp *Inspector) Forget(ctx context.Context, number string) error {
	in, known, err := insp.Inside(ctx, number)
	if err != nil || !known {
		return err
	}
	if in.Running() {
		return procedure.Errorf(procedure.Conflict, "machine.running", "本办件在流程引擎中仍在办理，无法重新发起")
	}

	_, err = insp.client.WorkflowService().DeleteWorkflowExecution(ctx, &workflowservice.DeleteWorkflowExecutionRequest{
		Namespace:         insp.namespace,
		WorkflowExecution: &commonpb.WorkflowExecution{WorkflowId: in.Workflow, RunId: in.Run},
	})
	if err != nil {
		return fmt.Errorf("forget %s: %w", number, err)
	}

	return nil
}

// BegunSince returns the numbers of the cases whose workflows started after t, open or closed.
func (insp *Inspector) BegunSince(ctx context.Context, t time.Time) (numbers []string, err error) {
	err = insp.eachWorkflow(ctx, "WorkflowId STARTS_WITH 'case:' AND StartTime > '"+t.UTC().Format(time.RFC3339)+"'",
		func(w *workflowpb.WorkflowExecutionInfo) {
			numbers = append(numbers, strings.TrimPrefix(w.GetExecution().GetWorkflowId(), "case:"))
		})
	return numbers, err
}

// Terminate terminates the run in.Run (the latest if empty), unless it has ended. It keeps the history and does not
// change the store.
func (insp *Inspector) Terminate(ctx context.Context, in record.Inside, by record.RepairRequest) error {
	return insp.terminate(ctx, in, by, reasonElsewhere)
}

// reasonElsewhere stands for the reason that an operator has typed. That may name a resident, and the engine stores
// reasons unencrypted.
const reasonElsewhere = "原因见本系统的记录"

func (insp *Inspector) terminate(ctx context.Context, in record.Inside, by record.RepairRequest, reason string) error {
	_, err := insp.client.WorkflowService().TerminateWorkflowExecution(ctx,
		&workflowservice.TerminateWorkflowExecutionRequest{
			Namespace:         insp.namespace,
			WorkflowExecution: &commonpb.WorkflowExecution{WorkflowId: in.Workflow, RunId: in.Run},
			Identity:          operatorIdentity(by),
			Reason:            reason,
		},
	)
	if isNotFound(err) { // it has ended
		return nil
	}
	return err
}
