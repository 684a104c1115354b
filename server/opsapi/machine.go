package opsapi

import (
	"context"
	"fmt"

	"gongzhi/internal/access"
	"gongzhi/internal/ops"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

// repairInEngine applies a technical repair to one case: an operation on its workflow, or the redelivery of
// its failed messages.
func (s *Service) repairInEngine(ctx context.Context, order RemedyOrder, number string) error {
	by := record.RepairRequest{
		Actor:  access.From(ctx).Actor(),
		Reason: order.Reason,
		ID:     rest.CallOf(ctx).Key,
		At:     s.Clock.Now(),
	}
	switch order.Remedy {
	case ops.Retry:
		return s.Inspector.Retry(ctx, number, by)
	case ops.Hold:
		return s.Inspector.Hold(ctx, number, by)
	case ops.Rewind:
		return s.Inspector.Rewind(ctx, number, by)
	case ops.Reconcile:
		return s.Inspector.Reconcile(ctx, number, by)
	case ops.Abandon:
		if err := s.requireImpartial(ctx, number); err != nil {
			return err
		}
		by.SecondPerson = order.secondPerson
		return s.Inspector.Abandon(ctx, number, by)
	case ops.Redeliver:
		return s.redeliver(ctx, number)
	}
	return fmt.Errorf("remedy %s does nothing", order.Remedy)
}

// getWorkflowState returns the engine's state of a visible case's workflow. Operators also get a link to
// Temporal's console.
func (s *Service) getWorkflowState(ctx context.Context, in *rest.CasePath) (*rest.Reply[InsideView], error) {
	if _, err := s.Access.VisibleCase(ctx, in.Number); err != nil {
		return nil, err
	}

	inside, known, err := s.Inspector.Inside(ctx, in.Number)
	if err == nil && !known {
		err = procedure.Errorf(procedure.NotFound, "machine.unknown",
			"引擎中未找到本办件：执行历史已过保留期，或流程从未启动。")
	}

	for i, p := range inside.Pending {
		inside.Pending[i].Title = ops.ActivityTitle(p.Type)
	}
	v := InsideView{Inside: inside}
	if console := s.Console; console != nil && access.From(ctx).Has(access.Operators...) {
		v.URL = console(inside.Workflow, inside.Run)
	}

	return rest.Answer(v), err
}
