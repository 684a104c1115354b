package caserun_test

import (
	"testing"

	"github.com/stretchr/testify/require"
	"go.temporal.io/sdk/interceptor"
	"go.temporal.io/sdk/worker"
	"go.temporal.io/sdk/workflow"

	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
	wt "gongzhi/workflows/workflowtest"
)

// oneTask runs the handlers of two updates directly after each other, as Temporal does when both arrive in
// one workflow task.
type oneTask struct {
	interceptor.WorkerInterceptorBase
}

func (*oneTask) InterceptWorkflow(
	_ workflow.Context, next interceptor.WorkflowInboundInterceptor,
) interceptor.WorkflowInboundInterceptor {
	return &heldUpdates{WorkflowInboundInterceptorBase: interceptor.WorkflowInboundInterceptorBase{Next: next}}
}

type heldUpdates struct {
	interceptor.WorkflowInboundInterceptorBase
	arrived int
}

// ExecuteUpdate holds the first update. The SDK runs the handler that it has started last first, so the
// second goes ahead.
func (h *heldUpdates) ExecuteUpdate(ctx workflow.Context, in *interceptor.UpdateInput) (any, error) {
	h.arrived++
	if err := workflow.Await(ctx, func() bool { return h.arrived >= 2 }); err != nil {
		return nil, err
	}
	return h.Next.ExecuteUpdate(ctx, in)
}

// A payment forbids the withdrawal that comes with it, although the ban is an effect that follows the answer.
func TestHandle_OneCommandAtATime(t *testing.T) {
	t.Parallel()
	paying := func(ctx workflow.Context, f procedure.Filing) (procedure.Outcome, error) {
		c := caserun.NewCase(ctx, procedure.Procedure{Kind: "trial"}, f, caserun.Facts{Title: "试办"})
		c.Decide(wt.TrialStage("pay", wt.OfficeSeat, ""))
		c.MakeIrrevocable()
		c.Decide(wt.TrialStage("papers", clerkSeat, ""))
		return c.Close(procedure.Completed, "已发放")
	}
	for name, wf := range map[string]caserun.Func{
		"with a journal":        caserun.Journalled(paying),
		"of an earlier release": paying,
	} {
		t.Run(name, func(t *testing.T) {
			c := wt.NewParallel(t)
			c.SetWorkerOptions(worker.Options{
				DeadlockDetectionTimeout: wt.DeadlockTimeout,
				Interceptors:             []interceptor.WorkerInterceptor{&oneTask{}},
			})
			c.At("2026-09-08 10:00", func() {
				c.Send(procedure.Command{Action: procedure.ActWithdraw, Actor: wt.Clerk}, c.Refused("case.sealed"))
				c.Answer("pay", wt.Office, procedure.Agree)
			})
			c.Say("2026-09-09 10:00", "papers", wt.Clerk, procedure.Agree, "")

			c.ExecuteWorkflow(wf, wt.SampleFiling())

			require.NoError(t, c.GetWorkflowError())
			require.Zero(t, c.Unanswered)
			require.Equal(t, "已发放", wt.One[procedure.Closed](c, procedure.CaseClosed).Outcome.Result)
		})
	}
}
