package purchase

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/purchase/noticeformat"
	"gongzhi/test/findingtest"
)

// firstHalf is the first part of homeCare in the ledger, accepted on 1 June 2027.
func firstHalf(t *testing.T) purchases.BookedMilestone {
	t.Helper()
	return purchases.BookedMilestone{
		Name:      "上半年",
		Due:       day(t, "2027-05-31"),
		Day:       day(t, "2027-06-01"),
		Judged:    day(t, "2027-06-01").Start(),
		PayBy:     day(t, "2027-07-01"),
		Items:     []purchases.AcceptedItem{{Name: "送餐", Passed: true}},
		Group:     []string{"周六", "王居民"},
		Asked:     20,
		Satisfied: 18,
		Opinion:   "菜再软些",
	}
}

func TestTheCaseHasTakenOverWhatItHasRecorded(t *testing.T) {
	t.Parallel()
	signed := courseOf(t).signed
	accepted := signed.pass(Acceptance, procedure.Submit)

	paid := accepted.pass(Payment, procedure.Paid)
	terminated := signed.pass(Termination, procedure.Publish)
	whole := purchases.Taken{Assessed: true, Accepted: true, Paid: true}
	for name, row := range map[string]struct {
		log  caseLog
		part int
		want purchases.Taken
	}{
		"nothing":       {log: signed, part: 1, want: purchases.Taken{}},
		"an acceptance": {log: accepted, part: 1, want: purchases.Taken{Assessed: true}},
		"one that is to be paid": {
			log:  accepted.enter(Payment),
			part: 1,
			want: purchases.Taken{Assessed: true, Accepted: true},
		},
		"the next part meanwhile": {log: accepted.enter(Payment), part: 2, want: purchases.Taken{}},
		"a payment":               {log: paid, part: 1, want: whole},
		"the next part then":      {log: paid, part: 2, want: purchases.Taken{}},
		"a skipped part":          {log: paid.enter(Archive), part: 2, want: whole},
		"a termination":           {log: terminated.enter(Archive), part: 1, want: purchases.Taken{FinalSum: true}},
		"the account that closes it": {
			log:  terminated.pass(FinalAccount, procedure.Submit),
			part: 1,
			want: purchases.Taken{FinalSum: true, Returned: true, Paid: true},
		},
	} {
		taken, err := intakeOf(row.log).TakenOver(t.Context(), "CG-1", purchases.BookedMilestone{
			Due: signed.form.Parts[row.part-1].Day,
		})
		require.NoError(t, err)
		require.Equal(t, row.want, taken, name)
	}
}

func TestAStageWaitsForWhatTheLedgerLacks(t *testing.T) {
	t.Parallel()
	signed := courseOf(t).signed
	type book = purchases.ContractBook

	restated := func(b *book) { b.Restatements = []purchases.BookRestatement{{Key: "k", Text: "冲销支付。"}} }
	for name, row := range map[string]struct {
		stage  procedure.Stage
		change func(*book)
		// the code of the refusal, or the text that is copied; "-": the stage does not depend on the ledger now
		want string
	}{
		"a cancelled contract": {
			stage:  Acceptance,
			change: func(b *book) { b.Signed = b.Signed.AddDays(-1) },
			want:   "purchase.cancelled",
		},
		"a payment, unrestated":   {stage: Payment, change: restated, want: "purchase.correction_due"},
		"the archive, unrestated": {stage: Archive, change: restated, want: "purchase.correction_due"},
		"a restatement":           {stage: Restatement, change: restated, want: "冲销支付。"},
		"nothing to restate":      {stage: Restatement, change: func(*book) {}, want: "purchase.uncorrected"},
		"a reversed acceptance": {
			stage:  Payment,
			change: func(b *book) { b.Milestones[0].Unjudged = true },
			want:   "purchase.unjudged",
		},
		"a refused item": {
			stage:  Payment,
			change: func(b *book) { b.Milestones[0].Items[0].Passed = false },
			want:   "purchase.unjudged",
		},
		"a fen is owed": {
			stage:  Payment,
			change: func(b *book) { b.Milestones[0].Owed = 1 },
			want:   "purchase.unpaid",
		},
		"nothing to pay": {stage: Payment, change: func(*book) {}, want: "按验收结果，本期无应付款项。"},
		"a later part is open": {
			stage:  Payment,
			change: func(b *book) { b.Owed, b.Left = 1, []string{"下半年"} },
			want:   "按验收结果，本期无应付款项。",
		},
		"a cancelled part": {
			stage:  Payment,
			change: func(b *book) { b.Milestones[0].Items[0].Dropped = true },
			want:   "本期经双方协议取消，无应付款项。",
		},
		"rework that is accepted": {stage: Rectify, change: func(*book) {}, want: "整改后已再次验收。"},
		"rework that is not": {
			stage:  Rectify,
			change: func(b *book) { b.Milestones[0].Unjudged = true },
			want:   "-",
		},
		"no change": {stage: ContractChange, change: func(*book) {}, want: "purchase.unchanged"},
		"a change": {
			stage:  ContractChange,
			change: func(b *book) { b.Changes = []purchases.BookChange{{Key: "k", Text: "签订补充合同"}} },
			want:   "签订补充合同",
		},
		"a termination": {
			stage:  Termination,
			change: func(b *book) { b.Termination = "已解除。" },
			want:   "已解除。验收结果：送餐：合格。",
		},
		"an account without a sum": {
			stage:  FinalAccount,
			change: func(b *book) { b.Termination, b.Spent = "已解除。", new(int64(0)) },
			want:   "合同台账中无应付款项。",
		},
		"one that was written off": {
			stage: FinalAccount,
			change: func(b *book) {
				b.Termination = "已解除。"
				b.Spent = new(int64(1))
				b.WrittenOff = true
			},
			want: "合同台账中无应付款项。",
		},
		"one with money given back": {
			stage: FinalAccount,
			change: func(b *book) {
				b.Termination = "已解除。"
				b.Spent = new(int64(1))
				b.Returns = []string{"已退回。"}
			},
			want: "结算的 0.01 元已结清。已退回。",
		},
	} {
		b := book{Signed: day(t, "2026-11-20"), Milestones: []purchases.BookedMilestone{firstHalf(t)}}
		row.change(&b)
		s, err := signed.withBook(b).Settles(t.Context(), "CG-1", row.stage.Name)
		require.NoError(t, err, name)
		switch {
		case s == nil:
			require.Equal(t, row.want, "-", name)
		case s.Lacks != nil:
			require.Equal(t, row.want, s.Lacks.Code, name)
		default:
			require.Equal(t, row.want, s.Says, name)
		}
	}
}

