package engine

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	commonpb "go.temporal.io/api/common/v1"
	enumspb "go.temporal.io/api/enums/v1"
	historypb "go.temporal.io/api/history/v1"
	"go.temporal.io/api/serviceerror"
	"go.temporal.io/api/workflowservice/v1"
	"go.temporal.io/sdk/converter"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// This file reads a workflow's Temporal history to see how far its case has got. Comparing that with the case's
// stored events shows whether one side has lost data, for example after a restore from a backup.

// WithConverter returns an Inspector that decodes payloads with the converter of the program's client.
func (insp *Inspector) WithConverter(data converter.DataConverter) *Inspector {
	return &Inspector{client: insp.client, namespace: insp.namespace, data: data}
}

// How many events of a history are read at a time. What is looked for is nearly always among the last few.
const (
	progressPage = 32
	wholePage    = 256
)

// Progress reports whether the history of run in.Run has reached the case event numbered seq, and whether that history
// is damaged. It reads backwards to that event, or to the start if whole is set. A gap, an unreadable page or an
// undecodable payload is damage (a program starts only with all keys in use). It needs no worker: events leave a
// workflow only in update replies and as input of Record.
func (insp *Inspector) Progress(
	ctx context.Context, in record.Inside, seq int64, whole bool,
) (p record.Progress, err error) {
	var next int64              // the id that the next event of the history must have
	written := map[int64]bool{} // activities that have completed with nothing to say, by the event that scheduled them
	size := int32(progressPage)
	if whole {
		size = wholePage
	}

	for token, more := []byte(nil), true; more; more = len(token) > 0 {
		r, err := insp.readPageBackward(ctx, in, size, token)
		if r == nil {
			return record.Progress{Damaged: err == nil}, err
		}

		for _, e := range r.GetHistory().GetEvents() {
			if next != 0 && e.GetEventId() != next {
				return record.Progress{Damaged: true}, nil
			}

			next = e.GetEventId() - 1
			if ok, err := areAllPayloadsReadable(ctx, insp.data, e); err != nil || !ok {
				return record.Progress{Damaged: err == nil}, err
			}
			if p.Reached {
				continue
			}

			events, recorded, err := decodeCaseEvents(insp.data, e, written)
			if err != nil { // a payload is not what its place requires
				return record.Progress{Damaged: true}, nil
			}

			p.Recorded = max(p.Recorded, recorded)
			for _, e := range slices.Backward(events) {
				if e.Seq > seq {
					p.Later = cmp.Or(p.Later, e.Command)
				}
				if e.Seq == seq {
					p.Reached = true
					p.Type = e.Type
					p.At = e.At
				}
			}

			if e.GetEventType() == enumspb.EVENT_TYPE_WORKFLOW_EXECUTION_STARTED {
				p.Reached = recorded >= seq
			}
		}

		token = r.GetNextPageToken()
		if p.Reached && !whole {
			return p, nil
		}
	}

	p.Damaged = next != 0
	return p, nil
}

// pageLimit is how long a page of a history is waited for. The client retries a damaged one for as long as it may.
const pageLimit = 5 * time.Second

// readPageBackward reads a page of a history from its end. It returns nil, nil if the engine is up but
// cannot read the page.
func (insp *Inspector) readPageBackward(
	ctx context.Context, in record.Inside, size int32, token []byte,
) (*workflowservice.GetWorkflowExecutionHistoryReverseResponse, error) {
	for range 2 { // an engine that has just come back is not taken for damaged
		limited, cancel := context.WithTimeout(ctx, pageLimit)
		r, err := insp.client.WorkflowService().GetWorkflowExecutionHistoryReverse(
			limited,
			&workflowservice.GetWorkflowExecutionHistoryReverseRequest{
				Namespace:       insp.namespace,
				Execution:       &commonpb.WorkflowExecution{WorkflowId: in.Workflow, RunId: in.Run},
				MaximumPageSize: size,
				NextPageToken:   token,
			},
		)

		cancel()
		if err == nil {
			return r, nil
		}
		limited, cancel = context.WithTimeout(ctx, pageLimit/5)
		_, failure := insp.client.DescribeWorkflowExecution(limited, in.Workflow, in.Run)
		cancel()
		if failure != nil || errors.As(err, new(*serviceerror.PermissionDenied)) ||
			errors.As(err, new(*serviceerror.ResourceExhausted)) {
			return nil, fmt.Errorf("read the history of %s: %w", in.Workflow, err)
		}
	}
	return nil, nil
}

