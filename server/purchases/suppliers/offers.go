package suppliers

import (
	"cmp"
	"context"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/bidding"
	"gongzhi/internal/slicex"
	"gongzhi/server/purchases/tenders"
	"gongzhi/server/rest"
)

// This file handles the form with which a supplier submits an offer (a bid) for a purchase. The supplier first sees
// the typed values for confirmation, and then adds the files.

const maxOfferFiles = 5

// chunks splits a fingerprint or a code into groups of four characters, which are easy to read aloud.
func chunks(text string) (groups []string) {
	const n = 4
	for ; len(text) > n; text = text[n:] {
		groups = append(groups, text[:n])
	}
	return append(groups, text)
}

// readOffer parses and validates the offer form without its files. It refuses a round that ended early and an
// ineligible supplier.
func (s *Service) readOffer(page supplierPage, v supplierVisit) (o bidding.Offer, err error) {
	t := page.Tender
	if !t.last.Taking && s.Clock.Now().Before(t.last.Until) { // it ended before its time
		return o, procedure.Errorf(procedure.Conflict, bidding.CodeOver,
			"本项目已终止，不再接收文件。重新开展的，另行公告。")
	}
	if err := page.Mandate.Trust.MayOffer(); err != nil {
		return o, err
	}

	o = bidding.Offer{Supplier: *v.who, Statement: v.form.Line("statement")}
	if o.Members, err = readMembers(t.Tender, *v.who, v.form); err != nil {
		return o, err
	}
	if o.Price, err = bidding.ReadYuan(v.form.Get("price")); err != nil {
		return o, err
	}

	if t.Call != nil {
		o.Project = v.form.Get("project")
		if o.Lines, err = bidding.ReadLines(v.form.Line("lines")); err != nil {
			return o, err
		}
		return o.CheckProposal(*t.Call)
	}

	return o, bidding.CheckPrice(o.Price)
}

// offerConfirmationPage turns a tender's page into the one where the supplier confirms o and chooses its files, or says
// what an ambiguous price means. Files are chosen last, so that no correction of the sum loses them.
func offerConfirmationPage(page supplierPage, o bidding.Offer) supplierPage {
	c := newConfirmation(page.Form.Values)
	if c.Readings == nil {
		c.Offer = page.Tender.viewOffer(o)
		c.Price = c.Offer.Price
	}
	page.Show = "confirm"
	page.Title = "尚未递交：请核对金额"
	page.Confirm = c
	return page
}

// previewOffer shows an offer for confirmation, or asks what an ambiguous sum means. It stores nothing.
func (s *Service) previewOffer(ctx context.Context, v supplierVisit) (supplierPage, error) {
	page, err := s.loadTenderPage(ctx, v)
	if err != nil {
		return page, err
	}
	if !page.Tender.Taking {
		return page, procedure.Errorf(procedure.Conflict, bidding.CodeLate,
			"递交已截止或项目已终止，无法继续递交；截止前递交的文件仍然有效。")
	}
	o, err := s.readOffer(page, v)
	if err != nil && newConfirmation(v.form.Values).Readings == nil {
		return page, err
	}
	return offerConfirmationPage(page, o), nil
}

// submitOffer validates, encrypts and stores the posted offer with its files, replacing the supplier's earlier
// offer in the last round.
func (s *Service) submitOffer(ctx context.Context, v supplierVisit) (supplierPage, error) {
	page, err := s.loadTenderPage(ctx, v)
	if err != nil {
		return page, err
	}

	t := page.Tender
	o, err := s.readOffer(page, v)
	if err != nil {
		return page, cmp.Or(v.unread, err)
	}

	if t.Taking { // what is refused from here on can be sent again with other files
		page = offerConfirmationPage(page, o)
	}
	if o.Files, err = checkUploadedFiles(v.form.Files); cmp.Or(v.unread, err) != nil {
		return page, cmp.Or(v.unread, err)
	}
	if err := markAgreement(&o, v.form.Files); err != nil {
		return page, err
	}

	contents := slicex.Map(v.form.Files, func(f rest.FormFile) []byte { return f.Content })
	if _, err := s.Bidding.Submit(ctx, tenders.RoundOf(t.Number, t.Tender, len(t.Rounds)), o, contents); err != nil {
		return page, err
	}
	return supplierPage{next: t.Path + "?done=offer"}, nil
}

// checkUploadedFiles validates the number, names and types of uploaded files, and returns them without their content.
func checkUploadedFiles(sent []rest.FormFile) ([]bidding.File, error) {
	if len(sent) > maxOfferFiles {
		return nil, procedure.Invalidf("offer.files", "最多上传 %d 个文件，请合并后重新上传。", maxOfferFiles)
	}

	files := make([]bidding.File, len(sent))
	for i, f := range sent {
		name, err := rest.FileName(f.Name)
		if err != nil {
			return nil, err
		}
		if len(f.Content) == 0 {
			return nil, procedure.Invalidf("file.empty", "文件「%s」内容为空。", name)
		}
		name, kind, err := rest.FileType(name, f.Content)
		if err != nil {
			return nil, err
		}
		files[i] = bidding.File{Name: name, Type: kind}
	}

	return files, nil
}

func (s *Service) withdrawOffer(ctx context.Context, v supplierVisit) (supplierPage, error) {
	page, err := s.loadTenderPage(ctx, v)
	if err != nil {
		return page, err
	}
	t := page.Tender
	if err := s.Bidding.Drop(ctx, tenders.RoundOf(t.Number, t.Tender, len(t.Rounds)), v.who.ID); err != nil {
		return page, err
	}
	return supplierPage{next: t.Path + "?done=withdrawn"}, nil
}
