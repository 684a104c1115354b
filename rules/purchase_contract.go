package rules

import "time"

// This file checks the legal limits on a government purchase's deposits, on supplements to its contract, and on the
// length of that contract.

// CheckBidBond refuses a deposit with the offer (投标保证金) of more than 2 % of the budget. No deposit is fine.
func (r PurchaseRule) CheckBidBond(bond, budget int64) error {
	return checkBond(r.BidBond, bond, budget, "投标保证金", "采购预算", lawProcureRule+"第三十三条")
}

// CheckPerformanceBond refuses a deposit with the contract (履约保证金) of more than 10 % of its price.
// No deposit is fine.
func (r PurchaseRule) CheckPerformanceBond(bond, price int64) error {
	return checkBond(r.PerformanceBond, bond, price, "履约保证金", "合同金额", lawProcureRule+"第四十八条")
}

// checkBond refuses a bond that is negative or above most percent of whole. "name" and "of" label bond and
// whole in the message.
func checkBond(most, bond, whole int64, name, of, article string) error {
	if err := CheckMoney(of, whole); err != nil {
		return err
	}
	if bond < 0 || exceedsPercent(most, bond, whole) {
		return newError(CodeBond, "%s %s 元无效：不得超过%s %s 元的 %d%%（%s）",
			name, Yuan(bond), of, Yuan(whole), most, article)
	}
	return nil
}

// CheckSupplement refuses a supplementary contract (补充合同) if more, its amount, plus earlier, the sum of earlier
// supplements, exceeds r.Supplement percent (nationally 10) of price, the original contract's price. It also refuses
// invalid amounts. All are in fen.
func (r PurchaseRule) CheckSupplement(price, earlier, more int64) error {
	if err := CheckMoney("原合同金额", price); err != nil {
		return err
	}
	if err := CheckMoney("补充合同金额", more); err != nil {
		return err
	}
	if earlier < 0 || earlier > maxFen {
		return newError(CodeMoney, "已有补充合同的金额无效")
	}
	if exceedsPercent(r.Supplement, earlier+more, price) {
		return newError(CodeSupplement, "补充合同合计 %s 元，超过原合同 %s 元的 %d%%（%s第四十九条）",
			Yuan(earlier+more), Yuan(price), r.Supplement, lawProcurement)
	}
	return nil
}

// Term is how long a contract runs (履行期限), and what must hold for more than a year.
type Term struct {
	From  string `json:"from"`  // the first day, 2006-01-02
	Until string `json:"until"` // the last day
	// A contract of more than one year must meet all four conditions.
	Fixed      bool `json:"fixed"`      // 内容相对固定
	Continuous bool `json:"continuous"` // 连续性强
	Funded     bool `json:"funded"`     // 经费来源稳定
	Stable     bool `json:"stable"`     // 价格变化幅度小
}

// CheckTerm refuses invalid dates and a contract longer than r.Term months (nationally 12). If t is Fixed, Continuous,
// Funded and Stable, the limit is r.TermLong (nationally 36).
func (r PurchaseRule) CheckTerm(t Term) error {
	from, err := time.Parse(time.DateOnly, t.From)
	until, err2 := time.Parse(time.DateOnly, t.Until)
	if err != nil || err2 != nil || until.Before(from) {
		return newError(CodePurchaseDay, "合同期限须写明起止日期，结束日期不得早于开始日期")
	}

	within := func(months int64) bool { return until.Before(from.AddDate(0, int(months), 0)) }
	cite := func(months, national int64) string { // a shorter term is the district's, and the caller cites its document
		if months != national {
			return ""
		}
		return "（" + lawServices + "第二十四条）"
	}

	switch {
	case within(r.Term):
		return nil
	case !within(r.TermLong):
		return newError(CodeTerm, "合同期限 %s 至 %s 超过 %d 个月%s", t.From, t.Until, r.TermLong, cite(r.TermLong, 36))
	case t.Fixed && t.Continuous && t.Funded && t.Stable:
		return nil
	}

	return newError(CodeTerm, "合同期限超过 %d 个月的，须内容相对固定、连续性强、经费来源稳定、价格变化幅度小%s",
		r.Term, cite(r.Term, 12))
}
