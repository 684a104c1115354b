package contracts

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestEachEntryHasItsTitleAndLine(t *testing.T) {
	t.Parallel()
	p, debt := started(t), overpaid(t)
	more := p.after(pending(supplement(t)))
	budget := p.after(funded(2027, 1))
	off := debt.after(writtenOff(t, 1))
	heard := served(t, 1)
	said := reducedTo(t, 2, 1)
	midterm := firstHalf(t)
	pursued := writtenOff(t, 1)

	heard.Work.Asked, heard.Work.Satisfied = 1, new(int64(0))
	heard.Work.Opinion = "太晚"
	said.Said, said.Acceptance.Group = []string{"准时"}, []string{"甲", "乙"}
	midterm.FromCase, pursued.WriteOff.Pursuer = true, "司法所"
	for _, c := range []struct {
		in          *play
		title, ends string // of the last entry
		tag         string // in open data
	}{
		{p, "登记合同", "金额 912,000.00 元。", "contract"},
		{p.after(served(t, 1)), "服务记录", "在0101服务 5 人次（“上半年”）：照护", ""},
		{p.after(heard), "服务记录", "听取 1 人的意见，0 人满意。\n服务对象意见：太晚", ""},
		{p.after(firstHalf(t)), "验收", "上门照护合格，助浴合格。服务对象 40 人参加，37 人满意：助浴预约太难", "implementation"},
		{p.after(said), "验收", "减价接收为 0.01 元（少做）。验收小组：甲、乙。服务对象 40 人参加，37 人满意：助浴预约太难\n社区的意见：准时。", "implementation"},
		{p.after(midterm), "验收", "系统据此登记。", "implementation"},
		{advanced(t), "支付", "凭证 P0。", "implementation"},
		{advanced(t).after(undo(2)), "冲销", "第 2 笔支付 204,000.00 元（凭证 P0）：写错", "implementationUpdate"},
		{more.after(undo(2)), "冲销", "第 2 笔补充合同：写错", "contractUpdate"},
		{p.after(voided()), "作废", "重复登记", "contractUpdate"},
		{p.after(moved(t, 1, "2027-06-01")), "变更", "完成：场地装修", "contractAmendment"},
		{p.after(cutBy(t, Cut{1, 2, 1})), "协议核减", "（“上半年”的助浴 0.01 元）：少做一栋楼", "contractAmendment"},
		{p.after(refunded(t, BidBond)), "退还投标保证金", "10,000.00 元。", "contractUpdate"},
		{granted(t).after(settledAt(t, 1)), "结算", "认定支出 0.01 元：已核对", "contractAmendment"},
		{p.after(termination(t)), "解除合同", "不再履行。事实和依据：来函停业。", "contractTermination"},
		{debt.after(returned(t, 1, "T1")), "退回预付款", "0.01 元，凭证 T1。", "implementation"},
		{off, "核销", "予以核销：单位注销。复核同意后生效。", ""},
		{debt.after(pursued), "转追偿", "转由司法所追偿：单位注销。复核同意后生效。", ""},
		{budget, "年度预算", "复核同意后生效。", ""},
		{budget.after(review(2, true)), "复核预算", "复核同意第 2 笔增加的预算。", ""},
		{budget.after(review(2, false)), "复核预算", "不同意第 2 笔增加的预算：已核对批复", ""},
		{off.after(review(6, true)), "复核核销", "复核同意第 6 笔核销。", ""},
		{off.after(review(6, false)), "复核核销", "不同意第 6 笔核销：已核对批复", ""},
		{more.after(review(2, true)), "复核合同", "复核同意第 2 笔补充合同。", ""},
		{more.after(review(2, false)), "复核合同", "不同意第 2 笔补充合同：已核对批复", ""},
		{unreviewed(t).after(review(1, true)), "复核合同", "复核同意本合同。已核对批复", ""},
		{unreviewed(t).after(review(1, false)), "复核合同", "不同意本合同：已核对批复", ""},
		{postponed(t).after(review(4, true)), "复核付款期限", "复核同意按第 4 笔的日期计算是否逾期。已核对批复", ""},
		{postponed(t).after(review(4, false)), "复核付款期限", "不同意按第 4 笔的日期计算是否逾期：已核对批复", ""},
	} {
		b, e := c.in.book, c.in.last()
		assert.Equal(t, c.title, b.EntryTitle(e))
		assert.Regexp(t, c.ends+"$", b.DescribeEntry(e, func(code string) string { return code }))
		assert.Equal(t, c.tag, b.releaseTag(e), c.title)
		assert.Equal(t, slices.Contains([]string{"支付", "退回预付款", "退还投标保证金"}, c.title), e.MovesMoney(), c.title)
		assert.Equal(t, slices.Contains([]string{"支付", "退回预付款", "登记合同"}, c.title), e.HasUniqueNumber(), c.title)
	}
}

func TestBudgetThatWasStoredWithoutAReviewAsksForNone(t *testing.T) {
	t.Parallel()
	p := started(t).storedAsGiven(funded(2027, 100_00))
	require.Equal(t, "2027 年预算增加 100.00 元（财预9号）。", p.book.DescribeEntry(p.last(), nil))
}
