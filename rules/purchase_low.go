package rules

import (
	"fmt"
	"slices"
	"strings"
)

// This file finds abnormally low offers in a purchase. Their bidders must explain the price before the offers are
// scored.

// LowRates are the percentages below which an offer is reviewed (异常低价审查). A purchase document may raise them.
type LowRates struct {
	Average int64 `json:"average"` // the share of the mean of all offers that passed the review
	Next    int64 `json:"next"`    // the share of the next lowest offer
	Ceiling int64 `json:"ceiling"` // the share of the ceiling; without one, of the budget
}

// LowRates returns the default thresholds for abnormally low offers, which apply unless the purchase
// document raises them.
func (r PurchaseRule) LowRates() LowRates {
	return LowRates{Average: r.LowAverage, Next: r.LowNext, Ceiling: r.LowCeiling}
}

// CheckLowRates refuses a threshold for abnormally low offers that is below its default or above LowRaisedMost.
func (r PurchaseRule) CheckLowRates(l LowRates) error {
	for _, rate := range []struct{ is, least int64 }{
		{l.Average, r.LowAverage},
		{l.Next, r.LowNext},
		{l.Ceiling, r.LowCeiling},
	} {
		if rate.is < rate.least || rate.is > r.LowRaisedMost {
			return newError(CodeScoring, "异常低价审查的比例须在 %d%% 至 %d%% 之间（%s）",
				rate.least, r.LowRaisedMost, lawLow)
		}
	}
	return nil
}

// LowOffer is an abnormally low offer, which the bidder must explain; it is not rejected yet. Average, Next and Ceiling
// say which of the LowRates it falls below.
type LowOffer struct {
	Bidder  string `json:"bidder"`
	Average bool   `json:"average"`
	Next    bool   `json:"next"`
	Ceiling bool   `json:"ceiling"`
	Doubt   string `json:"doubt,omitempty"` // why the committee itself thinks it too low
	Text    string `json:"text"`            // what it asks of the bidder, in Chinese
}

// Review returns the abnormally low offers, which must be explained before scoring: those below (低于) one of l's
// thresholds before any deduction, and those that the committee doubts. doubts maps a bidder to the committee's reason.
// ceiling is the highest valid price, or the budget, in fen. Review refuses invalid offers, an offer above the ceiling,
// and a doubt about an unknown bidder.
func (l LowRates) Review(offers []Offer, ceiling int64, doubts map[string]string) ([]LowOffer, error) {
	if err := checkOffers(offers); err != nil {
		return nil, err
	}
	if err := CheckMoney("最高限价", ceiling); err != nil {
		return nil, err
	}

	for bidder := range doubts {
		if !slices.ContainsFunc(offers, func(o Offer) bool { return o.Bidder == bidder }) {
			return nil, newError(CodeLowReview, "%.60s无通过符合性审查的报价", bidder)
		}
	}

	sum := int64(0)
	for _, o := range offers {
		if o.Fen > ceiling {
			return nil, newError(CodeOffer, "%s的报价 %s 元高于最高限价 %s 元，不能通过符合性审查",
				o.Bidder, Yuan(o.Fen), Yuan(ceiling))
		}
		sum += o.Fen
	}

	below := func(rate, part, whole int64) bool { return whole > 0 && !atLeastPercent(rate).OK(part, whole) }
	var found []LowOffer
	for i, o := range offers {
		next := int64(0) // none
		for j, other := range offers {
			if i != j && (next == 0 || other.Fen < next) {
				next = other.Fen
			}
		}

		f := LowOffer{
			Bidder:  o.Bidder,
			Doubt:   strings.TrimSpace(doubts[o.Bidder]),
			Average: below(l.Average, o.Fen*int64(len(offers)), sum),
			Next:    below(l.Next, o.Fen, next),
			Ceiling: below(l.Ceiling, o.Fen, ceiling),
		}

		var why []string
		for _, hit := range []struct {
			is   bool
			text string
		}{
			{f.Average, fmt.Sprintf("低于各家报价平均值的 %d%%", l.Average)},
			{f.Next, fmt.Sprintf("低于次低报价 %s 元的 %d%%", Yuan(next), l.Next)},
			{f.Ceiling, fmt.Sprintf("低于最高限价 %s 元的 %d%%", Yuan(ceiling), l.Ceiling)},
			{f.Doubt != "", "评审认为过低：" + f.Doubt},
		} {
			if hit.is {
				why = append(why, hit.text)
			}
		}

		if len(why) > 0 {
			f.Text = fmt.Sprintf("%s报价 %s 元，%s。请在评审现场书面说明并提交证明材料；说明之前不得否决（%s）。",
				o.Bidder, Yuan(o.Fen), strings.Join(why, "，"), lawLow)
			found = append(found, f)
		}
	}

	return found, nil
}

// LowAnswer is the committee's decision on the explanation of a low offer.
type LowAnswer struct {
	Bidder string `json:"bidder"`
	Proven bool   `json:"proven"` // the price is possible with good and honest work
	Reason string `json:"reason"` // the reason of the committee; compulsory
}

// CloseReview returns the offers without the low ones whose price was not justified. It refuses if an offer in found
// has no answer, and if an answer lacks a reason or concerns an offer that was not under review.
func CloseReview(offers []Offer, found []LowOffer, answers []LowAnswer) ([]Offer, error) {
	invalid := map[string]bool{}
	for i, a := range answers {
		if !slices.ContainsFunc(found, func(f LowOffer) bool { return f.Bidder == a.Bidder }) ||
			slices.ContainsFunc(answers[:i], func(b LowAnswer) bool { return b.Bidder == a.Bidder }) {
			return nil, newError(CodeLowReview, "%.60s不在异常低价审查范围内，或审查记录重复（%s）", a.Bidder, lawLow)
		}
		if strings.TrimSpace(a.Reason) == "" {
			return nil, newError(CodeLowReview, "请写明对%s的审查意见和理由（%s）", a.Bidder, lawLow)
		}
		invalid[a.Bidder] = !a.Proven
	}

	for _, f := range found {
		if _, heard := invalid[f.Bidder]; !heard {
			return nil, newError(CodeLowReview, "%s的报价过低，须听取其说明后方可评分（%s）", f.Bidder, lawLow)
		}
	}

	return slices.DeleteFunc(slices.Clone(offers), func(o Offer) bool { return invalid[o.Bidder] }), nil
}
