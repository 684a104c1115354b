package contracts

import (
	"slices"
	"strings"

	"gongzhi/internal/purchases"
	"gongzhi/rules/identity"
)

// Label returns the provider's name. For a consortium of firms it names all members, as in 联合体（甲、乙）.
func (p Provider) Label() string { return purchases.BidderName(p.Name, p.Members) }

// Normalized returns the provider with its credit codes in half-width capitals.
func (p Provider) Normalized() Provider {
	p.Code, _ = identity.CreditCode(p.Code)
	p.Members = slices.Clone(p.Members)
	for i, m := range p.Members {
		p.Members[i].Code, _ = identity.CreditCode(m.Code)
	}
	return p
}

// checkMembers validates the firms of a consortium.
func (p Provider) checkMembers() error {
	if len(p.Members) == 0 {
		return nil
	}
	if lead := p.Members[0]; len(p.Members) < 2 || lead.Code != p.Code || !identity.SameName(lead.Name, p.Name) {
		return invalidf(CodeTerms, "联合体须至少有两个成员，首个成员为牵头单位，即承接单位。")
	}

	var shares int64
	for i, m := range p.Members {
		code, valid := identity.CreditCode(m.Code)
		switch {
		case isBlank(m.Name) || len([]rune(m.Name)) > 120 || !valid || code != m.Code:
			return invalidf(CodeTerms, "请对照登记证书，填写联合体第 %d 个成员的名称和统一社会信用代码。", i+1)
		case slices.ContainsFunc(p.Members[:i], func(o purchases.ConsortiumMember) bool { return o.Code == m.Code }):
			return invalidf(CodeTerms, "联合体成员的统一社会信用代码 %s 重复填写。", m.Code)
		case m.Share < 0 || m.Share > 100:
			return invalidf(CodeTerms, "%s所占的份额须在 0 至 100%% 之间。", m.Name)
		}
		shares += m.Share
	}

	if shares > 100 {
		return invalidf(CodeTerms, "联合体各成员的份额合计 %d%%，不得超过 100%%。", shares)
	}
	return nil
}

// checkGroup refuses a blank, overlong, multi-line or repeated name in an acceptance group (验收小组). The
// names are optional.
func checkGroup(names []string) error {
	for i, name := range names {
		if isBlank(name) || len([]rune(name)) > 40 || strings.ContainsAny(name, "\r\n") ||
			slices.Contains(names[:i], name) {
			return invalidf(CodeEntry,
				"验收小组第 %d 名成员的姓名未填写、超过 40 个字或重复。同名的，请在姓名后写明单位。", i+1)
		}
	}
	return nil
}
