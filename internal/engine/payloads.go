package engine

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"

	commonpb "go.temporal.io/api/common/v1"
	enumspb "go.temporal.io/api/enums/v1"
	historypb "go.temporal.io/api/history/v1"
	"go.temporal.io/api/proxy"
	"go.temporal.io/api/serviceerror"
	workflowpb "go.temporal.io/api/workflow/v1"
	"go.temporal.io/sdk/converter"
)

// Unfinished returns the ids of the namespace's workflows that are not over, cases and others.
func (insp *Inspector) Unfinished(ctx context.Context) (ids []string, _ error) {
	for _, status := range []string{"Running", "Paused"} {
		err := insp.eachWorkflow(ctx, "ExecutionStatus = '"+status+"'", func(w *workflowpb.WorkflowExecutionInfo) {
			ids = append(ids, w.GetExecution().GetWorkflowId())
		})
		// the first worker creates the housekeeping namespace
		if err != nil && !errors.As(err, new(*serviceerror.NamespaceNotFound)) {
			return nil, err
		}
	}
	return ids, nil
}

// EachPayload calls f with each stored (still encrypted) payload in the history of a workflow's latest run, except
// search attributes. These are all the payloads that a replay reads. known is false if there is no such workflow.
func (insp *Inspector) EachPayload(ctx context.Context, id string, f func(*commonpb.Payload)) (known bool, _ error) {
	for history := insp.client.GetWorkflowHistory(ctx, id, "", false,
		enumspb.HISTORY_EVENT_FILTER_TYPE_ALL_EVENT); history.HasNext(); {
		event, err := history.Next()
		if isNotFound(err) {
			return false, nil
		}
		if err == nil {
			err = visitPayloads(ctx, event, f)
		}
		if err != nil {
			return false, fmt.Errorf("read the history of %s: %w", id, err)
		}
	}
	return true, nil
}

func visitPayloads(ctx context.Context, e *historypb.HistoryEvent, f func(*commonpb.Payload)) error {
	visitor := func(_ *proxy.VisitPayloadsContext, all []*commonpb.Payload) ([]*commonpb.Payload, error) {
		for _, p := range all {
			f(p)
		}
		return all, nil
	}
	return proxy.VisitPayloads(ctx, e, proxy.VisitPayloadsOptions{SkipSearchAttributes: true, Visitor: visitor})
}

func areAllPayloadsReadable(
	ctx context.Context, data converter.DataConverter, e *historypb.HistoryEvent,
) (bool, error) {
	all := true
	err := visitPayloads(ctx, e, func(p *commonpb.Payload) { all = all && isPayloadReadable(data, p) })
	return all, err
}

// isPayloadReadable reports whether data can decrypt and decode the payload. An empty payload counts as readable.
func isPayloadReadable(data converter.DataConverter, p *commonpb.Payload) bool {
	if len(p.GetData()) == 0 {
		return true
	}
	var raw converter.RawValue
	if data.FromPayload(p, &raw) != nil {
		return false
	}
	switch string(raw.Payload().GetMetadata()[converter.MetadataEncoding]) {
	case converter.MetadataEncodingJSON, converter.MetadataEncodingProtoJSON:
		return json.Valid(raw.Payload().GetData())
	case converter.MetadataEncodingBinary, converter.MetadataEncodingNil, converter.MetadataEncodingProto:
		return true
	}
	return false // it is encrypted, and the program has no key at all
}
