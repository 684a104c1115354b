package checker

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/flowtest"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/internal/slicex"
)

func TestEffectsOnTheWayAreWarnedOf(t *testing.T) {
	t.Parallel()
	limit := int64(500_000)
	anything := int64(1)
	days := flow.Period{N: 10, Unit: calendar.Day}
	first := func() flow.Line { return flowtest.NewApproval("first") }
	head := func() flow.Line { return flowtest.HeldBy(procedure.StreetHead, flowtest.NewApproval("head")) }
	pay := func() flow.Line { return flowtest.HeldBy(procedure.StreetParty, flowtest.NewPayment("pay")) }
	claim := func() flow.Line {
		l := flowtest.NewWork("claim")
		l.Ask.Who = flow.Who{At: flow.CaseFiler}
		return l
	}
	with := func(l flow.Line, change func(*flow.Line)) flow.Line { change(&l); return l }
	when := func(l flow.Line, tests ...flow.Test) flow.Line { l.When = tests; return l }
	side := func(a, b flow.Line) flow.Line {
		return flow.Line{Name: "both", Side: []flow.Lane{{Do: []flow.Line{a}}, {Do: []flow.Line{b}}}}
	}
	letter := func(title string) flow.Line {
		return flow.Line{Name: "letter", Issue: &flow.Issue{Title: title, Text: "特此告知。"}}
	}
	row := func(name, state string) flow.Line {
		return flow.Line{Name: name, Enter: &flow.Entry{Register: "台账", Fields: []string{"matter"}, State: state}}
	}
	clock := func(do flow.Verb) flow.Line {
		return flow.Line{Name: string(do), Clock: &flow.Act{Do: do, Clock: "total"}}
	}
	phase := flow.Line{Name: "running", Phase: "执行"}
	wait := flow.Line{Name: "wait", Wait: &flow.Wait{Title: "执行", For: &days, Basis: flowtest.Own}}
	money := func(name, at, within string) flow.Field {
		return flow.Field{Name: name, Title: name, Type: procedure.FieldMoney, At: at, Within: within}
	}
	spent := func(at, within string) []flow.Field { return []flow.Field{money("spent", at, within)} }
	computed := func(op flow.Op, of ...string) flow.Field {
		return flow.Field{
			Name:     "total",
			Title:    "合计",
			Type:     procedure.FieldMoney,
			At:       "claim",
			Computed: &flow.Computed{Op: op, Of: of},
		}
	}
	count := flow.Field{Name: "count", Title: "天数", Type: procedure.FieldNumber, At: "claim", Most: 100}
	optional := []flow.Field{
		{Name: "cost", Title: "费用", Type: procedure.FieldMoney, Optional: true},
		{
			Name:     "kind",
			Title:    "类别",
			Type:     procedure.FieldChoice,
			Optional: true,
			Choices:  []flow.Choice{{Title: "一般"}, {Title: "重大"}},
		},
	}
	large, small := flow.Test{Of: "cost", AtLeast: &limit}, flow.Test{Of: "cost", AtLeast: &limit, Not: true}
	exceeds := flow.Test{Of: "spent", Share: &flow.Share{Of: "amount"}}
	exceeds.Share.Num = 1
	exceeds.Share.Den = 1
	exceeds.Share.Strict = true
	district := func() flow.Line {
		return with(
			flowtest.NewApproval("hotline"),
			func(l *flow.Line) { l.Ask.Who = flow.Who{Role: procedure.Hotline, At: "district"} },
		)
	}
	places := []flow.Field{{Name: "places", Title: "涉及的单位", Type: procedure.FieldUnits, Level: procedure.Community}}
	each := func(lines ...flow.Line) flow.Line {
		return flow.Line{Name: "all", Each: &flow.Each{Of: "places", Do: lines}}
	}
	local := func() flow.Line {
		return with(flowtest.NewApproval("local"), func(l *flow.Line) {
			l.Ask.Who = flow.Who{Role: procedure.CommunityDirector, At: flow.Unit}
		})
	}
	adviser := with(local(), func(l *flow.Line) { l.Nonbinding, l.Ask.Answers[1].Then = "供参考", "" })
	stating := func(text string) flow.Line {
		return with(letter("批准通知书"), func(l *flow.Line) { l.Issue.Text = text })
	}
	chain := []flow.Field{money("reviewed", "first", "amount"), money("final", "head", "reviewed")}
	dates := []flow.Field{
		{Name: "asked", Title: "申请到", Type: procedure.FieldDate},
		{Name: "until", Title: "批准到", Type: procedure.FieldDate, At: "first", Within: "asked"},
	}
	// The answer that skips the units' consent is explored first, and no line reads it.
	optionally := with(local(), func(l *flow.Line) {
		l.Ask.Answers = append([]flow.Answer{{Answer: "done", Label: "不涉及", Means: flow.MeansDone}}, l.Ask.Answers...)
	})
	signed := func(by string) flow.Line {
		return with(letter("批准通知书"), func(l *flow.Line) { l.Issue.Signed = by })
	}
	again := func() flow.Line { return flowtest.HeldBy(procedure.StreetParty, flowtest.NewPayment("again")) }
	over := func(n int64) flow.Test { return flow.Test{Of: "amount", MoreThan: &n} }
	upTo := func(n int64) flow.Test { return flow.Test{Of: "amount", MoreThan: &n, Not: true} }
	summed := append(spent("", ""), flow.Field{
		Name:     "total",
		Title:    "合计",
		Type:     procedure.FieldMoney,
		Computed: &flow.Computed{Op: flow.OpSum, Of: []string{"amount", "spent"}},
	})
	monthly := func(do ...flow.Line) flow.Line {
		return flow.Line{
			Name:  "monthly",
			Every: &flow.Every{Period: flow.Period{N: 1, Unit: calendar.Month}, Times: 3, Basis: flowtest.Own, Do: do},
		}
	}

	for name, test := range map[string]struct {
		fields []flow.Field
		lines  []flow.Line
		want   string
	}{
		"paid after the approvals": {fields: nil, lines: []flow.Line{first(), head(), pay()}, want: ""},
		"paid first":               {fields: nil, lines: []flow.Line{pay(), first()}, want: "pays.early pay"},
		"and only its label says so": {
			fields: nil,
			lines: []flow.Line{
				with(flowtest.NewWork("pay"), func(l *flow.Line) { l.Ask.Answers[0].Label = "已付款" }),
				head(),
			},
			want: "pays.early pay",
		},
		"and the line says why": {
			fields: nil,
			lines:  []flow.Line{with(pay(), func(l *flow.Line) { l.Unapproved = "先行救助" }), first()},
			want:   "",
		},
		"paid between two approvals": {fields: nil, lines: []flow.Line{first(), pay(), head()}, want: "pays.early pay"},
		"paid beside the approval":   {fields: nil, lines: []flow.Line{side(first(), pay())}, want: "pays.early pay"},
		"paid beside a second approval": {
			fields: nil,
			lines:  []flow.Line{first(), side(head(), pay())},
			want:   "pays.early pay",
		},
		"paid after a skipped tier": {
			fields: nil,
			lines:  []flow.Line{when(first(), flow.Test{Of: "amount", AtLeast: &limit}), pay(), head()},
			want:   "pays.early pay",
		},
		"an advance is accounted for": {fields: nil, lines: []flow.Line{first(), pay(), claim(), head()}, want: ""},
		"each period is reviewed":     {fields: nil, lines: []flow.Line{first(), monthly(pay(), head())}, want: ""},
		"each period is approved":     {fields: nil, lines: []flow.Line{monthly(first(), pay())}, want: ""},

		"claimed after the approval": {
			fields: spent("claim", ""),
			lines:  []flow.Line{first(), claim(), pay()},
			want:   "pays.amount pay",
		},
		"within the approved amount": {
			fields: spent("claim", "amount"),
			lines:  []flow.Line{first(), claim(), pay()},
			want:   "",
		},
		"and approved again": {
			fields: spent("claim", ""),
			lines:  []flow.Line{first(), claim(), head(), pay()},
			want:   "",
		},
		"or only if it is higher": {
			fields: spent("claim", ""),
			lines:  []flow.Line{first(), claim(), when(head(), exceeds), pay()},
			want:   "",
		},
		"or only if a box is ticked": {
			fields: spent("claim", ""),
			lines:  []flow.Line{first(), claim(), when(head(), flow.Test{Of: "minor", Is: []string{flow.Yes}}), pay()},
			want:   "pays.amount pay",
		},
		"claimed beside the approval": {
			fields: spent("claim", ""),
			lines:  []flow.Line{side(claim(), first()), pay()},
			want:   "pays.amount pay",
		},
		"set by the approver": {
			fields: spent("head", ""),
			lines:  []flow.Line{first(), head(), pay()},
			want:   "",
		},
		"set by the payer": {
			fields: spent("pay", ""),
			lines:  []flow.Line{first(), pay()},
			want:   "pays.amount pay",
		},
		"by the payer, within the amount": {
			fields: spent("pay", "amount"),
			lines:  []flow.Line{first(), pay()},
			want:   "",
		},
		"a factor is entered afterwards": {
			fields: []flow.Field{count, computed(flow.OpProduct, "amount", "count")},
			lines:  []flow.Line{first(), claim(), pay()},
			want:   "pays.amount pay",
		},
		"a deduction is entered afterwards": {
			fields: append(spent("claim", ""), computed(flow.OpDifference, "amount", "spent")),
			lines:  []flow.Line{first(), claim(), pay()},
			want:   "",
		},
		"the approver cannot read it": {
			fields: []flow.Field{{Name: "sum", Title: "实付", Type: procedure.FieldMoney, Only: []string{"pay"}}},
			lines:  []flow.Line{first(), pay()},
			want:   "pays.amount pay",
		},
		"updated by the payer": {
			fields: nil,
			lines:  []flow.Line{first(), phase, with(pay(), func(l *flow.Line) { l.Ask.Updates = []string{"amount"} })},
			want:   "pays.amount pay",
		},
		"a private amount is corrected": {
			fields: []flow.Field{
				{Name: "sum", Title: "实付", Type: procedure.FieldMoney, Only: []string{"first", "pay"}},
			},
			lines: []flow.Line{
				first(),
				with(pay(), func(l *flow.Line) { l.Ask.Supplement = &flow.Supplement{Then: "pay"} }),
			},
			want: "pays.amount pay",
		},
		"corrected for the payer": {
			fields: nil,
			lines: []flow.Line{
				first(),
				with(pay(), func(l *flow.Line) { l.Ask.Supplement = &flow.Supplement{Then: "pay"} }),
			},
			want: "",
		},

		"an optional amount in a tier": {
			fields: optional,
			lines:  []flow.Line{first(), when(head(), large)},
			want:   "when.empty head",
		},
		"in alternative tiers": {
			fields: optional,
			lines:  []flow.Line{when(first(), small), when(head(), large)},
			want:   "when.empty head",
		},
		"in a jump over the tier": {
			fields: optional,
			lines:  []flow.Line{first(), when(flow.Line{Name: "skip", Go: "done"}, small), head()},
			want:   "when.empty skip",
		},
		"an optional choice in a tier": {
			fields: optional,
			lines:  []flow.Line{first(), when(head(), flow.Test{Of: "kind", Is: []string{"重大"}})},
			want:   "when.empty head",
		},
		"an empty field gets the tier": {
			fields: optional,
			lines:  []flow.Line{first(), when(head(), flow.Test{Of: "kind", Is: []string{"一般"}, Not: true})},
			want:   "",
		},
		"the tier is for any amount": {
			fields: optional,
			lines:  []flow.Line{first(), when(head(), flow.Test{Of: "cost", AtLeast: &anything})},
			want:   "",
		},
		"an empty field skips only work": {
			fields: optional,
			lines:  []flow.Line{first(), when(flowtest.NewWork("work"), large)},
			want:   "",
		},
		"an amount that is not asked": {
			fields: []flow.Field{
				{
					Name:  "cost",
					Title: "费用",
					Type:  procedure.FieldMoney,
					When:  []flow.Test{{Of: "minor", Is: []string{flow.Yes}}},
				},
			},
			lines: []flow.Line{first(), when(head(), large)},
			want:  "",
		},

		"granted after the approvals": {fields: nil, lines: []flow.Line{first(), head(), letter("批准通知书")}, want: ""},
		"granted between two approvals": {
			fields: nil,
			lines:  []flow.Line{first(), letter("批准通知书"), head()},
			want:   "grant.early letter",
		},
		"granted before a display": {
			fields: nil,
			lines:  []flow.Line{first(), letter("批准通知书"), flowtest.NewDisplay("shown")},
			want:   "grant.early letter",
		},
		"granted beside an approval": {
			fields: nil,
			lines:  []flow.Line{first(), side(letter("批准通知书"), head())},
			want:   "grant.early letter",
		},
		"a receipt before the approval": {fields: nil, lines: []flow.Line{letter("受理通知书"), first()}, want: ""},
		"the work is refused afterwards": {
			fields: nil,
			lines:  []flow.Line{first(), letter("批准通知书"), phase, flowtest.NewWork("work"), head()},
			want:   "",
		},
		"registered as approved at once": {
			fields: nil,
			lines:  []flow.Line{row("listed", "已批准"), first()},
			want:   "grant.early listed",
		},
		"registered as pending": {
			fields: nil,
			lines:  []flow.Line{row("listed", "待审批"), first(), row("relisted", "已批准")},
			want:   "",
		},
		"announced before the approval": {
			fields: nil,
			lines:  []flow.Line{{Name: "posted", Show: &flow.Notice{Title: "公告", Text: "申请已经批准。"}}, first()},
			want:   "grant.early posted",
		},
		"the approved are refused": {
			fields: nil,
			lines:  []flow.Line{first(), letter("不予批准告知书")},
			want:   "denial.approved letter",
		},
		"even after their claim": {
			fields: nil,
			lines:  []flow.Line{first(), claim(), letter("不予批准告知书")},
			want:   "denial.approved letter",
		},
		"a benefit ends": {
			fields: nil,
			lines:  []flow.Line{first(), phase, wait, letter("不予续发告知书")},
			want:   "",
		},
		"or registered as refused": {
			fields: nil,
			lines:  []flow.Line{first(), row("listed", "未通过")},
			want:   "denial.approved listed",
		},

		"a clock runs into the execution": {
			fields: nil,
			lines:  []flow.Line{clock(flow.Start), first(), phase, wait},
			want:   "clock.lapses wait",
		},
		"or into the payment": {
			fields: nil,
			lines:  []flow.Line{first(), clock(flow.Start), head(), pay()},
			want:   "clock.lapses pay",
		},
		"it is stopped": {
			fields: nil,
			lines: []flow.Line{
				clock(flow.Start),
				first(),
				flowtest.NewWork("work"),
				head(),
				phase,
				clock(flow.Stop),
				wait,
			},
			want: "",
		},
		"the case ends with its approval": {fields: nil, lines: []flow.Line{clock(flow.Start), first()}, want: ""},
		"one that starts later, too": {
			fields: nil,
			lines:  []flow.Line{first(), clock(flow.Start), claim(), pay()},
			want:   "clock.lapses pay",
		},
		"it is a period of validity": {
			fields: nil,
			lines:  []flow.Line{first(), phase, clock(flow.Start), claim()},
			want:   "",
		},

		"paid twice": {
			fields: nil,
			lines:  []flow.Line{first(), pay(), again()},
			want:   "pays.again again",
		},
		"a tier's payment falls through": {
			fields: nil,
			lines:  []flow.Line{first(), when(pay(), upTo(limit)), head(), again()},
			want:   "pays.again again",
		},
		"each tier has its payment": {
			fields: nil,
			lines:  []flow.Line{first(), when(pay(), upTo(limit)), when(again(), over(limit))},
			want:   "",
		},
		"an instalment is approved": {fields: nil, lines: []flow.Line{first(), pay(), head(), again()}, want: ""},
		"two amounts, two payments": {fields: spent("", ""), lines: []flow.Line{first(), pay(), again()}, want: ""},

		"the top tier has a limit": {
			fields: nil,
			lines:  []flow.Line{first(), when(head(), over(limit), upTo(2*limit))},
			want:   "tier.limit head",
		},
		"the tiers have a gap": {
			fields: nil,
			lines:  []flow.Line{first(), when(head(), upTo(limit)), when(district(), over(2*limit))},
			want:   "tier.limit head",
		},
		"the tiers descend": {
			fields: nil,
			lines:  []flow.Line{when(head(), over(limit)), when(first(), upTo(limit))},
			want:   "",
		},
		"a small amount jumps the head": {
			fields: nil,
			lines: []flow.Line{
				with(when(first(), upTo(limit)), func(l *flow.Line) { l.Ask.Answers[0].Then = "done" }),
				head(),
			},
			want: "",
		},
		"the tier reads a summand": {
			fields: summed,
			lines:  []flow.Line{first(), when(head(), over(limit)), pay()},
			want:   "tier.part head",
		},
		"the tier reads the total": {
			fields: summed,
			lines:  []flow.Line{first(), when(head(), flow.Test{Of: "total", MoreThan: &limit}), pay()},
			want:   "",
		},

		"the tier reads an estimate": {
			fields: spent("claim", ""),
			lines:  []flow.Line{when(head(), over(limit)), claim(), first(), pay()},
			want:   "tier.amount pay",
		},
		"the amount to pay stands beside it": {
			fields: []flow.Field{{Name: "spent", Title: "实付金额", Type: procedure.FieldMoney}},
			lines:  []flow.Line{first(), when(head(), over(limit)), pay()},
			want:   "tier.amount pay",
		},
		"an income stands beside it": {
			fields: []flow.Field{{Name: "income", Title: "家庭年收入", Type: procedure.FieldMoney}},
			lines:  []flow.Line{first(), when(head(), over(limit)), pay()},
			want:   "",
		},
		"a jump reads the estimate": {
			fields: spent("claim", ""),
			lines: []flow.Line{
				when(flow.Line{Name: "skip", Go: "claim"}, upTo(limit)),
				head(),
				claim(),
				first(),
				pay(),
			},
			want: "tier.amount pay",
		},
		"the claim is within it": {
			fields: spent("claim", "amount"),
			lines:  []flow.Line{when(head(), over(limit)), claim(), first(), pay()},
			want:   "",
		},
		"the claim has its own tier": {
			fields: spent("claim", ""),
			lines: []flow.Line{
				when(head(), over(limit)),
				claim(),
				first(),
				when(district(), flow.Test{Of: "spent", MoreThan: &limit}),
				pay(),
			},
			want: "",
		},
		"the head sees every claim": {
			fields: spent("claim", ""),
			lines: []flow.Line{
				when(head(), over(limit)),
				claim(),
				flowtest.HeldBy(procedure.StreetHead, flowtest.NewApproval("last")),
				pay(),
			},
			want: "",
		},

		"the only approver pays": {
			fields: nil,
			lines:  []flow.Line{flowtest.HeldBy(procedure.StreetParty, first()), pay()},
			want:   "pays.approver pay",
		},
		"he does below a tier": {
			fields: nil,
			lines:  []flow.Line{flowtest.HeldBy(procedure.StreetParty, first()), when(head(), over(limit)), pay()},
			want:   "pays.approver pay",
		},
		"he checks before each tier": {
			fields: nil,
			lines: []flow.Line{
				flowtest.HeldBy(procedure.StreetParty, first()),
				when(head(), upTo(limit)),
				when(district(), over(limit)),
				pay(),
			},
			want: "",
		},

		"any letter after a consent": {
			fields: nil,
			lines:  []flow.Line{first(), letter("车位分配单"), head()},
			want:   "grant.early letter",
		},
		"unless it is interim":    {fields: nil, lines: []flow.Line{first(), letter("面谈通知"), head()}, want: ""},
		"or nobody has consented": {fields: nil, lines: []flow.Line{letter("车位分配单"), first()}, want: ""},
		"a refusal jumps to it": {
			fields: nil,
			lines: []flow.Line{
				with(first(), func(l *flow.Line) { l.Ask.Answers[1].Then = "letter" }),
				letter("答复"),
				when(flow.Line{Name: "out", Go: "rejected"}, flow.Test{Of: "first", Is: []string{"object"}}),
			},
			want: "denial.approved letter",
		},

		"signed by who only received it": {
			fields: nil,
			lines: []flow.Line{
				claim(),
				side(first(), district()),
				with(letter("批准通知书"), func(l *flow.Line) { l.Issue.Signed = "{claim.unit}" }),
			},
			want: "issue.signer letter",
		},
		"signed by its addressee": {
			fields: nil,
			lines: []flow.Line{
				first(),
				with(letter("批准通知书"), func(l *flow.Line) { l.Issue.To, l.Issue.Signed = "{case.host}", "{case.host}" }),
			},
			want: "issue.signer letter",
		},
		"it states what was requested": {
			fields: spent("first", "amount"),
			lines: []flow.Line{
				first(),
				with(letter("批准通知书"), func(l *flow.Line) { l.Issue.Text = "核拨{amount}。" }),
			},
			want: "issue.amount letter",
		},
		"it states both amounts": {
			fields: spent("first", "amount"),
			lines: []flow.Line{
				first(),
				with(letter("批准通知书"), func(l *flow.Line) { l.Issue.Text = "申请{amount}，核拨{spent}。" }),
			},
			want: "",
		},
		"two bodies and no signer": {
			fields: nil,
			lines:  []flow.Line{side(first(), district()), letter("批准通知书")},
			want:   "issue.signer letter",
		},
		"they sign together": {
			fields: nil,
			lines: []flow.Line{
				side(first(), district()),
				with(letter("批准通知书"), func(l *flow.Line) { l.Issue.Signed = "{case.approver}" }),
			},
			want: "",
		},
		"a third decides": {
			fields: nil,
			lines:  []flow.Line{side(first(), district()), head(), letter("批准通知书")},
			want:   "",
		},
		"two posts of one body": {fields: nil, lines: []flow.Line{side(first(), head()), letter("批准通知书")}, want: ""},

		"each unit and no signer": {
			fields: places,
			lines:  []flow.Line{first(), each(local()), letter("批准通知书")},
			want:   "issue.signer letter",
		},
		"the units sign together": {
			fields: places,
			lines:  []flow.Line{first(), each(local()), signed("{case.approver}")},
			want:   "",
		},
		"the receiver signs for units": {
			fields: places,
			lines:  []flow.Line{claim(), first(), each(local()), signed("{claim.unit}")},
			want:   "issue.signer letter",
		},
		"a third decides after units": {
			fields: places,
			lines:  []flow.Line{each(local()), head(), letter("批准通知书")},
			want:   "",
		},
		"one body for each unit": {
			fields: places,
			lines:  []flow.Line{first(), each(head()), letter("批准通知书")},
			want:   "",
		},
		"the units only advise": {
			fields: places,
			lines:  []flow.Line{first(), each(adviser), letter("批准通知书")},
			want:   "",
		},
		"the units are in another lane": {
			fields: places,
			lines:  []flow.Line{first(), side(each(local()), letter("批准通知书"))},
			want:   "grant.early letter",
		},
		"the units may consent": {
			fields: places,
			lines:  []flow.Line{first(), each(optionally), letter("批准通知书")},
			want:   "issue.signer letter",
		},
		"a date is no amount": {fields: dates, lines: []flow.Line{first(), stating("申请到{asked}。")}, want: ""},
		"the ends of a chain": {
			fields: chain,
			lines:  []flow.Line{first(), head(), stating("申请{amount}，核拨{final}。")},
			want:   "",
		},
		"the middle of a chain": {
			fields: chain,
			lines:  []flow.Line{first(), head(), stating("申请{amount}，核拨{reviewed}。")},
			want:   "issue.amount letter",
		},
		"a body beside each unit": {
			fields: places,
			lines:  []flow.Line{side(each(head()), district()), letter("批准通知书")},
			want:   "issue.signer letter",
		},
	} {
		t.Run(name, func(t *testing.T) {
			d := flowtest.NewSpending(test.fields, test.lines...)
			if d.Line(string(flow.Start)) != nil {
				d.Clocks = []flow.Clock{
					{Name: "total", Title: "总时限", Within: []flow.Period{days}, Basis: flowtest.Own, Lapses: "逾期失效"},
				}
			}
			proof := CheckWithDoubts(d)
			require.Empty(t, proof.Flaws)
			require.Equal(t, slicex.AppendMissing(nil, test.want), flowtest.Codes(proof.Doubts))
			require.Equal(t, Doubts(d), proof.Doubts)
		})
	}
}

