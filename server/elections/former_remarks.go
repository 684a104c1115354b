package elections

import (
	"context"
	"sync"

	"gongzhi/internal/elections"
	"gongzhi/internal/elections/count"
	"gongzhi/internal/procedure"
)

// newConcealer returns a function that rewords those remarks of earlier releases from which the votes of a case's
// mobile boxes follow. It reads the case's ballots only once it meets such a remark. If that fails, it rewords
// them all.
func (s *Service) newConcealer(ctx context.Context, number string) func(string) string {
	load := sync.OnceValue(func() count.Concealment {
		c, err := s.loadConcealment(ctx, number)
		if err != nil {
			s.Logger.WarnContext(ctx, "read the mobile boxes", "case", number, "error", err)
			return count.Concealment{Doubts: true, VoidEffect: true}
		}
		return c
	})

	return func(text string) string {
		if !count.MayRevealVotes(text) {
			return text
		}
		return load().Apply(text)
	}
}

func (s *Service) loadConcealment(ctx context.Context, number string) (c count.Concealment, err error) {
	ballots, err := s.Counting.AllBallots(ctx, number)
	if err != nil {
		return c, err
	}
	state, err := procedure.ReadState(ctx, s.Cases.Reader, number, elections.Fold)
	if err != nil {
		return c, err
	}

	for _, b := range ballots {
		readings, err := s.Counting.CountReadings(ctx, number, b.N)
		if err != nil {
			return c, err
		}
		c.Include(b, readings, listTallies(b, state))
	}
	return c, nil
}

// listTallies returns the stored result of a ballot, and all that were announced for it.
func listTallies(b count.Ballot, state elections.State) (tallies []elections.Tally) {
	if b.Result != nil {
		tallies = append(tallies, elections.Tally(*b.Result))
	}
	for _, c := range state.Counts {
		if c.Ballot == b.N && c.Tally != nil {
			tallies = append(tallies, *c.Tally)
		}
	}
	return tallies
}
