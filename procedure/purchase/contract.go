package purchase

import (
	"cmp"
	"context"

	"gongzhi/internal/identity"
	"gongzhi/procedure"
	"gongzhi/procedure/purchase/purchasing"
	"gongzhi/rules"
)

// SignedContract is part of purchasing.Hooks: what the purchase knows of the contract that it has led to.
func (i intake) SignedContract(ctx context.Context, number string) (*purchasing.SignedContract, error) {
	r, err := ReadRecord[Form](ctx, i, number)
	if err != nil || r == nil {
		return nil, err
	}
	filed, f, events, h := r.Filed, r.Form, r.Events, r.History
	_, signed := h.Days[Signed]
	earliest, err := signableFrom(events)
	if !signed || earliest.IsZero() || err != nil {
		return nil, err
	}
	firm, found, err := i.awardedFirm(ctx, number, filed.Form, events)
	if err != nil || !found {
		return nil, err
	}
	c := &purchasing.SignedContract{Number: oneLine(f.ContractNo), Title: f.Title, Item: f.Item, Communities: f.Communities, Channel: f.Channel, Provider: firm.Name,
		Budget: f.Budget, BudgetLine: f.BudgetLine, Earliest: cmp.Or(f.SignedOn, earliest), Signed: f.signingDay(h), Term: f.period()}
	c.ProviderCode, _ = identity.CreditCode(firm.Code)
	if rule, _, err := ruleOf(h.Pinned); err == nil { // awardedFirm has read the same rules
		won, _ := f.winner(rule, h)
		c.Members = f.MembersOf(won)
	}
	if c.Others, err = i.rivals(ctx, number, filed.Form, events, firm); err != nil {
		return nil, err
	}
	c.Parts, c.PayWithin, c.Bond = f.contractParts(c.Signed), f.PayWithin, f.Bond
	return c, nil
}

// period is how long the service is given, and whether it may be longer than a year.
func (f Form) period() rules.Term {
	return rules.Term{From: f.From.String(), Until: f.Until.String(), Fixed: f.Steady, Continuous: f.Steady, Funded: f.Steady, Stable: f.Steady}
}

// rivals are the names of the other bidders, by their credit codes.
func (i intake) rivals(ctx context.Context, number string, raw []byte, events []procedure.Event, winner identity.Firm) (map[string]string, error) {
	f, err := Parse(raw)
	if err != nil {
		return nil, err
	}
	firms := f.bidderFirms()
	tender, err := i.Tender(raw, events)
	if last := tender.Last(); err == nil && last != nil && last.Opened {
		var sealed []purchasing.OpenedOffer
		sealed, err = i.OpenedOffers(ctx, number, tender)
		firms = append(firms, sealedFirms(sealed)...)
	}
	names := map[string]string{}
	for _, firm := range firms {
		if code, valid := identity.CreditCode(firm.Code); valid && !firm.Same(winner) {
			names[code] = firm.Name
		}
	}
	return names, err
}
