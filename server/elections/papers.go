package elections

import (
	"context"

	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/document"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/papers"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// This file supplies the package papers, which defines the printed documents of elections, with its data and with the
// check of who may see the voters' roll.

func (s *Service) documentKinds() []document.Kind {
	return papers.Kinds(papers.Source{
		Hooks:       s.Hooks,
		Counts:      s.Counting,
		Rolls:       s.Electorates,
		Readings:    s.Readings,
		MayReadRoll: s.checkRollAccess,
		WasLastClerk: func(ctx context.Context, kase record.Case) (bool, error) {
			return s.Cases.WasLastClerk(ctx, kase)
		},
		MayReadCards: s.mayReadCards,
		StoredForm: func(ctx context.Context, number string) ([]byte, error) {
			return s.Reader.CaseForm(ctx, number)
		},
		Struck:     s.listStruck,
		RollGrowth: s.measureRollGrowth,
		Rulings:    func(ctx context.Context) (elections.Rulings, error) { return s.Terms.Rulings(ctx) },
	})
}

// checkRollAccess refuses a session that may not see who is on the roll of a case.
func (s *Service) checkRollAccess(ctx context.Context, kase record.Case, community string) error {
	f, err := s.addRollRights(ctx, rollAccess{kase: kase, rules: elections.Franchise{Community: community}})
	if err == nil && !f.may.People {
		return errRollPersons
	}
	return err
}

// mayReadCards reports whether the session may read the identity numbers that were typed in a case. The last
// clerk of a closed case may, so that she need not type them again in the other committee's election.
func (s *Service) mayReadCards(ctx context.Context, number string) (bool, error) {
	form, err := s.Cases.ReadableForm(ctx, number)
	if procedure.IsNotFound(err) {
		return false, nil
	}
	if err != nil || form.Show(papers.ParticularsField) != nil {
		return err == nil, err
	}

	kase, err := s.Reader.Case(ctx, access.From(ctx).Scope, number)
	if err != nil {
		return false, err
	}

	wasLastClerk, err := s.Cases.WasLastClerk(ctx, kase)
	if wasLastClerk {
		cases.NoteReading(ctx, kase, cases.ReadsPrivateFields)
	}
	return wasLastClerk, err
}
