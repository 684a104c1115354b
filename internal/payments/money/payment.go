package money

import (
	"cmp"
	"encoding/json"
	"maps"
	"math"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/rules"
)

// This file checks a payment against the approvals of its case before it is recorded. It reports "doubts", which are
// warnings, for example that the amount was not approved or that the recipient has changed.

// The codes of the doubts about a payment.
const (
	CodeUnapproved    = "payment.unapproved"
	CodeAboveApproval = "payment.above_approval"
	CodeOwnApproval   = "payment.own_approval"
	CodeHigherTier    = "payment.higher_tier"
	CodeNewPayee      = "payment.new_payee"
	CodeRefusedPayee  = "payment.refused_payee"
)

// IsDoubt reports whether a code is that of a doubt about a payment.
func IsDoubt(code string) bool {
	return slices.Contains([]string{
		CodeUnapproved, CodeAboveApproval, CodeOwnApproval, CodeHigherTier, CodeNewPayee, CodeRefusedPayee,
	}, code)
}

// Payment is a payment that is about to be recorded.
type Payment struct {
	*Trail
	Hidden []string          // the fields whose values no text may quote
	Open   []procedure.Stage // the stages of the case that await an answer

	today  *Trail // nil unless Trail ends before an adjustment: see OfRound
	stage  procedure.Stage
	payer  procedure.Actor
	tiers  []procedure.Tier
	paying []instalment
}

// NewPayment returns the payment that payer would record at a stage, after the given events. set is the unit and the
// period of his task. form is nil if he enters nothing.
func NewPayment(
	p procedure.Procedure,
	intake hook.Intake,
	events []procedure.Event,
	stage procedure.Stage,
	set procedure.Set,
	payer procedure.Actor,
	form json.RawMessage,
) Payment {
	trail := readFocused(p, events, focusOf(p, stage, set), p.NamesShownFields())
	payment := Payment{Trail: trail, stage: stage, payer: payer}
	if form != nil {
		payment.enterAnswer(procedure.Event{Seq: math.MaxInt64, Actor: payer}, stage, form, false)
	}
	awaitsAmount := form == nil &&
		slices.ContainsFunc(p.Amounts, func(field string) bool { return slices.Contains(stage.Asks, field) })
	if !awaitsAmount {
		payment.paying = payment.instalmentsAt(stage, "")
	}
	if intake.Tiers != nil {
		payment.tiers = intake.Tiers(stage.Name, payment.form)
	}
	return payment
}

// ApprovalsOfOthers returns the approvals in which the payer had no part.
func (p Payment) ApprovalsOfOthers() []Approval {
	return slices.DeleteFunc(slices.Clone(p.Approvals), func(a Approval) bool { return IsSamePerson(a.Actor, p.payer) })
}

// DescribeApprovals says who has approved which amounts. Of joint signers it names the last. It quotes no amount that a
// formula has replaced since, and no adviser.
func (p Payment) DescribeApprovals() (found procedure.Findings) {
	if p.today != nil {
		amount := p.describe(p.amountsToPay(), p.proc.Amounts...)
		found.Fine("payment.earlier_amount", "", "本期按调整前的%s发放，申请表中为调整后的金额", amount)
	}

	for i, a := range p.Approvals {
		stage, _ := p.proc.Stage(a.Stage)
		if stage.Advises {
			continue
		}

		isRepeated := slices.ContainsFunc(p.Approvals[i+1:], func(o Approval) bool {
			return o.Stage == a.Stage && maps.Equal(o.Amounts, a.Amounts)
		})
		what := p.describe(a.Amounts, p.proc.Amounts...)
		isLatest := !slices.ContainsFunc(p.Approvals[i+1:], func(o Approval) bool {
			return maps.Equal(o.Amounts, a.Amounts)
		})
		switch {
		case what == "" || isRepeated:
		case maps.Equal(a.signed, a.Amounts):
			found.Fine("payment.approved", "", "%s", hook.DescribeApproval(a.moment(), a.Title, what))
		case isLatest:
			found.Fine("payment.approved", "", "%s，系%s批准后按标准重新计算，无需再次审批", what, a.Actor.Title())
		}
	}
	return found
}

// Doubts returns what no other person has approved of the payment. A round that only reviews it has none.
func (p Payment) Doubts() procedure.Findings {
	if p.stage.Pays != nil && p.form.meets(p.stage.Pays.Reviewed) {
		return nil
	}

	found := p.findUncovered(p.Approvals)
	if len(found) == 0 && p.restsOnPayer() {
		found.Doubt(CodeOwnApproval, "", "%s，批准人与付款人为同一人",
			p.describe(p.amountsToPay(), p.proc.Amounts...))
	}
	found = slices.Concat(found, p.findUncheckedCut(), p.findHigherTiers())

	p = p.withAllEvents()
	return slices.Concat(found,
		p.findNewPayees(), p.findSecondPayees(), p.findReportedPayees(), p.findAccountsOfFormerPayees())
}

