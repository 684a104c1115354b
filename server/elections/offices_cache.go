package elections

import (
	"bytes"
	"context"
	"fmt"
	"slices"

	"gongzhi/internal/cases/casecache"
	"gongzhi/internal/elections"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// This file caches who holds the offices of a community, such as the chair of its residents' committee, according to
// its recent elections and the disputes about them.

// loadCachedOffices is loadOffices. Its result is reused until the day ends, or one of the cases or
// disputes has a new event.
func (s *Service) loadCachedOffices(
	ctx context.Context, community string, own, disputes []record.Case,
) ([]elections.Office, error) {
	versions := slicex.Index(slices.Concat(own, disputes), func(c record.Case) (string, casecache.Version) {
		return c.Number, casecache.VersionOf(c)
	})
	version := fmt.Sprint(s.Clock.Today(), versions) // a map is printed in the order of its keys
	return s.offices.Load(ctx, s.Clock.Now(), community, version, func() ([]elections.Office, error) {
		return s.loadOffices(ctx, community, own)
	})
}

// recentDispute is a complaint, an annulment or a postponement, which may change the offices of the communities
// that its form names.
type recentDispute struct {
	kase record.Case
	form []byte // nil if it cannot be read
}

func (s *Service) listRecentDisputes(ctx context.Context) ([]recentDispute, error) {
	cases, err := s.Cases.Lists.RecentCases(ctx, elections.RulingKinds(), nil, s.postsWatchedSince())
	return slicex.Map(cases, func(c record.Case) recentDispute {
		form, _ := s.Reader.CaseForm(ctx, c.Number) // without its form it counts for every community
		return recentDispute{c, form}
	}), err
}

// selectDisputes returns the disputes that may concern a community, so that the others leave its cached offices alone.
func selectDisputes(all []recentDispute, community string) []record.Case {
	return slicex.FilterMap(all, func(d recentDispute) (record.Case, bool) {
		return d.kase, d.form == nil || bytes.Contains(d.form, []byte(`"`+community+`"`))
	})
}
