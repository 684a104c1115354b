package suppliers

import (
	"context"

	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/bidding"
	"gongzhi/rules/identity"
	"gongzhi/server/purchases/tenders"
)

// ownOutcomes returns how a supplier's bids have fared, by the number of the bidding round, from 1. Anybody can
// register under a firm's name. So unless an official has confirmed the account's letter of authorisation (trust), it
// returns only the rounds in which the account bid online. In a call for grant projects, a proposal in any round
// counts for all rounds.
func (s *Service) ownOutcomes(
	ctx context.Context, t tenderView, who *bidding.Supplier, trust bidding.Trust,
) (map[int]*purchases.Outcome, error) {
	outcomes := s.Hooks[t.kind].Outcomes
	if outcomes == nil || (len(t.Rounds) == 1 && !t.last.Opened) {
		return nil, nil
	}

	events, err := s.Reader.Events(ctx, t.Number, 0, 0)
	if err != nil {
		return nil, err
	}
	all, err := outcomes(events, identity.Firm{Name: who.Name, Code: who.Code})
	if err != nil || len(all) == 0 || trust == bidding.Confirmed {
		return all, err
	}

	receipts, err := s.Bidding.Receipts(ctx, t.rounds(), who.ID)
	for no := range all {
		// an extended call keeps its earlier proposals
		if _, offered := receipts[no-1]; !offered && (t.Call == nil || len(receipts) == 0) {
			delete(all, no)
		}
	}

	return all, err
}

// findRefundTime returns when the buyer recorded the refund of the deposits that an ended purchase held, or "". A
// supplier who has not got his can then still write a letter. The buyer's note may name other suppliers and their
// accounts, so no supplier reads it.
func (s *Service) findRefundTime(ctx context.Context, t tenderView) (string, error) {
	if t.Running {
		return "", nil
	}
	settled, err := s.Reader.CaseSettlement(ctx, t.Number)
	if err != nil || settled == nil {
		return "", err
	}
	return tenders.PreciseTime(settled.At), nil
}

// rounds returns all rounds of the tender as bidding.Safe identifies them.
func (t tenderView) rounds() []bidding.Round {
	rounds := make([]bidding.Round, len(t.Rounds))
	for i := range t.Rounds {
		rounds[i] = tenders.RoundOf(t.Number, t.Tender, i+1)
	}
	return rounds
}
