package purchase

import (
	"cmp"
	"strings"

	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/planning"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// Reserve says how much of a purchase is reserved for small and medium firms (预留份额): all, a part or nothing. The
// form asks for it if suppliers compete and procurement law applies.
type Reserve string

// The values of Reserve. A purchase filed before the field existed has none.
const (
	KeptWhole Reserve = "whole" // 专门面向中小企业
	KeptPart  Reserve = "part"  // a share, by subcontract or together with a small firm
	KeptOpen  Reserve = "open"  // nothing: for a reason
)

// isReserved reports whether a share is reserved for small firms. An old form without Reserve counts as reserved if
// its Deduction is 0.
func (f Form) isReserved() bool {
	if f.Reserve == "" {
		return f.Deduction == 0
	}
	return f.Reserve != KeptOpen
}

// isCompetitive reports whether suppliers compete under the law on government procurement.
func (f Form) isCompetitive() bool { return planning.IsCompetitive(f.Channel) }

func (f Form) countQualified() int64 { return int64(len(f.qualifiedFirms())) }

// hadTooFewForReserve reports whether the last opening had too few qualified bidders for a reserved purchase.
func (f Form) hadTooFewForReserve(rule rules.PurchaseRule) bool {
	return len(f.Bidders) > 0 && rule.CheckReserved(f.countQualified()) != nil
}

// checkReserve requires a share for small and medium firms, or a reason for none, in a competitive purchase.
func (ch *checker) checkReserve() {
	f := ch.form
	choice, err := ch.allowedChannels()
	if err != nil || !f.isCompetitive() {
		return
	}

	switch f.Reserve {
	case KeptWhole:
		ch.Warn("purchase.reserve_excludes", "reserve",
			"专门面向中小企业的，社会组织、事业单位不得参加，也不得加入联合体。如需允许其参加，请选择不预留并写明理由（%s第二条、第六条）",
			lawSmall)
		ch.blockOnRuleError("reserve", ch.rule.CheckReserve(f.Budget, f.Budget, f.KeptSmall, "", choice.Limits),
			"reserve_share")
	case KeptPart:
		ch.Warn("purchase.reserve_excludes", "reserve",
			"社会组织、事业单位不属于中小企业，不得承接预留的部分（%s第二条）", lawSmall)
		ch.blockOnRuleError("kept", ch.rule.CheckReserve(f.Budget, f.Kept, f.KeptSmall, "", choice.Limits),
			"reserve_share")
	case KeptOpen:
		ch.blockOnRuleError("kept_why", ch.rule.CheckReserve(f.Budget, 0, 0, f.KeptWhy, choice.Limits), "reserve_share")
	default:
		ch.Block("form.required", "reserve", "请选择是否为中小企业预留份额（%s第七条、第八条）", lawSmall)
	}
}

func (f Form) isForSmallFirmsOnly() bool { return f.Reserve == KeptWhole && f.isCompetitive() }

// reserveExclusion returns why the reservation for small firms excludes a bidder; empty if it does not.
func (f Form) reserveExclusion(b Bidder) string {
	if !f.isForSmallFirmsOnly() {
		return ""
	}
	return purchases.ReserveExclusion(b.firmAndMembers())
}

// checkSizeClaim checks the size claimed for a valid offer against the credit codes of its firms.
func (ch *checker) checkSizeClaim(o Offer, b Bidder) {
	const code = "purchase.not_small"
	f, name := ch.form, ch.form.offerLabel(o)
	if o.Void || !f.isCompetitive() {
		return
	}

	b = ch.bids().withOnlineOffer(b)
	b.Code = cmp.Or(b.Code, o.Code)
	share := smallShare(b.Members)
	switch why, kind := f.reserveExclusion(b), identity.NonEnterpriseKind(b.Code); {
	case why != "":
		ch.Block(code, "offers", "%s。请为%s勾选「响应无效」并写明理由", why, name)
	case len(b.Members) > 0 && o.Small && share < 100:
		ch.Block(code, "offers",
			"%s的成员并非均为小微企业，不得勾选「小微企业」（%s第四条）。其价格扣除由系统按开标时登记的份额计算",
			name, lawSmall)
	case len(b.Members) > 0 && share >= minSmallShare() && !f.isReserved() && strings.TrimSpace(o.Declared) == "":
		ch.Warn("purchase.declaration", "offers",
			"%s的小微企业份额为 %d%%，但未填写《中小企业声明函》，不予价格扣除；已提交的，请填写", name, share)
	case len(b.Members) > 0 || (!o.Small && !f.isForSmallFirmsOnly()):
	case b.Code == "":
		if ch.stage != AgencyReport.Name { // a report often has no codes
			ch.Warn(codeSmallCode, "offers", "%s声明为中小企业，请填写其统一社会信用代码", name)
		}
		ch.Doubt(codeSmallCode, "offers", "部分按中小企业对待的供应商未填写信用代码，系统无法核对其是否为企业")
	case kind != "":
		ch.Block(code, "offers", "%s是%s，不属于企业，不享受价格扣除，请勿勾选「小微企业」（%s第二条）",
			name, kind, lawSmall)
	case !identity.IsEnterprise(b.Code):
		ch.Warn(code, "offers",
			"%s的统一社会信用代码不属于企业或个体工商户，请按采购文件核对其能否认定为中小企业（%s第二条）",
			name, lawSmall)
	}
}

// proposeSizeAndValidity prefills offer with b's size declarations, and marks it void if its price or the
// reservation excludes it.
func (ch *checker) proposeSizeAndValidity(offer map[string]any, b Bidder) {
	if declared := memberSizeDeclaration(b.Members); declared != "" {
		offer["declared"], offer["small"] = declared, smallShare(b.Members) == 100
	}
	price, _ := offer["price"].(int64)
	if why := cmp.Or(ch.form.overLimitReason(price), ch.form.reserveExclusion(b)); why != "" {
		offer["void"], offer["proof"] = true, why
	}
}

// lacksDeclaration reports whether a valid offer counts as a small firm's, and the firm's declaration of its size
// (中小企业声明函) has not been entered.
func (f Form) lacksDeclaration(o Offer) bool {
	return !o.Void && (o.Small || f.Reserve == KeptWhole) && strings.TrimSpace(o.Declared) == ""
}

// checkSizeDeclarations requires a declaration of size for each valid offer that counts as small. A reserved purchase
// deducts nothing from prices, so it needs only the winner's, which checkEvaluation and checkResultNotice require.
func (ch *checker) checkSizeDeclarations() {
	if ch.form.isReserved() && !ch.form.Has(AllDeclareSize) {
		return
	}
	for i, o := range ch.form.Offers {
		if ch.form.lacksDeclaration(o) {
			ch.Block("purchase.declaration", CellPath("offers", i, "declared"),
				"请填写%s的《中小企业声明函》，成交后随结果公布（%s第十一条、第十三条）", o.Name, lawSmall)
		}
	}
}
