package grant

import (
	"context"
	"slices"
	"time"

	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/purchase/evaluation"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// This file computes the standings, the table of the proposals with the experts' scores and their ranks.

// Standings decodes a form and returns its review table.
func (intake) Standings(_ context.Context, _ string, raw []byte, _ time.Time) (purchases.Standings, error) {
	f, err := Parse(raw)
	return f.Standings(), err
}

// Standings returns the table of the review that the form holds. An unfinished review gives what
// can be computed so far.
func (f Form) Standings() purchases.Standings {
	s := purchases.Standings{
		Scored:   true,
		Criteria: append([]purchases.Criterion{}, f.Criteria...),
		Experts:  append([]string{}, f.judgeNames()...),
		Bidders:  []purchases.Standing{},
	}

	for _, p := range f.Proposals {
		row := purchases.Standing{
			Label:      f.label(p),
			Name:       p.Name,
			Status:     purchases.BidValid,
			FirstPrice: p.Price,
			FinalPrice: p.Price,
			Sheets:     []purchases.MemberMarks{},
		}
		row.Code, _ = identity.CreditCode(p.Code)
		if !p.Passed {
			row.Status, row.Why = purchases.BidUnqualified, p.Why
		}
		s.Bidders = append(s.Bidders, row)
	}

	offers, _ := f.passedOffers()
	evaluation.AddScores(&s, f.scoringRules(), offers, evaluation.AddSheets(&s, f.scoringRules(), f.countedSheets()))
	if ranked, err := f.rankProposals(); err == nil {
		evaluation.AddRanks(&s, ranked, slices.Concat(rules.Tied(ranked)...))
	}

	return s
}

// countedSheets returns the score sheets with Bidder set to the proposal's label, except those of proposals
// that have not passed.
func (f Form) countedSheets() (counted []purchases.ScoreSheet) {
	for _, s := range f.Sheets {
		p, known := f.findProposal(s.Bidder)
		if known {
			s.Bidder = f.label(p)
		}
		if !known || p.Passed {
			counted = append(counted, s)
		}
	}
	return counted
}