// FindOutdated returns a doubt for the sum of a task and for each field about its recipient, if that has changed since
// the day of a backdated payment.
func (p Payment) FindOutdated(today Payment, task string) (found procedure.Findings) {
	if p.SumPaidBy(task).Fen != today.SumPaidBy(task).Fen {
		found.Doubt(CodeUnapproved, "", "金额在所填付款日期之后已有改动，本次按改动前的金额登记")
	}

	p, today = p.withAllEvents(), today.withAllEvents()
	payout := p.payout()
	for _, field := range append(payout.Recipients(), payout.Entered.Payee, payout.Entered.Account) {
		if p.form.text(field) != today.form.text(field) {
			found.Doubt(CodeNewPayee, "", "「%s」在所填付款日期之后已有改动，本次按改动前的内容登记", TitleOf(p.proc, field))
		}
	}
	return found
}

// restsOnPayer reports whether an amount needs the payer's own approval, or he has set it and nobody has
// approved it since.
func (p Payment) restsOnPayer() bool {
	others := p.ApprovalsOfOthers()
	for field, set := range p.setters {
		isSeconded := slices.ContainsFunc(others, func(a Approval) bool {
			return a.Seq > set.Seq && a.Amounts[field] > 0
		})
		isPaid := p.stage.Pays == nil || field == p.stage.Pays.Amount || field == p.stage.Pays.Limit
		if isPaid && IsSamePerson(set.Actor, p.payer) && !isSeconded {
			return true
		}
	}
	return len(p.findUncovered(others)) > 0
}

// findUncheckedCut returns a doubt if the amount has been lowered since its approval, and a stage that checks it or
// sets it anew awaits its answer.
func (p Payment) findUncheckedCut() (found procedure.Findings) {
	field := p.payout().Amount
	if p.form.fen(field) >= latestAmounts(p.Approvals)[field] {
		return nil
	}

	isSource := func(written string) bool { return slices.Contains(p.sourcesOf(field), written) }
	for _, stage := range p.Open {
		isCheck := stage.CanConsent() && stage.IsReviewOf(field)
		if stage.FollowsUp && (isCheck || slices.ContainsFunc(stage.Writes, isSource)) {
			found.Doubt(CodeUnapproved, "", "「%s」已调减，「%s」尚未办理", TitleOf(p.proc, field), stage.Title)
		}
	}
	return found
}

// findHigherTiers returns a doubt for each amount that belongs to a tier which the case has skipped.
func (p Payment) findHigherTiers() (found procedure.Findings) {
	toPay := p.currentAmounts()
	for _, tier := range p.tiers {
		for _, field := range tier.Paid {
			if !tier.Includes(toPay[field]) || !p.hasSkipped(tier, field) {
				continue
			}
			needed := "更高额度档次的审批"
			if len(tier.Stages) > 0 {
				stage, _ := p.proc.Stage(tier.Stages[0])
				needed = "「" + stage.Title + "」"
			}
			found.Doubt(CodeHigherTier, "", "%s，该金额应当经过%s，但本办件仅按较低额度档次审批",
				p.describe(toPay, field), needed)
		}
	}
	return found
}

// hasSkipped reports whether the case was approved below a tier, and the tier's post has not approved the
// paid amount either.
func (p Payment) hasSkipped(tier procedure.Tier, paid string) bool {
	wasBelow := p.form.fen(tier.Reads) < tier.Least
	for _, a := range p.Approvals {
		read := a.Amounts[tier.Reads]
		if slices.Contains(tier.Stages, a.Stage) && max(read, a.Amounts[paid]) >= tier.Least {
			return false
		}
		wasBelow = wasBelow || (len(tier.Stages) > 0 && read > 0 && read < tier.Least)
	}
	return wasBelow
}

// findNewPayees returns a doubt for each payee that was replaced in or after an approval, and that only the payer or
// nobody has approved.
func (p Payment) findNewPayees() (found procedure.Findings) {
	for _, field := range p.proc.Payees {
		if change := p.replaced[field]; change != nil && !HasOtherThan(change.approvers, p.payer) {
			found.Doubt(CodeNewPayee, "", "「%s」由%s修改后，未经他人批准",
				TitleOf(p.proc, field), change.by.Title())
		}
	}
	return found
}

// findReportedPayees returns a doubt if a new payee or account has been reported, and awaits its verification.
func (p Payment) findReportedPayees() (found procedure.Findings) {
	for _, stage := range p.Open {
		if slices.ContainsFunc(p.proc.Payees, func(field string) bool { return stage.Adopts[field] != "" }) {
			found.Doubt(CodeNewPayee, "", "已报告新的收款信息，「%s」尚未办理，现有的收款信息可能已停用", stage.Title)
		}
	}
	return found
}

// IsRedirectedByPayer reports whether the payer has replaced a payee or an account, and nobody else has approved that.
func (p Payment) IsRedirectedByPayer() bool {
	for _, change := range p.replaced {
		if IsSamePerson(change.by, p.payer) && !HasOtherThan(change.approvers, p.payer) {
			return true
		}
	}
	return false
}

// describe names those of the fields that have an amount.
func (p Payment) describe(amounts map[string]int64, fields ...string) string {
	var parts []string
	for _, field := range fields {
		switch {
		case amounts[field] == 0:
		case slices.Contains(p.Hidden, field):
			parts = append(parts, TitleOf(p.proc, field))
		default:
			parts = append(parts, TitleOf(p.proc, field)+" "+rules.Yuan(amounts[field])+" 元")
		}
	}
	return strings.Join(parts, "，")
}

// TitleOf returns the title of a money field, without its unit.
func TitleOf(p procedure.Procedure, field string) string {
	titles, _ := p.Fields()
	return strings.TrimSuffix(cmp.Or(titles[field], field), "（元）")
}
