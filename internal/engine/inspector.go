package engine

import (
	"context"
	"fmt"
	"slices"
	"strings"

	commonpb "go.temporal.io/api/common/v1"
	enumspb "go.temporal.io/api/enums/v1"
	failurepb "go.temporal.io/api/failure/v1"
	historypb "go.temporal.io/api/history/v1"
	workflowpb "go.temporal.io/api/workflow/v1"
	"go.temporal.io/api/workflowservice/v1"
	"go.temporal.io/sdk/client"
	"go.temporal.io/sdk/converter"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// Inspector reads the state of case workflows from Temporal (the engine), and repairs stuck ones. It queries all
// cases in bulk, and describes a single case only on request.
type Inspector struct {
	client    client.Client
	namespace string
	data      converter.DataConverter
}

// NewInspector returns an Inspector that uses a connected client of a namespace.
func NewInspector(c client.Client, namespace string) *Inspector {
	return &Inspector{client: c, namespace: namespace, data: converter.GetDefaultDataConverter()}
}

// pageSize is how many workflows one answer of the engine lists at most. An engine whose own limit is
// lower gives fewer.
const pageSize = 5_000

// openCaseQueries select the running and the paused cases. Each asks for one state: the engine's database does not use
// its index of states for several at once, and would scan the closed workflows too.
var openCaseQueries = []string{
	"ExecutionStatus = 'Running' AND WorkflowId STARTS_WITH 'case:'",
	"ExecutionStatus = 'Paused' AND WorkflowId STARTS_WITH 'case:'",
}

// Problems returns the cases whose workflow task fails. Temporal marks them itself, and clears the mark after the
// next successful task.
func (insp *Inspector) Problems(ctx context.Context) ([]record.Problem, error) {
	var all []record.Problem
	err := insp.eachWorkflow(ctx, "TemporalReportedProblems IS NOT NULL AND ExecutionStatus = 'Running'",
		func(w *workflowpb.WorkflowExecutionInfo) {
			if number, ok := strings.CutPrefix(w.GetExecution().GetWorkflowId(), "case:"); ok {
				all = append(all, record.Problem{Case: number, Cause: problemCause(w.GetSearchAttributes())})
			}
		})
	return all, err
}

// problemCause returns the cause in the search attribute TemporalReportedProblems, such as
// "NonDeterministicError", or "unknown".
func problemCause(attributes *commonpb.SearchAttributes) string {
	text := string(attributes.GetIndexedFields()["TemporalReportedProblems"].GetData())
	_, after, ok := strings.Cut(text, "cause=")
	if !ok {
		return "unknown"
	}
	name, _, _ := strings.Cut(after, `"`)
	return strings.TrimPrefix(name, "WorkflowTaskFailedCause")
}

// Open counts the cases with an open workflow.
func (insp *Inspector) Open(ctx context.Context) (int64, error) {
	all := int64(0)
	for _, query := range openCaseQueries {
		r, err := insp.client.CountWorkflow(ctx, &workflowservice.CountWorkflowExecutionsRequest{
			Namespace: insp.namespace,
			Query:     query,
		})
		if err != nil {
			return 0, fmt.Errorf("count the cases of the engine: %w", err)
		}
		all += r.GetCount()
	}
	return all, nil
}

// EachOpen calls f for each case with an open workflow.
func (insp *Inspector) EachOpen(ctx context.Context, f func(record.Opened)) error {
	var token []byte
	for {
		page, next, err := insp.OpenPage(ctx, token)
		if err != nil {
			return err
		}
		for _, o := range page {
			f(o)
		}
		if len(next) == 0 {
			return nil
		}
		token = next
	}
}

// OpenPage returns a page of the cases with an open workflow. The token of the first page is empty, and so is
// next after the last one. Any other token is one byte with an index into openCaseQueries, followed by the
// engine's own token.
func (insp *Inspector) OpenPage(ctx context.Context, token []byte) (page []record.Opened, next []byte, _ error) {
	var query byte
	if len(token) > 0 {
		query = token[0]
		token = token[1:]
	}

	r, err := insp.client.ListWorkflow(ctx, &workflowservice.ListWorkflowExecutionsRequest{
		Namespace:     insp.namespace,
		Query:         openCaseQueries[query],
		PageSize:      pageSize,
		NextPageToken: token,
	})
	if err != nil {
		return nil, nil, fmt.Errorf("list the cases of the engine: %w", err)
	}

	for _, w := range r.GetExecutions() {
		page = append(page, record.Opened{
			Case:  strings.TrimPrefix(w.GetExecution().GetWorkflowId(), "case:"),
			Since: w.GetStartTime().AsTime(),
		})
	}

	if len(r.GetNextPageToken()) == 0 {
		query++
	}
	if int(query) == len(openCaseQueries) {
		return page, nil, nil
	}

	return page, append([]byte{query}, r.GetNextPageToken()...), nil
}

func (insp *Inspector) eachWorkflow(
	ctx context.Context, query string, f func(*workflowpb.WorkflowExecutionInfo),
) error {
	var token []byte
	for {
		r, err := insp.client.ListWorkflow(ctx, &workflowservice.ListWorkflowExecutionsRequest{
			Namespace:     insp.namespace,
			Query:         query,
			PageSize:      pageSize,
			NextPageToken: token,
		})
		if err != nil {
			return fmt.Errorf("list the cases of the engine: %w", err)
		}
		for _, w := range r.GetExecutions() {
			f(w)
		}
		if token = r.GetNextPageToken(); len(token) == 0 {
			return nil
		}
	}
}

// Inside returns the status, history size, failing task and pending activities of a case's workflow. ok is false
// without a workflow.
func (insp *Inspector) Inside(ctx context.Context, number string) (in record.Inside, ok bool, err error) {
	id := procedure.WorkflowID(number)
	r, err := insp.client.DescribeWorkflowExecution(ctx, id, "")
	if isNotFound(err) {
		return in, false, nil
	}
	if err != nil {
		return in, false, fmt.Errorf("describe %s: %w", number, err)
	}

	w := r.GetWorkflowExecutionInfo()
	in = record.Inside{
		Workflow: id,
		Run:      w.GetExecution().GetRunId(),
		Status:   w.GetStatus().String(),
		Events:   w.GetHistoryLength(),
		Bytes:    w.GetHistorySizeBytes(),
		Pending:  []record.Unfinished{},
	}

	if task := r.GetPendingWorkflowTask(); task.GetAttempt() > 1 {
		in.Attempt = task.GetAttempt()
		if in.Failing, err = insp.lastFailure(ctx, id, in.Run); err != nil {
			return in, true, err
		}
	}

	for _, a := range r.GetPendingActivities() {
		u := record.Unfinished{
			ID:      a.GetActivityId(),
			Type:    a.GetActivityType().GetName(),
			Attempt: a.GetAttempt(),
			State:   strings.ToLower(a.GetState().String()),
			Error:   insp.messageOf(a.GetLastFailure()),
			Since:   a.GetScheduledTime().AsTime(),
		}
		if next := a.GetNextAttemptScheduleTime(); next != nil {
			u.Next = new(next.AsTime())
		}
		in.Pending = append(in.Pending, u)
	}

	return in, true, nil
}

// lastFailure returns the message of a run's latest failed workflow task, or "".
func (insp *Inspector) lastFailure(ctx context.Context, id, run string) (string, error) {
	e, err := insp.lastEvent(ctx, id, run, enumspb.EVENT_TYPE_WORKFLOW_TASK_FAILED)
	if err != nil || e == nil {
		return "", err
	}
	return insp.messageOf(e.GetWorkflowTaskFailedEventAttributes().GetFailure()), nil
}

// messageOf returns the message of a failure, decrypting it if necessary.
func (insp *Inspector) messageOf(f *failurepb.Failure) string {
	if f.GetEncodedAttributes() != nil {
		converter.DecodeCommonFailureAttributes(insp.data, f)
	}
	return f.GetMessage()
}

// lastEvent returns the latest history event of one of the kinds, or nil if the last ten pages have none.
func (insp *Inspector) lastEvent(
	ctx context.Context, id, run string, kinds ...enumspb.EventType,
) (*historypb.HistoryEvent, error) {
	var token []byte
	for range 10 { // it lies near the end, or what is asked for is not there
		r, err := insp.client.WorkflowService().GetWorkflowExecutionHistoryReverse(ctx,
			&workflowservice.GetWorkflowExecutionHistoryReverseRequest{
				Namespace:     insp.namespace,
				Execution:     &commonpb.WorkflowExecution{WorkflowId: id, RunId: run},
				NextPageToken: token,
			},
		)
		if err != nil {
			return nil, fmt.Errorf("read the history of %s: %w", id, err)
		}

		for _, e := range r.GetHistory().GetEvents() {
			if slices.Contains(kinds, e.GetEventType()) {
				return e, nil
			}
		}

		if token = r.GetNextPageToken(); len(token) == 0 {
			return nil, nil
		}
	}
	return nil, nil
}

// Retry retries or resumes every pending activity of a case now, and resets its attempt count. It refuses a
// case that has none.
func (insp *Inspector) Retry(ctx context.Context, number string, by record.RepairRequest) error {
	return insp.eachPending(ctx, number, func(at *commonpb.WorkflowExecution, a record.Unfinished) error {
		service := insp.client.WorkflowService()
		if a.State == "paused" {
			_, err := service.UnpauseActivity(ctx, &workflowservice.UnpauseActivityRequest{
				Namespace:     insp.namespace,
				Execution:     at,
				Identity:      operatorIdentity(by),
				Activity:      &workflowservice.UnpauseActivityRequest_Id{Id: a.ID},
				ResetAttempts: true,
			})
			return err
		}

		_, err := service.ResetActivity(ctx, &workflowservice.ResetActivityRequest{
			Namespace:      insp.namespace,
			Execution:      at,
			Identity:       operatorIdentity(by),
			Activity:       &workflowservice.ResetActivityRequest_Id{Id: a.ID},
			ResetHeartbeat: true,
		})
		return err
	})
}

// Hold pauses the pending activities of a case until Retry is called. It refuses a case that has none.
func (insp *Inspector) Hold(ctx context.Context, number string, by record.RepairRequest) error {
	return insp.eachPending(ctx, number, func(at *commonpb.WorkflowExecution, a record.Unfinished) error {
		_, err := insp.client.WorkflowService().PauseActivity(ctx, &workflowservice.PauseActivityRequest{
			Namespace: insp.namespace,
			Execution: at,
			Identity:  operatorIdentity(by),
			Activity:  &workflowservice.PauseActivityRequest_Id{Id: a.ID},
			Reason:    reasonElsewhere,
		})
		return err
	})
}

// eachPending calls f for each pending activity of a case. It refuses a case that has none.
func (insp *Inspector) eachPending(
	ctx context.Context, number string, f func(*commonpb.WorkflowExecution, record.Unfinished) error,
) error {
	in, ok, err := insp.Inside(ctx, number)
	if err != nil {
		return err
	}
	if !ok || len(in.Pending) == 0 {
		return procedure.Errorf(procedure.Conflict, "machine.idle", "本办件在流程引擎中无正在重试的操作，可能已恢复")
	}
	at := &commonpb.WorkflowExecution{WorkflowId: in.Workflow, RunId: in.Run}
	for _, a := range in.Pending {
		if err := f(at, a); err != nil && !isNotFound(err) { // it has just ended
			return fmt.Errorf("%s of %s: %w", a.Type, number, err)
		}
	}
	return nil
}

// Rewind resets a workflow to its failing task, so that the current code runs it now instead of after the engine's long
// backoff. It refuses a workflow that is not failing. Earlier history is kept, because completed steps are on record
// with their times.
func (insp *Inspector) Rewind(ctx context.Context, number string, by record.RepairRequest) error {
	in, ok, err := insp.Inside(ctx, number)
	if err != nil {
		return err
	}
	if !ok || in.Attempt == 0 {
		return procedure.Errorf(procedure.Conflict, "machine.sound", "本办件的流程运行正常，无需重试")
	}

	failed, err := insp.lastEvent(ctx, in.Workflow, in.Run, enumspb.EVENT_TYPE_WORKFLOW_TASK_FAILED,
		enumspb.EVENT_TYPE_WORKFLOW_TASK_TIMED_OUT)
	if err != nil {
		return err
	}
	if failed == nil {
		return procedure.Errorf(procedure.Conflict, "machine.sound", "流程引擎未记录出错的步骤，请稍后重试")
	}

	_, err = insp.client.ResetWorkflowExecution(ctx, &workflowservice.ResetWorkflowExecutionRequest{
		Namespace:                 insp.namespace,
		Identity:                  operatorIdentity(by),
		WorkflowExecution:         &commonpb.WorkflowExecution{WorkflowId: in.Workflow, RunId: in.Run},
		Reason:                    reasonElsewhere,
		WorkflowTaskFinishEventId: failed.GetEventId(),
		RequestId:                 by.ID,
	})
	if err != nil {
		return fmt.Errorf("rewind %s: %w", number, err)
	}

	return nil
}

// operatorIdentity returns the name under which the engine's history records the user who asked for a repair.
func operatorIdentity(by record.RepairRequest) string { return "user:" + by.Actor.User }
