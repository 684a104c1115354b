package purchase

import (
	"math/big"
	"slices"

	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/purchase/evaluation"
	"gongzhi/rules"
)

// The buyer usually gets only each supplier's total from an agency, and not the judges' marks. This file ranks offers
// by such totals. They include the points for the price, so no part of a score is known.

// hasTotals reports whether the offers are ranked by totals from a report.
func (f Form) hasTotals() bool { return isScored(f.Channel) && len(f.Sheets) == 0 && f.namesTotal() }

func (f Form) namesTotal() bool {
	return slices.ContainsFunc(f.Offers, func(o Offer) bool { return o.Total != "" })
}

// totals returns the readable totals by the labels of their offers.
func (f Form) totals() map[string]*big.Rat {
	all := map[string]*big.Rat{}
	for _, o := range f.Offers {
		if total := purchases.ParseHundredths(o.Total); total >= 0 {
			all[f.offerLabel(o)] = big.NewRat(total, 100)
		}
	}
	return all
}

// scoringOfTotals returns the rules under which a total is the whole score.
func (f Form) scoringOfTotals(rule rules.PurchaseRule) rules.Scoring {
	scoring := f.scoring(rule)
	scoring.Price = 0
	return scoring
}

// addTotals adds the totals to the evaluation table, and leaves their parts empty.
func (f Form) addTotals(s *purchases.Standings, rule rules.PurchaseRule, valid []rules.Offer) {
	evaluation.AddScores(s, f.scoringOfTotals(rule), valid, f.totals())
	for i := range s.Bidders {
		s.Bidders[i].PriceScore, s.Bidders[i].OtherScore = "", ""
	}
}

// checkTotals checks the totals of a scored evaluation that has some or comes from a report. It reports whether it
// blocked nothing.
func (ch *checker) checkTotals() bool {
	const code = "purchase.total_score"
	f := ch.form
	switch {
	case !isScored(f.Channel), !f.namesTotal() && ch.stage != AgencyReport.Name:
		return true
	case !f.hasAgency():
		ch.Block(code, "offers", "仅委托代理的项目可以只登记总分，请录入评分表")
		return false
	case len(f.Sheets) > 0:
		ch.Block(code, "offers", "已有评分表，总分由系统计算，请清空所填的总分")
		return false
	}

	before := len(ch.Findings)
	for i, o := range f.Offers {
		if total := purchases.ParseHundredths(o.Total); !o.Void && (total < 0 || total > evaluation.FullMarks) {
			ch.Block(code, CellPath("offers", i, "total"), "请填写%s的总分：0 至 100 分，最多两位小数", f.offerLabel(o))
		}
	}
	return len(ch.Findings) == before
}
