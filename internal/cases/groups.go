package cases

import (
	"context"
	"slices"

	"gongzhi/internal/access"
)

// UnusedGroups returns the groups of procedures that every district in which who has a post has switched off.
func (s *Service) UnusedGroups(ctx context.Context, who *access.Principal) ([]string, error) {
	setup, err := s.People.DistrictSetup(ctx, who.District)
	if err != nil || len(setup.Unused) == 0 {
		return nil, err
	}

	for _, in := range who.InEachPost() {
		if in.District == who.District {
			continue
		}
		other, err := s.People.DistrictSetup(ctx, in.District)
		if err != nil {
			return nil, err
		}
		setup.Unused = slices.DeleteFunc(setup.Unused, other.Uses)
	}

	return setup.Unused, nil
}
