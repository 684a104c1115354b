package suppliers

import (
	"cmp"
	"context"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/bidding"
	"gongzhi/rules"
	"gongzhi/server/purchases/tenders"
)

// lotView is a lot as suppliers see it.
type lotView struct {
	purchases.Lot
	Path, Sums, Status string
	Here               bool // the page is that of this lot
}

// Divided reports whether the page shows a purchase that is divided into lots. It is false on the page of
// one of those lots.
func (p supplierPage) Divided() bool { return len(p.Lots) > 0 && p.Tender.Project == "" }

// supplierLots returns all lots of the purchase that t is or belongs to, each with its public status for
// the supplier who.
func (s *Service) supplierLots(
	ctx context.Context,
	t tenderView,
	who *bidding.Supplier,
) (views []lotView, err error) {
	project, err := s.Reader.Case(ctx, access.Everything, cmp.Or(t.Project, t.Number))
	if err != nil {
		return nil, err
	}

	lots, err := s.Tenders.LotsOf(ctx, project)
	for _, lot := range lots {
		v := lotView{
			Lot:    lot,
			Sums:   "预算 " + rules.Yuan(lot.Budget) + " 元",
			Status: "尚未开始接收响应文件",
			Here:   lot.Case == t.Number,
		}
		if lot.Ceiling > 0 {
			v.Sums += " · 最高限价 " + rules.Yuan(lot.Ceiling) + " 元"
		}
		if lot.Case != "" {
			if err := s.addLotStatus(ctx, &v, who); err != nil {
				return nil, err
			}
		}
		views = append(views, v)
	}

	return views, err
}

// addLotStatus sets v.Path and v.Status once the lot has invited suppliers. The status also says if the given
// supplier has bid.
func (s *Service) addLotStatus(ctx context.Context, v *lotView, who *bidding.Supplier) error {
	c, err := s.Reader.Case(ctx, access.Everything, v.Case)
	if err != nil {
		return err
	}

	t, invites, err := s.Tenders.LoadTender(ctx, c)
	if err != nil || !invites {
		return err
	}
	own := []tenderView{s.viewTender(c, t)}
	if err := s.addReceipts(ctx, own, who); err != nil {
		return err
	}

	v.Path, v.Status = own[0].Path, tenders.LotStatus(c, v.Lot)
	switch {
	case own[0].Taking:
		v.Status = own[0].Until + " 截止"
	case v.Winner != "" && v.Terminated:
		v.Status += " · 原成交供应商：" + v.Winner
	case v.Winner != "":
		v.Status += " · " + v.Winner + "，" + rules.Yuan(v.Price) + " 元"
	}

	if own[0].Receipt != nil {
		v.Status += " · 您已递交"
	}
	return nil
}

// groupLots merges into a listed parent purchase its lots that take offers in their first round until the parent's
// deadline: it counts them in its Lots, sets its Taking, and removes them from the slice in place. A lot with the
// supplier's offer is counted but stays.
func groupLots(all []tenderView) []tenderView {
	at := map[string]int{}
	for i, t := range all {
		at[t.Number] = i
	}
	grouped := map[string]bool{}
	for _, lot := range all {
		if i, listed := at[lot.Project]; listed && lot.Taking && len(lot.Rounds) == 1 && lot.Until == all[i].Until {
			all[i].Taking, grouped[lot.Number] = true, lot.Receipt == nil
			all[i].Lots++
		}
	}
	return slices.DeleteFunc(all, func(t tenderView) bool { return grouped[t.Number] })
}
