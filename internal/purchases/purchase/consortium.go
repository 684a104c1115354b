package purchase

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"sync"

	"gongzhi/internal/purchases"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// This file has the rules for a consortium (联合体), a group of firms that submit one offer together. If it includes
// small firms, its price can be reduced for the purpose of scoring, which the code calls a deduction.

// AdmitsConsortia reports whether a consortium (联合体) may bid. It may unless the notice says no
// (财政部令第87号 art. 19).
func (f Form) AdmitsConsortia() bool { return !f.NoConsortia }

// Label returns the bidder's display name; for a consortium, the name lists all members.
func (b Bidder) Label() string { return purchases.BidderName(b.Name, b.Members) }

func (b Bidder) firmAndMembers() []identity.Firm { return purchases.Firms(b.firm(), b.Members) }

// consentingFirms returns the bidder and the members that signed its consortium agreement. Only these count as
// taking part in the bid.
func (b Bidder) consentingFirms() []identity.Firm {
	all := []identity.Firm{b.firm()}
	for _, m := range b.Members {
		if !m.Unsigned {
			all = append(all, purchases.MemberFirm(m))
		}
	}
	return all
}

// MembersOf returns the members of the consortium that made an offer; none for a single firm.
func (f Form) MembersOf(o Offer) []purchases.ConsortiumMember {
	if at := (identity.Firm{Name: o.Name, Code: o.Code}).Find(f.bidderFirms()); len(at) == 1 {
		return f.Bidders[at[0]].Members
	}
	return nil
}

// deductsForConsortia reports whether the notice must state a deduction for consortia with small firms
// (财库〔2020〕46号 art. 9).
func (f Form) deductsForConsortia() bool {
	return f.isCompetitive() && f.Reserve == KeptOpen && f.AdmitsConsortia()
}

// consortiumRate returns the published price deduction for consortia with small firms, in percent; 0 if none
// applies or was published.
func (f Form) consortiumRate() int64 {
	if !f.deductsForConsortia() {
		return 0
	}
	return f.ConsortiumDeduction
}

// consortiumRateToPublish returns the price deduction for consortia: the one entered, else stored, else usual;
// 0 if none applies.
func (ch *checker) consortiumRateToPublish(usual int64) int64 {
	if !ch.form.deductsForConsortia() {
		return 0
	}
	return cmp.Or(ch.form.ConsortiumDeduction, ch.Stored.ConsortiumDeduction, usual)
}

func (ch *checker) checkConsortiumDeduction() {
	switch f := ch.form; {
	case f.deductsForConsortia():
		ch.blockOnRuleError("consortium_deduction", ch.rule.CheckDeduction(rules.Scoring{
			Deduction:           ch.rule.SmallLeast,
			ConsortiumDeduction: f.ConsortiumDeduction,
		}))
	case f.ConsortiumDeduction != 0 && f.isCompetitive():
		ch.Warn(rules.CodeScoring, "consortium_deduction",
			"不接受联合体或已预留份额的，不适用联合体价格扣除，所填比例不予公布和使用")
	}
}

// minSmallShare returns the percentage that small firms must hold for that deduction. No district or
// case can change it.
var minSmallShare = sync.OnceValue(func() int64 {
	pack, _ := rules.Load(PackID) // it is embedded
	return pack.Figures["consortium_share"].Value
})

// smallShare is the percentage of the contract that a consortium's small and micro firms hold.
func smallShare(members []purchases.ConsortiumMember) (share int64) {
	for _, m := range members {
		if m.Small {
			share += m.Share
		}
	}
	return share
}

// sizeClass reports whether an offer earns the price deduction for small firms (a consortium only if all members are
// small) or the deduction for mixed consortia. A consortium earns neither without its members' declarations.
func (f Form) sizeClass(o Offer) (small, mixed bool) {
	members := f.MembersOf(o)
	if len(members) == 0 {
		return o.Small, false
	}
	if strings.TrimSpace(o.Declared) == "" {
		return false, false
	}
	share := smallShare(members)
	return share == 100, share < 100 && share >= minSmallShare() && f.consortiumRate() > 0
}

