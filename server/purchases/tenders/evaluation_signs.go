package tenders

import (
	"context"
	"io"
	"slices"

	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/committee"
	"gongzhi/internal/slicex"
	"gongzhi/rules/identity"
)

// This file collects the offers that a committee evaluates, and looks for signs that their bidders have colluded,
// such as the same contact person or the same file author.

// meetingOffers returns the opened offers that the evaluation m judges: those of a purchase's last round, or of all
// rounds of a call for projects. It keeps only the last offer of each organisation.
func (s *Service) meetingOffers(ctx context.Context, m meeting) (all []RoundOffer, err error) {
	for i, r := range m.tender.Rounds {
		if !r.Opened || (m.tender.Call == nil && i+1 < m.Round) {
			continue
		}
		round := RoundOf(m.Case, m.tender, i+1)
		offers, err := s.Bidding.Open(ctx, round)
		if err != nil {
			return nil, err
		}
		for _, o := range offers {
			all = slices.DeleteFunc(all, func(earlier RoundOffer) bool { return earlier.Supplier.ID == o.Supplier.ID })
			all = append(all, RoundOffer{o, round})
		}
	}
	return all, nil
}

// findOffer returns the online offer of the firm with that name and credit code, or false if no offer or more
// than one matches.
func findOffer(offers []RoundOffer, name, code string) (RoundOffer, bool) {
	firms := make([]identity.Firm, len(offers))
	for i, o := range offers {
		firms[i] = identity.Firm{Name: o.Supplier.Name, Code: o.Supplier.Code}
	}
	if at := (identity.Firm{Name: name, Code: code}).Find(firms); len(at) == 1 {
		return offers[at[0]], true
	}
	return RoundOffer{}, false
}

// findCollusionSigns returns the signs of collusion among all bidders, qualified or not, and none for an informal
// evaluation. It does not compare the sums that a call's proposals ask for, because their projects differ.
func (s *Service) findCollusionSigns(
	ctx context.Context, m meeting, standings purchases.Standings,
) ([]purchases.Sign, error) {
	if standings.Informal {
		return nil, nil
	}

	offers, err := s.meetingOffers(ctx, m)
	if err != nil {
		return nil, err
	}

	var bids []committee.Bid
	for _, b := range standings.Bidders {
		bid := committee.Bid{Label: b.Label}
		if m.tender.Call == nil {
			bid.Price = b.FirstPrice
		}
		o, _ := findOffer(offers, b.Name, b.Code)
		bid.Contact = o.Supplier.Contact
		bid.Phone = o.Supplier.Phone
		bid.Mail = o.Supplier.Mail
		bid.Statement = o.Statement
		for _, f := range o.Files {
			known := committee.File{Name: f.Name, SHA256: f.SHA256}
			bid.Files = append(bid.Files, s.examineFile(ctx, f.Key, known, func() ([]byte, error) {
				return s.Bidding.File(ctx, o.round, o.Offer, f)
			}))
		}
		bids = append(bids, bid)
	}

	template, err := s.buyersTemplate(ctx, m)
	return committee.Signs(bids, template), err
}

// buyersTemplate returns the buyer's published text and files of all rounds, which offers may share without a
// sign of collusion.
func (s *Service) buyersTemplate(ctx context.Context, m meeting) (committee.Template, error) {
	ids := slicex.FlatMap(m.tender.Rounds, func(r purchases.TenderRound) []string { return r.Papers })
	papers, err := s.Reader.Attachments(ctx, ids)
	template := committee.Template{Text: m.tender.Need}
	for _, a := range papers {
		template.Files = append(template.Files, s.examineFile(ctx, a.SHA256,
			committee.File{Name: a.Name, SHA256: a.SHA256}, func() ([]byte, error) {
				blob, err := s.Cases.Blobs.Open(ctx, a.SHA256)
				if err != nil {
					return nil, err
				}
				defer blob.Close()
				return io.ReadAll(blob)
			}))
	}

	if err != nil {
		return template, err
	}

	_, issued, err := s.LoadIssuedDocuments(ctx, m.Case, nil)
	for _, d := range issued {
		template.Files = append(template.Files, s.examineFile(ctx,
			m.Case+"/"+d.Kind.Key+"/"+d.ID,
			committee.File{Name: d.Title},
			func() ([]byte, error) {
				file, err := s.Cases.Printing().FillIssued(ctx, d.Kind, m.kase, d.Document)
				if err != nil {
					return nil, err
				}
				return file.Word(), nil
			},
		))
	}

	return template, err
}

// examineFile calls read for a file's content, and returns its digest and authors, cached by key. known is what the
// caller already knows of the file; if read fails, the error is logged and known is returned, so that the report
// can still be sent.
func (s *Service) examineFile(
	ctx context.Context, key string, known committee.File, read func() ([]byte, error),
) committee.File {
	if f, cached := s.examined.Get(key, 0); cached {
		f.Name = known.Name
		return f
	}
	content, err := read()
	if err != nil {
		s.Logger.WarnContext(ctx, "a file is not compared with other offers", "error", err)
		return known
	}
	f := committee.Examine(known.Name, content)
	s.examined.Put(key, 0, f)
	return f
}
