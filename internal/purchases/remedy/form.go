package remedy

import (
	"cmp"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/rules/identity"
)

// Form holds a supplier's letter about a purchase as the receiving office registers it. The letter is an inquiry
// (询问), a challenge to the buyer (质疑) or a complaint to the finance department (投诉).
type Form struct {
	Purchase  string                `json:"purchase"`            // the purchase's case number
	Challenge string                `json:"challenge,omitempty"` // the case number of the 质疑 that a 投诉 follows
	By        string                `json:"by"`                  // the supplier
	Code      string                `json:"code,omitempty"`      // its 统一社会信用代码
	Received  calendar.Date         `json:"received,omitzero"`
	Posted    calendar.Date         `json:"posted,omitzero"` // the day on which a letter was handed to the post
	About     purchases.LetterAbout `json:"about,omitempty"`
	Points    string                `json:"points"`
}

// Facts holds what the workflow decides on.
type Facts struct {
	Title    string        `json:"title"`
	Buyer    string        `json:"buyer"` // unit code
	Host     string        `json:"host"`  // who answers, as notices are signed
	Received calendar.Date `json:"received"`
	Holds    bool          `json:"holds,omitempty"`
	// Online means that the supplier filed the case itself. An Inadmissible challenge is too late, unless Early is
	// set. Ended says of an early one that the purchase has ended without the challenged step.
	Online       bool `json:"online,omitempty"`
	Inadmissible bool `json:"untimely,omitempty"`
	Early        bool `json:"early,omitempty"`
	Ended        bool `json:"ended,omitempty"`
	// BelowLimit means that the law on government procurement does not govern the purchase.
	BelowLimit bool `json:"below_limit,omitempty"`
	// BuyerName is set for a complaint, unless an earlier release has filed it.
	BuyerName string `json:"buyer_name,omitempty"`
}

// DescribeDismissal says why a challenge is not admitted.
func (f Facts) DescribeDismissal() string {
	switch {
	case f.Ended:
		return "本次采购已结束，未进行所质疑的环节，不予受理"
	case f.Early:
		return "所质疑的环节尚未结束，不予受理；可在该环节结束或结果公告后，于法定期限内重新提出"
	}
	return "质疑未在法定期限内提出，不予受理"
}

func (f Form) supplier() identity.Firm { return identity.Firm{Name: f.By, Code: f.Code} }

// raisedOn returns the day that decides whether the letter is in time. The time in the post does not count
// (财政部令第94号 art. 42).
func (f Form) raisedOn() calendar.Date { return cmp.Or(f.Posted, f.Received) }

// postingHint returns what the warning of a late letter adds, if the letter may have been posted in time.
func (f Form) postingHint() string {
	if !f.Posted.IsZero() {
		return ""
	}
	return "。期满前交邮的，请填写「交邮日期」"
}

// maxLetterAge is the age in months beyond which a letter cannot be registered. All relevant periods are shorter.
const maxLetterAge = 12

// checker collects the findings on a form.
type checker struct {
	form  Form
	today calendar.Date
	procedure.Findings
}

func (ch *checker) checkLetterFields() {
	if _, valid := identity.CreditCode(ch.form.Code); ch.form.Code != "" && !valid {
		ch.Block("remedy.code", "code", "统一社会信用代码有误，请对照来函核对；代码不详的可留空")
	}
	ch.RequireText("by", "供应商", ch.form.By, 60)
	ch.RequireText("points", "事项和理由", ch.form.Points, 5000)
	switch {
	case ch.form.Received.IsZero():
		ch.Block("form.required", "received", "请填写收到日期")
	case ch.form.Received.After(ch.today), ch.form.Received.Before(ch.today.AddMonths(-maxLetterAge)):
		ch.Block("remedy.received", "received", "收到日期不得晚于今日，且不得早于一年前")
	case ch.form.raisedOn().After(ch.form.Received), ch.form.raisedOn().Before(ch.today.AddMonths(-maxLetterAge)):
		ch.Block("remedy.posted", "posted", "交邮日期不得晚于收到日期，且不得早于一年前。请对照邮戳或寄件凭证填写")
	}
}
