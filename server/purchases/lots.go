package purchases

import (
	"cmp"
	"context"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/bidding"
	"gongzhi/internal/record"
	"gongzhi/rules"
	"gongzhi/server/rest"
)

// PurchaseLot is a lot (采购包) with the state of its case. A lot is a part of a purchase that has its own contract.
type PurchaseLot struct {
	purchases.Lot
	Status  string `json:"status" doc:"the lot's progress or end, in Chinese"`
	Visible bool   `json:"visible" doc:"the caller may open its case"`
}

// lotsOf returns the lots of a case, or nil if it is not divided.
func (s *Service) lotsOf(ctx context.Context, c record.Case) ([]purchases.Lot, error) {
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

	lots, err := s.lotsOf(ctx, c)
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
			row.Status, row.Visible = lotStatus(own, lot), hidden == nil
		}
		list = append(list, row)
	}

	return rest.Answer(list), nil
}

// lotStatus says how far a lot has come, as far as that is public.
func lotStatus(c record.Case, lot purchases.Lot) string {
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

// archiveParentLink links the archive of a lot or a renewal to the case that it continues, which has the
// earlier documents.
func (s *Service) archiveParentLink(ctx context.Context, c record.Case, list *cases.Archive) error {
	if s.Hooks[c.Kind].Lots == nil || c.Parent == "" {
		return nil
	}
	parent, err := s.Reader.Case(ctx, access.Everything, c.Parent)
	if err == nil && parent.Kind == c.Kind {
		list.Add("所属的采购", cases.ArchiveFile{
			Name: parent.Number + " " + parent.Title,
			What: "此前各环节的材料见该办件的档案",
			At:   parent.StartedAt,
			Link: cases.CasePage(parent.Number, ""),
		})
	}
	return err
}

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
func (s *Service) supplierLots(ctx context.Context, t tenderView, who *bidding.Supplier) (views []lotView, err error) {
	project, err := s.Reader.Case(ctx, access.Everything, cmp.Or(t.Project, t.Number))
	if err != nil {
		return nil, err
	}

	lots, err := s.lotsOf(ctx, project)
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

	t, invites, err := s.loadTender(ctx, c)
	if err != nil || !invites {
		return err
	}
	own := []tenderView{s.viewTender(c, t)}
	if err := s.addReceipts(ctx, own, who); err != nil {
		return err
	}

	v.Path, v.Status = own[0].Path, lotStatus(c, v.Lot)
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