func TestAWarningHasItsPathAndItsRemedy(t *testing.T) {
	t.Parallel()
	d := flowtest.NewSpending(
		nil,
		flowtest.NewApproval("初审"),
		flowtest.HeldBy(procedure.StreetParty, flowtest.NewPayment("付款")),
		flowtest.NewApproval("终审"),
	)
	for i, name := range []string{"first", "pay", "last"} {
		d.Order[i].Name = name
	}
	require.Equal(t, "「付款」：款项已支付，但办件仍可能不通过。示例路径：发起 → 「初审」同意 → 「付款」已办好 → 「终审」不同意 → "+
		d.DisplayName("rejected")+"。请将付款移至最后一个审批环节之后"+waiverAdvice, Doubts(d)[0].Message)
	require.Equal(
		t,
		[]string{"pays.early pay"},
		flowtest.Codes(Doubts(flowtest.Undeclared(d))),
		"an earlier format gets it too",
	)
}

func TestTheExampleOfAnEmptyFieldEndsWithTheSkippedStage(t *testing.T) {
	t.Parallel()
	limit, head := int64(500_000), flowtest.HeldBy(procedure.StreetHead, flowtest.NewApproval("head"))
	head.When = []flow.Test{{Of: "cost", AtLeast: &limit}}
	d := flowtest.NewSpending([]flow.Field{
		{Name: "cost", Title: "费用", Type: procedure.FieldMoney, Optional: true},
	}, flowtest.NewApproval("first"), head)
	require.Contains(t, Doubts(d)[0].Message, " → 「费用」未填写，跳过「head」。")
}

