package project

import (
	"cmp"
	"context"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/procedure/purchase"
	"gongzhi/procedure/purchase/grant"
	"gongzhi/procedure/purchase/purchasing"
	"gongzhi/rules"
)

// Dossier is part of purchasing.Hooks: a project has its agreement.
func (i intake) Dossier(ctx context.Context, number string, unsent purchasing.Unsent) (d purchasing.Dossier, err error) {
	r, err := purchase.ReadRecord[Form](ctx, i, number)
	if err != nil || r == nil {
		return d, err
	}
	t, err := purchase.TimelineOf(r.Filed, r.Events)
	if err != nil {
		return d, err
	}
	d.Channel, d.Figures = rules.Grant, r.History.Pinned.Figures
	var c purchasing.Contract
	var form []byte
	for n, e := range r.Events {
		switch left := t.Left(n); {
		case left.Stage == Agreement.Name && left.Answer == procedure.Submit && !t.Uploaded(Agreement.Name, n):
			c.Act, form = purchasing.Act{At: e.At, Stage: Agreement.Name}, t.Forms[n]
		case left.Stage == Termination.Name && left.Answer == procedure.Submit, left.Stage == Midterm.Name && left.Answer == procedure.Revoke:
			c.TerminatedOn = calendar.DateOf(e.At)
		}
	}
	if t.Awaits(Agreement.Name) {
		c.Act = t.Draft(Agreement.Name)
		if form, err = t.DraftForm(Procedure(), Agreement, unsent); err != nil {
			return d, err
		}
	}
	if form == nil {
		return d, nil
	}
	f, err := Parse(form)
	if err != nil {
		return d, err
	}
	call, err := grant.Read(ctx, i, f.Call)
	if err != nil || call == nil {
		return d, err
	}
	p, _ := call.At(f.Place)
	c.Round, c.Place, c.Call, c.Source, c.Midterm, c.SignedOn = 1, f.Place, call.Title, call.Source, f.Mid, f.SignedOn
	c.Project = purchasing.Project{Number: number, Title: p.Title, Communities: f.Communities, Channel: rules.Grant, From: f.From, Until: f.Until,
		Contact: purchasing.Party{Name: call.Contact.Name, Phone: call.Contact.Phone, Address: call.Contact.Address}}
	c.Provider, c.Parts = purchasing.Bid{Name: p.Name, Code: p.Code, First: p.Price, Final: f.Fen}, f.parts(calendar.Date{})
	if !c.Draft {
		c.SignedOn = cmp.Or(f.SignedOn, calendar.DateOf(c.At))
	}
	d.Contracts = append(d.Contracts, c)
	return d, nil
}
