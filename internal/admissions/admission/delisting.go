package admission

import (
	"context"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// findAnyDebt returns what an interrupted case still owes: the payment for an emergency, or else a payment that was due
// when the case ended because its work had left the list.
func (i intake) findAnyDebt(ctx context.Context, end hook.Interruption) (*hook.Debt, error) {
	debt, err := i.FindDebt(ctx, end)
	wasUnpaid := end.Cause == procedure.Delisted && slices.Contains(end.Dropped, Funding.Name)
	if debt != nil || err != nil || !wasUnpaid {
		return debt, err
	}

	_, form, err := i.loadFiledForm(ctx, end.Case)
	if err != nil || form.Fen == 0 || form.Start.After(end.Day) {
		return nil, err
	}

	s, err := procedure.ReadState(ctx, i, end.Case, Fold)
	if err != nil {
		return nil, err
	}

	return &hook.Debt{
		Title:     "结清已到期的经费",
		Note:      "事项已移出清单，每社区 " + rules.Yuan(form.Fen) + " 元的经费已到期且未拨清；社区已开展工作的，请据实拨付",
		Role:      Funding.Seat.Role,
		Creditors: form.creditors(),
		Workdays:  int(s.Pinned.Figures[PublicationPeriod]),
		Stages:    []string{Funding.Name},
	}, nil
}

// creditors returns the posts that confirm the money for the communities of a form.
func (f Form) creditors() []procedure.Holder {
	return slicex.Map(f.Communities, func(code string) procedure.Holder {
		return procedure.Holder{Unit: code, Role: Handover.Seat.Role}
	})
}
