package purchase

import (
	"fmt"
	"math/big"
	"regexp"
	"slices"
	"strings"

	"gongzhi/internal/purchases/purchase/evaluation"
	"gongzhi/rules"
)

// This file ranks the suppliers' offers, by their scores or by the lowest price. Which applies depends on the
// procurement method, which the code calls the channel.

// Offer is a supplier's price and the committee's evaluation of it.
type Offer struct {
	Name  string `json:"name"`
	Code  string `json:"code,omitempty"`  // 统一社会信用代码; needed only to tell namesakes apart
	Price int64  `json:"price"`           // fen
	Small bool   `json:"small,omitempty"` // a small or micro firm by its own declaration
	// Points is the sum of all members' marks beside the price, so that their mean is an exact fraction. It is unused
	// where sheets are entered, and in methods that compare only prices.
	Points string `json:"points,omitempty"`
	// Total is the whole score, with the points for the price, as an agency reports it in place of the marks.
	Total string `json:"total,omitempty"`
	// why it is invalid, or how the committee has judged the explanation of a very low offer
	Proof string `json:"proof,omitempty"`
	Void  bool   `json:"void,omitempty"` // the committee has struck it out
	// Declared is what the supplier has declared of its size (中小企业声明函).
	Declared string `json:"declared,omitempty"`
	// Correction is the ground on which Price differs from a submitted price that cannot be negotiated: a key of
	// correctionGrounds.
	Correction     string `json:"correction,omitempty"`
	CorrectionNote string `json:"correction_note,omitempty"` // what was wrong, and how the supplier confirmed it
	Tie            int64  `json:"tie,omitempty"`             // its place among equal offers, from 1
}

// correctionGrounds are the grounds on which a price is corrected (财政部令第87号 art. 59).
var correctionGrounds = map[string]string{
	"summary": "以开标一览表为准",
	"words":   "以大写金额为准",
	"decimal": "单价的小数点或者百分比明显错位，以总价为准",
	"unit":    "以单价汇总的金额为准",
}

// priceIsFinal reports whether the submitted price is final under a procurement method, because it is not negotiated.
func priceIsFinal(c rules.Channel) bool { return c == rules.Tender || c == rules.BelowLimit }

// isScored reports whether the offers of a channel are scored. Otherwise the lowest price wins.
func isScored(c rules.Channel) bool { return c == rules.Tender || c == rules.Talks }

// scoring returns the form's scoring rules. If a share is reserved for small firms, nothing is deducted
// from their prices.
func (f Form) scoring(rule rules.PurchaseRule) rules.Scoring {
	s := rules.Scoring{Channel: f.Channel, Price: evaluation.FullMarks, Reserved: f.isReserved(), Rounded: rule.Rounded}
	if f.isCompetitive() {
		s.Deduction, s.ConsortiumDeduction = f.Deduction, f.consortiumRate()
	}
	if isScored(f.Channel) {
		s.Price = min(max(f.Weight, 0), 100) * 100
		s.Criteria = f.criteria(evaluation.FullMarks - s.Price)
	}
	return s
}

// lowOffers returns the abnormally low offers, which must be explained before the ranking. Struck-out offers are
// compared too, if they have a price.
func (f Form) lowOffers(rule rules.PurchaseRule) ([]rules.LowOffer, error) {
	compared := f.selectOffers(func(o Offer) bool { return !o.Void || o.Price != 0 })
	if len(compared) == 0 {
		return nil, nil
	}
	return rule.LowRates().Review(compared, f.Limit(), nil)
}

// selectOffers returns the offers that are within the price limit and for which include is true, each under its label.
func (f Form) selectOffers(include func(Offer) bool) (all []rules.Offer) {
	for _, o := range f.Offers {
		if include(o) && o.Price <= f.Limit() {
			small, mixed := f.sizeClass(o)
			all = append(all, rules.Offer{Bidder: f.offerLabel(o), Fen: o.Price, Small: small, Mixed: mixed})
		}
	}
	return all
}

var decimal = regexp.MustCompile(`^\d{1,6}(\.\d{1,2})?$`)

// scoreOffers ranks the valid offers by total and price; equal ones share a rank.
func (f Form) scoreOffers(rule rules.PurchaseRule) ([]rules.Scored, error) {
	valid := f.selectOffers(func(o Offer) bool { return !o.Void })
	if len(valid) == 0 {
		return nil, nil
	}
	if f.hasTotals() {
		return f.scoringOfTotals(rule).Rank(valid, f.totals())
	}

	s := f.scoring(rule)
	other, err := f.nonPriceScores(s, valid)
	if err != nil {
		return nil, err
	}
	return s.Rank(valid, other)
}

// Ranked returns the valid offers, the best first, with ties broken as the report says.
func (f Form) Ranked(rule rules.PurchaseRule) ([]rules.Scored, error) {
	ranked, err := f.scoreOffers(rule)
	if err != nil {
		return nil, err
	}
	return f.breakTies(ranked)
}

// rankingText is the ranking in words: 1. 丙 912,000.00 元，93.55 分.
func (f Form) rankingText(rule rules.PurchaseRule, ranked []rules.Scored) string {
	var lines []string
	tied := f.tiedLabels(rule)
	for _, r := range ranked {
		line := fmt.Sprintf("%d. %s %s 元", r.Rank, r.Bidder, rules.Yuan(r.Fen))
		if isScored(f.Channel) {
			line += "，" + r.TotalShown + " 分"
		}
		if ground := correctionGrounds[f.offerByLabel(r.Bidder).Correction]; ground != "" {
			line += "（报价经修正：" + ground + "）"
		}
		if slices.Contains(tied, r.Bidder) {
			note := "并列"
			if way := tieBreakTitles[f.TieBy]; way != "" {
				note += "，" + way
			}
			line += "（" + note + "）"
		}
		lines = append(lines, line)
	}

	return strings.Join(lines, "\n")
}

// meanPoints returns points, the decimal sum of n committee members' marks, divided by n. It returns nil if points is
// malformed or n is 0.
func meanPoints(points string, n int) *big.Rat {
	if !decimal.MatchString(points) || n == 0 {
		return nil
	}
	sum, _ := new(big.Rat).SetString(points)
	return sum.Quo(sum, big.NewRat(int64(n), 1))
}
