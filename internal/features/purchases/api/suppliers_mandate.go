package api

import (
	"context"
	"crypto/sha256"
	"encoding/hex"

	"gongzhi/internal/features/purchases/bidding"
	"gongzhi/internal/notify"
	"gongzhi/procedure"
	"gongzhi/server/rest"
)

// mandateView is how far a supplier has shown that he acts for his organisation.
type mandateView struct {
	Trust bidding.Trust
	File  string
	At    string
	Why   string // of a refusal
}

func viewMandate(m bidding.Mandate) *mandateView {
	v := &mandateView{Trust: m.Trust(), File: m.Name, Why: m.Last().Why}
	if m.ID != "" {
		v.At = preciseTime(m.At)
	}
	return v
}

func (s *Service) mandatePage(ctx context.Context, v supplierVisit) (supplierPage, bidding.Mandate, error) {
	m, err := s.Bidding.Store.Mandate(ctx, v.who.ID)
	form := v.form
	if form.Values == nil {
		form = cameFrom(v)
	}
	return supplierPage{Show: "mandate", Title: "单位核实", Form: form, Mandate: viewMandate(m)}, m, err
}

func (s *Service) showMandate(ctx context.Context, v supplierVisit) (supplierPage, error) {
	page, m, err := s.mandatePage(ctx, v)
	if v.Query("done") != "" && m.ID != "" {
		page.Done = "授权委托书已经上传。"
	}
	return page, err
}

// sendMandate takes a letter with the seal of the organisation, and tells the buyer from whose purchase the supplier comes.
func (s *Service) sendMandate(ctx context.Context, v supplierVisit) (supplierPage, error) {
	page, _, err := s.mandatePage(ctx, v)
	if err != nil {
		return page, err
	}
	files, err := offeredFiles(v.form.Files)
	if err != nil {
		return page, err
	}
	if len(files) != 1 {
		return page, rest.Invalid("supplier.mandate_file", "请上传一个文件：加盖公章的授权委托书，扫描件或者照片。")
	}
	content := v.form.Files[0].Content
	sum := sha256.Sum256(content)
	m := bidding.Mandate{ID: rest.NewID(), Supplier: v.who.ID, Name: files[0].Name, Type: files[0].Type, Size: int64(len(content)),
		SHA256: hex.EncodeToString(sum[:]), At: s.Clock.Now()}
	if err := s.Cases.Blobs.Put(ctx, m.SHA256, content, m.Type); err != nil {
		return page, err
	}
	if err := s.Bidding.Store.AddMandate(ctx, m); err != nil {
		return page, err
	}
	number := v.form.Line("cg")
	t, err := s.invited(ctx, number)
	if procedure.AsError(err) != nil { // he comes from no purchase: whoever buys finds him in the list
		return supplierPage{next: suppliersPath + "/unit?done=sent"}, nil
	}
	if err != nil {
		return page, err
	}
	return supplierPage{next: t.Path}, s.Outbox.Tell(ctx, []notify.Message{{
		Source: "mandate." + m.ID, Kind: notify.Mandate, At: m.At, Case: number, Title: t.Title, TaskTitle: "授权委托书",
		To: procedure.Holder{Unit: t.unit, Role: procedure.StreetOffice},
	}})
}
