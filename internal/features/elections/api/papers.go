package api

import (
	"context"

	"gongzhi/internal/document"
	"gongzhi/internal/features/elections/papers"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/procedure/election/electing"
)

// documents returns the printed papers of elections.
func (s *Service) documents() []document.Kind {
	return papers.Kinds(papers.Source{Intake: func(k procedure.Kind) procedure.Intake { return s.Cases.Intakes[k] },
		Counts: s.Counting, Rulings: func(ctx context.Context) (electing.Rulings, error) { return s.Terms.Rulings(ctx) }, Rolls: s.Electorates, Readings: s.Readings, MayReadRoll: s.mayReadRoll})
}

// mayReadRoll refuses a session that may not see who is on the roll of a case.
func (s *Service) mayReadRoll(ctx context.Context, kase record.Case, community string) error {
	f, err := s.withRights(ctx, franchise{kase: kase, of: electing.Franchise{Community: community}})
	if err == nil && !f.may.People {
		return errRollPersons
	}
	return err
}