func TestAClosingLetterMustFitItsEnd(t *testing.T) {
	t.Parallel()
	d := flowtest.NewApplication()
	d.Line("done").End.Letter = &flow.ClosingLetter{Text: "申请不予批准。"}
	d.Line("rejected").End.Letter = &flow.ClosingLetter{Title: "批准通知书", Text: "特此告知。"}
	require.ElementsMatch(t, []string{"issue.wording done_letter", "issue.wording rejected_letter"}, findingsOf(d))
}

func TestALetterThatDecidesNothingMustNotReadAsADecision(t *testing.T) {
	t.Parallel()
	for title, want := range map[string]bool{"批准通知书": true, "受理通知书": false} {
		d := flowtest.NewApplication()
		flowtest.Insert(
			d,
			"done",
			flow.Line{Name: "letter", Issue: &flow.Issue{Title: title, Text: "特此告知。", Means: flow.MeansDone}},
		)
		require.Equal(t, want, slices.Contains(findingsOf(d), "issue.wording letter"), title)
	}
}

func TestNoTemplateHasAWarningOfItsPaths(t *testing.T) {
	t.Parallel()
	for _, name := range library.Templates() {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			require.Empty(t, Doubts(library.Template(name)))
		})
	}
	d := library.Template("relief")
	d.Line("advance").Unapproved = ""
	require.Equal(t, []string{"pays.early advance"}, flowtest.Codes(Doubts(d)), "it says why it pays first")
}

func TestBandsMayTestSeveralChoices(t *testing.T) {
	t.Parallel()
	bands := []flow.Band{{When: []flow.Test{{Of: "kinds", Is: []string{"重病"}}}, Value: 90_000}, {Value: 10_000}}
	d := flowtest.NewSpending([]flow.Field{
		{
			Name:    "kinds",
			Title:   "困难类型",
			Type:    procedure.FieldChoices,
			Choices: []flow.Choice{{Title: "独居"}, {Title: "重病"}},
		},
		{
			Name:     "grant",
			Title:    "补贴",
			Type:     procedure.FieldMoney,
			Computed: &flow.Computed{Op: flow.OpBands, Bands: bands},
		},
	}, flowtest.NewApproval("review"))
	require.Empty(t, Check(d).Flaws)
}
