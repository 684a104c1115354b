package caseapi

import (
	"context"

	"gongzhi/internal/cases/flowchart"
	"gongzhi/internal/procedure"
	"gongzhi/server/rest"
)

// getProcedureGraph returns the whole graph of a procedure, with the open cases that the session sees
// counted on its steps.
func (s *Service) getProcedureGraph(ctx context.Context, in *rest.KindPath) (*rest.Reply[procedure.Graph], error) {
	p, err := s.findProcedure(ctx, in.Kind)
	if err != nil {
		return nil, err
	}
	return rest.ReplyOf(s.flowcharts().CountOnGraph(ctx, p))
}

func (s *Service) getCaseGraph(ctx context.Context, in *rest.CasePath) (*rest.Reply[procedure.Graph], error) {
	return rest.ReplyOf(s.flowcharts().Graph(ctx, in.Number))
}

func (s *Service) flowcharts() flowchart.Service {
	return flowchart.Service{
		Cases:       s.Cases,
		Reader:      s.Cases.Reader,
		Definitions: s.Cases.Definitions,
		Clock:       s.Cases.Clock,
	}
}
