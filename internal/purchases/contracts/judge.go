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

// checker examines an entry that is about to be added to a book. It refuses an invalid one, and finds what is doubtful
// or irregular about a valid one. It never changes the book.
type checker struct {
	*Book
	limits Limits
	today  calendar.Date
}

// checkEntry refuses an entry that law, contract or budget do not admit.
func (ch checker) checkEntry(e Entry) error {
	switch {
	case e.Agreed != nil && len(ch.Entries) > 0:
		return conflictf(CodeTwice, "合同已登记。")
	case e.Agreed != nil:
		if e.Agreed.Signed.After(ch.today) {
			return invalidf(CodeDay, "签订日期不得晚于今日。")
		}
		err := e.Agreed.Check(ch.limits.PurchaseRule, ch.limits.PayMost)
		no, note := procedure.AsError(err), ch.limits.Local.Note("term", "term_long")
		if no != nil && no.Code == rules.CodeTerm && note != "" {
			return invalidf(no.Code, "%s%s。", strings.TrimSuffix(no.Message, "。"), note)
		}
		return err
	case len(ch.Entries) == 0:
		return conflictf(CodeNone, "合同尚未登记。")
	case ch.Void:
		return conflictf(CodeVoid, "合同登记已作废，无法继续登记。")
	case ch.Termination() != nil && (e.Acceptance != nil || e.IsAmendment()):
		return conflictf(CodeMilestone,
			"合同已解除，不再登记验收和变更。解除前已办理的，请先冲销解除记录；仍需该项服务的，请重新采购。")
	case e.Renumbering != nil:
		return ch.checkRenumbering(*e.Renumbering)
	case e.Void != nil:
		return ch.checkVoid(*e.Void)
	case e.Work != nil:
		return ch.checkServiceRecord(*e.Work)
	case e.Acceptance != nil:
		return ch.checkAcceptance(e)
	case e.Payment != nil && e.AlreadyPaid:
		return ch.checkPaymentFields(*e.Payment)
	case e.Payment != nil:
		return ch.checkPayment(*e.Payment)
	case e.Undo != nil:
		return ch.checkUndo(*e.Undo)
	case e.BankReturn != nil:
		return ch.checkBankReturn(*e.BankReturn)
	case e.Supplement != nil:
		return ch.checkSupplement(*e.Supplement)
	case e.Change != nil:
		return ch.checkDueDateChange(*e.Change)
	case e.Fund != nil:
		return ch.checkFund(*e.Fund)
	case e.Review != nil:
		return ch.checkReview(e)
	case e.Refund != nil:
		return ch.checkDepositRefund(*e.Refund)
	case e.Settlement != nil:
		return ch.checkSettlement(*e.Settlement)
	case e.Termination != nil:
		return ch.checkTermination(*e.Termination)
	case e.Reduction != nil:
		return ch.checkReduction(*e.Reduction)
	case e.WriteOff != nil:
		return ch.checkWriteOff(*e.WriteOff)
	case e.Return != nil:
		return ch.checkReturn(*e.Return)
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

func (ch checker) checkServiceRecord(w Work) error {
	s, err := ch.stageAt(w.Milestone)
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
	case !slices.Contains(ch.Communities, w.Community):
		return invalidf(CodeEntry, "该社区不在合同的服务范围内。")
	}

	return ch.checkDayOfService(w.Day)
}

// serviceRecordDoubts warns of a service record that is entered after its milestone has ended, or that is dated before
// the term.
func (ch checker) serviceRecordDoubts(w Work) (found procedure.Findings) {
	switch s := ch.Stages[w.Milestone-1]; {
	case s.hasStoppedItem():
		found.Doubt(CodeMilestone, "milestone", "“%s”已不再履行，本条服务记录为补登，不改变结算金额", s.Name)
	case s.Settled():
		found.Doubt(CodeMilestone, "milestone", "“%s”已验收完毕，本条服务记录为补登，不改变验收结果", s.Name)
	}
	if from, _ := ch.termDays(); w.Day.Before(from) {
		found.Doubt(CodeDay, "day", "服务日期早于合同约定的开始日期%s", from.Long())
	}
	return found
}

// checkAcceptance validates the acceptance e. What the communities have said stands for an opinion
// that it leaves blank.
func (ch checker) checkAcceptance(e Entry) error {
	a := *e.Acceptance
	s, err := ch.stageAt(a.Milestone)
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
				item.Name, ch.cite("政府采购法实施条例第四十五条"))
		}
	}

	// Below the limit a street also buys goods and services for itself, which have no recipients to hear. A midterm
	// review hears none either: the recipients of a grant are heard at its end.
	unheard := (ch.Channel == rules.BelowLimit || e.FromCase) && a.Asked == 0 && a.Satisfied == 0
	countsFit := a.Asked >= 1 && a.Asked <= 1_000_000 && a.Satisfied >= 0 && a.Satisfied <= a.Asked
	lacksOpinion := isBlank(a.Opinion) && len(e.Said) == 0
	if !unheard && (!countsFit || lacksOpinion) {
		return invalidf(CodeOpinion,
			"验收公共服务须邀请服务对象参加并出具意见，请填写听取意见的人数、其中满意的人数及意见内容%s。",
			ch.cite("政府采购法实施条例第四十五条"))
	}
	if a.PayBy.Before(a.Day) {
		return invalidf(CodeDay, "付款期限早于验收日。")
	}

	return cmp.Or(checkGroup(a.Group), ch.checkAcceptanceDay(a))
}

