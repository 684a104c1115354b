package suppliers

import (
	"context"
	"fmt"
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/bidding"
	"gongzhi/internal/slicex"
	"gongzhi/server/purchases/tenders"
	"gongzhi/server/rest"
)

// This file builds the receipt that a supplier gets for an offer. It shows when the offer arrived, and the
// fingerprint that the buyer will also see when the offers are opened.

// receiptView is the receipt of one's own offer or final price.
type receiptView struct {
	At          string
	Fingerprint []string // the fingerprint, in groups that can be read out
	Files       int
	// Offer is nil where the content is damaged, or Concealed.
	Offer     *offerView
	Concealed bool
}

// offerView is the content of an offer without its statement.
type offerView struct {
	Price   priceView
	Left    bool // the supplier has left instead of naming a final price
	Bidder  string
	Members []purchases.ConsortiumMember
	Project string
	Lines   []lineView
	Files   []fileView
}

type lineView struct{ Name, Yuan string }

type fileView struct {
	Name, Size string
	SHA256     []string
}

func (t tenderView) viewOffer(o bidding.Offer) *offerView {
	v := &offerView{
		Price:   t.viewPrice(o.Price),
		Left:    o.Price == 0,
		Project: o.Project,
		Bidder:  o.Bidder(),
		Members: o.Members,
	}

	v.Lines = slicex.Map(o.Lines, func(l bidding.Line) lineView { return lineView{l.Name, viewSum(l.Fen).Yuan} })
	for _, f := range o.Files {
		file := fileView{Name: f.Name, Size: formatFileSize(int64(f.Size))}
		if f.SHA256 != "" {
			file.SHA256 = chunks(f.SHA256)
		}
		v.Files = append(v.Files, file)
	}

	return v
}

func formatFileSize(bytes int64) string {
	switch {
	case bytes < 1<<10:
		return fmt.Sprintf("%d 字节", bytes)
	case bytes < 1<<20:
		return fmt.Sprintf("%.1f KB", float64(bytes)/(1<<10))
	}
	return fmt.Sprintf("%.1f MB", float64(bytes)/(1<<20))
}

// viewReceipt formats a receipt. It hides the content of a still sealed offer if officials have reset the password
// since the offer arrived, because they may hold the account. reset is the result of lastOfficialReset.
func (t tenderView) viewReceipt(r bidding.Receipt, opened bool, reset time.Time) *receiptView {
	v := &receiptView{At: tenders.PreciseTime(r.At), Fingerprint: chunks(r.Fingerprint), Files: r.Files}
	v.Concealed = !opened && !reset.Before(r.At)
	if !v.Concealed && r.Offer.Fingerprint != "" {
		v.Offer = t.viewOffer(r.Offer)
	}
	return v
}

// lastOfficialReset returns when officials last voided a supplier's password, or the zero time.
func (s *Service) lastOfficialReset(ctx context.Context, who *bidding.Supplier) (last time.Time, err error) {
	all, err := s.Bidding.Store.Recoveries(ctx, who.Code)
	for _, r := range all {
		if r.Confirmed && r.Decided.After(last) {
			last = r.Decided
		}
	}
	return last, err
}

// receiptPage shows the receipts of the current round on a page of their own, to print or, with ?save, to download.
func (s *Service) receiptPage(ctx context.Context, v supplierVisit) (supplierPage, error) {
	page, err := s.loadTenderPage(ctx, v)
	if err != nil {
		return page, err
	}
	if page.Tender.Receipt == nil {
		return page, procedure.Errorf(procedure.NotFound, bidding.CodeNone,
			"贵单位本次未递交文件或文件已撤回，暂无回执。")
	}
	page.Show, page.Title = "receipt", "递交回执"
	if _, page.Saved = v.GetQuery("save"); page.Saved {
		v.Header("Content-Disposition", rest.Disposition("递交回执 "+page.Tender.Number+".html"))
	}
	return page, nil
}
