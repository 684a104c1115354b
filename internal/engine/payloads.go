package engine

import (
	"context"
	"errors"
	"fmt"

	commonpb "go.temporal.io/api/common/v1"
	enumspb "go.temporal.io/api/enums/v1"
	"go.temporal.io/api/proxy"
	"go.temporal.io/api/serviceerror"
	workflowpb "go.temporal.io/api/workflow/v1"
)

// Unfinished returns the ids of the namespace's workflows that are not over, cases and others.
func (m *Inspector) Unfinished(ctx context.Context) (ids []string, _ error) {
	for _, status := range []string{"Running", "Paused"} {
		err := m.list(ctx, "ExecutionStatus = '"+status+"'", func(w *workflowpb.WorkflowExecutionInfo) error {
			ids = append(ids, w.GetExecution().GetWorkflowId())
			return nil
		})
		if err != nil && !errors.As(err, new(*serviceerror.NamespaceNotFound)) { // the first worker makes that of the housekeeping
			return nil, err
		}
	}
	return ids, nil
}

// EachPayload calls f with the payloads, as the engine stores them, in the history of a workflow's latest run: all that a replay reads. known
// is false if there is no such workflow.
func (m *Inspector) EachPayload(ctx context.Context, id string, f func(*commonpb.Payload)) (known bool, _ error) {
	visit := proxy.VisitPayloadsOptions{SkipSearchAttributes: true, Visitor: func(_ *proxy.VisitPayloadsContext, all []*commonpb.Payload) ([]*commonpb.Payload, error) {
		for _, p := range all {
			f(p)
		}
		return all, nil
	}}
	for history := m.client.GetWorkflowHistory(ctx, id, "", false, enumspb.HISTORY_EVENT_FILTER_TYPE_ALL_EVENT); history.HasNext(); {
		event, err := history.Next()
		if errors.As(err, new(*serviceerror.NotFound)) {
			return false, nil
		}
		if err == nil {
			err = proxy.VisitPayloads(ctx, event, visit)
		}
		if err != nil {
			return false, fmt.Errorf("read the history of %s: %w", id, err)
		}
	}
	return true, nil
}
