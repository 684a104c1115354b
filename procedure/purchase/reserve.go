package purchase

import (
	"slices"
	"strings"

	"gongzhi/rules"
)

// Reserve is what the documents set aside for small and medium firms (预留份额). It is asked where suppliers compete and procurement law
// applies.
type Reserve string

// What a purchase keeps for them. One that was filed before anybody was asked has none of these.
const (
	KeptWhole Reserve = "whole" // 专门面向中小企业
	KeptPart  Reserve = "part"  // a share, by subcontract or together with a small firm
	KeptOpen  Reserve = "open"  // nothing: for a reason
)

// reserved reports whether small firms have been served already, so that nothing is taken off their price in the scoring.
func (f Form) reserved() bool {
	if f.Reserve == "" {
		return f.Deduction == 0
	}
	return f.Reserve != KeptOpen
}

// competes reports whether suppliers compete under the law on government procurement.
func (f Form) competes() bool { return slices.Contains(competing, f.Channel) }

// passed is how many suppliers have passed the examination.
func (f Form) passed() (n int64) {
	for _, b := range f.Bidders {
		if b.Passed {
			n++
		}
	}
	return n
}

// deserted reports whether the round before had too few suppliers for one that is reserved.
func (f Form) deserted(rule rules.PurchaseRule) bool {
	return len(f.Bidders) > 0 && rule.CheckReserved(f.passed()) != nil
}

// reserve: what suits small and medium firms is kept for them, or the reason stands in the file. Below the purchase limit nothing must be.
func (k *checker) reserve() {
	f := k.form
	choice, err := k.choice()
	if err != nil || !f.competes() {
		return
	}
	switch f.Reserve {
	case KeptWhole:
		k.ruled("reserve", k.rule.CheckReserve(f.Budget, f.Budget, f.KeptSmall, "", choice.Limits), "reserve_share")
	case KeptPart:
		k.ruled("kept", k.rule.CheckReserve(f.Budget, f.Kept, f.KeptSmall, "", choice.Limits), "reserve_share")
	case KeptOpen:
		k.ruled("kept_why", k.rule.CheckReserve(f.Budget, 0, 0, f.KeptWhy, choice.Limits), "reserve_share")
	default:
		k.Block("form.required", "reserve", "请选择是否给中小企业预留份额（%s第七条、第八条）", lawSmall)
	}
}

// declarations: whoever is scored as a small firm, or may take part because he is one, has declared it. The letter is published with the result.
func (k *checker) declarations() {
	for _, o := range k.form.Offers {
		if !o.Void && (o.Small || k.form.Reserve == KeptWhole) && strings.TrimSpace(o.Declared) == "" {
			k.Block("purchase.declaration", "offers", "请填写%s的《中小企业声明函》，成交后随结果公布（%s第十一条、第十三条）", o.Name, lawSmall)
		}
	}
}

// openNext is what the form of a new start says when the round before had too few small firms.
func (f Form) openNext(rule rules.PurchaseRule) map[string]any {
	if f.Reserve != KeptOpen || strings.TrimSpace(f.KeptWhy) != "" || !f.deserted(rule) {
		return nil
	}
	return map[string]any{"kept_why": "上一次采购符合要求的供应商太少"}
}
