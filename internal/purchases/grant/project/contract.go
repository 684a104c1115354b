package project

import (
	"cmp"
	"context"

	"gongzhi/calendar"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/grant"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// This file presents a grant agreement as a contract, so that the contract ledger can record its acceptances and
// payments.

// contractParts returns the grant's nonzero instalments for the contract ledger. The first is an advance that
// is due on firstDue.
func (f Form) contractParts(firstDue calendar.Date) (all []purchases.ContractPart) {
	for _, p := range []purchases.ContractPart{
		{Name: "首期款", Due: firstDue, Fen: f.First, Advance: true},
		{Name: "中期款", Due: f.Mid, Fen: f.Second},
		{Name: "尾款", Due: f.Until, Fen: f.Rest},
	} {
		if p.Fen > 0 {
			all = append(all, p)
		}
	}
	return all
}

// SignedContract returns the grant agreement as a contract, or nil if it is not signed.
func (i intake) SignedContract(ctx context.Context, number string) (*purchases.SignedContract, error) {
	r, err := i.readRecord(ctx, number)
	if err != nil || r == nil {
		return nil, err
	}

	f, s := r.Form, r.State
	if s.Signing == nil {
		return nil, nil
	}
	call, err := grant.Read(ctx, i, f.Call)
	if err != nil || call == nil {
		return nil, err
	}

	due := cmp.Or(s.FirstDue, f.From)
	if due.After(f.Until) {
		due = f.Until
	}
	p, _ := call.ProposalAt(f.Place)

	signed, earliest := cmp.Or(f.SignedOn, calendar.DateOf(s.Signing.At)), cmp.Or(f.SignedOn, s.Opened)
	if signed.Before(earliest) { // the answer has named a day before the project was opened
		earliest = signed
	}

	c := &purchases.SignedContract{
		Title:       projectTitle(p),
		Item:        rules.Grant.Label(),
		Communities: f.Communities,
		Channel:     rules.Grant,
		Provider:    p.Name,
		Others:      map[string]string{},
		Budget:      f.Fen,
		BudgetLine:  call.Source,
		Earliest:    earliest,
		Signed:      signed,
		Term:        rules.Term{From: f.From.String(), Until: f.Until.String()},
		Parts:       f.contractParts(due),
		Registers:   !f.Has(purchases.LedgerByHand),
	}

	c.ProviderCode, _ = identity.CreditCode(p.Code)
	for _, other := range call.Proposals {
		if other.Code != "" && other.Code != p.Code {
			c.Others[other.Code] = other.Name
		}
	}

	return c, nil
}
