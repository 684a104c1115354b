package purchase

import (
	"cmp"
	"context"

	"gongzhi/internal/identity"
	"gongzhi/procedure/purchase/purchasing"
	"gongzhi/rules"
)

// SignedContract returns the purchase's contract, or nil if none is signed.
func (i intake) SignedContract(ctx context.Context, number string) (*purchasing.SignedContract, error) {
	r, err := Read(ctx, i, number)
	if err != nil || r == nil {
		return nil, err
	}
	f, s := r.Form, r.State
	won, found := f.winningOffer(s.rule, s.Result())
	if !found || s.Days[Signed].IsZero() || s.SignableFrom.IsZero() {
		return nil, nil
	}
	sealed, err := i.loadOpenedOffers(ctx, r)
	if err != nil {
		return nil, err
	}
	firm := f.codedFirmOf(won, sealed)
	c := &purchasing.SignedContract{Number: oneLine(f.ContractNo), Title: f.Title, Item: f.Item, Communities: f.Communities,
		Channel: f.Channel, Provider: firm.Name, Members: f.MembersOf(won), Others: f.otherBiddersByCode(firm, sealed), Budget: f.Budget,
		BudgetLine: f.BudgetLine, Earliest: cmp.Or(f.SignedOn, s.SignableFrom), Signed: f.signingDay(s.Days[Signed]), Term: f.serviceTerm(),
		PayWithin: f.PayWithin, Bond: f.Bond}
	c.ProviderCode, _ = identity.CreditCode(firm.Code)
	c.Parts = f.contractParts(c.Signed)
	return c, nil
}

// serviceTerm returns the dates of the service, and whether it may last longer than a year.
func (f Form) serviceTerm() rules.Term {
	return rules.Term{From: f.From.String(), Until: f.Until.String(), Fixed: f.Steady, Continuous: f.Steady, Funded: f.Steady, Stable: f.Steady}
}

// otherBiddersByCode returns the names of all bidders but the winner, by credit code. It omits those without a valid code.
func (f Form) otherBiddersByCode(winner identity.Firm, sealed []purchasing.OpenedOffer) map[string]string {
	names := map[string]string{}
	for _, firm := range append(f.bidderFirms(), onlineFirms(sealed)...) {
		if code, valid := identity.CreditCode(firm.Code); valid && !firm.Same(winner) {
			names[code] = firm.Name
		}
	}
	return names
}
