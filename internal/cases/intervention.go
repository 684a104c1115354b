package cases

import (
	"context"

	"gongzhi/internal/access"
	"gongzhi/procedure"
)

// checkImpartial refuses an intervention (record.IsIntervention) to a party to the case: its applicant, or somebody whom its form
// names. The applicant's colleagues are no parties, because an operator may work in the only street of an installation.
func (m Loaded) checkImpartial() *procedure.Error {
	kinds := procedure.Map(m.parties, func(p procedure.Party) procedure.PartyKind { return p.Kind })
	recusal := procedure.NewRecusal(m.Case.Filer(), true, kinds, m.parties)
	why := recusal.Reason(newPerson(m.who.User.ID, m.who.User.Name, m.who.Posts), m.Case.Unit)
	if why == "" {
		return nil
	}
	return procedure.Errorf(procedure.Forbidden, "case.recused",
		"您%s，应当回避。终止、退回 %s 要由别的同事提出和复核；这个岗位没有别人的，请系统管理员再任命一位。", why, m.Case.Number)
}

// CheckImpartial returns a refusal if the session's user is a party to a case, and so may not approve an intervention in it.
// It applies no scope.
func (s *Service) CheckImpartial(ctx context.Context, number string) (*procedure.Error, error) {
	desk, err := s.Reader.CurrentDesk(ctx, access.Everything, number)
	if procedure.IsNotFound(err) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	m, err := s.loadFrom(ctx, desk)
	if err != nil {
		return nil, err
	}
	m.who = access.From(ctx)
	return m.checkImpartial(), nil
}
