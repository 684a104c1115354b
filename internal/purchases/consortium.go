package purchases

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules/identity"
)

// ConsortiumMember is a firm in a consortium (联合体), a group of firms that submit one offer together.
type ConsortiumMember struct {
	Name  string `json:"name"`
	Code  string `json:"code"`            // 统一社会信用代码
	Share int64  `json:"share,omitempty"` // percent of the contract sum
	Small bool   `json:"small,omitempty"` // a small or micro firm by its own declaration
	// Unsigned: the buyer found at the opening that this firm has not signed the agreement.
	Unsigned bool `json:"unsigned,omitempty"`
}

// BidderName returns a bidder's display name: name for a single firm, and 联合体（甲、乙） for a
// consortium with members.
func BidderName(name string, members []ConsortiumMember) string {
	if len(members) == 0 {
		return name
	}
	names := slicex.Map(members, func(m ConsortiumMember) string { return m.Name })
	return "联合体（" + strings.Join(names, "、") + "）"
}

// CodeConsortium is the code of a refusal about the members of a consortium.
const CodeConsortium = "purchase.consortium"

// MaxMembers is the most members that a consortium may have, the lead firm included. It is a limit of this product,
// not of the law.
const MaxMembers = 10

const maxMemberName = 60

// CheckMembers validates a consortium: it needs 2 to MaxMembers distinct firms, the lead included, with
// names, valid credit codes and shares that add up to 100 percent. It refuses a member that is marked Small
// but is not an enterprise.
func CheckMembers(members []ConsortiumMember) error {
	invalid := func(format string, args ...any) error {
		return procedure.Errorf(procedure.Invalid, CodeConsortium, format, args...)
	}
	if len(members) < 2 || len(members) > MaxMembers {
		return invalid("联合体连同牵头方须有 2 至 %d 家成员；单独参加的，无需填写联合体。", MaxMembers)
	}

	sum := int64(0)
	for i, m := range members {
		_, valid := identity.CreditCode(m.Code)
		switch kind := identity.NonEnterpriseKind(m.Code); {
		case strings.TrimSpace(m.Name) == "" || utf8.RuneCountInString(m.Name) > maxMemberName ||
			!utf8.ValidString(m.Name) || strings.ContainsFunc(m.Name, unicode.IsControl):
			return invalid("请填写联合体第 %d 家成员的名称，最多 %d 个字。", i+1, maxMemberName)
		case !valid:
			return invalid("联合体成员%s的统一社会信用代码未填写或有误，请对照营业执照或登记证书核对。", m.Name)
		case slices.ContainsFunc(members[:i], func(o ConsortiumMember) bool {
			return MemberFirm(o).Same(MemberFirm(m))
		}):
			return invalid("联合体成员%s的统一社会信用代码与其他成员重复，每家仅填写一次。", m.Name)
		case m.Share < 1 || m.Share > 99:
			return invalid("请按联合协议填写%s的合同份额：1 至 99 的整数，单位为 %%。", m.Name)
		case m.Small && kind != "":
			return invalid("%s是%s，不属于企业，不得认定为小微企业。", m.Name, kind)
		}
		sum += m.Share
	}

	if sum != 100 {
		return invalid("联合体各方的合同份额合计 %d%%，须为 100%%。", sum)
	}
	return nil
}

// MemberFirm returns a consortium member's name and credit code as an identity.Firm.
func MemberFirm(m ConsortiumMember) identity.Firm {
	return identity.Firm{Name: m.Name, Code: m.Code}
}

// Firms are the organisations behind a bid: the members of a consortium, or else the bidder alone.
func Firms(bidder identity.Firm, members []ConsortiumMember) []identity.Firm {
	if len(members) == 0 {
		return []identity.Firm{bidder}
	}
	return slicex.Map(members, MemberFirm)
}

// ReserveExclusion returns why firms cannot take part in a purchase reserved for small and medium enterprises; empty if
// their credit codes do not exclude them.
func ReserveExclusion(firms []identity.Firm) string {
	for _, firm := range firms {
		if kind := identity.NonEnterpriseKind(firm.Code); kind != "" {
			return "本次采购专门面向中小企业，" + firm.Name + "是" + kind +
				"，不属于企业，不得参加（政府采购促进中小企业发展管理办法第二条）"
		}
	}
	return ""
}
