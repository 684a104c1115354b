package contracts

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// Error codes. Violations of legal limits use the codes of package rules.
const (
	CodeNone      = "contract.none"      // no such contract
	CodeNumber    = "contract.number"    // the buyer has a contract of that number
	CodeTerms     = "contract.terms"     // the terms are incomplete or inconsistent
	CodeBudget    = "contract.budget"    // more than there is money for
	CodeMilestone = "contract.milestone" // no such milestone, or nothing is left to do there
	CodeAbove     = "contract.above"     // more than what was accepted
	CodeTwice     = "contract.twice"     // a duplicate entry
	CodeDay       = "contract.day"       // an impossible date
	CodeOpinion   = "contract.opinion"   // those who receive the service were not heard
	CodeBond      = "contract.bond"      // no such deposit is held
	CodeEntry     = "contract.entry"     // no such entry, or it cannot be taken back
	CodeVoid      = "contract.void"      // the contract is void, or can no longer be voided
	CodeBroken    = "contract.broken"    // changed in the database
	CodePurchase  = "contract.purchase"  // not the contract to which its purchase has led
	CodeProvider  = "contract.provider"  // name and credit code do not match those of an earlier contract
	CodeSecond    = "contract.second"    // another person must decide
	CodeClosed    = "contract.closed"    // its case is archived
	CodeMoved     = "contract.moved"     // the request's key was used for another entry

	CodeAlreadyPaid = "contract.already_paid" // a finding: money was entered as already paid, or that was reversed
	CodeBankReturn  = "contract.bank_return"  // a finding: the bank is reported to have sent a payment back
	CodeReversed    = "contract.reversed"     // a finding: the entry of money that went out was reversed
	CodeDebtLowered = "contract.debt_lowered" // a finding: the provider has less to pay back after the entry
)

// Terms is what buyer and provider have agreed.
type Terms struct {
	Number      string        `json:"number" minLength:"1" maxLength:"60" doc:"the contract's number, as on the paper"`
	Title       string        `json:"title" minLength:"1" maxLength:"120"`
	Item        string        `json:"item" minLength:"1" maxLength:"60" doc:"品目"`
	Unit        string        `json:"unit" required:"false" maxLength:"32" doc:"code of the buyer: that of the session's post, whatever is sent"`
	Communities []string      `json:"communities" minItems:"1" maxItems:"200" doc:"the unit codes of the communities that are served"`
	Case        string        `json:"case,omitempty" maxLength:"40" doc:"number of the purchase"`
	Channel     rules.Channel `json:"channel" enum:"tender,talks,negotiation,sole_source,below_limit,grant"`
	Approval    string        `json:"approval,omitempty" maxLength:"80" doc:"the paper by which finance has admitted another method than a tender, for a contract without a case"`
	Distinct    string        `json:"distinct,omitempty" maxLength:"200" doc:"the reason why the item of a contract without a case is not that of a purchase with a similar name"`
	Provider    Provider      `json:"provider"`
	Renamed     string        `json:"renamed,omitempty" maxLength:"200" doc:"the reason why the provider's name or credit code differs from that in an earlier contract of the buyer"`
	Price       int64         `json:"price" doc:"the price in fen, as all money here"`
	Budget      int64         `json:"budget" doc:"the budget of the purchase, in fen"`
	Signed      calendar.Date `json:"signed"`
	Term        rules.Term    `json:"term"`
	PayWithin   int           `json:"pay_within" doc:"the number of days from an acceptance within which it is paid"`
	Funds       []Fund        `json:"funds" minItems:"1" maxItems:"5"`
	Bonds       []Bond        `json:"bonds,omitempty" maxItems:"2"`
	Milestones  []Milestone   `json:"milestones" minItems:"1" maxItems:"40"`
}

// Provider is the organisation that performs the contract.
type Provider struct {
	Name    string                       `json:"name" minLength:"1" maxLength:"120"`
	Code    string                       `json:"code" maxLength:"18" doc:"统一社会信用代码; required in a request, and empty if the signing has registered the contract without it"`
	Members []purchases.ConsortiumMember `json:"members,omitempty" maxItems:"20" doc:"the members of a consortium, the lead first; name and code are the lead's"`
}

// Fund is money of one year's budget. What is left of it can be paid in the next year too.
type Fund struct {
	Year  int    `json:"year"`
	Fen   int64  `json:"fen"`
	Basis string `json:"basis" minLength:"1" maxLength:"120" doc:"the document that grants it"`
}

// BondKind is what a deposit is for.
type BondKind string

// The deposits.
const (
	BidBond         BondKind = "bid"         // 投标保证金
	PerformanceBond BondKind = "performance" // 履约保证金
)

// Values lists the values of the type, for the API.
func (BondKind) Values() []BondKind { return []BondKind{BidBond, PerformanceBond} }

var bondTitles = map[BondKind]string{BidBond: "投标保证金", PerformanceBond: "履约保证金"}

