package cases

import (
	"context"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/record"
)

// WasLastClerk reports whether a case is closed, and the session's user would be its clerk if it were still open.
func (s *Service) WasLastClerk(ctx context.Context, c record.Case) (bool, error) {
	if c.State.Open() {
		return false, nil
	}
	loaded, err := s.loadIfClerked(ctx, c)
	user := access.From(ctx).User.ID
	at := slices.IndexFunc(loaded.clerks, func(clerk record.Clerk) bool { return clerk.Listed && clerk.User == user })
	if err != nil || at < 0 {
		return false, err
	}

	account, err := s.Access.Account(ctx, user)
	if err != nil {
		return false, err
	}
	units, err := s.Access.Units(ctx)
	if err != nil {
		return false, err
	}

	since := calendar.DateOf(loaded.clerks[at].NamedAt).String()
	return loaded.whyNoClerk(account.User, since, units) == "", nil
}
