package cases

import (
	"context"

	"gongzhi/internal/access"
	"gongzhi/internal/cases/damage"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// An intervention is an action of an operator that cannot be undone: terminating a case, or sending it back to an
// earlier stage. It needs a second person's approval. This file also keeps people with an interest in the case (its
// parties) from making or approving one.

// requireReview refuses an intervention that no second person has approved.
func (p Prepared) requireReview() error {
	if !record.IsIntervention(p.Command.Action) || p.Input.secondPerson != "" {
		return nil
	}
	return procedure.Errorf(procedure.Forbidden, "action.needs_review",
		"「%s」须经另一人复核。请通过 POST /cases/%s/remedies 提出。", p.action.Label, p.Case.Number)
}

// checkImpartial refuses an intervention (record.IsIntervention) to a party to the case.
func (loaded Loaded) checkImpartial() *procedure.Error {
	why := loaded.describeInterest(newPerson(loaded.Who.User.ID, loaded.Who.User.Name, loaded.Who.Posts))
	if why == "" {
		return nil
	}
	return procedure.Errorf(procedure.Forbidden, "case.recused",
		"您%s，应当回避。终止、退回 %s 须由其他人员提出和复核；该岗位无其他人员的，请系统管理员增加任命。",
		why, loaded.Case.Number)
}

// describeInterest says in Chinese why a person is a party to the case, or returns "". Parties are its applicant
// and those whom its form names. The applicant's colleagues are none, because an operator may work in the only
// street of an installation.
func (loaded Loaded) describeInterest(person procedure.Person) string {
	kinds := slicex.Map(loaded.Parties, func(p procedure.Party) procedure.PartyKind { return p.Kind })
	return procedure.NewRecusal(loaded.Case.Filer(), true, kinds, loaded.Parties).Reason(person, loaded.Case.Unit)
}

// CheckImpartial returns a refusal if the session's user is a party to a case, and so may not approve an intervention
// in it. It applies no scope.
func (s *Service) CheckImpartial(ctx context.Context, number string) (*procedure.Error, error) {
	loaded, err := s.loadWithParties(ctx, number)
	if loaded == nil || err != nil {
		return nil, err
	}
	loaded.Who = access.From(ctx)
	return loaded.checkImpartial(), nil
}

// FindParties returns those of some users who are parties to a case. It applies no scope.
func (s *Service) FindParties(ctx context.Context, number string, users ...string) (parties []string, _ error) {
	loaded, err := s.loadWithParties(ctx, number)
	if loaded == nil || err != nil {
		return nil, err
	}
	for _, user := range users {
		a, err := s.Access.Account(ctx, user)
		if err != nil {
			return nil, err
		}
		if loaded.describeInterest(newPerson(user, a.User.Name, a.Posts)) != "" {
			parties = append(parties, user)
		}
	}
	return parties, nil
}

// loadWithParties loads only a case and its parties, or returns nil if the record lacks it. A damaged case must still
// be ended, so one without its procedure or form has no party but the applicant.
func (s *Service) loadWithParties(ctx context.Context, number string) (*Loaded, error) {
	desk, err := s.Reader.CurrentDesk(ctx, access.Everything, number)
	if procedure.IsNotFound(err) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}

	loaded := &Loaded{Case: desk.Case}
	if loaded.Proc, err = s.ProcedureOf(ctx, loaded.Case.Kind, loaded.Case.Version); err == nil {
		loaded.Parties, err = s.loadParties(ctx, loaded.Proc, number, s.lazyForm(ctx, number))
	}
	if procedure.IsNotFound(err) || damage.Is(err) {
		return loaded, nil
	}

	return loaded, err
}
