package contracts

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure/purchase/purchasing"
	"gongzhi/rules"
)

// TestForCase: a purchase reads from the book what was judged, what is owed and what is left to do, by the days that were agreed at first.
func TestForCase(t *testing.T) {
	t.Parallel()
	p := started(t)
	p.does(Entry{Work: &Work{Milestone: 1, Community: "0101", Day: day(t, "2027-01-10"), People: 5, Text: "照护", Asked: 4, Satisfied: 3, Opinion: "准时"}})
	require.Equal(t, []Heard{{"0101", "准时"}}, p.book.Stages[0].Heard)
	require.Equal(t, []int64{4, 3}, []int64{p.book.Stages[0].Asked, p.book.Stages[0].Satisfied})
	require.True(t, p.book.ForCase().Milestones[0].Unjudged)
	p.does(Entry{Change: &Change{Milestone: 1, Due: day(t, "2027-06-30"), Why: "来不及"}})
	p.does(accepted(t, 1, Judged{Item: 1, Verdict: Passed}, Judged{Item: 2, Verdict: Rework, Why: "只完成六成"}))
	p.does(paid(t, 1, 100_000_00, "P1"))
	p.does(paid(t, 1, 1, "P2"))
	p.does(Entry{Undo: &Undo{Seq: 6, Why: "写错"}})
	told := p.book.ForCase()
	require.Equal(t, purchasing.BookedMilestone{Name: "上半年", Due: day(t, "2027-05-31"), Owed: 300_000_00, Judged: time.Unix(1, 0), Asked: 40, Satisfied: 37,
		Day: day(t, "2027-06-03"), Opinion: "助浴预约太难", PayBy: day(t, "2027-07-05"),
		Items:    []purchasing.AcceptedItem{{Name: "上门照护", Passed: true, Standard: "每月 400 人次", Fen: 400_000_00, Taken: 400_000_00}, {Name: "助浴", Note: "只完成六成", Fen: 56_000_00}},
		Payments: []string{"2027年6月20日（周日）支付 100,000.00 元（“上半年”），凭证 P1。"}}, told.Milestones[0])
	require.Equal(t, []string{"支付“上半年” 300,000.00 元", "“上半年”完成并验收", "“下半年”完成并验收", "退还投标保证金 10,000.00 元", "退还履约保证金 45,600.00 元"}, told.Left)
}

func TestProposedBudgetYear(t *testing.T) {
	t.Parallel()
	c := purchasing.SignedContract{BudgetLine: "部门预算", Budget: 500_000_00, Signed: day(t, "2026-12-14"), Term: rules.Term{From: "2027-01-01", Until: "2027-12-31"},
		Parts: []purchasing.ContractPart{{Due: day(t, "2027-12-31"), Fen: 400_000_00}}}
	require.Equal(t, []Fund{{2027, 500_000_00, "部门预算"}}, FromPurchase("", c).Funds)
	c.Parts = append(c.Parts, purchasing.ContractPart{Due: day(t, "2026-12-28"), Fen: 100_000_00, Advance: true})
	require.Equal(t, 2026, FromPurchase("", c).Funds[0].Year)
}

// TestCarryOver: the rest of a budget pays in the next year, once, and not in the year after.
func TestCarryOver(t *testing.T) {
	t.Parallel()
	p := &play{t, &Book{}, day(t, "2028-01-10")}
	terms := care(t)
	terms.Funds = []Fund{{Year: 2026, Fen: 100_000_00, Basis: "部门预算"}}
	p.does(Entry{Agreed: &terms})
	p.does(accepted(t, 1, Judged{Item: 1, Verdict: Passed}, Judged{Item: 2, Verdict: Passed}))
	p.refused(CodeBudget, Entry{Payment: &Payment{Milestone: 1, Fen: 1, Day: p.today, Voucher: "P0"}})
	p.does(paid(t, 1, 60_000_00, "P1"))
	p.refused(CodeBudget, paid(t, 1, 40_000_01, "P2"))
	p.does(paid(t, 1, 40_000_00, "P2"))
	require.Equal(t, []int64{100_000_00, 0}, []int64{p.book.DrawnFrom(2026), p.book.Balances[Funds]})
}

func TestOnlyAPurchaseBelowTheLimitIsAcceptedWithoutRecipients(t *testing.T) {
	t.Parallel()
	unheard := func(satisfied int64) Entry {
		e := accepted(t, 1, Judged{Item: 1, Verdict: Passed}, Judged{Item: 2, Verdict: Passed})
		e.Acceptance.Asked, e.Acceptance.Satisfied, e.Acceptance.Opinion = 0, satisfied, ""
		return e
	}
	p := started(t)
	p.refused(CodeOpinion, unheard(0))
	p.book.Channel = rules.BelowLimit
	p.refused(CodeOpinion, unheard(1))
	p.does(unheard(0))
	require.NotContains(t, p.book.DescribeEntry(p.book.Entries[1], nil), "服务对象")
}
