package purchase

import (
	"cmp"
	"context"
	"fmt"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// This file finds the supplier who is to win the contract, and writes the line that tells an official which supplier
// and price a task is about. The candidates are the offers in the order of their ranking.

// loadRule returns the purchase rule pack and the rule built from its figures.
func loadRule(r procedure.Rules) (rules.PurchaseRule, rules.Pack, error) {
	pack, err := r.Load(PackID)
	if err != nil {
		return rules.PurchaseRule{}, pack, err
	}
	rule, err := rules.NewPurchaseRule(pack.Values())
	return rule, pack, err
}

// candidateAt returns the offer at a place of the ranking, from 1. It returns false if there is none or the offers
// cannot be ranked.
func (f Form) candidateAt(rule rules.PurchaseRule, place int) (Offer, bool) {
	ranked, err := f.Ranked(rule)
	if err != nil || place < 1 || place > len(ranked) {
		return Offer{}, false
	}
	return f.offerByLabel(ranked[place-1].Bidder), true
}

// NameSubject returns the subject of a task: the supplier and price for the award, the signing and a forfeit, or, for
// the refund of deposits, a warning of deposits that were returned before. It returns "" for other stages.
func (i intake) NameSubject(ctx context.Context, number, stage, _ string) (string, error) {
	deposits := stage == Losers.Name || stage == Winner.Name
	if stage != Award.Name && stage != Signature.Name && stage != Forfeit.Name && !deposits {
		return "", nil
	}

	r, err := Read(ctx, i, number)
	if err != nil || r == nil {
		return "", err
	}
	if deposits {
		return r.State.Refund.doubleRefundWarning(stage), nil
	}

	o, found := r.Form.candidateAt(r.State.rule, r.State.Candidate)
	if stage != Award.Name {
		o, found = r.Form.winningOffer(r.State.rule, r.State.Result())
	}
	if !found {
		return "", nil
	}

	return fmt.Sprintf("%s，报价 %s 元", r.Form.offerLabel(o), rules.Yuan(o.Price)), nil
}

// doubleRefundWarning warns of deposits that were returned under an earlier result; empty if there are none.
func (r Refund) doubleRefundWarning(stage string) string {
	switch {
	case stage == Winner.Name && r.Replaced:
		return "该供应商此前未成交，保证金已于" + r.Day.Long() + "登记退还。未再次交纳的，请直接确认，勿重复退还"
	case stage == Losers.Name && !r.Day.IsZero():
		return "原成交供应商" + r.Winner + "以外各供应商的保证金已于" + r.Day.Long() + "登记退还，本次仅退还尚未退还的部分"
	}
	return ""
}

// winningOffer returns the offer that the published result a names; for a renewal, it returns renewedOffer. It uses
// the recorded winner, not the ranking, so that a signed contract keeps its supplier when a later software release
// ranks differently.
func (f Form) winningOffer(rule rules.PurchaseRule, a Announcement) (Offer, bool) {
	if f.IsRenewal() {
		return f.renewedOffer()
	}
	if a.former {
		return f.formerWinner(rule, a)
	}

	for _, o := range f.Offers {
		w := a.Winner
		if w != nil && o.Price == w.Price && f.firmOf(o).Same(identity.Firm{Name: w.Name, Code: w.Code}) {
			return o, true
		}
	}

	if w := a.Winner; w != nil && a.retracted {
		return Offer{Name: w.Name, Code: w.Code, Price: w.Price}, true
	}
	return Offer{}, false
}

// codedFirmOf returns the firm that made offer o. If the form has no credit code for it, the code comes from its
// online offer in sealed.
func (f Form) codedFirmOf(o Offer, sealed []purchases.OpenedOffer) identity.Firm {
	firm := f.firmOf(o)
	if at := firm.Find(onlineFirms(sealed)); firm.Code == "" && len(at) == 1 {
		firm.Code = sealed[at[0]].Code
	}
	return firm
}

// signingDay returns the date on the contract, or else the day the signing was recorded; zero if it was not recorded.
func (f Form) signingDay(recorded calendar.Date) calendar.Date {
	if recorded.IsZero() {
		return recorded
	}
	return cmp.Or(f.SignedOn, recorded)
}
