package purchase

import (
	"cmp"
	"fmt"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/purchases"
	"gongzhi/internal/slicex"
)

// PaymentTerms are the fields, entered when the contract is signed, that say how the price is paid. Money is in fen,
// a hundredth of a yuan.
type PaymentTerms struct {
	Advance   int64 `json:"advance,omitempty"`
	PayWithin int   `json:"pay_within,omitempty"` // days from an acceptance
	Bond      int64 `json:"performance_bond,omitempty"`
}

// contractParts returns the payment schedule. It has the advance, whose due day is counted from the day signed, and
// then each part of the service, less its share of the advance.
func (f Form) contractParts(signed calendar.Date) (parts []purchases.ContractPart) {
	if f.Advance > 0 && len(f.Parts) > 0 {
		parts = append(parts, AdvancePart(f.Advance, cmp.Or(signed, f.From), f.Until, f.PayWithin))
	}
	shares := purchases.Apportion(f.Advance, slicex.Map(f.Parts, func(p Part) int64 { return p.Price }))
	for i, p := range f.Parts {
		parts = append(parts, purchases.ContractPart{
			Name:   fmt.Sprintf("第 %d 期", i+1),
			Due:    p.Day,
			Fen:    p.Price - shares[i],
			SetOff: shares[i],
		})
	}
	return parts
}

// AdvancePart returns an advance of fen that is due within some days of the signing, and on the last day of the
// service at the latest.
func AdvancePart(fen int64, signed, until calendar.Date, days int) purchases.ContractPart {
	due := signed.AddDays(cmp.Or(days, usualPayDays))
	if due.After(until) {
		due = until
	}
	return purchases.ContractPart{Name: "预付款", What: "预付款", Due: due, Fen: fen, Advance: true}
}

// usualPayDays is the period of an advance where the signing states none (保障中小企业款项支付条例第九条).
const usualPayDays = 30

// checkPaymentTerms checks the advance, the payment period and the performance bond against the contract price.
func (ch *checker) checkPaymentTerms(price int64) {
	f := ch.form
	if f.Advance < 0 ||
		slices.ContainsFunc(f.contractParts(f.SignedOn), func(p purchases.ContractPart) bool { return p.Fen <= 0 }) {
		ch.Block("purchase.advance", "advance",
			"预付款须少于合同金额，每期均须留有验收后支付的款项（%s第四十五条）", lawDetail)
	}
	if most := int(ch.Pack.Figures["payment_longest"].Value); f.PayWithin < 0 || f.PayWithin > most {
		ch.Block("purchase.pay_within", "pay_within", "付款期限须在 1 至 %d 日之间（保障中小企业款项支付条例第九条）",
			most)
	}
	ch.checkPaymentAsAnnounced(price)
	ch.doubtEarlyInstalments(price)
	ch.blockOnRuleError("performance_bond", ch.rule.CheckPerformanceBond(f.Bond, price))
}
