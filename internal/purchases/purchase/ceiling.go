package purchase

import (
	"cmp"
	"fmt"

	"gongzhi/rules"
)

// Limit is the highest valid price in fen (a hundredth of a yuan). It is the price ceiling that the buyer has set
// (最高限价), or the budget if there is none.
func (f Form) Limit() int64 { return min(cmp.Or(f.Ceiling, f.Budget), f.Budget) }

// overLimitReason explains that a price exceeds Limit; empty if it does not.
func (f Form) overLimitReason(price int64) string {
	if price <= f.Limit() {
		return ""
	}
	limit := "预算"
	if f.Ceiling > 0 {
		limit = "最高限价"
	}
	return fmt.Sprintf("报价 %s 元高于%s %s 元", rules.Yuan(price), limit, rules.Yuan(f.Limit()))
}

func (ch *checker) checkCeilingAgainstBudget() {
	switch f := ch.form; {
	case f.Ceiling > f.Budget:
		ch.Block("purchase.ceiling", "ceiling", "最高限价 %s 元不得高于预算 %s 元；不另设限价的无需填写（%s第十二条）",
			rules.Yuan(f.Ceiling), rules.Yuan(f.Budget), lawTender)
	case f.Ceiling > 0 && f.Ceiling <= f.Budget/10:
		ch.Warn("purchase.ceiling", "ceiling",
			"最高限价 %s 元远低于预算 %s 元，高于限价的报价均无效。请核对金额，此处应填写总价而非单价",
			rules.Yuan(f.Ceiling), rules.Yuan(f.Budget))
	}
}

// warnOfPriceOverLimit warns of a qualified bidder's price above the limit. At the opening that is no ground to
// refuse the offer.
func (ch *checker) warnOfPriceOverLimit(b Bidder) {
	over := ch.form.overLimitReason(ch.bids().withOnlineOffer(b).Price)
	switch {
	case over == "" || !b.Passed:
	case priceIsFinal(ch.form.Channel):
		ch.Warn("purchase.over_limit", "bidders", "%s的%s：请如实登记，评审时按响应无效处理（%s第六十三条）",
			b.Label(), over, lawTender)
	default:
		ch.Warn("purchase.over_limit", "bidders", "%s的首次%s：请如实登记，以最后报价为准，最后报价仍超出的，响应无效",
			b.Label(), over)
	}
}
