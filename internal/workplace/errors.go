package workplace

import "errors"

// Class is the category of a failed call to the messenger (WeCom or DingTalk). It says who can do something about the
// error.
type Class int

// The classes.
const (
	Down      Class = iota // no usable answer: the call may have had its effect
	Busy                   // a rate limit: try again later
	Setup                  // the operator must correct a setting, here or at the vendor
	Exhausted              // the monthly quota is used up
	NoMember               // the account is unknown, closed, or outside of the app's range
	Outsider               // the user who signs in does not belong to the organisation
	BadCode                // the authorisation code is used, expired or forged
	Refused                // the vendor refuses this request for another reason
	expired                // the access token has ended
)

// Error is a failed call, in words for the operator.
type Error struct {
	Class  Class
	Reason string
	Advice string // what to check; may be empty
	// code and words are the vendor's own. words may repeat the request, so they are matched and never shown.
	code, words string
}

// Error returns reason and advice.
func (e *Error) Error() string {
	if e.Advice == "" {
		return e.Reason
	}
	return e.Reason + "。请检查" + e.Advice
}

// ClassOf returns the class of an error, and Down for one of another type.
func ClassOf(err error) Class {
	if e, ok := errors.AsType[*Error](err); ok {
		return e.Class
	}
	return Down
}

// meaning is what an error code of a vendor means.
type meaning struct {
	class          Class
	reason, advice string
}

// explainCode builds the Error for a vendor's error code from meanings; an unknown code gets class Refused. words is
// the vendor's message.
func (v Vendor) explainCode(meanings map[string]meaning, code, words string) *Error {
	m, known := meanings[code]
	if !known {
		m = meaning{class: Refused, reason: "拒绝了请求"}
	}
	return &Error{
		Class:  m.class,
		Reason: v.Title() + m.reason + "（代码 " + truncate(code, 80, utf16Length) + "）",
		Advice: m.advice,
		code:   code,
		words:  words,
	}
}

// Meanings that both vendors have.
var (
	busy         = meaning{class: Busy, reason: "繁忙或调用过于频繁", advice: ""}
	tokenEnded   = meaning{class: expired, reason: "提示新签发的访问凭证无效", advice: "接口地址的设置"}
	noMember     = meaning{class: NoMember, reason: "中无此账号，或该账号已停用、不在应用的可见范围内", advice: ""}
	codeUsed     = meaning{class: BadCode, reason: "的登录凭证已使用或已过期", advice: ""}
	untrustedIP  = meaning{class: Setup, reason: "不接受本机的出口 IP", advice: "应用的可信 IP 名单"}
	wrongAgent   = meaning{class: Setup, reason: "提示应用的 AgentId 无效", advice: " GONGZHI_WORKPLACE_AGENT_ID"}
	noPermission = meaning{class: Setup, reason: "未授予应用该权限", advice: "应用的权限和可见范围"}
)
