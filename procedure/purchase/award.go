package purchase

import (
	"context"
	"fmt"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/identity"
	"gongzhi/procedure"
	"gongzhi/rules"
)

// ruleOf reads the figures of a purchase.
func ruleOf(r procedure.Rules) (rules.PurchaseRule, rules.Pack, error) {
	pack, err := r.Load(PackID)
	if err != nil {
		return rules.PurchaseRule{}, pack, err
	}
	rule, err := rules.NewPurchaseRule(pack.Values())
	return rule, pack, err
}

// candidate is the offer at a place of the ranking, from 1.
func (f Form) candidate(rule rules.PurchaseRule, place int) (Offer, bool) {
	ranked, err := f.Ranked(rule)
	if err != nil || place < 1 || place > len(ranked) {
		return Offer{}, false
	}
	return f.offerOf(ranked[place-1].Bidder), true
}

// NameSubject is part of procedure.Intake: whoever confirms a candidate, or signs with one, is told who it is. Whoever returns
// deposits is told which have been returned.
func (i intake) NameSubject(ctx context.Context, number, stage, _ string) (string, error) {
	deposits := stage == Losers.Name || stage == Winner.Name
	if stage != Award.Name && stage != Signature.Name && !deposits {
		return "", nil
	}
	r, err := ReadRecord[Form](ctx, i, number)
	if err != nil || r == nil {
		return "", err
	}
	if deposits {
		return depositNote(stage, r.Events), nil
	}
	rule, _, err := ruleOf(r.History.Pinned)
	if err != nil {
		return "", err
	}
	o, found := r.Form.candidate(rule, r.History.Candidate)
	if stage == Signature.Name {
		o, found = r.Form.winner(rule, r.History)
	}
	if !found {
		return "", nil
	}
	return fmt.Sprintf("%s，报价 %s 元", r.Form.label(o), rules.Yuan(o.Price)), nil
}

// winner is the offer that the last notice of the result names. The notice decides, so that a signed contract keeps its supplier when a later
// release ranks differently.
func (f Form) winner(rule rules.PurchaseRule, h History) (Offer, bool) {
	if f.IsRenewal() {
		return f.renewedOffer()
	}
	if i := slices.IndexFunc(f.Offers, func(o Offer) bool { return f.announces(h.AwardNotice, o) }); i >= 0 {
		return f.Offers[i], true
	}
	return f.candidate(rule, h.Award)
}

// awardedFirm is the announced winner, with the credit code of its sealed offer where the form has none.
func (i intake) awardedFirm(ctx context.Context, number string, raw []byte, events []procedure.Event) (firm identity.Firm, found bool, err error) {
	f, err := Parse(raw)
	if err != nil {
		return firm, false, err
	}
	h, err := HistoryOf(events)
	if err != nil {
		return firm, false, err
	}
	rule, _, err := ruleOf(h.Pinned)
	if err != nil {
		return firm, false, err
	}
	won, found := f.winner(rule, h)
	if firm = f.firmOf(won); !found || firm.Code != "" {
		return firm, found, nil
	}
	tender, err := i.Tender(raw, events)
	if last := tender.Last(); err != nil || last == nil || !last.Opened {
		return firm, err == nil, err
	}
	sealed, err := i.OpenedOffers(ctx, number, tender)
	if at := firm.Find(sealedFirms(sealed)); len(at) == 1 {
		firm.Code = sealed[at[0]].Code
	}
	return firm, true, err
}

// signingDay is the day on the contract, or else the day on which the signing was recorded. It is zero before that.
func (f Form) signingDay(h History) calendar.Date {
	if recorded := h.Days[Signed]; recorded.IsZero() || f.SignedOn.IsZero() {
		return recorded
	}
	return f.SignedOn
}

// HasNextCandidate reports whether somebody is ranked after the candidate that the purchase has come to.
func (f Form) HasNextCandidate(h History) (bool, error) {
	rule, pack, err := ruleOf(h.Pinned)
	if err != nil || h.Candidate == 0 || f.failed(rule, pack) {
		return false, err
	}
	_, found := f.candidate(rule, h.Candidate+1)
	return found, nil
}
