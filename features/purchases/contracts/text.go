package contracts

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/rules"
)

// DescribeEntry returns the Chinese description of an entry. place returns the name of a community by its code.
func (b *Book) DescribeEntry(e Entry, place func(code string) string) string {
	yuan, on := rules.Yuan, calendar.Date.Long
	stage := func(n int) string { return "“" + b.Stages[n-1].Name + "”" }
	switch {
	case e.Agreed != nil:
		return fmt.Sprintf("%s与%s签订合同，金额 %s 元。",
			on(e.Agreed.Signed), e.Agreed.Provider.Label(), yuan(e.Agreed.Price)) +
			labelledSentence("与相近品目的区别：", e.Agreed.Distinct) +
			labelledSentence("承接单位的名称或者代码与以前登记的不同：", e.Agreed.Renamed)
	case e.Work != nil:
		return fmt.Sprintf("%s在%s服务 %d 人次（%s）：%s",
			on(e.Work.Day), place(e.Work.Community), e.Work.People, stage(e.Work.Milestone), e.Work.Text) +
			e.Work.describeFeedback()
	case e.Acceptance != nil && e.FromCase:
		return b.describeAcceptance(*e.Acceptance) + "办件里已经通过中期评估，随之登记。"
	case e.Acceptance != nil:
		return b.describeAcceptance(*e.Acceptance) + e.DescribeSaid()
	case e.Payment != nil:
		return fmt.Sprintf("%s支付 %s 元（%s），凭证 %s。",
			on(e.Payment.Day), yuan(e.Payment.Fen), stage(e.Payment.Milestone), e.Payment.Voucher) +
			e.Payment.describePayee()
	case e.Void != nil:
		return "登记作废：" + e.Void.Why
	case e.Undo != nil && b.Subject(e).Return != nil:
		r := b.Subject(e).Return
		return fmt.Sprintf("冲销第 %d 笔退回 %s 元（凭证 %s）：%s", e.Undo.Seq, yuan(r.Fen), r.Voucher, e.Undo.Why)
	case e.Undo != nil && b.Subject(e).Payment == nil:
		return fmt.Sprintf("冲销第 %d 笔%s：%s", e.Undo.Seq, b.EntryTitle(b.Subject(e)), e.Undo.Why)
	case e.Undo != nil:
		p := b.Entries[e.Undo.Seq-1].Payment
		return fmt.Sprintf("冲销第 %d 笔支付 %s 元（凭证 %s）：%s", e.Undo.Seq, yuan(p.Fen), p.Voucher, e.Undo.Why)
	case e.Supplement != nil:
		// this line and the next must keep their words: a purchase knows by them what it has published
		return fmt.Sprintf("%s签订补充合同 %s，增加 %s 元：%s",
			on(e.Supplement.Signed), e.Supplement.Number, yuan(e.Supplement.Milestone.Sum()), e.Supplement.Why)
	case e.Change != nil:
		return fmt.Sprintf("%s改为%s完成：%s", stage(e.Change.Milestone), on(e.Change.Due), e.Change.Why)
	case e.Reduction != nil:
		return b.describeReduction(*e.Reduction)
	case e.WriteOff != nil:
		return "提出" + b.describeWriteOff(*e.WriteOff) + "复核同意后生效。"
	case b.isReviewOfDay(e) && e.Review.Approved:
		return fmt.Sprintf("复核同意按第 %d 笔的日期计算是否逾期。%s", e.Review.Seq, e.Review.Why)
	case b.isReviewOfDay(e):
		return fmt.Sprintf("复核不同意按第 %d 笔的日期计算是否逾期：%s", e.Review.Seq, e.Review.Why)
	case e.Review != nil && b.Entries[e.Review.Seq-1].WriteOff != nil && e.Review.Approved:
		return fmt.Sprintf("复核同意第 %d 笔%s。", e.Review.Seq, b.Entries[e.Review.Seq-1].What())
	case e.Review != nil && b.Entries[e.Review.Seq-1].WriteOff != nil:
		return fmt.Sprintf("复核不同意第 %d 笔%s：%s", e.Review.Seq, b.Entries[e.Review.Seq-1].What(), e.Review.Why)
	case e.Review != nil && e.Review.Seq == Registration && e.Review.Approved:
		return "复核同意这份合同。" + cmp.Or(e.Demands, b.Entries[0].Demands) + e.Review.Why
	case e.Review != nil && e.Review.Seq == Registration:
		return "复核不同意这份合同：" + e.Review.Why
	case e.Review != nil && b.IsAgreement(e.Review.Seq) && e.Review.Approved:
		return fmt.Sprintf("复核同意第 %d 笔补充合同。", e.Review.Seq) +
			cmp.Or(e.Demands, b.Entries[e.Review.Seq-1].Demands)
	case e.Review != nil && b.IsAgreement(e.Review.Seq):
		return fmt.Sprintf("复核不同意第 %d 笔补充合同：%s", e.Review.Seq, e.Review.Why)
	case e.Review != nil && e.Review.Approved:
		return fmt.Sprintf("复核同意第 %d 笔增加的预算。", e.Review.Seq)
	case e.Review != nil:
		return fmt.Sprintf("复核不同意第 %d 笔增加的预算：%s", e.Review.Seq, e.Review.Why)
	case e.Fund != nil && e.Pending:
		return fmt.Sprintf("提出增加 %d 年预算 %s 元（%s），复核同意后生效。",
			e.Fund.Year, yuan(e.Fund.Fen), e.Fund.Basis)
	case e.Fund != nil:
		return fmt.Sprintf("%d 年预算增加 %s 元（%s）。", e.Fund.Year, yuan(e.Fund.Fen), e.Fund.Basis)
	case e.Refund != nil:
		text := fmt.Sprintf("%s退还%s %s 元。",
			on(e.Refund.Day), e.Refund.Kind.Title(), yuan(b.findBond(e.Refund.Kind).Fen-e.Refund.Kept))
		if e.Refund.Kept > 0 {
			text += fmt.Sprintf("因违约扣留 %s 元：%s", yuan(e.Refund.Kept), e.Refund.Why)
		}
		return text
	case e.Settlement != nil:
		return fmt.Sprintf("%s结算，认定支出 %s 元：%s",
			on(e.Settlement.Day), yuan(e.Settlement.Spent), e.Settlement.Text)
	case e.Termination != nil:
		return b.describeTermination(*e.Termination) + "事实和依据：" + procedure.FullStop(e.Termination.Why)
	case e.Return != nil:
		return fmt.Sprintf("%s退回%s %s 元，凭证 %s。",
			on(e.Return.Day), b.surplusName(), yuan(e.Return.Fen), e.Return.Voucher)
	}
	return ""
}