func TestAnAcceptanceIsCopiedFromAllMilestonesOfItsPart(t *testing.T) {
	t.Parallel()
	signed := courseOf(t).signed
	first := firstHalf(t)
	second := firstHalf(t)
	first.Day, first.PayBy = first.Day.AddDays(2), first.PayBy.AddDays(2)
	second.Name = "加餐"
	second.Group = []string{"周六", "赵居民"}
	second.Opinion = "满意"
	i := signed.withBook(purchases.ContractBook{
		Number:     "HT-1",
		Milestones: []purchases.BookedMilestone{first, second},
	})
	check := signed.checkAt(i, Acceptance, signed.typed(func(f *Form) { f.Checked = nil }).form)
	items := []Checked{{Item: "上半年：送餐", Passed: true}, {Item: "加餐：送餐", Passed: true}}
	require.Equal(t, items, check.Proposed["checked"])
	const users = "，服务对象 20 人参加验收，18 人满意。"
	each := []string{"上半年：" + first.Day.Long() + users, "加餐：" + second.Day.Long() + users}
	require.Equal(t, Booked{
		Number:    "HT-1",
		Part:      1,
		Day:       first.Day,
		Group:     []string{"周六", "王居民", "赵居民"},
		Opinion:   "菜再软些（上半年）；满意（加餐）",
		Asked:     20,
		Satisfied: 18,
		Each:      each,
	}, check.Derived["booked"])
	require.Equal(t, second.PayBy, check.Derived["pay_by"])
	require.Nil(t, signed.checkAt(i, Restatement, signed.form).Proposed, "the case has recorded no acceptance")
	accepted := signed.pass(Acceptance, procedure.Submit)
	i = accepted.withBook(purchases.ContractBook{Milestones: []purchases.BookedMilestone{first, second}})
	require.Equal(t, items, accepted.checkAt(i, Restatement, accepted.form).Proposed["checked"])

	first.Owed = 1
	require.Equal(t, first.PayBy, earliestPayDay([]purchases.BookedMilestone{first, second}),
		"what is paid does not count")
	first.Advance = true
	require.Equal(t, second.PayBy, earliestPayDay([]purchases.BookedMilestone{first, second}))
}

func TestATerminationHasTheDayOfTheLedger(t *testing.T) {
	t.Parallel()
	signed := courseOf(t).signed
	ended := signed.form.From
	i := signed.withBook(purchases.ContractBook{TerminatedOn: ended})
	check := signed.checkAt(i, Termination, signed.form)
	findingtest.Require(t, check.Findings)
	require.Equal(t, map[string]any{"terminated_on": ended}, check.Derived)
	typed := signed.typed(func(f *Form) { f.TerminatedOn = ended }).form
	findingtest.Require(t, signed.checkAt(i, Termination, typed).Findings)
	typed.TerminatedOn = ended.AddDays(1)
	findingtest.Require(t, signed.checkAt(i, Termination, typed).Findings,
		"block purchase.terminated_on terminated_on: 2026年12月1日")
	require.Nil(t, signed.checkAt(intakeOf(signed), Termination, signed.form).Derived)
}

func TestACorrectedAcceptanceQuotesItsLastCorrection(t *testing.T) {
	t.Parallel()
	m := firstHalf(t)
	l := courseOf(t).signed.on("2027-06-02").
		post(NoticeAccepted).
		on("2027-06-08").
		typed(func(f *Form) {
			f.CorrectedResults = []noticeformat.CorrectedResult{
				{Milestone: m.Name, Result: "撤销"},
				{Milestone: "下半年", Result: "别的"},
			}
		}).
		post(NoticeCorrected)
	require.Equal(t,
		"首次公告日期：2027年6月2日（周三）\n原内容：送餐：合格；助浴：合格。\n2027年6月8日（周二）曾更正为：撤销\n"+
			"更正内容：“上半年”的验收结果以本公告为准。2027年6月1日（周二）验收：送餐：合格。验收小组：周六、王居民。服务对象 20 人参加，18 人满意。服务对象的意见：菜再软些。",
		l.form.correctionText(m, l.state()),
	)
	require.NotContains(t, l.form.correctionText(m, l.post(NoticeAccepted).state()), "曾更正为")
}

func TestAPartIsPaidByTheEarliestDayOfItsAcceptances(t *testing.T) {
	t.Parallel()
	first := firstHalf(t)
	for name, other := range map[string]purchases.BookedMilestone{
		"a later day": {PayBy: first.PayBy.AddDays(1)},
		"an advance":  {PayBy: first.PayBy.AddDays(-1), Advance: true},
		"no day":      {},
	} {
		require.Equal(t, first.PayBy, earliestPayDay([]purchases.BookedMilestone{first, other}), name)
	}
}
