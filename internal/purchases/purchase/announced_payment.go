package purchase

import (
	"encoding/json"
	"fmt"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/rules"
)

// AnnouncedPayment has the terms of payment that the procurement documents announce to suppliers, such as the advance
// and the performance bond (履约保证金). The signed contract is later compared with them. Rates are in percent of the
// contract price.
type AnnouncedPayment struct {
	Rhythm      purchases.Rhythm `json:"rhythm,omitempty"`
	AdvanceRate int64            `json:"advance_rate,omitempty"`
	BondRate    int64            `json:"bond_rate,omitempty"` // 履约保证金
}

var announcedPaymentFields = []string{"rhythm", "advance_rate", "bond_rate"}

// rateText states a share of the contract price; empty for 0.
func rateText(percent int64) string {
	if percent == 0 {
		return ""
	}
	return fmt.Sprintf("合同金额的 %d%%", percent)
}

func (ch *checker) checkAnnouncedPayment() {
	if ch.form.BondRate > ch.rule.PerformanceBond {
		ch.Block(rules.CodeBond, "bond_rate", "履约保证金不得超过合同金额的 %d%%（%s第四十八条）",
			ch.rule.PerformanceBond, lawDetail)
	}
}

// proposeAnnouncedPayment prefills the form of the contract's signing with the announced instalments, advance and
// bond, computed for a price.
func (f Form) proposeAnnouncedPayment(proposed map[string]any, price int64) {
	var parts []Part
	ends, months := f.Rhythm.Periods(f.From, f.Until)
	for i, fen := range purchases.Apportion(price, months) {
		parts = append(parts, Part{Day: ends[i], Price: fen})
	}
	proposed["parts"] = parts
	if f.AdvanceRate > 0 {
		proposed["advance"] = price * f.AdvanceRate / 100
	}
	if f.BondRate > 0 {
		proposed["performance_bond"] = price * f.BondRate / 100
	}
}

// requireAnnouncedAmounts blocks the encoded form of a contract that omits an advance or a bond which the documents
// have announced. A contract that has none says 0.
func requireAnnouncedAmounts(raw []byte) (found procedure.Findings) {
	var contract struct {
		AnnouncedPayment
		Advance *int64 `json:"advance"`
		Bond    *int64 `json:"performance_bond"`
	}
	_ = json.Unmarshal(raw, &contract) // Parse has accepted it

	const missing = "采购文件规定的%s为%s，请按合同填写金额；合同未约定的填 0"
	if contract.AdvanceRate > 0 && contract.Advance == nil {
		found.Block("form.required", "advance", missing, "预付款", rateText(contract.AdvanceRate))
	}
	if contract.BondRate > 0 && contract.Bond == nil {
		found.Block("form.required", "performance_bond", missing, "履约保证金", rateText(contract.BondRate))
	}
	return found
}

// checkPaymentAsAnnounced records a doubt if the contract's instalments, advance or bond differ from the announced
// ones by more than a rounding to yuan. It does not block, because an attached file may have announced the
// difference, or the supplier may have waived the advance.
func (ch *checker) checkPaymentAsAnnounced(price int64) {
	f := ch.form
	compare := func(field, what string, fen, rate int64) {
		announced := price * rate / 100
		switch {
		case max(fen-announced, announced-fen) < 100:
		case rate > 0:
			ch.Doubt("purchase."+field, field,
				"采购文件规定的%s为%s，即 %s 元，合同中为 %s 元：请核对，不得改变实质性内容（%s第四十六条）",
				what, rateText(rate), rules.Yuan(announced), rules.Yuan(fen), lawBuy)
		default:
			ch.Doubt("purchase."+field, field,
				"采购文件未规定%s，但合同约定为 %s 元：请核对，不得改变实质性内容（%s第四十六条）",
				what, rules.Yuan(fen), lawBuy)
		}
	}

	if ends, _ := f.Rhythm.Periods(f.From, f.Until); f.Rhythm != "" && len(ends) != len(f.Parts) {
		ch.Doubt("purchase.rhythm", "parts",
			"采购文件规定为%s，但合同分为 %d 期：请核对，不得改变实质性内容（%s第四十六条）",
			f.Rhythm.Title(), len(f.Parts), lawBuy)
	}

	compare("advance", "预付款", f.Advance, f.AdvanceRate)
	compare("performance_bond", "履约保证金", f.Bond, f.BondRate)
}

// doubtEarlyInstalments adds a doubt for the first part that is due long before the service has earned it. The
// contract's book finds a departure by the same rule.
func (ch *checker) doubtEarlyInstalments(price int64) {
	f := ch.form
	days := f.From.DaysUntil(f.Until) + 1
	if price <= 0 || days <= 0 {
		return
	}

	var due int64
	for i, p := range f.Parts {
		due += p.Price
		earned := purchases.DayEarned(f.From, f.Until, due, price)
		if i+1 < len(f.Parts) && purchases.IsFarAhead(p.Day, earned, f.From, f.Until) {
			ch.Doubt("purchase.early_part", "parts",
				"截至第 %d 期，服务仅履行 %d 天（共 %d 天），付款已达合同金额的 %d%%：请对照合同核对，提前支付的款项应当登记为预付款。按此登记的，%s",
				i+1, f.From.DaysUntil(p.Day)+1, days, due*100/price, purchases.DescribeConsequence(f))
			return
		}
	}
}
