package tenders

import (
	"context"

	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

// PurchaseLot is a lot (采购包) with the state of its case. A lot is a part of a purchase that has its own contract.
type PurchaseLot struct {
	purchases.Lot
	Status  string `json:"status" doc:"the lot's progress or end, in Chinese"`
	Visible bool   `json:"visible" doc:"the caller may open its case"`
}

// LotsOf returns the lots of a case, or nil if it is not divided.
func (s *Service) LotsOf(ctx context.Context, c record.Case) ([]purchases.Lot, error) {
	if lots := s.Hooks[c.Kind].Lots; lots != nil {
		return lots(ctx, c.Number)
	}
	return nil, nil
}

func (s *Service) listCaseLots(ctx context.Context, in *rest.CasePath) (*rest.Reply[[]PurchaseLot], error) {
	c, err := s.Access.VisibleCase(ctx, in.Number)
	if err != nil {
		return nil, err
	}

	lots, err := s.LotsOf(ctx, c)
	if err != nil {
		return nil, err
	}

	list := []PurchaseLot{}
	for _, lot := range lots {
		row := PurchaseLot{Lot: lot, Status: "未开始采购"}
		if lot.Case != "" {
			own, err := s.Reader.Case(ctx, access.Everything, lot.Case)
			if err != nil {
				return nil, err
			}
			_, hidden := s.Access.VisibleCase(ctx, lot.Case)
			if hidden != nil && procedure.AsError(hidden) == nil {
				return nil, hidden
			}
			row.Status, row.Visible = LotStatus(own, lot), hidden == nil
		}
		list = append(list, row)
	}

	return rest.Answer(list), nil
}

// LotStatus says how far a lot has come, as far as that is public.
func LotStatus(c record.Case, lot purchases.Lot) string {
	switch {
	case c.State == procedure.Rejected:
		return "未成交"
	case c.State == procedure.Revoked || lot.Terminated:
		return "合同解除"
	case !c.State.Open():
		return c.State.Ending()
	case c.State == procedure.Executing:
		return "正在履约"
	case lot.Winner != "":
		return "已成交"
	}
	return "正在采购"
}