// Title returns the Chinese name of the kind of deposit, or "" for an unknown kind.
func (k BondKind) Title() string { return bondTitles[k] }

// Bond is a deposit that the buyer holds.
type Bond struct {
	Kind BondKind      `json:"kind"`
	Fen  int64         `json:"fen"`
	Due  calendar.Date `json:"due" required:"false" doc:"the last day to give it back; of a bid bond it is reckoned"`
}

// Milestone is a part of the work that is accepted and paid by itself.
type Milestone struct {
	Name string        `json:"name" minLength:"1" maxLength:"60"`
	Due  calendar.Date `json:"due"`
	// Advance means that it is paid by its day without an acceptance, as the contract provides (预付款).
	Advance bool   `json:"advance,omitempty"`
	Items   []Item `json:"items" minItems:"1" maxItems:"60"`
	SetOff  int64  `json:"set_off,omitempty" doc:"the share of the advance that belongs to its price; taken from the case, whatever is sent"`
}

// Item is the smallest part of a milestone that is accepted separately.
type Item struct {
	Name     string `json:"name" minLength:"1" maxLength:"200"`
	Standard string `json:"standard,omitempty" maxLength:"200" doc:"the standard by which the item is judged"`
	Fen      int64  `json:"fen"`
}

// Sum returns the price of the milestone.
func (m Milestone) Sum() int64 {
	return slicex.Sum(m.Items, func(i Item) int64 { return i.Fen })
}

// cite returns article in brackets for an error message. It returns "" for a grant, and for 政府采购法 below
// the purchase limit.
func (t Terms) cite(article string) string {
	if t.Channel == rules.Grant || (t.Channel == rules.BelowLimit && strings.HasPrefix(article, "政府采购法")) {
		return ""
	}
	return "（" + article + "）"
}

// fromRuleError converts an error of package rules to a refusal that users see, and returns any other error unchanged.
func fromRuleError(err error) error {
	if own, ok := errors.AsType[*rules.Error](err); ok {
		return procedure.Errorf(procedure.Invalid, own.Code, "%s", procedure.FullStop(own.Text))
	}
	return err
}

func invalidf(code, format string, args ...any) error {
	return procedure.Errorf(procedure.Invalid, code, format, args...)
}

func conflictf(code, format string, args ...any) error {
	return procedure.Errorf(procedure.Conflict, code, format, args...)
}

// Check validates terms against the law and for consistency. maxPayDays is the longest payment period that a
// contract may allow.
func (t Terms) Check(r rules.PurchaseRule, maxPayDays int) error {
	for _, text := range []struct{ is, name string }{
		{t.Number, "合同编号"},
		{t.Title, "合同名称"},
		{t.Item, "采购品目"},
		{t.Provider.Name, "承接单位"},
	} {
		if isBlank(text.is) {
			return invalidf(CodeTerms, "请填写%s。", text.name)
		}
	}

	isUnknown := t.Provider.Code == "" && t.Case != "" // the signing has left it out
	if code, valid := identity.CreditCode(t.Provider.Code); !isUnknown && (!valid || code != t.Provider.Code) {
		return invalidf(CodeTerms, "统一社会信用代码应为 18 位数字和大写字母，末位为校验码。请对照登记证书核对。")
	}
	if t.Channel.Label() == "" || len(t.Communities) == 0 {
		return invalidf(CodeTerms, "请选择采购方式和服务社区。")
	}

	err := cmp.Or(fromRuleError(rules.CheckMoney("合同金额", t.Price)),
		fromRuleError(rules.CheckMoney("采购预算", t.Budget)), t.checkTerm(r))
	if err != nil {
		return err
	}

	from, _ := calendar.ParseDate(t.Term.From)
	until, _ := calendar.ParseDate(t.Term.Until)
	switch {
	case t.Price > t.Budget:
		return invalidf(CodeBudget, "合同金额 %s 元超过预算 %s 元%s。",
			rules.Yuan(t.Price), rules.Yuan(t.Budget), t.cite("政府采购法第六条：严格按照批准的预算执行"))
	case t.Signed.IsZero():
		return invalidf(CodeDay, "请填写签订日期。")
	case t.PayWithin < 1 || t.PayWithin > maxPayDays:
		return invalidf(CodeTerms, "付款期限须在 1 至 %d 日之间%s。",
			maxPayDays, t.cite("保障中小企业款项支付条例第九条"))
	case len(t.Funds) == 0:
		return invalidf(CodeBudget, "请填写已批复的年度预算%s。", t.cite("政府采购法第六条：没有预算的项目不得采购"))
	}

	for i, f := range t.Funds {
		if slices.ContainsFunc(t.Funds[:i], func(o Fund) bool { return o.Year == f.Year }) {
			return invalidf(CodeBudget, "%d 年的预算重复填写。", f.Year)
		}
		if err := f.check(t); err != nil {
			return err
		}
		if f.Fen > t.Budget {
			return invalidf(CodeBudget,
				"%d 年的预算 %s 元超过采购预算 %s 元。批复中含其他项目的，仅填写本合同的部分。",
				f.Year, rules.Yuan(f.Fen), rules.Yuan(t.Budget))
		}
	}

	return cmp.Or(t.Provider.checkMembers(), t.checkBonds(r), t.checkMilestones(from, until))
}

