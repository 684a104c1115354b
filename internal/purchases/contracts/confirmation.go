package contracts

import (
	"cmp"
	"fmt"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/rules"
)

// A contract can be registered directly, without a purchase case in which somebody approved it. An entry can also
// depart from what its case has approved (see departure.go). In both situations a second person must review it before
// the payment.

// Registration is the number of the entry that holds the terms.
const Registration = 1

// Confirmers says in Chinese who reviews a contract without a case.
const Confirmers = "请街道负责人或区政府办在合同页面点击「复核合同」；负责人空缺或为登记人本人的，也可由社区办其他人员复核"

// Rejected reports whether the reviewer has refused the contract.
func (b *Book) Rejected() bool { return b.isRefused(Registration) }

func (t Terms) advanceTotal() (fen int64) {
	for _, m := range t.Milestones {
		if m.Advance {
			fen += m.Sum()
		}
	}
	return fen
}

// UnagreedAdvance describes in Chinese an advance that needs a review in every version of the steps, or returns "". It
// needs one if it belongs to a small purchase, whose approvers see no advance, or exceeds both the advance in c and
// half the price. That of a grant does not.
func (t Terms) UnagreedAdvance(kind procedure.Kind, c purchases.SignedContract) string {
	fen := t.advanceTotal()
	text := fmt.Sprintf("合同金额 %s 元中含预付款 %s 元，", rules.Yuan(t.Price), rules.Yuan(fen))
	switch {
	case t.Channel == rules.Grant || fen == 0:
	case kind == purchases.Small:
		return text + "办件 " + t.Case + " 审批时未包含该项。"
	case fen > FromPurchase(t.Case, c).advanceTotal() && 2*fen > t.Price:
		return text + "高于办件 " + t.Case + " 中填写的金额。"
	}
	return ""
}

// checkClearedToPay refuses to pay for a milestone while a review that it needs is outstanding or was refused.
func (b *Book) checkClearedToPay(milestone int) error {
	return cmp.Or(b.checkConfirmed(), b.checkGroundsConfirmed(milestone), b.checkPaymentBar())
}

// IsSignedIrregularly reports whether the contract of a case needs its review because its signing broke a rule.
func (b *Book) IsSignedIrregularly() bool {
	terms := b.Entries[0]
	return b.Case != "" && (terms.DoubtedInCase || DescribeIrregular(terms.Warnings) != "")
}

// checkConfirmed refuses a payment while the contract awaits its review or was rejected in it.
func (b *Book) checkConfirmed() error {
	switch {
	case b.AwaitsReview(Registration) && b.IsSignedIrregularly():
		return conflictf(CodeSecond, "合同的签订不符合规定，复核同意后方可支付（系统默认）：%s。", Confirmers)
	case b.AwaitsReview(Registration) && b.Case != "":
		return conflictf(CodeSecond, "合同与审批的内容不一致，复核同意后方可支付（系统默认）：%s。", Confirmers)
	case b.AwaitsReview(Registration):
		return conflictf(CodeSecond, "本合同无关联办件，复核同意后方可支付（系统默认）：%s。", Confirmers)
	case b.Rejected():
		return conflictf(CodeSecond,
			"本合同复核未通过，不得支付。请点击「作废登记」并在改正后重新登记，或先办理采购。")
	}
	return nil
}

// IsAgreement reports whether an entry is reviewed like the contract itself: that, a supplement to it, an acceptance or
// a settlement that departs from it, or money already paid and its reversal.
func (b *Book) IsAgreement(seq int) bool {
	if seq == Registration || !b.HasEntry(seq) {
		return seq == Registration
	}
	e := b.Entries[seq-1]
	return e.Supplement != nil || b.isOrReversesAlreadyPaid(e) ||
		(e.Pending && (e.Acceptance != nil || e.Settlement != nil))
}

// NeedsHead reports whether the head of the street reviews an entry, and not any colleague: an agreement, a
// postponement, a write-off or a return of the bank.
func (b *Book) NeedsHead(seq int) bool {
	return b.IsAgreement(seq) || b.Postpones(seq) || (b.HasEntry(seq) && b.Entries[seq-1].IsReviewedByName())
}

// IsReviewedByName reports whether an entry is a write-off or a return of the bank, whose review bears its name.
func (e Entry) IsReviewedByName() bool { return e.WriteOff != nil || e.BankReturn != nil }

// isRefusedGround reports whether the reviewer has refused an entry itself, and not just the day that it postpones.
func (b *Book) isRefusedGround(e Entry) bool { return e.Pending && b.isRefused(e.Seq) }

// checkGroundsConfirmed refuses a payment for a milestone whose supplement, acceptance or settlement awaits its review
// or was rejected in it.
func (b *Book) checkGroundsConfirmed(milestone int) error {
	for _, e := range b.listGrounds(milestone) {
		name := fmt.Sprintf("第 %d 笔%s早于合同进度，", e.Seq, e.What())
		if e.Supplement != nil {
			name = "补充合同 " + e.Supplement.Number + " "
		}

		switch {
		case e.Seq == Registration || !e.Pending:
		case b.AwaitsReview(e.Seq):
			return conflictf(CodeSecond, "%s复核同意后方可支付（系统默认）：%s。", name, Confirmers)
		case b.isRefused(e.Seq):
			return conflictf(CodeSecond, "%s复核未通过，不得支付。请在「办理记录」中冲销第 %d 笔。", name, e.Seq)
		}
	}
	return nil
}

// WithSupplement returns the terms with the budget raised to cover s. For a purchase below the purchase limit, it finds
// s irregular if the year's total for the item, with the buyer's earlier purchases, reaches that limit.
func (b *Book) WithSupplement(s Supplement, l Limits, earlier []rules.Bought) (Terms, procedure.Findings, error) {
	t := b.Terms
	t.Budget = max(t.Budget, b.Total()+s.Milestone.Sum())
	if t.Channel != rules.BelowLimit {
		return t, nil, nil
	}

	var found procedure.Findings
	choice, err := t.chooseChannel(earlier, l)
	if err == nil && !slices.Contains(choice.Open, rules.BelowLimit) {
		found.Irregular(rules.CodePurchaseSplit, "",
			"计入本补充合同后，同一品目全年合计 %s 元，达到采购限额 %s 元，追加的部分不得支付",
			rules.Yuan(choice.Total), rules.Yuan(l.Thresholds.Limit*100))
	}
	return t, found, fromRuleError(err)
}

// YearTotal returns the budget of a contract together with the buyer's other purchases of the same item
// in the same year.
func (t Terms) YearTotal(l Limits, earlier []rules.Bought) (int64, error) {
	choice, err := t.chooseChannel(earlier, l)
	return choice.Total, fromRuleError(err)
}
