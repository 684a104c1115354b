package suppliers

import (
	"cmp"
	"context"
	"slices"
	"time"

	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/bidding"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/server/rest"
)

// This file lets a buyer list the suppliers with whom it has dealings, and review their mandates. A mandate is the
// stamped letter of authorisation that proves that an account may act for its organisation.

// KnownSupplier is a supplier as buyers see it.
type KnownSupplier struct {
	ID      string        `json:"id"`
	Code    string        `json:"code" doc:"统一社会信用代码"`
	Name    string        `json:"name"`
	Contact string        `json:"contact"`
	Phone   string        `json:"phone"`
	At      time.Time     `json:"at" doc:"the time at which the supplier registered"`
	Trust   bidding.Trust `json:"trust" doc:"whether he is known to act for his organisation"`
	Mandate *MandateView  `json:"mandate,omitempty" doc:"the supplier's last letter of authorisation (授权委托书)"`
}

// MandateView is a mandate with the result of its review.
type MandateView struct {
	ID      string     `json:"id"`
	Name    string     `json:"name" doc:"the name of the file"`
	At      time.Time  `json:"at"`
	Why     string     `json:"why,omitempty"`
	By      string     `json:"by,omitempty"`
	Decided *time.Time `json:"decided,omitempty"`
}

func viewKnownSupplier(k bidding.Known) KnownSupplier {
	v := KnownSupplier{
		ID:      k.ID,
		Code:    k.Code,
		Name:    k.Name,
		Contact: k.Contact,
		Phone:   k.Phone,
		At:      k.At,
		Trust:   k.Mandate.Trust(),
	}
	if m := k.Mandate; m.ID != "" {
		last := m.Last()
		v.Mandate = &MandateView{ID: m.ID, Name: m.Name, At: m.At, Why: last.Why, By: last.By}
		if last.By != "" {
			v.Mandate.Decided = &last.At
		}
	}
	return v
}

// listSuppliers lists the suppliers with whom the session deals: first those whose mandate awaits review,
// then by credit code.
func (s *Service) listSuppliers(ctx context.Context, _ *rest.None) (*rest.Reply[[]KnownSupplier], error) {
	all, err := s.Bidding.Store.Suppliers(ctx)
	if err != nil {
		return nil, err
	}

	ids := slicex.Map(all, func(k bidding.Known) string { return k.ID })
	d, err := s.ownDealings(ctx, ids...)
	if err != nil {
		return nil, err
	}

	list := []KnownSupplier{}
	for _, k := range all {
		if !d.dealsWith(k.ID) {
			continue
		}
		mandates, err := s.Bidding.Store.Mandates(ctx, k.ID)
		if err != nil {
			return nil, err
		}
		k.Mandate = d.VisibleMandate(mandates)
		list = append(list, viewKnownSupplier(k))
	}

	slices.SortStableFunc(list, func(a, b KnownSupplier) int {
		first := func(v KnownSupplier) int {
			if v.Trust == bidding.Waiting {
				return 0
			}
			return 1
		}
		return cmp.Or(first(a)-first(b), cmp.Compare(a.Code, b.Code))
	})
	return rest.Answer(list), err
}

type mandateInput struct {
	rest.IDPath
	Mandate string `path:"mandate" maxLength:"80"`
}

type verdictInput struct {
	rest.IDPath
	Mandate string `path:"mandate" maxLength:"80"`
	Body    MandateVerdict
}

// MandateVerdict is an official's decision on whether an account acts for its organisation.
type MandateVerdict struct {
	Confirmed bool   `json:"confirmed"`
	Why       string `json:"why,omitempty" maxLength:"200" text:"lines" doc:"the reason, which the supplier reads; needed if the authorisation is not confirmed"`
}

// reviewMandate stores the user's verdict on a supplier's mandate. It refuses if the supplier has
// replaced that mandate.
func (s *Service) reviewMandate(ctx context.Context, in *verdictInput) (*rest.Reply[KnownSupplier], error) {
	k, err := s.LoadDealtSupplier(ctx, in.ID)
	if err != nil {
		return nil, err
	}
	if k.Mandate.ID != in.Mandate {
		return nil, procedure.Conflictf(bidding.CodeMandate, "供应商已更换授权委托书，请刷新后重新核实。")
	}

	v := bidding.Verdict{
		Confirmed: in.Body.Confirmed,
		Why:       in.Body.Why,
		By:        access.From(ctx).Actor().Title(),
		At:        s.Clock.Now(),
	}

	m, err := s.Bidding.Store.JudgeMandate(ctx, in.ID, in.Mandate, v)
	return rest.Answer(viewKnownSupplier(bidding.Known{Supplier: k.Supplier, Mandate: m})), err
}

func (s *Service) downloadMandate(ctx context.Context, in *mandateInput) (*rest.Stream, error) {
	k, err := s.LoadDealtSupplier(ctx, in.ID)
	if err != nil {
		return nil, err
	}
	m := k.Mandate
	if m.ID == "" || m.ID != in.Mandate {
		return nil, procedure.Errorf(procedure.NotFound, bidding.CodeSupplier,
			"未找到该授权委托书，可能已被供应商更换。")
	}

	record.NoteReading(ctx, record.AuditEntry{What: "下载授权委托书", Thing: k.Supplier.Code, Name: k.Supplier.Name})
	if err := record.WriteReadings(ctx); err != nil {
		return nil, err
	}

	content, err := s.Cases.Blobs.Open(ctx, m.SHA256)
	if err != nil {
		return nil, err
	}
	return rest.StoredFile(s.Logger, m.Name, m.Type, m.Size, content), nil
}