// memberSizeDeclaration names a consortium's small members and their share; empty if none is small.
func memberSizeDeclaration(members []purchases.ConsortiumMember) string {
	var small []purchases.ConsortiumMember
	var places []string
	for i, m := range members {
		if m.Small {
			small, places = append(small, m), append(places, fmt.Sprint(i+1))
		}
	}

	if len(small) == 0 {
		return ""
	}
	who := strings.Join(memberNames(small), "、")
	if len([]rune(who)) > 250 { // the form's field is short
		who = "第 " + strings.Join(places, "、") + " 家成员"
	}

	return fmt.Sprintf("%s声明为小微企业，合同份额合计 %d%%", who, smallShare(members))
}

func memberNames(members []purchases.ConsortiumMember) []string {
	return slicex.Map(members, func(m purchases.ConsortiumMember) string { return m.Name })
}

// sameMembers reports whether two lists name the same firms with the same shares, in any order.
func sameMembers(a, b []purchases.ConsortiumMember) bool {
	return len(a) == len(b) && !slices.ContainsFunc(a, func(m purchases.ConsortiumMember) bool {
		return !slices.ContainsFunc(b, func(o purchases.ConsortiumMember) bool {
			return purchases.MemberFirm(m).Same(purchases.MemberFirm(o)) && identity.SameName(m.Name, o.Name) &&
				m.Share == o.Share
		})
	})
}

// withLead returns b with the lead firm as both the row's name and its first member, so that the lead is typed once.
// The row may name any member, which becomes the lead, or the whole consortium.
func (b Bidder) withLead() Bidder {
	if len(b.Members) == 0 {
		return b
	}

	b.Members = slices.Clone(b.Members)
	if first := &b.Members[0]; strings.TrimSpace(first.Name) == "" && !strings.Contains(b.Name, "联合体") {
		first.Name = b.Name
	}
	for i, m := range b.Members {
		b.Members[i].Name = strings.TrimSpace(m.Name)
		b.Members[i].Code, _ = identity.CreditCode(m.Code)
	}

	at := b.firm().Find(b.firmAndMembers())
	if len(at) == 0 && strings.Contains(b.Name, "联合体") {
		at = []int{0}
	}

	if len(at) > 0 && b.Members[at[0]].Name != "" {
		lead := b.Members[at[0]]
		b.Code, _ = identity.CreditCode(cmp.Or(lead.Code, b.Code))
		b.Name, lead.Code = lead.Name, b.Code
		b.Members = slices.Insert(slices.Delete(b.Members, at[0], at[0]+1), 0, lead)
	}

	return b
}

// isSecondBid reports whether b is a firm's extra paper bid: b's members differ from the online offer sealed, and
// another row's match it.
func (r bidReader) isSecondBid(b Bidder, sealed purchases.OpenedOffer) bool {
	return !sameMembers(b.Members, sealed.Members) && slices.ContainsFunc(r.form.Bidders, func(o Bidder) bool {
		return o.firm().Same(b.firm()) && sameMembers(o.Members, sealed.Members)
	})
}

// completeBidders fills in, in ch.form, what the user need not enter: the members of a consortium that bid online, the
// lead of one that bid on paper, and why a bidder is excluded.
func (ch *checker) completeBidders() {
	ch.form.Bidders = slices.Clone(ch.form.Bidders)
	rows := ch.form.Bidders
	for i, b := range rows {
		for _, o := range ch.Offered {
			if len(o.Members) > 0 && identity.SameName(b.Name, purchases.BidderName(o.Name, o.Members)) {
				b.Name = o.Name
			}
		}
		rows[i] = b.withLead()
	}

	for i, b := range rows {
		at := b.firm().Find(onlineFirms(ch.Offered))
		if len(at) == 1 && len(b.Members) == 0 && !ch.bids().isSecondBid(b, ch.Offered[at[0]]) {
			rows[i].Members = ch.Offered[at[0]].Members
			rows[i] = rows[i].withLead()
		}
	}

	for i, b := range rows {
		if !b.Passed && strings.TrimSpace(b.Why) == "" {
			rows[i].Why = ch.exclusionReason(i)
		}
	}
}

