package auth

import (
	"context"
	"crypto/rand"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

func (s *Service) listDelegations(ctx context.Context, _ *rest.None) (*rest.Reply[Delegations], error) {
	who := access.From(ctx)
	given, err := s.Reader.DelegationsFrom(ctx, who.User.ID)
	if err != nil {
		return nil, err
	}
	received, err := s.Reader.DelegationsOf(ctx, who.User.ID)
	return rest.Answer(Delegations{Given: given, Received: received}), err
}

// maxDelegationDays is the maximum length of a delegation, in days.
const maxDelegationDays = 366

func (s *Service) createDelegation(
	ctx context.Context, in *rest.Body[NewDelegation],
) (*rest.Reply[record.Delegation], error) {
	who := access.From(ctx)
	begin, err := calendar.ParseDate(in.Body.Begin)
	if err != nil {
		return nil, err
	}

	end, err := calendar.ParseDate(in.Body.End)
	if err != nil {
		return nil, err
	}

	switch today := calendar.DateOf(s.Clock.Now()); {
	case in.Body.To == who.User.ID:
		return nil, procedure.Invalidf("delegation.self", "不得委托给您本人。")
	case end.Before(begin), end.Before(today):
		return nil, procedure.Invalidf("delegation.term", "委托的结束日期不能早于开始日期或今天。")
	case begin.DaysUntil(end) > maxDelegationDays:
		return nil, procedure.Invalidf("delegation.long", "一次委托最长一年。")
	}

	for _, kind := range in.Body.Kinds {
		if _, ok := s.Cases.Procedure(kind); !ok {
			return nil, cases.ErrNoProcedure
		}
	}

	to, _, err := s.Reader.UserByLogin(ctx, in.Body.To)
	if err != nil {
		return nil, err
	}
	if to.Disabled {
		return nil, procedure.Invalidf("delegation.disabled", "%s的账号已停用，无法接受委托。", to.Title())
	}
	defer s.Access.InvalidateCache()

	d := record.Delegation{
		ID:       rand.Text(),
		From:     who.User.ID,
		FromName: who.User.Name,
		To:       to.ID,
		ToName:   to.Name,
		Kinds:    in.Body.Kinds,
		Begin:    begin.String(),
		End:      end.String(),
	}

	return rest.Answer(d), s.People.SaveDelegation(ctx, d)
}

func (s *Service) revokeDelegation(ctx context.Context, in *rest.IDPath) (*rest.Done, error) {
	who := access.From(ctx)
	given, err := s.Reader.DelegationsFrom(ctx, who.User.ID)
	if err != nil {
		return nil, err
	}
	if !slices.ContainsFunc(given, func(d record.Delegation) bool { return d.ID == in.ID }) {
		return nil, procedure.ErrNotFound
	}
	defer s.Access.InvalidateCache()
	return &rest.Done{}, s.People.RevokeDelegation(ctx, in.ID, s.Clock.Now())
}
