package elections

import (
	"context"

	"gongzhi/internal/record"
)

// mayReadRoll reports whether the user may see who is on the roll of a case that he sees.
func (s *Service) mayReadRoll(ctx context.Context, kase record.Case) (bool, error) {
	franchise, err := s.loadFranchise(ctx, kase)
	if err != nil {
		return false, err
	}
	f, err := s.addRollRights(ctx, rollAccess{kase: kase, rules: franchise})
	return f.may.People, err
}
