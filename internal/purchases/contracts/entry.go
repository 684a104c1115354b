package contracts

import (
	"strings"
	"time"
	"unicode/utf8"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// Entry is one event in a contract's book, its append-only record: for example the agreed terms, an acceptance of
// work or a payment. Exactly one of the pointers is set.
type Entry struct {
	Seq int             `json:"seq"` // its position, from 1
	Key string          `json:"key"` // the request's idempotency key
	By  procedure.Actor `json:"by"`
	At  time.Time       `json:"at"`

	Agreed     *Terms      `json:"agreed,omitempty"` // the first entry, and only it
	Work       *Work       `json:"work,omitempty"`
	Acceptance *Acceptance `json:"acceptance,omitempty"`
	Payment    *Payment    `json:"payment,omitempty"`
	Undo       *Undo       `json:"undo,omitempty"`
	Void       *Void       `json:"void,omitempty"`
	Supplement *Supplement `json:"supplement,omitempty"`
	Change     *Change     `json:"change,omitempty"`
	Fund       *Fund       `json:"fund,omitempty"`
	Refund     *Refund     `json:"refund,omitempty"`
	Settlement *Settlement `json:"settlement,omitempty"`
	Return     *Return     `json:"return,omitempty"`

	Termination *Termination `json:"termination,omitempty"`
	Review      *Review      `json:"review,omitempty"`
	Reduction   *Reduction   `json:"reduction,omitempty"`
	WriteOff    *WriteOff    `json:"write_off,omitempty"`
	BankReturn  *BankReturn  `json:"bank_return,omitempty"`
	Renumbering *Renumbering `json:"renumbering,omitempty"`

	// AlreadyPaid marks a Payment that finance has made although the book would refuse it: see already_paid.go.
	AlreadyPaid bool `json:"already_paid,omitempty"`
	// Gross marks an acceptance whose amounts include the items' shares of the advance. Those of earlier releases may
	// lack it, and then leave the shares out.
	Gross bool `json:"gross,omitempty"`
	// Said is what the communities had said about the milestone when it was accepted, in their own words.
	// It is not published.
	Said []string `json:"said,omitempty"`
	// FromSigning marks terms that the signing in their case has registered. They follow the case until
	// something else than their review is entered.
	FromSigning bool `json:"from_signing,omitempty"`
	// FromCase marks an acceptance or a settlement that an answer in the case has made: see purchases.CaseEntry.
	FromCase bool `json:"from_case,omitempty"`

	// Pending marks an entry that needs a Review. Added budget counts only after it. A contract without a case, a
	// supplement to one, and an entry that departs from the approved terms are paid only after it.
	Pending bool `json:"pending,omitempty"`
	// Demands tells the reviewer how the entry departs from the approved terms or, without a case, what a case would
	// have required. A review has the latter as of its own day.
	Demands string `json:"demands,omitempty"`
	// DatedBack marks a payment or an acceptance that was entered after its deadline, with a day within it, and that
	// counts as late until the head approves it: one that replaces a late payment, or a stored one without AtOnce.
	DatedBack bool `json:"dated_back,omitempty"`
	// AtOnce marks a payment or an acceptance that was entered by hand and whose day counts without a review. If only
	// that day makes it timely, it is Backfilled (事后补录), and counts as neither late nor plainly on time. Entries of
	// earlier releases may lack the mark.
	AtOnce     bool `json:"at_once,omitempty"`
	Backfilled bool `json:"backfilled,omitempty"`
	// DoubtedInCase marks terms whose signing was irregular, which their case has listed and reported to the head.
	DoubtedInCase bool `json:"doubted_in_case,omitempty"`
	// Restates marks an entry that changes what the contract's case had already taken over. The case must record it.
	Restates bool `json:"corrects,omitempty"`
	// Reopens marks a BankReturn in a book that was archived: see Book.IsSealedAgainst.
	Reopens bool `json:"reopens,omitempty"`
	// Kept are the days of payment that a registration takes over from the void books of the same contract.
	Kept []KeptDay `json:"kept,omitempty"`
	// DaysOff are those of its days of payment that the calendar has moved: see FindDaysOff.
	DaysOff []DayOff `json:"days_off,omitempty"`
	// AcceptBy are the last days for accepting the work that it makes due: see FindAcceptanceDays.
	AcceptBy []AcceptanceDay `json:"accept_by,omitempty"`
	// Warnings are the doubts with which the entry was accepted.
	Warnings procedure.Findings `json:"warnings,omitempty"`
	// Told are the posts that get a message if Book.WarnedPayment lists the entry. They are not stored.
	Told []procedure.Holder `json:"-"`
	// Holds are those under which Book.Add judges the entry. They are not stored.
	Holds Holds `json:"-"`
}

// Work is a record of service (服务记录).
type Work struct {
	Milestone int           `json:"milestone" doc:"the milestone's position, from 1"`
	Community string        `json:"community" maxLength:"32"`
	Day       calendar.Date `json:"day"`
	People    int64         `json:"people" doc:"the number of people who were served"`
	Text      string        `json:"text" minLength:"1" maxLength:"1000" text:"lines"`
	Asked     int64         `json:"asked,omitempty" doc:"the number of the service's recipients who were asked whether they are satisfied"`
	Satisfied *int64        `json:"satisfied,omitempty" doc:"the number of those asked who are satisfied; required if anybody was asked"`
	Opinion   string        `json:"opinion,omitempty" maxLength:"500" text:"lines" doc:"the opinion of those who were asked"`
}

// Verdict is what an acceptance says of one item.
type Verdict string

// The verdicts.
const (
	Passed  Verdict = "passed"
	Rework  Verdict = "rework"  // the work is to be done better, and judged again
	Reduced Verdict = "reduced" // taken for less money
	Stopped Verdict = "stopped" // still open when the contract was terminated or settled; no acceptance gives it
	Dropped Verdict = "dropped" // its whole price was taken off by agreement; no acceptance gives it
)

var verdictTitles = map[Verdict]string{
	Passed:  "合格",
	Rework:  "整改",
	Reduced: "减价接收",
	Stopped: "不再履行",
	Dropped: "协议取消",
}

// Title returns the verdict in Chinese.
func (v Verdict) Title() string { return verdictTitles[v] }

// Judged is the verdict on one item.
type Judged struct {
	Item    int     `json:"item" doc:"the item's position in the milestone, from 1"`
	Verdict Verdict `json:"verdict" enum:"passed,rework,reduced"`
	Fen     *int64  `json:"fen,omitempty" doc:"the value in fen of a reduced item, before its share of the advance is set off; required for such an item"`
	Why     string  `json:"why,omitempty" maxLength:"500" text:"lines" doc:"the reason for any verdict but passed"`
}

// Amount returns the amount that the verdict states.
func (j Judged) Amount() int64 { return orZero(j.Fen) }

// orZero returns a number of an entry. Earlier releases stored a 0 as absent.
func orZero(n *int64) int64 {
	if n == nil {
		return 0
	}
	return *n
}

// Acceptance is one acceptance (验收) of a milestone, item by item, with those who receive the service.
type Acceptance struct {
	Milestone int           `json:"milestone"`
	Day       calendar.Date `json:"day"`
	Items     []Judged      `json:"items" minItems:"1" maxItems:"60"`
	Asked     int64         `json:"asked" doc:"people who receive the service and were heard"`
	Satisfied int64         `json:"satisfied" doc:"the number of those heard who are satisfied"`
	Opinion   string        `json:"opinion" maxLength:"1000" text:"lines" doc:"the opinion of those who were heard"`
	Group     []string      `json:"group,omitempty" maxItems:"20" doc:"names of the members of the acceptance group (验收小组)"`
	WhyEarly  string        `json:"why_early,omitempty" maxLength:"500" text:"lines" doc:"an explanation of how the work came to be done before the milestone's day"`
	PayBy     calendar.Date `json:"pay_by" required:"false" doc:"the last day for payment, which the server reckons from day, whatever is sent"`
}

// Payment is money that went to the provider.
type Payment struct {
	Milestone int           `json:"milestone"`
	Fen       int64         `json:"fen"`
	Day       calendar.Date `json:"day"`
	Voucher   string        `json:"voucher" minLength:"1" maxLength:"60" doc:"支付凭证号"`
	Invoice   string        `json:"invoice,omitempty" maxLength:"120" doc:"发票号码"`
	Payee     string        `json:"payee,omitempty" maxLength:"120" doc:"收款单位"`
	Account   string        `json:"account,omitempty" maxLength:"60" doc:"收款账号"`
}

// Void cancels a contract that was registered by mistake (作废). Its number may be used again.
type Void struct {
	Why string `json:"why" minLength:"1" maxLength:"500" text:"lines"`
}

// Supplement is a supplementary contract (补充合同) for more of the same service.
type Supplement struct {
	Number    string        `json:"number" minLength:"1" maxLength:"60"`
	Signed    calendar.Date `json:"signed"`
	Why       string        `json:"why" minLength:"1" maxLength:"500" text:"lines"`
	Milestone Milestone     `json:"milestone"`
}

// Change moves the day of a milestone (变更). Money and standards stay.
type Change struct {
	Milestone int           `json:"milestone"`
	Due       calendar.Date `json:"due"`
	Why       string        `json:"why" minLength:"1" maxLength:"500" text:"lines"`
}

// Refund gives a deposit back. After a breach part of a performance bond can be kept, or all of it.
type Refund struct {
	Kind BondKind      `json:"kind"`
	Day  calendar.Date `json:"day"`
	Kept int64         `json:"kept,omitempty" doc:"the amount in fen that the buyer keeps, as the contract says of a breach"`
	Why  string        `json:"why,omitempty" maxLength:"500" text:"lines" doc:"the reason for what is kept: which breach, and what the contract says of it"`
}

// What returns a short Chinese name of the entry.
func (e Entry) What() string {
	switch {
	case e.Agreed != nil:
		return "登记合同"
	case e.Work != nil:
		return "服务记录"
	case e.Acceptance != nil:
		return "验收"
	case e.AlreadyPaid:
		return "已付款补登"
	case e.Payment != nil:
		return "支付"
	case e.Undo != nil:
		return "冲销"
	case e.BankReturn != nil:
		return "退票"
	case e.Void != nil:
		return "作废"
	case e.Renumbering != nil:
		return "更正合同编号"
	case e.Supplement != nil:
		return "补充合同"
	case e.Change != nil:
		return "变更"
	case e.Fund != nil:
		return "年度预算"
	case e.Refund != nil:
		return "退还" + e.Refund.Kind.Title()
	case e.Settlement != nil:
		return "结算"
	case e.Return != nil:
		return "退回款项"
	case e.Termination != nil:
		return "解除合同"
	case e.Reduction != nil:
		return "协议核减"
	case e.WriteOff != nil:
		return e.WriteOff.title()
	case e.Review != nil && e.Review.Seq == Registration:
		return "复核合同"
	case e.Review != nil:
		return "复核预算"
	}
	return ""
}

// milestoneNumber returns the position of the milestone that an entry is about, from 1, or 0.
func (e Entry) milestoneNumber() int {
	switch {
	case e.Work != nil:
		return e.Work.Milestone
	case e.Acceptance != nil:
		return e.Acceptance.Milestone
	case e.Payment != nil:
		return e.Payment.Milestone
	case e.Change != nil:
		return e.Change.Milestone
	}
	return 0
}

func (e Entry) isPaymentOrReturn() bool { return e.Payment != nil || e.Return != nil }

// IsAmendment reports whether an entry changes what was agreed, which a purchase publishes: a supplement, a
// reduction or a new day.
func (e Entry) IsAmendment() bool {
	return e.Supplement != nil || e.Reduction != nil || e.Change != nil
}

// MovesMoney reports whether an entry records money that has left or reached the buyer.
func (e Entry) MovesMoney() bool { return e.isPaymentOrReturn() || e.Refund != nil }

// IsOfPayer reports whether a cashier may make and reverse an entry.
func (e Entry) IsOfPayer() bool { return e.MovesMoney() || e.BankReturn != nil }

func isBlank(text string) bool { return strings.TrimSpace(text) == "" }

const minReasonRunes = 4

// isReason reports whether a text is long enough to be a reason. A word such as 无 is not.
func isReason(text string) bool {
	return utf8.RuneCountInString(strings.TrimSpace(text)) >= minReasonRunes
}