// LastSeq returns the sequence number of the last case event that a history event proves the workflow to have produced.
func LastSeq(data converter.DataConverter, e *historypb.HistoryEvent) (int64, error) {
	events, recorded, err := decodeCaseEvents(data, e, map[int64]bool{})
	if len(events) > 0 {
		return events[len(events)-1].Seq, err
	}
	return recorded, err
}

// decodeCaseEvents returns the case events in history event e, and the last sequence number that e proves to be in the
// event log, or 0. Pass the history newest first, with one map as written: the calls note there which activities
// succeeded, by their scheduling event's id.
func decodeCaseEvents(
	data converter.DataConverter, e *historypb.HistoryEvent, written map[int64]bool,
) (events []procedure.Event, recorded int64, err error) {
	switch e.GetEventType() {
	case enumspb.EVENT_TYPE_WORKFLOW_EXECUTION_UPDATE_COMPLETED:
		var reply procedure.Reply
		err = data.FromPayloads(e.GetWorkflowExecutionUpdateCompletedEventAttributes().GetOutcome().GetSuccess(),
			&reply)
		return reply.Events, 0, err
	case enumspb.EVENT_TYPE_WORKFLOW_EXECUTION_UPDATE_ACCEPTED:
		var command procedure.Command
		err = data.FromPayloads(
			e.GetWorkflowExecutionUpdateAcceptedEventAttributes().GetAcceptedRequest().GetInput().GetArgs(), &command,
		)
		return nil, command.Head, err
	case enumspb.EVENT_TYPE_ACTIVITY_TASK_COMPLETED:
		var missing bool
		done := e.GetActivityTaskCompletedEventAttributes()
		written[done.GetScheduledEventId()] = data.FromPayloads(done.GetResult(), &missing) == nil && !missing
	case enumspb.EVENT_TYPE_ACTIVITY_TASK_SCHEDULED:
		if a := e.GetActivityTaskScheduledEventAttributes(); a.GetActivityType().GetName() == "Record" {
			err = data.FromPayloads(a.GetInput(), new(string), &events)
		}
		if len(events) > 0 && written[e.GetEventId()] {
			recorded = events[len(events)-1].Seq
		}
	case enumspb.EVENT_TYPE_WORKFLOW_EXECUTION_STARTED:
		var filing procedure.Filing
		err = data.FromPayloads(e.GetWorkflowExecutionStartedEventAttributes().GetInput(), &filing, &recorded)
		if filing.Resume != nil {
			recorded = max(recorded, filing.Resume.Seq)
		}
	}
	return events, recorded, err
}

// FiledBy reads from a case's workflow input the id of the command that filed it. It returns "" if the engine has no
// such workflow, or if the input is encrypted with another installation's key.
func (insp *Inspector) FiledBy(ctx context.Context, number string) (string, error) {
	r, err := insp.client.WorkflowService().GetWorkflowExecutionHistory(ctx,
		&workflowservice.GetWorkflowExecutionHistoryRequest{
			Namespace:       insp.namespace,
			Execution:       &commonpb.WorkflowExecution{WorkflowId: procedure.WorkflowID(number)},
			MaximumPageSize: 1,
		},
	)
	if isNotFound(err) {
		return "", nil
	}
	if err != nil {
		return "", fmt.Errorf("read the filing of %s in the engine: %w", number, err)
	}

	var filing procedure.Filing
	if events := r.GetHistory().GetEvents(); len(events) > 0 {
		// another installation's key
		_ = insp.data.FromPayloads(events[0].GetWorkflowExecutionStartedEventAttributes().GetInput(), &filing)
	}

	return filing.Command, nil
}

// Identity returns the id that the engine gave the namespace. It survives a backup and its restore, and no other
// namespace has it.
func (insp *Inspector) Identity(ctx context.Context) (string, error) {
	r, err := insp.client.WorkflowService().DescribeNamespace(ctx, &workflowservice.DescribeNamespaceRequest{
		Namespace: insp.namespace,
	})
	if err != nil {
		return "", fmt.Errorf("describe the namespace %s: %w", insp.namespace, err)
	}
	return r.GetNamespaceInfo().GetId(), nil
}
