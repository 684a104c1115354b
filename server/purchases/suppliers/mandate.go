package suppliers

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"

	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/bidding"
	"gongzhi/server/purchases/tenders"
)

// A mandate is a stamped letter of authorisation (授权委托书) that proves that a supplier's account may act for its
// organisation. This file serves the page on which a supplier uploads it for an official to review.

// mandateView shows the state of the proof that a supplier acts for its organisation.
type mandateView struct {
	Trust bidding.Trust
	File  string
	At    string
	Why   string // why the mandate was rejected
}

func viewMandate(m bidding.Mandate) *mandateView {
	v := &mandateView{Trust: m.Trust(), File: m.Name, Why: m.Last().Why}
	if m.ID != "" {
		v.At = tenders.PreciseTime(m.At)
	}
	return v
}

// mandatePage returns the page with a supplier's mandate and password resets, and all its mandates.
func (s *Service) mandatePage(ctx context.Context, v supplierVisit) (supplierPage, bidding.Mandates, error) {
	all, err := s.Bidding.Store.Mandates(ctx, v.who.ID)
	form := v.form
	if form.Values == nil {
		form = returnForm(v)
	}
	page := supplierPage{Show: "mandate", Title: "单位核实", Form: form, Mandate: viewMandate(all.Last())}
	if err != nil {
		return page, all, err
	}
	page.Resets, err = s.ownResets(ctx, v.who, all)
	return page, all, err
}

func (s *Service) showMandate(ctx context.Context, v supplierVisit) (supplierPage, error) {
	page, all, err := s.mandatePage(ctx, v)
	if v.Query("done") != "" && len(all) > 0 {
		page.Done = "授权委托书已上传。"
	}
	return page, err
}

// uploadMandate stores a letter of authorisation with the organisation's stamp, and notifies the streets that may
// review it. Nothing records from which purchase the supplier comes.
func (s *Service) uploadMandate(ctx context.Context, v supplierVisit) (supplierPage, error) {
	page, earlier, err := s.mandatePage(ctx, v)
	if err = cmp.Or(err, v.unread); err != nil {
		return page, err
	}

	files, err := checkUploadedFiles(v.form.Files)
	if err != nil {
		return page, err
	}
	if len(files) != 1 {
		return page, procedure.Invalidf("supplier.mandate_file",
			"请上传一份加盖公章的授权委托书（扫描件或照片）。")
	}

	content := v.form.Files[0].Content
	sum := sha256.Sum256(content)
	m := bidding.Mandate{
		ID:       rand.Text(),
		Supplier: v.who.ID,
		Name:     files[0].Name,
		Type:     files[0].Type,
		Size:     int64(len(content)),
		SHA256:   hex.EncodeToString(sum[:]),
		At:       s.Clock.Now(),
	}

	differs, err := earlier.Admit(m)
	if err != nil {
		return page, err
	}

	if differs {
		if err := s.Cases.Blobs.Put(ctx, m.SHA256, content); err != nil {
			return page, err
		}
		if err := s.Bidding.Store.AddMandate(ctx, m); err != nil {
			return page, err
		}
		earlier = append(earlier, m)
	}

	if err := s.notifyOfMandate(ctx, earlier); err != nil {
		return page, err
	}
	t, err := s.findTender(ctx, v.form.Line("cg"))
	if procedure.AsError(err) != nil {
		return supplierPage{next: tenders.SuppliersPath + "/unit?done=sent"}, nil
	}

	return supplierPage{next: t.Path}, err
}

// notifyOfMandate tells the streets that may see a supplier's last mandate that it awaits review, without naming a
// purchase. The deduplication key is the first mandate since the last review, so a street gets the message once.
func (s *Service) notifyOfMandate(ctx context.Context, all bidding.Mandates) error {
	first := len(all)
	for first > 0 && all[first-1].Trust() == bidding.Waiting {
		first--
	}
	if first == len(all) {
		return nil
	}

	last := all.Last()
	tenders, err := s.loadTenders(ctx, nil)
	if err != nil {
		return err
	}

	streets, err := s.dealingsByStreet(ctx, tenders, last.Supplier)
	if err != nil {
		return err
	}

	var list []notify.Message
	for unit, d := range streets {
		if d.VisibleMandate(all).ID == last.ID {
			list = append(list, notify.Message{
				Source:    "mandate." + all[first].ID,
				Kind:      notify.Mandate,
				At:        last.At,
				Title:     "授权委托书",
				TaskTitle: "授权委托书",
				To:        procedure.Holder{Unit: unit, Role: procedure.StreetOffice},
			})
		}
	}

	return s.Outbox.QueueMessages(ctx, list)
}
