package server

import (
	"context"
	"slices"

	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/server/rest"
)

// standings says how many open cases are in each part of a procedure, in its order.
func (s *Server) standings(ctx context.Context, in *KindPath) (*rest.Reply[[]record.Standing], error) {
	p, ok := s.catalogued(procedure.Kind(in.Kind))
	if !ok {
		return nil, errNoProcedure
	}
	counted, err := s.Reader.Standings(ctx, whoIs(ctx).Scope, p.Kind)
	all := make([]record.Standing, len(p.Segments))
	for i, segment := range p.Segments {
		all[i].Segment = segment
	}
	for _, c := range counted {
		if i := slices.Index(p.Segments, c.Segment); i >= 0 {
			all[i] = c
		} else {
			all = append(all, c) // it has entered no stage yet
		}
	}
	return rest.Answer(all), err
}