// checkPayment validates an ordinary payment.
func (ch checker) checkPayment(p Payment) error {
	if _, err := ch.stageAt(p.Milestone); err != nil {
		return err
	}
	unreviewed := withAlreadyPaidHint(ch.checkClearedToPay(p.Milestone))
	if err := cmp.Or(unreviewed, ch.checkPaymentFields(p)); err != nil {
		return err
	}
	return withAlreadyPaidHint(ch.checkPaymentSum(p))
}

// checkPaymentFields refuses a payment whose milestone, sum, day or voucher is invalid, or whose voucher the book has.
func (ch checker) checkPaymentFields(p Payment) error {
	_, err := ch.stageAt(p.Milestone)
	if err := cmp.Or(err, fromRuleError(rules.CheckMoney("支付金额", p.Fen)), checkPastDay(p.Day, ch.today)); err != nil {
		return err
	}
	if isBlank(p.Voucher) {
		return invalidf(CodeEntry, "请填写支付凭证号。")
	}
	return ch.checkVoucher(Entry{Payment: &p})
}

// checkPaymentSum refuses a payment of more than is owed for its milestone, or than is left of its year's budget.
func (ch checker) checkPaymentSum(p Payment) error {
	s := ch.Stages[p.Milestone-1]
	if due := s.Accepted - s.Paid; p.Fen > due {
		return conflictf(CodeAbove, "支付 %s 元超过节点“%s”已验收未付的 %s 元，请按合同约定和验收结果支付%s。",
			rules.Yuan(p.Fen), s.Name, rules.Yuan(due), ch.cite("政府采购法实施条例第四十五条、第五十一条"))
	}
	if left := max(ch.availableFunds(p.Day.Year), 0); p.Fen > left {
		return conflictf(CodeBudget,
			"支付 %s 元超过 %d 年预算和上年结转剩余的 %s 元%s。该年度另有预算的，请先点击「增加年度预算」，经他人复核后再登记支付。",
			rules.Yuan(p.Fen), p.Day.Year, rules.Yuan(left), ch.cite("政府采购法第六条：严格按照批准的预算执行"))
	}

	return nil
}

// checkVoid refuses to void the contract without a reason, or after a payment, a repayment or the refund of a deposit.
func (ch checker) checkVoid(v Void) error {
	if ch.Balances[Paid] > 0 ||
		slices.ContainsFunc(ch.EntriesInForce(), func(e Entry) bool { return e.Refund != nil || e.Return != nil }) {
		return conflictf(CodeVoid, "已付款或已退还保证金的合同不得作废。支付、退还登记有误的，请先冲销。")
	}
	if isBlank(v.Why) {
		return invalidf(CodeEntry, "请写明作废原因。")
	}
	return ch.checkPaymentBar()
}

func (ch checker) checkSupplement(s Supplement) error {
	if ch.Channel == rules.Grant {
		return conflictf(CodeAbove, "资助金额在征集时已确定，不得签订补充合同。")
	}
	if isBlank(s.Number) || isBlank(s.Why) {
		return invalidf(CodeTerms, "请填写补充合同的编号和理由。")
	}

	earlier := int64(0)
	for _, stage := range ch.Stages {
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

	from, err := calendar.ParseDate(ch.Term.From)
	if err != nil {
		return err
	}
	until, err := calendar.ParseDate(ch.Term.Until)
	if err != nil {
		return err
	}
	if err := cmp.Or(s.Milestone.check(from, until), ch.checkDaySinceSigning(s.Signed)); err != nil {
		return err
	}

	return fromRuleError(ch.limits.CheckSupplement(ch.Price, earlier, s.Milestone.Sum()))
}

func (ch checker) checkDueDateChange(c Change) error {
	s, err := ch.stageAt(c.Milestone)
	if err != nil {
		return err
	}
	if s.Settled() {
		return conflictf(CodeMilestone, "节点“%s”已验收完毕，不得再变更。", s.Name)
	}
	if isBlank(c.Why) {
		return invalidf(CodeEntry, "请写明变更理由。")
	}
	if c.Due.String() < ch.Term.From || c.Due.String() > ch.Term.Until {
		return invalidf(CodeDay, "完成日期须在合同期限 %s 至 %s 之内：不得擅自变更合同期限%s。",
			ch.Term.From, ch.Term.Until, ch.cite("政府采购法第五十条"))
	}

	return nil
}

func (ch checker) checkDepositRefund(r Refund) error {
	if ch.findBond(r.Kind).Fen == 0 {
		return invalidf(CodeBond, "合同未约定该类保证金。")
	}
	if day := ch.Returned(r.Kind); !day.IsZero() {
		return conflictf(CodeBond, "%s已于 %s 退还。登记有误的，请先冲销该笔记录。", r.Kind.Title(), day)
	}

	switch bond := ch.findBond(r.Kind).Fen; {
	case r.Kept < 0 || r.Kept > bond:
		return invalidf(CodeBond, "扣留的金额须在 0 至 %s 元之间。", rules.Yuan(bond))
	case r.Kept > 0 && r.Kind != PerformanceBond:
		return invalidf(CodeBond, "合同已签订，投标保证金须全部退还（政府采购法实施条例第三十三条）。")
	case r.Kept > 0 && isBlank(r.Why):
		return invalidf(CodeBond, "请写明违约事实及合同约定的扣留条款。")
	}

	if r.Kind == BidBond { // it may have gone back before the signing
		return checkPastDay(r.Day, ch.today)
	}
	return ch.checkDaySinceSigning(r.Day)
}
