package definitions

import (
	"context"

	"gongzhi/internal/procedure/flow"
)

// connections returns the systems that the definitions of a district can call or wait for.
func (s *Service) connections(ctx context.Context, district string) ([]flow.Connection, error) {
	all, err := s.Definitions.Connections(ctx, district)
	list := make([]flow.Connection, len(all))
	for i, c := range all {
		list[i] = flow.Connection{Name: c.Name, Sends: c.URL != "", Answers: c.Account != "", Disabled: c.Disabled}
	}
	return list, err
}
