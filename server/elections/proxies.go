package elections

import (
	"context"
	"slices"

	"gongzhi/internal/elections"
	"gongzhi/internal/elections/electorate"
)

// listStandingProxies returns the published proxies (authorisations to vote for somebody else) that are still valid.
// A proxy can lapse when a person whom it names is removed from the voters' roll.
func (s *Service) listStandingProxies(ctx context.Context, f rollAccess) ([]elections.Proxy, error) {
	if len(f.rules.Proxies) == 0 {
		return nil, nil
	}
	struck, err := s.listStruck(ctx, f.kase.Number)
	if err != nil || len(struck) == 0 {
		return f.rules.Proxies, err
	}
	isStruck, err := electorate.LoadStruckTest(ctx, s.Electorates, f.kase.Number, struck)
	return elections.StandingProxies(f.rules.Proxies, f.rules.Mode, isStruck), err
}

// warnOfStruckProxies returns a warning if a proxy names somebody who is about to be removed from the roll. strike
// holds the roll numbers of those voters.
func (s *Service) warnOfStruckProxies(ctx context.Context, f rollAccess, strike []string) ([]string, error) {
	lines, err := s.Electorates.Namesakes(ctx, f.kase.Number, elections.ListProxyNames(f.rules.Proxies))
	roll := elections.IndexRoll(lines)
	text := elections.WarnOfProxies(f.rules.Proxies, f.rules.Mode, func(name, no string) bool {
		meant := roll.Find(name, no)
		return len(meant) == 1 && slices.Contains(strike, meant[0].No)
	})
	if text == "" {
		return nil, err
	}
	return []string{text}, err
}