// checkTerm checks the contract's duration against the legal limit. The duration of a grant is set by its call instead.
func (t Terms) checkTerm(r rules.PurchaseRule) error {
	if err := cmp.Or(calendar.CheckTyped(t.Term.From), calendar.CheckTyped(t.Term.Until)); err != nil {
		return invalidf(CodeDay, "合同期限的起止%s。", err)
	}
	if t.Channel != rules.Grant {
		return fromRuleError(r.CheckTerm(t.Term))
	}
	from, err := calendar.ParseDate(t.Term.From)
	until, err2 := calendar.ParseDate(t.Term.Until)
	if err != nil || err2 != nil || until.Before(from) {
		return invalidf(CodeDay, "协议期限须写明起止日期，截止日期不得早于开始日期。")
	}
	return nil
}

// check refuses a fund without a basis or a valid amount, or whose year is before both the signing and the
// service, or more than four years after the signing.
func (f Fund) check(t Terms) error {
	if from, _ := t.termDays(); f.Year < min(t.Signed.Year, from.Year) || f.Year > t.Signed.Year+4 {
		return invalidf(CodeBudget, "%d 年不在合同期内。", f.Year)
	}
	if isBlank(f.Basis) {
		return invalidf(CodeBudget, "请写明 %d 年预算的批复文件。", f.Year)
	}
	return fromRuleError(rules.CheckMoney("年度预算", f.Fen))
}

func (t Terms) checkBonds(r rules.PurchaseRule) error {
	for i, b := range t.Bonds {
		if b.Kind.Title() == "" || slices.ContainsFunc(t.Bonds[:i], func(o Bond) bool { return o.Kind == b.Kind }) {
			return invalidf(CodeBond, "保证金的种类无效或重复。")
		}
		err := r.CheckBidBond(b.Fen, t.Budget)
		if b.Kind == PerformanceBond {
			err = r.CheckPerformanceBond(b.Fen, t.Price)
		}
		if err := cmp.Or(fromRuleError(err), fromRuleError(rules.CheckMoney(b.Kind.Title(), b.Fen))); err != nil {
			return err
		}
		if b.Due.Before(t.Signed) {
			return invalidf(CodeDay, "请填写%s的退还截止日期。", b.Kind.Title())
		}
	}
	return nil
}

// checkMilestones refuses milestones that are invalid, share a name, are all advances, or do not add up to the price.
func (t Terms) checkMilestones(from, until calendar.Date) error {
	sum := int64(0)
	if !slices.ContainsFunc(t.Milestones, func(m Milestone) bool { return !m.Advance }) {
		return invalidf(CodeMilestone, "至少有一个节点须验收后支付%s。", t.cite("政府采购法实施条例第四十五条"))
	}

	for i, m := range t.Milestones {
		if slices.ContainsFunc(t.Milestones[:i], func(o Milestone) bool { return o.Name == m.Name }) {
			return invalidf(CodeMilestone, "节点“%.60s”重复填写。", m.Name)
		}
		earliest := from
		if m.Advance && t.Signed.Before(from) { // it may be due before the service begins
			earliest = t.Signed
		}
		if err := m.check(earliest, until); err != nil {
			return err
		}
		sum += m.Sum()
	}

	if sum != t.Price {
		return invalidf(CodeTerms, "各节点合计 %s 元，合同金额为 %s 元，两者须相等。",
			rules.Yuan(sum), rules.Yuan(t.Price))
	}
	return nil
}

// check refuses a milestone without a name or items, with an invalid or repeated item, or not due
// between from and until.
func (m Milestone) check(from, until calendar.Date) error {
	if isBlank(m.Name) || len(m.Items) == 0 {
		return invalidf(CodeMilestone, "每个节点须有名称，并写明至少一项服务内容。")
	}
	if m.Due.Before(from) || m.Due.After(until) {
		return invalidf(CodeDay, "节点“%s”的完成日期须在合同期限 %s 至 %s 之内。", m.Name, from, until)
	}

	for i, item := range m.Items {
		if isBlank(item.Name) || slices.ContainsFunc(m.Items[:i], func(o Item) bool { return o.Name == item.Name }) {
			return invalidf(CodeMilestone, "节点“%s”的服务内容“%.60s”名称为空或重复。", m.Name, item.Name)
		}
		if err := rules.CheckMoney("“"+item.Name+"”的金额", item.Fen); err != nil {
			return fromRuleError(err)
		}
	}

	return nil
}