func (w Work) describeFeedback() string {
	text := ""
	if w.Asked > 0 {
		text = fmt.Sprintf("\n听取 %d 人的意见，%d 人满意。", w.Asked, w.Satisfied)
	}
	if w.Opinion != "" {
		text += "\n服务对象说：" + w.Opinion
	}
	return text
}

// DescribeSaid returns what the communities have said as a further line, or "".
func (e Entry) DescribeSaid() string {
	if len(e.Said) == 0 {
		return ""
	}
	return "\n社区的意见：" + procedure.FullStop(strings.Join(e.Said, "；"))
}

func (b *Book) describeAcceptance(a Acceptance) string {
	s := b.Stages[a.Milestone-1]
	items := make([]string, len(a.Items))
	for i, j := range a.Items {
		items[i] = s.Items[j.Item-1].Name + j.Verdict.Title()
		if j.Verdict == Reduced {
			items[i] += "为 " + rules.Yuan(j.Fen) + " 元"
		}
		if j.Why != "" {
			items[i] += "（" + j.Why + "）"
		}
	}
	group := ""
	if len(a.Group) > 0 {
		group = "验收小组：" + strings.Join(a.Group, "、") + "。"
	}
	heard := a.Opinion
	if a.Asked > 0 {
		heard = fmt.Sprintf("服务对象 %d 人参加，%d 人满意：%s", a.Asked, a.Satisfied, a.Opinion)
	}
	return fmt.Sprintf("%s验收“%s”：%s。%s%s%s",
		a.Day.Long(), s.Name, strings.Join(items, "，"), s.DescribeEarlyAcceptance(a), group, heard)
}

// DescribeEarlyAcceptance says in Chinese by how many days the acceptance a preceded the milestone's due day, and why.
// It returns "" if the acceptance was not early or passed no item. Finishing early is lawful, so it is only shown to
// those who pay and audit.
func (s Stage) DescribeEarlyAcceptance(a Acceptance) string {
	if !a.Day.Before(s.Due) || !slices.ContainsFunc(a.Items, func(j Judged) bool { return j.Verdict == Passed }) {
		return ""
	}
	text := fmt.Sprintf("提前验收：约定%s完成，早了 %d 日。", s.Due.Long(), a.Day.DaysUntil(s.Due))
	return text + labelledSentence("提前完成的情况：", a.WhyEarly)
}

// labelledSentence returns a typed text as a sentence after a label, or "" if the text is blank.
func labelledSentence(label, text string) string {
	if isBlank(text) {
		return ""
	}
	return label + procedure.FullStop(text)
}

// Due is an obligation with a deadline.
type Due struct {
	Day  string `json:"day"`
	What string `json:"what"`
	Late bool   `json:"late"`
	// the interest that a late payment incurs, or the time that the case has for an acceptance
	Note string `json:"note,omitempty"`
	Work bool   `json:"-"` // it is the completion and acceptance of a milestone
}

// isPayable reports whether what is owed for the milestone at an index has a deadline. It has none if a review has
// rejected it. The last instalment of a grant's project gets its deadline, like its task, from the settlement.
func (b *Book) isPayable(i int) bool {
	return !b.Stages[i].Refused && !(b.Unsettled() && b.Case != "" && i == len(b.Stages)-1)
}

// Dues lists the Obligations as the page of the contract words them.
func (b *Book) Dues(today calendar.Date, l Limits) []Due {
	list := []Due{}
	for _, o := range b.Obligations() {
		due := Due{Day: o.Day.String(), What: o.Title, Late: o.Day.Before(today), Work: o.Kind == ToAccept}
		if !due.Work {
			due.What += " " + rules.Yuan(o.Fen) + " 元"
		}
		if late := o.Day.DaysUntil(today); late > 0 && o.Kind == ToPay && b.Channel != rules.Grant {
			due.Note = fmt.Sprintf(
				"已逾期 %d 日。合同没有约定逾期利率的，每日万分之%d（保障中小企业款项支付条例第十七条）",
				late, l.LateInterest,
			)
		}
		list = append(list, due)
	}
	return list
}
