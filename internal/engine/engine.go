// Package engine is the Temporal client of the services: it delivers stored commands to the workflows of their cases,
// and inspects and repairs workflows. Its errors are either refusals (*procedure.Error) or failures after which the
// result is unknown.
package engine

import (
	"context"
	"errors"
	"fmt"
	"time"

	enumspb "go.temporal.io/api/enums/v1"
	"go.temporal.io/api/serviceerror"
	"go.temporal.io/sdk/client"
	"go.temporal.io/sdk/temporal"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// TaskQueue is the one queue that carries all cases.
const TaskQueue = "gongzhi"

// Recorder appends events to a case's record and updates the projections, in one transaction. It skips events that
// are already recorded.
type Recorder interface {
	Append(ctx context.Context, number string, events []procedure.Event) (head int64, err error)
	// WithDefinitionText returns a filing with the text of its definition, if it has one.
	WithDefinitionText(ctx context.Context, f procedure.Filing) (procedure.Filing, error)
	// CaseState returns the recorded state of a case, or "".
	CaseState(ctx context.Context, number string) (procedure.CaseState, error)
	// ApplyToClosedCase applies a command that a case takes after its workflow has ended, and refuses any other.
	ApplyToClosedCase(ctx context.Context, c record.Command) (procedure.Receipt, error)
}

// Engine sends commands through a Temporal client and records the resulting events.
type Engine struct {
	client        client.Client
	record        Recorder
	searchEnabled bool // see EnableSearch
	limiter       caseLimiter
}

// New returns an Engine that uses a connected client.
func New(c client.Client, r Recorder) *Engine { return &Engine{client: c, record: r} }

// Send delivers a command to its case as a Temporal Update, waits for the result and records it. A command with a
// filing starts the workflow first. Send is idempotent: the command's id is the update id, and the workflow
// deduplicates it. After an error that is not a *procedure.Error the result is unknown, and the caller must retry.
// If the case has ended, the recorder applies the command.
func (e *Engine) Send(ctx context.Context, c record.Command) (procedure.Receipt, error) {
	for {
		receipt, err := e.sendOnce(ctx, c)
		if isCaseOver(err) {
			return e.record.ApplyToClosedCase(ctx, c)
		}
		if !errors.Is(err, errBetweenRuns) && !isApplicationErrorOfType(err, record.CodeContinuing) {
			return receipt, err
		}
		select {
		case <-ctx.Done():
			return receipt, err
		case <-time.After(nextRunDelay):
		}
	}
}

// isCaseOver reports whether err says that the case has ended, and not that the engine has lost it.
func isCaseOver(err error) bool {
	refusal := procedure.AsError(err)
	return refusal != nil && refusal.Code == procedure.CaseOver().Code && !record.AwaitsRecovery(refusal)
}

func isApplicationErrorOfType(err error, kind string) bool {
	app, is := errors.AsType[*temporal.ApplicationError](err)
	return is && app.Type() == kind
}

// nextRunDelay is how long a command waits for the next run of a workflow that has handed it back.
const nextRunDelay = 50 * time.Millisecond

// sendOnce makes one attempt of Send: it delivers the command, waits for the reply and appends the reply's events
// to the event log.
func (e *Engine) sendOnce(ctx context.Context, c record.Command) (procedure.Receipt, error) {
	var r procedure.Reply
	err := e.limiter.do(ctx, c.Case, func() error {
		handle, err := e.deliver(ctx, c)
		if err != nil {
			return err
		}
		return handle.Get(ctx, &r)
	})
	// a filing stays pending
	if isNotFound(err) || (isApplicationErrorOfType(err, record.CodeRunFailed) && c.Filing == nil) {
		return procedure.Receipt{}, e.explainMissingRun(ctx, c.Case)
	}
	if err != nil {
		return procedure.Receipt{}, toRefusal(err)
	}

	if len(r.Events) > 0 {
		if _, err := e.record.Append(ctx, c.Case, r.Events); err != nil {
			// no refusal: it is repeated
			return procedure.Receipt{}, fmt.Errorf("%s is done and not on record: %v", c.ID, err)
		}
	}

	return r.Receipt, nil
}

// deliver sends a command as a Temporal Update. For a filing it starts the workflow in the same call.
func (e *Engine) deliver(ctx context.Context, c record.Command) (client.WorkflowUpdateHandle, error) {
	update := client.UpdateWorkflowOptions{
		WorkflowID:   procedure.WorkflowID(c.Case),
		UpdateID:     c.ID,
		UpdateName:   procedure.ActUpdate,
		Args:         []any{c.ForWorkflow()},
		WaitForStage: client.WorkflowUpdateStageCompleted,
	}

	if c.Filing == nil {
		return e.client.UpdateWorkflow(ctx, update)
	}
	filing, err := e.record.WithDefinitionText(ctx, *c.Filing)
	if err != nil {
		return nil, err
	}

	start := e.client.NewWithStartWorkflowOperation(client.StartWorkflowOptions{
		ID:                       procedure.WorkflowID(c.Case),
		TaskQueue:                TaskQueue,
		StaticSummary:            c.Case,
		TypedSearchAttributes:    e.searchAttributes(*c.Filing),
		WorkflowIDConflictPolicy: enumspb.WORKFLOW_ID_CONFLICT_POLICY_USE_EXISTING,
		WorkflowIDReusePolicy:    enumspb.WORKFLOW_ID_REUSE_POLICY_REJECT_DUPLICATE,
	}, string(filing.WorkflowType()), filing)
	return e.client.UpdateWithStartWorkflow(ctx, client.UpdateWithStartWorkflowOptions{
		StartWorkflowOperation: start,
		UpdateOptions:          update,
	})
}

// Recover terminates a case's workflow, if any, and starts one that replays script to rebuild the case up to its
// event number head.
func (e *Engine) Recover(ctx context.Context, filing procedure.Filing, head int64, script []byte) error {
	_, err := e.client.ExecuteWorkflow(ctx, client.StartWorkflowOptions{
		ID:                       procedure.WorkflowID(filing.Case),
		TaskQueue:                TaskQueue,
		StaticSummary:            filing.Case,
		TypedSearchAttributes:    e.searchAttributes(filing),
		WorkflowIDConflictPolicy: enumspb.WORKFLOW_ID_CONFLICT_POLICY_TERMINATE_EXISTING,
		WorkflowIDReusePolicy:    enumspb.WORKFLOW_ID_REUSE_POLICY_ALLOW_DUPLICATE,
		WorkflowTaskTimeout:      record.TaskTimeout(filing, script),
	}, record.RecoveredWorkflow, filing, head, script)
	if err != nil {
		return fmt.Errorf("start %s from its record: %w", filing.Case, err)
	}
	return nil
}

// toRefusal converts a workflow's refusal to a *procedure.Error, and NotFound to procedure.CaseOver. Other
// errors pass through.
func toRefusal(err error) error {
	if app, ok := errors.AsType[*temporal.ApplicationError](err); ok && app.HasDetails() {
		var kind string
		if app.Details(&kind) == nil && kind != "" {
			return &procedure.Error{Code: app.Type(), Message: app.Message(), Kind: procedure.Refusal(kind)}
		}
	}
	if isNotFound(err) {
		return procedure.CaseOver()
	}
	return err
}

func isNotFound(err error) bool { return errors.As(err, new(*serviceerror.NotFound)) }

// Tell sends a signal, such as "the calendar changed", to each of the cases. It skips ended cases, and
// continues after an error.
func (e *Engine) Tell(ctx context.Context, numbers []string, signal string, payload any) error {
	var errs []error
	for _, number := range numbers {
		err := e.client.SignalWorkflow(ctx, procedure.WorkflowID(number), "", signal, payload)
		if err != nil && !isNotFound(err) {
			errs = append(errs, fmt.Errorf("%s: %w", number, err))
		}
	}
	return errors.Join(errs...)
}

// Healthy runs the engine's health check.
func (e *Engine) Healthy(ctx context.Context) error {
	_, err := e.client.CheckHealth(ctx, &client.CheckHealthRequest{})
	return err
}
