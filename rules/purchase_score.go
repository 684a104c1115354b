package rules

import (
	"cmp"
	"math/big"
	"slices"
	"strings"
)

// This file scores and ranks the offers in a purchase. The price of a small firm can be reduced for the purpose of
// scoring, which the code calls a deduction.

// Offer is the final price of a bidder whose offer passed the review.
type Offer struct {
	Bidder string `json:"bidder"`
	Fen    int64  `json:"fen"`
	// Small: a small or micro firm by its own declaration.
	Small bool `json:"small,omitempty"`
	// Mixed: a consortium that is not small itself, but whose small and micro firms hold
	// PurchaseRule.ConsortiumShare of the contract.
	Mixed bool `json:"mixed,omitempty"`
}

// Scored is the result of one bidder. Exact numbers are fractions such as 432/25; shown ones are rounded half
// up to two decimals.
type Scored struct {
	Offer
	Rank       int    `json:"rank"`      // tied bidders have the same rank
	Evaluated  string `json:"evaluated"` // the price that is scored, in fen
	Price      string `json:"price"`
	PriceShown string `json:"price_shown"`
	Other      string `json:"other"`
	OtherShown string `json:"other_shown"`
	Total      string `json:"total"`
	TotalShown string `json:"total_shown"`
}

// Rank scores the offers and sorts them by descending total, then by ascending price; offers equal in both share a rank
// (令87 art. 57). other holds each bidder's non-price points, as returned by Average. The lowest price after deductions
// gets full marks for price; no offer is left out to find it. Rank refuses invalid offers, an invalid price weight or
// deduction, and missing or impossible points.
func (s Scoring) Rank(offers []Offer, other map[string]*big.Rat) ([]Scored, error) {
	if err := checkOffers(offers); err != nil {
		return nil, err
	}
	if s.Price < 0 || s.Price > fullMarks || s.Deduction < 0 || s.Deduction >= 100 || s.ConsortiumDeduction < 0 ||
		s.ConsortiumDeduction >= 100 {
		return nil, newError(CodeScoring, "价格分或价格扣除无效")
	}

	type entry struct {
		Scored
		evaluated, total *big.Rat
	}

	all := make([]entry, len(offers))
	var lowest *big.Rat
	for i, o := range offers {
		all[i] = entry{Scored: Scored{Offer: o}, evaluated: new(big.Rat).SetInt64(o.Fen)}
		if o.Small {
			all[i].evaluated.Mul(all[i].evaluated, big.NewRat(100-s.Deduction, 100))
		} else if o.Mixed {
			all[i].evaluated.Mul(all[i].evaluated, big.NewRat(100-s.ConsortiumDeduction, 100))
		}
		if lowest == nil || all[i].evaluated.Cmp(lowest) < 0 {
			lowest = all[i].evaluated
		}
	}

	for i := range all {
		e := &all[i]
		rest, ok := other[e.Bidder]
		if !ok || rest == nil || rest.Sign() < 0 || rest.Cmp(big.NewRat(fullMarks-s.Price, 100)) > 0 {
			return nil, newError(CodeScoreSheet, "%s缺少价格以外的得分，或得分超出分值", e.Bidder)
		}
		price := new(big.Rat).Quo(lowest, e.evaluated)
		price.Mul(price, big.NewRat(s.Price, 100))
		e.total = new(big.Rat).Add(price, rest)
		e.Evaluated = e.evaluated.RatString()
		e.Price, e.PriceShown = formatExactAndRounded(price)
		e.Other, e.OtherShown = formatExactAndRounded(rest)
		e.Total, e.TotalShown = formatExactAndRounded(e.total)
		if s.Rounded {
			e.total.SetString(e.TotalShown)
		}
	}

	order := func(a, b entry) int { return cmp.Or(b.total.Cmp(a.total), cmp.Compare(a.Fen, b.Fen)) }
	slices.SortStableFunc(all, order)
	ranked := make([]Scored, len(all))
	for i, e := range all {
		e.Rank = i + 1
		if i > 0 && order(all[i-1], e) == 0 {
			e.Rank = ranked[i-1].Rank
		}
		ranked[i] = e.Scored
	}

	return ranked, nil
}

// formatExactAndRounded formats r as an exact fraction, and with two decimals.
func formatExactAndRounded(r *big.Rat) (exact, shown string) { return r.RatString(), r.FloatString(2) }

// Tied returns the groups of bidders that share a rank. The purchase document says how to order them; if it does not,
// lots are drawn (令87 art. 68).
func Tied(ranked []Scored) [][]string {
	var all [][]string
	for i := 0; i < len(ranked); {
		j, names := i, []string(nil)
		for ; j < len(ranked) && ranked[j].Rank == ranked[i].Rank; j++ {
			names = append(names, ranked[j].Bidder)
		}
		if len(names) > 1 {
			all = append(all, names)
		}
		i = j
	}
	return all
}

// Settle breaks a tie: it returns a copy of ranked in which the tied bidders have consecutive ranks in the given order.
// It refuses an order that does not name exactly the bidders of one rank.
func Settle(ranked []Scored, order []string) ([]Scored, error) {
	for _, tied := range Tied(ranked) {
		if !slices.Equal(slices.Sorted(slices.Values(tied)), slices.Sorted(slices.Values(order))) {
			continue
		}
		settled := slices.Clone(ranked)
		first := slices.IndexFunc(ranked, func(s Scored) bool { return s.Bidder == tied[0] })
		for i, name := range order {
			was := slices.IndexFunc(ranked, func(s Scored) bool { return s.Bidder == name })
			settled[first+i] = ranked[was]
			settled[first+i].Rank = ranked[first].Rank + i
		}
		return settled, nil
	}
	return nil, newError(CodeOffer, "所填排序与排名并列的供应商不符：%.200s（%s第六十八条）",
		joinNames(order), lawTenders)
}

// checkOffers refuses an empty list of offers, a blank or repeated bidder, and a price that CheckMoney refuses.
func checkOffers(offers []Offer) error {
	if len(offers) == 0 {
		return newError(CodeOffer, "无可比较的报价")
	}
	for i, o := range offers {
		if strings.TrimSpace(o.Bidder) == "" ||
			slices.ContainsFunc(offers[:i], func(p Offer) bool { return p.Bidder == o.Bidder }) {
			return newError(CodeOffer, "供应商“%.60s”名称为空或重复报价", o.Bidder)
		}
		if err := CheckMoney(o.Bidder+"的报价", o.Fen); err != nil {
			return err
		}
	}
	return nil
}
