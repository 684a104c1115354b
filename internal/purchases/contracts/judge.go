package contracts

import (
	"cmp"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// This file validates a new entry, such as an acceptance of work or a payment, before it is appended to a contract's
// book.

// checkEntry refuses an entry that law, contract or budget do not admit.
func (b *Book) checkEntry(e Entry, l Limits, today calendar.Date) error {
	switch {
	case e.Agreed != nil && len(b.Entries) > 0:
		return conflictf(CodeTwice, "合同已登记。")
	case e.Agreed != nil:
		if e.Agreed.Signed.After(today) {
			return invalidf(CodeDay, "签订日期不得晚于今日。")
		}
		err := e.Agreed.Check(l.PurchaseRule, l.PayMost)
		no, note := procedure.AsError(err), l.Local.Note("term", "term_long")
		if no != nil && no.Code == rules.CodeTerm && note != "" {
			return invalidf(no.Code, "%s%s。", strings.TrimSuffix(no.Message, "。"), note)
		}
		return err
	case len(b.Entries) == 0:
		return conflictf(CodeNone, "合同尚未登记。")
	case b.Void:
		return conflictf(CodeVoid, "合同登记已作废，无法继续登记。")
	case b.Termination() != nil && (e.Acceptance != nil || e.IsAmendment()):
		return conflictf(CodeMilestone,
			"合同已解除，不再登记验收和变更。解除前已办理的，请先冲销解除记录；仍需该项服务的，请重新采购。")
	case e.Renumbering != nil:
		return b.checkRenumbering(*e.Renumbering)
	case e.Void != nil:
		return b.checkVoid(*e.Void)
	case e.Work != nil:
		return b.checkServiceRecord(*e.Work, today)
	case e.Acceptance != nil:
		return b.checkAcceptance(e, today)
	case e.Payment != nil && e.AlreadyPaid:
		return b.checkPaymentFields(*e.Payment, today)
	case e.Payment != nil:
		return b.checkPayment(*e.Payment, today)
	case e.Undo != nil:
		return b.checkUndo(*e.Undo)
	case e.BankReturn != nil:
		return b.checkBankReturn(*e.BankReturn, today)
	case e.Supplement != nil:
		return b.checkSupplement(*e.Supplement, l, today)
	case e.Change != nil:
		return b.checkDueDateChange(*e.Change)
	case e.Fund != nil:
		return b.checkFund(*e.Fund, today)
	case e.Review != nil:
		return b.checkReview(e)
	case e.Refund != nil:
		return b.checkDepositRefund(*e.Refund, today)
	case e.Settlement != nil:
		return b.checkSettlement(*e.Settlement, today)
	case e.Termination != nil:
		return b.checkTermination(*e.Termination, today)
	case e.Reduction != nil:
		return b.checkReduction(*e.Reduction, today)
	case e.WriteOff != nil:
		return b.checkWriteOff(*e.WriteOff, today)
	case e.Return != nil:
		return b.checkReturn(*e.Return, today)
	}
	return invalidf(CodeEntry, "未指定登记内容。")
}

// stageAt returns the milestone at a position, from 1, or an error if there is none or it was reversed.
func (b *Book) stageAt(milestone int) (Stage, error) {
	if milestone < 1 || milestone > len(b.Stages) || b.Stages[milestone-1].Reversed {
		return Stage{}, invalidf(CodeMilestone, "未找到合同的第 %d 个节点。", milestone)
	}
	return b.Stages[milestone-1], nil
}

func (b *Book) checkServiceRecord(w Work, today calendar.Date) error {
	s, err := b.stageAt(w.Milestone)
	if err != nil {
		return err
	}

	const most = 1_000_000 // people in one record
	switch {
	case s.Advance:
		return conflictf(CodeMilestone, "节点“%s”为预付款，请在提供服务的节点中记录。", s.Name)
	case isBlank(w.Text):
		return invalidf(CodeEntry, "请填写服务情况。")
	case w.People < 0 || w.People > most:
		return invalidf(CodeEntry, "服务人次无效。")
	case w.Asked > 0 && w.Satisfied == nil:
		return invalidf(CodeOpinion, "请填写其中满意的人数，无人满意的填 0。")
	case orZero(w.Satisfied) < 0 || orZero(w.Satisfied) > w.Asked || w.Asked > most:
		return invalidf(CodeOpinion, "满意人数不得超过参与评价的人数。")
	case !slices.Contains(b.Communities, w.Community):
		return invalidf(CodeEntry, "该社区不在合同的服务范围内。")
	}

	return b.checkDayOfService(w.Day, today)
}

// serviceRecordDoubts warns of a service record that is entered after its milestone has ended, or that is dated before
// the term.
func (b *Book) serviceRecordDoubts(w Work) (found procedure.Findings) {
	switch s := b.Stages[w.Milestone-1]; {
	case s.hasStoppedItem():
		found.Doubt(CodeMilestone, "milestone", "“%s”已不再履行，本条服务记录为补登，不改变结算金额", s.Name)
	case s.Settled():
		found.Doubt(CodeMilestone, "milestone", "“%s”已验收完毕，本条服务记录为补登，不改变验收结果", s.Name)
	}
	if from, _ := b.termDays(); w.Day.Before(from) {
		found.Doubt(CodeDay, "day", "服务日期早于合同约定的开始日期%s", from.Long())
	}
	return found
}

// checkAcceptance validates the acceptance e. What the communities have said stands for an opinion
// that it leaves blank.
func (b *Book) checkAcceptance(e Entry, today calendar.Date) error {
	a := *e.Acceptance
	s, err := b.stageAt(a.Milestone)
	if err != nil {
		return err
	}
	if s.Settled() {
		return conflictf(CodeMilestone, "节点“%s”已验收完毕。登记有误的，请先在「办理记录」中冲销该次验收。", s.Name)
	}

	seen := map[int]bool{}
	for _, j := range a.Items {
		if j.Item < 1 || j.Item > len(s.Items) || seen[j.Item] || !s.Items[j.Item-1].awaitsAcceptance() {
			return invalidf(CodeMilestone, "验收的服务内容无效：该项不存在或已验收。")
		}
		seen[j.Item] = true
		item := s.Items[j.Item-1]
		switch {
		case !slices.Contains([]Verdict{Passed, Rework, Reduced}, j.Verdict):
			return invalidf(CodeMilestone, "请选择“%s”的验收结论。", item.Name)
		case j.Verdict != Passed && isBlank(j.Why):
			return invalidf(CodeMilestone, "“%s”未通过验收，请写明原因。", item.Name)
		case j.Verdict == Reduced && j.Fen == nil:
			return invalidf(CodeMilestone, "请填写“%s”减价后的金额，不予付款的填 0。", item.Name)
		case j.Verdict == Reduced && (*j.Fen < 0 || *j.Fen >= item.Price()):
			return invalidf(CodeMilestone, "“%s”减价后的金额须低于原金额 %s 元。", item.Name, rules.Yuan(item.Price()))
		}
	}

	for i, item := range s.Items {
		if item.awaitsAcceptance() && !seen[i+1] {
			return invalidf(CodeMilestone, "“%s”尚无验收结论，须逐项验收%s。",
				item.Name, b.cite("政府采购法实施条例第四十五条"))
		}
	}

	// Below the limit a street also buys goods and services for itself, which have no recipients to hear. A midterm
	// review hears none either: the recipients of a grant are heard at its end.
	unheard := (b.Channel == rules.BelowLimit || e.FromCase) && a.Asked == 0 && a.Satisfied == 0
	countsFit := a.Asked >= 1 && a.Asked <= 1_000_000 && a.Satisfied >= 0 && a.Satisfied <= a.Asked
	lacksOpinion := isBlank(a.Opinion) && len(e.Said) == 0
	if !unheard && (!countsFit || lacksOpinion) {
		return invalidf(CodeOpinion,
			"验收公共服务须邀请服务对象参加并出具意见，请填写听取意见的人数、其中满意的人数及意见内容%s。",
			b.cite("政府采购法实施条例第四十五条"))
	}
	if a.PayBy.Before(a.Day) {
		return invalidf(CodeDay, "付款期限早于验收日。")
	}

	return cmp.Or(checkGroup(a.Group), b.checkAcceptanceDay(a, today))
}

// checkPayment validates an ordinary payment.
func (b *Book) checkPayment(p Payment, today calendar.Date) error {
	if _, err := b.stageAt(p.Milestone); err != nil {
		return err
	}
	unreviewed := withAlreadyPaidHint(b.checkClearedToPay(p.Milestone))
	if err := cmp.Or(unreviewed, b.checkPaymentFields(p, today)); err != nil {
		return err
	}
	return withAlreadyPaidHint(b.checkPaymentSum(p))
}

// checkPaymentFields refuses a payment whose milestone, sum, day or voucher is invalid, or whose voucher the book has.
func (b *Book) checkPaymentFields(p Payment, today calendar.Date) error {
	_, err := b.stageAt(p.Milestone)
	if err := cmp.Or(err, fromRuleError(rules.CheckMoney("支付金额", p.Fen)), checkPastDay(p.Day, today)); err != nil {
		return err
	}
	if isBlank(p.Voucher) {
		return invalidf(CodeEntry, "请填写支付凭证号。")
	}
	return b.checkVoucher(Entry{Payment: &p})
}

// checkPaymentSum refuses a payment of more than is owed for its milestone, or than is left of its year's budget.
func (b *Book) checkPaymentSum(p Payment) error {
	s := b.Stages[p.Milestone-1]
	if due := s.Accepted - s.Paid; p.Fen > due {
		return conflictf(CodeAbove, "支付 %s 元超过节点“%s”已验收未付的 %s 元，请按合同约定和验收结果支付%s。",
			rules.Yuan(p.Fen), s.Name, rules.Yuan(due), b.cite("政府采购法实施条例第四十五条、第五十一条"))
	}
	if left := max(b.availableFunds(p.Day.Year), 0); p.Fen > left {
		return conflictf(CodeBudget,
			"支付 %s 元超过 %d 年预算和上年结转剩余的 %s 元%s。该年度另有预算的，请先点击「增加年度预算」，经他人复核后再登记支付。",
			rules.Yuan(p.Fen), p.Day.Year, rules.Yuan(left), b.cite("政府采购法第六条：严格按照批准的预算执行"))
	}

	return nil
}

// checkVoid refuses to void the contract without a reason, or after a payment, a repayment or the refund of a deposit.
func (b *Book) checkVoid(v Void) error {
	if b.Balances[Paid] > 0 ||
		slices.ContainsFunc(b.EntriesInForce(), func(e Entry) bool { return e.Refund != nil || e.Return != nil }) {
		return conflictf(CodeVoid, "已付款或已退还保证金的合同不得作废。支付、退还登记有误的，请先冲销。")
	}
	if isBlank(v.Why) {
		return invalidf(CodeEntry, "请写明作废原因。")
	}
	return b.checkPaymentBar()
}

func (b *Book) checkSupplement(s Supplement, l Limits, today calendar.Date) error {
	if b.Channel == rules.Grant {
		return conflictf(CodeAbove, "资助金额在征集时已确定，不得签订补充合同。")
	}
	if isBlank(s.Number) || isBlank(s.Why) {
		return invalidf(CodeTerms, "请填写补充合同的编号和理由。")
	}

	earlier := int64(0)
	for _, stage := range b.Stages {
		if stage.Reversed {
			continue
		}
		if (stage.Supplement != "" && identity.SameReference(stage.Supplement, s.Number)) ||
			stage.Name == s.Milestone.Name {
			return conflictf(CodeTwice, "补充合同 %s 或节点“%s”已登记。", s.Number, s.Milestone.Name)
		}
		if stage.Supplement != "" {
			earlier += stage.Milestone.Sum()
		}
	}

	from, err := calendar.ParseDate(b.Term.From)
	if err != nil {
		return err
	}
	until, err := calendar.ParseDate(b.Term.Until)
	if err != nil {
		return err
	}
	if err := cmp.Or(s.Milestone.check(from, until), b.checkDaySinceSigning(s.Signed, today)); err != nil {
		return err
	}

	return fromRuleError(l.CheckSupplement(b.Price, earlier, s.Milestone.Sum()))
}

func (b *Book) checkDueDateChange(c Change) error {
	s, err := b.stageAt(c.Milestone)
	if err != nil {
		return err
	}
	if s.Settled() {
		return conflictf(CodeMilestone, "节点“%s”已验收完毕，不得再变更。", s.Name)
	}
	if isBlank(c.Why) {
		return invalidf(CodeEntry, "请写明变更理由。")
	}
	if c.Due.String() < b.Term.From || c.Due.String() > b.Term.Until {
		return invalidf(CodeDay, "完成日期须在合同期限 %s 至 %s 之内：不得擅自变更合同期限%s。",
			b.Term.From, b.Term.Until, b.cite("政府采购法第五十条"))
	}

	return nil
}

func (b *Book) checkDepositRefund(r Refund, today calendar.Date) error {
	if b.findBond(r.Kind).Fen == 0 {
		return invalidf(CodeBond, "合同未约定该类保证金。")
	}
	if day := b.Returned(r.Kind); !day.IsZero() {
		return conflictf(CodeBond, "%s已于 %s 退还。登记有误的，请先冲销该笔记录。", r.Kind.Title(), day)
	}

	switch bond := b.findBond(r.Kind).Fen; {
	case r.Kept < 0 || r.Kept > bond:
		return invalidf(CodeBond, "扣留的金额须在 0 至 %s 元之间。", rules.Yuan(bond))
	case r.Kept > 0 && r.Kind != PerformanceBond:
		return invalidf(CodeBond, "合同已签订，投标保证金须全部退还（政府采购法实施条例第三十三条）。")
	case r.Kept > 0 && isBlank(r.Why):
		return invalidf(CodeBond, "请写明违约事实及合同约定的扣留条款。")
	}

	if r.Kind == BidBond { // it may have gone back before the signing
		return checkPastDay(r.Day, today)
	}
	return b.checkDaySinceSigning(r.Day, today)
}
