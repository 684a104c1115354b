package project

import (
	"cmp"
	"context"

	"gongzhi/calendar"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/grant"
	"gongzhi/rules"
)

// Dossier returns the facts for printing the signed grant agreement, or a draft while its stage is open. An
// uploaded one is omitted.
func (i intake) Dossier(
	ctx context.Context, number string, unsent purchases.Unsent,
) (dossier purchases.Dossier, err error) {
	r, err := i.readRecord(ctx, number)
	if err != nil || r == nil {
		return dossier, err
	}

	s := r.State
	dossier.Channel, dossier.Figures = rules.Grant, s.Pinned.Figures
	var c purchases.Contract
	var f Form
	switch {
	case s.IsStageOpen(Agreement.Name):
		c.Act = purchases.DraftAct(s.History, Agreement.Name)
		f, err = r.DraftForm(Procedure(), Agreement, unsent)
	case s.Signing != nil && !purchases.RequiredUpload(s.History, Agreement.Name, *s.Signing):
		c.Act = purchases.Act{At: s.Signing.At, Stage: Agreement.Name}
		f, err = r.FormAt(*s.Signing)
	default:
		return dossier, nil
	}

	if err != nil {
		return dossier, err
	}
	if s.Stopped != nil {
		c.TerminatedOn = calendar.DateOf(s.Stopped.At)
	}

	call, err := grant.Read(ctx, i, f.Call)
	if err != nil || call == nil {
		return dossier, err
	}
	p, _ := call.ProposalAt(f.Place)
	c.Round = 1
	c.Place = f.Place
	c.Call = call.Title
	c.Source = call.Source
	c.Midterm = f.Mid
	c.SignedOn = f.SignedOn

	c.Project = purchases.Project{
		Number:      number,
		Title:       p.Title,
		Communities: f.Communities,
		Channel:     rules.Grant,
		From:        f.From,
		Until:       f.Until,
		Contact: purchases.Party{
			Name:    call.Contact.Name,
			Phone:   call.Contact.Phone,
			Address: call.Contact.Address,
		},
	}

	c.Provider = purchases.Bid{Name: p.Name, Code: p.Code, First: p.Price, Final: f.Fen}
	c.Parts = f.contractParts(calendar.Date{})
	if !c.Draft {
		c.SignedOn = cmp.Or(f.SignedOn, calendar.DateOf(c.At))
	}

	dossier.Contracts = append(dossier.Contracts, c)
	return dossier, nil
}