// checkConsortium checks a row's members against its online offer. A qualified paper bid must list them completely.
func (ch *checker) checkConsortium(b Bidder) {
	const code = purchases.CodeConsortium
	if at := b.firm().Find(onlineFirms(ch.Offered)); len(at) == 1 && !ch.bids().isSecondBid(b, ch.Offered[at[0]]) {
		switch sealed := ch.Offered[at[0]].Members; {
		case len(sealed) == 0 && len(b.Members) > 0:
			ch.Block(code, "bidders",
				"%s在网上单独递交了文件，请移除联合体成员；其另以联合体名义递交纸质文件的，请另行登记", b.Name)
			return
		case !sameMembers(b.Members, sealed):
			ch.Block(code, "bidders", "%s的成员和份额须与网上递交的一致：请移除全部成员，由系统填写",
				purchases.BidderName(b.Name, sealed))
			return
		case smallShare(b.Members) != smallShare(sealed):
			ch.Warn(code, "bidders", "%s在网上声明的小微企业份额为 %d%%，此处登记为 %d%%：请以《中小企业声明函》为准",
				b.Label(), smallShare(sealed), smallShare(b.Members))
		}
	}
	switch err := purchases.CheckMembers(b.Members); {
	case len(b.Members) == 0:
		if strings.Contains(b.Name, "联合体") && b.Passed {
			ch.Warn(code, "bidders", "“%s”如为联合体，请在「联合体成员」中逐家登记，否则无法核对回避和重复参加情形", b.Name)
		}
	case slices.Contains(memberNames(b.Members), ""):
		ch.Block(code, "bidders", "%s的联合体成员未填写名称", b.Name)
	case !purchases.MemberFirm(b.Members[0]).Same(b.firm()):
		ch.Block(code, "bidders", "%s是牵头方，也须列入「联合体成员」，并写明其份额", b.Name)
	case err != nil && b.Passed:
		ch.Block(code, "bidders", "%s：%s响应文件本身有误的，请勿勾选「通过资格审查」", b.Label(), errorMessage(err))
	}
}

// exclusionReason returns why the law excludes the bidder in a row; empty if nothing on record does.
func (ch *checker) exclusionReason(row int) string {
	f, b := ch.form, ch.bids().withOnlineOffer(ch.form.Bidders[row])
	switch {
	case len(b.Members) > 0 && !f.AdmitsConsortia():
		return "本次采购不接受联合体（" + lawTender + "第十九条）"
	case slices.ContainsFunc(b.Members, func(m purchases.ConsortiumMember) bool { return m.Unsigned }):
		return "联合协议未经全体成员签署（" + lawBuy + "第二十四条）"
	}

	for _, firm := range b.firmAndMembers() {
		for i, other := range f.Bidders {
			if i != row && len(b.Members)+len(other.Members) > 0 &&
				slices.ContainsFunc(ch.bids().withOnlineOffer(other).consentingFirms(), firm.Same) {
				return firm.Name + "已参加联合体，又单独或以其他联合体成员身份参加本次采购，相关响应均无效（" +
					lawDetail + "第二十二条）"
			}
		}
	}

	return cmp.Or(ch.refusalExclusion(b), f.reserveExclusion(b))
}

// checkQualification blocks qualifying ch.form.Bidders[row] if the law excludes it. If only small firms may bid, it
// queries a missing code.
func (ch *checker) checkQualification(row int) {
	b := ch.bids().withOnlineOffer(ch.form.Bidders[row])
	if r, found := ch.findRefusal(b); found && b.Passed && !r.isBarred() {
		ch.Doubt("purchase.declined", "bidders",
			"第 %d 家供应商在本项目此前的采购中拒绝签订合同：请核对其是否已被禁止参加政府采购", row+1)
	}
	if b.Passed && ch.hasColluded(b) {
		ch.Doubt(codeColluded, "bidders", "第 %d 家供应商%s", row+1, colludedEarlier)
	}

	switch why := ch.exclusionReason(row); {
	case !b.Passed:
	case why != "":
		wayOn := ""
		if len(b.Members) == 0 && ch.form.reserveExclusion(b) == "" && ch.refusalExclusion(b) == "" {
			wayOn = "；该供应商未在联合协议上签字盖章的，请在相应联合体的成员中为其勾选「未签署联合协议」"
		}
		ch.Block("purchase.excluded", "bidders", "%s。请勿为%s勾选「通过资格审查」%s", why, b.Label(), wayOn)
	case ch.stage == AgencyReport.Name: // the check of its offer says the same
	case ch.form.isForSmallFirmsOnly() && b.Code == "":
		ch.Doubt(codeSmallCode, "bidders",
			"本次采购专门面向中小企业，部分供应商未填写统一社会信用代码，系统无法核对其是否为企业")
	}
}
