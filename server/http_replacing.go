package server

import (
	"context"

	"gongzhi/internal/procedure/claims"
	"gongzhi/server/rest"
)

// withClaim returns the API for a route. If the route replaces settings, its handler runs under a claim (an optimistic
// lock) that is named after the route, so that no other save comes between what it reads and what it writes.
func (s *Server) withClaim(api *rest.API, r rest.Route) *rest.API {
	if !r.Replaces {
		return api
	}

	claiming := *api
	claiming.Around = func(ctx context.Context, mayRepeat bool, handle func(context.Context) error) error {
		_, err := claims.WithClaims(ctx, s.Cases.Reader, func(ctx context.Context) (rest.Done, error) {
			if err := claims.DeclareClaim(ctx, "settings/"+r.ID); err != nil {
				return rest.Done{}, err
			}
			return rest.Done{}, api.Around(ctx, mayRepeat, handle)
		})
		return err
	}
	return &claiming
}
