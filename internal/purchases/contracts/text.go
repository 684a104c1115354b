package contracts

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// DescribeEntry returns the Chinese description of an entry. place returns the name of a community by its code.
func (b *Book) DescribeEntry(entry Entry, place func(code string) string) string {
	yuan, on := rules.Yuan, calendar.Date.Long
	stage := func(n int) string { return "“" + b.Stages[n-1].Name + "”" }
	switch {
	case entry.Agreed != nil:
		return fmt.Sprintf("%s与%s签订合同，金额 %s 元。",
			on(entry.Agreed.Signed), entry.Agreed.Provider.Label(), yuan(entry.Agreed.Price)) +
			labelledSentence("与相近品目的区别：", entry.Agreed.Distinct) +
			labelledSentence("承接单位名称或代码与此前登记不同的原因：", entry.Agreed.Renamed)
	case entry.Work != nil:
		return fmt.Sprintf("%s在%s服务 %d 人次（%s）：%s", on(entry.Work.Day), place(entry.Work.Community),
			entry.Work.People, stage(entry.Work.Milestone), entry.Work.Text) +
			entry.Work.describeFeedback()
	case entry.Acceptance != nil && entry.FromCase:
		return b.describeAcceptance(*entry.Acceptance) + "办件中已通过中期评估，系统据此登记。"
	case entry.Acceptance != nil:
		return b.describeAcceptance(*entry.Acceptance) + entry.DescribeSaid()
	case entry.Payment != nil:
		return fmt.Sprintf("%s支付 %s 元（%s），凭证 %s。",
			on(entry.Payment.Day), yuan(entry.Payment.Fen), stage(entry.Payment.Milestone), entry.Payment.Voucher) +
			entry.Payment.describePayee()
	case entry.BankReturn != nil:
		return b.describeBankReturn(*entry.BankReturn)
	case entry.Renumbering != nil:
		return "合同编号更正为 " + entry.Renumbering.Number + "：" + entry.Renumbering.Why
	case entry.Void != nil:
		return "登记作废：" + entry.Void.Why
	case entry.Undo != nil && b.Subject(entry).Return != nil:
		r := b.Subject(entry).Return
		return fmt.Sprintf("冲销第 %d 笔退回 %s 元（凭证 %s）：%s",
			entry.Undo.Seq, yuan(r.Fen), r.Voucher, entry.Undo.Why)
	case entry.Undo != nil && b.Subject(entry).Payment == nil:
		return fmt.Sprintf("冲销第 %d 笔%s：%s", entry.Undo.Seq, b.EntryTitle(b.Subject(entry)), entry.Undo.Why)
	case entry.Undo != nil:
		p := b.Entries[entry.Undo.Seq-1].Payment
		return fmt.Sprintf("冲销第 %d 笔支付 %s 元（凭证 %s）：%s",
			entry.Undo.Seq, yuan(p.Fen), p.Voucher, entry.Undo.Why)
	case entry.Supplement != nil:
		// this line and the next must keep their words: a purchase knows by them what it has published
		return fmt.Sprintf("%s签订补充合同 %s，增加 %s 元：%s", on(entry.Supplement.Signed), entry.Supplement.Number,
			yuan(entry.Supplement.Milestone.Sum()), entry.Supplement.Why)
	case entry.Change != nil:
		return fmt.Sprintf("%s改为%s完成：%s", stage(entry.Change.Milestone), on(entry.Change.Due), entry.Change.Why)
	case entry.Reduction != nil:
		return b.describeReduction(*entry.Reduction)
	case entry.WriteOff != nil:
		return "提出" + b.describeWriteOff(*entry.WriteOff) + "复核同意后生效。"
	case b.isReviewOfDay(entry) && entry.Review.Approved:
		return fmt.Sprintf("复核同意按第 %d 笔的日期计算是否逾期。%s", entry.Review.Seq, entry.Review.Why)
	case b.isReviewOfDay(entry):
		return fmt.Sprintf("复核不同意按第 %d 笔的日期计算是否逾期：%s", entry.Review.Seq, entry.Review.Why)
	case entry.Review != nil && b.Entries[entry.Review.Seq-1].IsReviewedByName() && entry.Review.Approved:
		return fmt.Sprintf("复核同意第 %d 笔%s。", entry.Review.Seq, b.Entries[entry.Review.Seq-1].What())
	case entry.Review != nil && b.Entries[entry.Review.Seq-1].IsReviewedByName():
		return fmt.Sprintf("复核不同意第 %d 笔%s：%s",
			entry.Review.Seq, b.Entries[entry.Review.Seq-1].What(), entry.Review.Why)
	case entry.Review != nil && entry.Review.Seq == Registration && entry.Review.Approved:
		return "复核同意本合同。" + cmp.Or(entry.Demands, b.Entries[0].Demands) + entry.Review.Why
	case entry.Review != nil && entry.Review.Seq == Registration:
		return "复核不同意本合同：" + entry.Review.Why
	case entry.Review != nil && b.IsAgreement(entry.Review.Seq) && entry.Review.Approved:
		return fmt.Sprintf("复核同意第 %d 笔%s。", entry.Review.Seq, b.Entries[entry.Review.Seq-1].What()) +
			cmp.Or(entry.Demands, b.Entries[entry.Review.Seq-1].Demands)
	case entry.Review != nil && b.IsAgreement(entry.Review.Seq):
		return fmt.Sprintf("复核不同意第 %d 笔%s：%s",
			entry.Review.Seq, b.Entries[entry.Review.Seq-1].What(), entry.Review.Why)
	case entry.Review != nil && entry.Review.Approved:
		return fmt.Sprintf("复核同意第 %d 笔增加的预算。", entry.Review.Seq)
	case entry.Review != nil:
		return fmt.Sprintf("复核不同意第 %d 笔增加的预算：%s", entry.Review.Seq, entry.Review.Why)
	case entry.Fund != nil && entry.Pending:
		return fmt.Sprintf("提出增加 %d 年预算 %s 元（%s），复核同意后生效。",
			entry.Fund.Year, yuan(entry.Fund.Fen), entry.Fund.Basis)
	case entry.Fund != nil:
		return fmt.Sprintf("%d 年预算增加 %s 元（%s）。", entry.Fund.Year, yuan(entry.Fund.Fen), entry.Fund.Basis)
	case entry.Refund != nil:
		text := fmt.Sprintf("%s退还%s %s 元。",
			on(entry.Refund.Day), entry.Refund.Kind.Title(), yuan(b.findBond(entry.Refund.Kind).Fen-entry.Refund.Kept))
		if entry.Refund.Kept > 0 {
			text += fmt.Sprintf("因违约扣留 %s 元：%s", yuan(entry.Refund.Kept), entry.Refund.Why)
		}
		return text
	case entry.Settlement != nil:
		return fmt.Sprintf("%s结算，认定支出 %s 元：%s",
			on(entry.Settlement.Day), yuan(entry.Settlement.Spent), entry.Settlement.Text)
	case entry.Termination != nil:
		return b.describeTermination(*entry.Termination) + "事实和依据：" + procedure.FullStop(entry.Termination.Why)
	case entry.Return != nil:
		return fmt.Sprintf("%s退回%s %s 元，凭证 %s。",
			on(entry.Return.Day), b.surplusName(), yuan(entry.Return.Fen), entry.Return.Voucher)
	}

	return ""
}

func (w Work) describeFeedback() string {
	text := ""
	if w.Asked > 0 {
		text = fmt.Sprintf("\n听取 %d 人的意见，%d 人满意。", w.Asked, orZero(w.Satisfied))
	}
	if w.Opinion != "" {
		text += "\n服务对象意见：" + w.Opinion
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
			items[i] += "为 " + rules.Yuan(j.Amount()) + " 元"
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
	text := fmt.Sprintf("提前验收：约定%s完成，提前 %d 日。", s.Due.Long(), a.Day.DaysUntil(s.Due))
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
		switch {
		case o.Kind != ToPay || b.Channel == rules.Grant:
		case b.holds.All.Last():
			due.Note = "因质疑、投诉暂停支付，暂停的日数不计入付款期限"
		case due.Late && !o.Day.IsZero():
			due.Note = fmt.Sprintf(
				"已逾期 %d 日。合同未约定逾期利率的，按每日万分之%d计息（保障中小企业款项支付条例第十七条）",
				max(b.holds.All.CountFreeDays(o.Day, today), 1), l.LateInterest,
			)
		}
		list = append(list, due)
	}
	return list
}
