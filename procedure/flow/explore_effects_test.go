package flow

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/procedure"
)

// heldBy returns the stage l with another post of the street.
func heldBy(role procedure.Role, l Line) Line {
	l.Ask.Who.Role = role
	return l
}

// newSpending returns an application of staff with an amount and these lines before its ends.
func newSpending(fields []Field, lines ...Line) *Definition {
	d := newApplication()
	d.Public = false
	d.Form = append(d.Form, fields...)
	d.Order = append(lines, d.Order[1:]...)
	return d
}

func TestEffectsOnTheWayAreWarnedOf(t *testing.T) {
	t.Parallel()
	limit, anything, days := int64(500_000), int64(1), Period{N: 10, Unit: calendar.Day}
	first := func() Line { return newApproval("first") }
	head := func() Line { return heldBy(procedure.StreetHead, newApproval("head")) }
	pay := func() Line { return heldBy(procedure.StreetParty, newPayment("pay")) }
	claim := func() Line {
		l := newWork("claim")
		l.Ask.Who = Who{At: CaseFiler}
		return l
	}
	with := func(l Line, change func(*Line)) Line { change(&l); return l }
	when := func(l Line, tests ...Test) Line { l.When = tests; return l }
	side := func(a, b Line) Line { return Line{Name: "both", Side: []Lane{{[]Line{a}}, {[]Line{b}}}} }
	letter := func(title string) Line {
		return Line{Name: "letter", Issue: &Issue{Title: title, Text: "特此告知。"}}
	}
	row := func(name, state string) Line {
		return Line{Name: name, Enter: &Entry{Register: "台账", Fields: []string{"matter"}, State: state}}
	}
	clock := func(do Verb) Line { return Line{Name: string(do), Clock: &Act{Do: do, Clock: "total"}} }
	phase, wait := Line{Name: "running", Phase: "执行"}, Line{Name: "wait", Wait: &Wait{Title: "执行", For: &days, Basis: own}}
	money := func(name, at, within string) Field {
		return Field{Name: name, Title: name, Type: procedure.FieldMoney, At: at, Within: within}
	}
	spent := func(at, within string) []Field { return []Field{money("spent", at, within)} }
	computed := func(op Op, of ...string) Field {
		return Field{Name: "total", Title: "合计", Type: procedure.FieldMoney, At: "claim", Computed: &Computed{Op: op, Of: of}}
	}
	count := Field{Name: "count", Title: "天数", Type: procedure.FieldNumber, At: "claim", Most: 100}
	optional := []Field{{Name: "cost", Title: "费用", Type: procedure.FieldMoney, Optional: true},
		{Name: "kind", Title: "类别", Type: procedure.FieldChoice, Optional: true, Choices: []Choice{{Title: "一般"}, {Title: "重大"}}}}
	large, small := Test{Of: "cost", AtLeast: &limit}, Test{Of: "cost", AtLeast: &limit, Not: true}
	exceeds := Test{Of: "spent", Share: &Share{Of: "amount"}}
	exceeds.Share.Num, exceeds.Share.Den, exceeds.Share.Strict = 1, 1, true
	district := func() Line {
		return with(newApproval("hotline"), func(l *Line) { l.Ask.Who = Who{Role: procedure.Hotline, At: "district"} })
	}
	places := []Field{{Name: "places", Title: "涉及的单位", Type: procedure.FieldUnits, Level: procedure.Community}}
	each := func(lines ...Line) Line { return Line{Name: "all", Each: &Each{Of: "places", Do: lines}} }
	local := func() Line {
		return with(newApproval("local"), func(l *Line) { l.Ask.Who = Who{Role: procedure.CommunityDirector, At: Unit} })
	}
	adviser := with(local(), func(l *Line) { l.Nonbinding, l.Ask.Answers[1].Then = "供参考", "" })
	stating := func(text string) Line { return with(letter("批准通知书"), func(l *Line) { l.Issue.Text = text }) }
	chain := []Field{money("reviewed", "first", "amount"), money("final", "head", "reviewed")}
	dates := []Field{{Name: "asked", Title: "申请到", Type: procedure.FieldDate},
		{Name: "until", Title: "批准到", Type: procedure.FieldDate, At: "first", Within: "asked"}}
	// The answer that skips the units' consent is explored first, and no line reads it.
	optionally := with(local(), func(l *Line) {
		l.Ask.Answers = append([]Answer{{Answer: "done", Label: "不涉及", Means: MeansDone}}, l.Ask.Answers...)
	})
	signed := func(by string) Line { return with(letter("批准通知书"), func(l *Line) { l.Issue.Signed = by }) }
	again := func() Line { return heldBy(procedure.StreetParty, newPayment("again")) }
	over := func(n int64) Test { return Test{Of: "amount", MoreThan: &n} }
	upTo := func(n int64) Test { return Test{Of: "amount", MoreThan: &n, Not: true} }
	summed := append(spent("", ""), Field{Name: "total", Title: "合计", Type: procedure.FieldMoney,
		Computed: &Computed{Op: OpSum, Of: []string{"amount", "spent"}}})
	monthly := func(do ...Line) Line {
		return Line{Name: "monthly", Every: &Every{Period: Period{N: 1, Unit: calendar.Month}, Times: 3, Basis: own, Do: do}}
	}

	for name, c := range map[string]struct {
		fields []Field
		lines  []Line
		want   string
	}{
		"paid after the approvals":      {nil, []Line{first(), head(), pay()}, ""},
		"paid first":                    {nil, []Line{pay(), first()}, "pays.early pay"},
		"and only its label says so":    {nil, []Line{with(newWork("pay"), func(l *Line) { l.Ask.Answers[0].Label = "已付款" }), head()}, "pays.early pay"},
		"and the line says why":         {nil, []Line{with(pay(), func(l *Line) { l.Unapproved = "先行救助" }), first()}, ""},
		"paid between two approvals":    {nil, []Line{first(), pay(), head()}, "pays.early pay"},
		"paid beside the approval":      {nil, []Line{side(first(), pay())}, "pays.early pay"},
		"paid beside a second approval": {nil, []Line{first(), side(head(), pay())}, "pays.early pay"},
		"paid after a skipped tier":     {nil, []Line{when(first(), Test{Of: "amount", AtLeast: &limit}), pay(), head()}, "pays.early pay"},
		"an advance is accounted for":   {nil, []Line{first(), pay(), claim(), head()}, ""},
		"each period is reviewed":       {nil, []Line{first(), monthly(pay(), head())}, ""},
		"each period is approved":       {nil, []Line{monthly(first(), pay())}, ""},

		"claimed after the approval":        {spent("claim", ""), []Line{first(), claim(), pay()}, "pays.amount pay"},
		"within the approved amount":        {spent("claim", "amount"), []Line{first(), claim(), pay()}, ""},
		"and approved again":                {spent("claim", ""), []Line{first(), claim(), head(), pay()}, ""},
		"or only if it is higher":           {spent("claim", ""), []Line{first(), claim(), when(head(), exceeds), pay()}, ""},
		"or only if a box is ticked":        {spent("claim", ""), []Line{first(), claim(), when(head(), Test{Of: "minor", Is: []string{Yes}}), pay()}, "pays.amount pay"},
		"claimed beside the approval":       {spent("claim", ""), []Line{side(claim(), first()), pay()}, "pays.amount pay"},
		"set by the approver":               {spent("head", ""), []Line{first(), head(), pay()}, ""},
		"set by the payer":                  {spent("pay", ""), []Line{first(), pay()}, "pays.amount pay"},
		"by the payer, within the amount":   {spent("pay", "amount"), []Line{first(), pay()}, ""},
		"a factor is entered afterwards":    {[]Field{count, computed(OpProduct, "amount", "count")}, []Line{first(), claim(), pay()}, "pays.amount pay"},
		"a deduction is entered afterwards": {append(spent("claim", ""), computed(OpDifference, "amount", "spent")), []Line{first(), claim(), pay()}, ""},
		"the approver cannot read it": {[]Field{{Name: "sum", Title: "实付", Type: procedure.FieldMoney, Only: []string{"pay"}}},
			[]Line{first(), pay()}, "pays.amount pay"},
		"updated by the payer": {nil, []Line{first(), phase, with(pay(), func(l *Line) { l.Ask.Updates = []string{"amount"} })}, "pays.amount pay"},
		"a private amount is corrected": {[]Field{{Name: "sum", Title: "实付", Type: procedure.FieldMoney, Only: []string{"first", "pay"}}},
			[]Line{first(), with(pay(), func(l *Line) { l.Ask.Supplement = &Supplement{Then: "pay"} })}, "pays.amount pay"},
		"corrected for the payer": {nil, []Line{first(), with(pay(), func(l *Line) { l.Ask.Supplement = &Supplement{Then: "pay"} })}, ""},

		"an optional amount in a tier":   {optional, []Line{first(), when(head(), large)}, "when.empty head"},
		"in alternative tiers":           {optional, []Line{when(first(), small), when(head(), large)}, "when.empty head"},
		"in a jump over the tier":        {optional, []Line{first(), when(Line{Name: "skip", Go: "done"}, small), head()}, "when.empty skip"},
		"an optional choice in a tier":   {optional, []Line{first(), when(head(), Test{Of: "kind", Is: []string{"重大"}})}, "when.empty head"},
		"an empty field gets the tier":   {optional, []Line{first(), when(head(), Test{Of: "kind", Is: []string{"一般"}, Not: true})}, ""},
		"the tier is for any amount":     {optional, []Line{first(), when(head(), Test{Of: "cost", AtLeast: &anything})}, ""},
		"an empty field skips only work": {optional, []Line{first(), when(newWork("work"), large)}, ""},
		"an amount that is not asked": {[]Field{{Name: "cost", Title: "费用", Type: procedure.FieldMoney, When: []Test{{Of: "minor", Is: []string{Yes}}}}},
			[]Line{first(), when(head(), large)}, ""},

		"granted after the approvals":    {nil, []Line{first(), head(), letter("批准通知书")}, ""},
		"granted between two approvals":  {nil, []Line{first(), letter("批准通知书"), head()}, "grant.early letter"},
		"granted before a display":       {nil, []Line{first(), letter("批准通知书"), newDisplay("shown")}, "grant.early letter"},
		"granted beside an approval":     {nil, []Line{first(), side(letter("批准通知书"), head())}, "grant.early letter"},
		"a receipt before the approval":  {nil, []Line{letter("受理通知书"), first()}, ""},
		"the work is refused afterwards": {nil, []Line{first(), letter("批准通知书"), phase, newWork("work"), head()}, ""},
		"registered as approved at once": {nil, []Line{row("listed", "已批准"), first()}, "grant.early listed"},
		"registered as pending":          {nil, []Line{row("listed", "待审批"), first(), row("relisted", "已批准")}, ""},
		"announced before the approval":  {nil, []Line{{Name: "posted", Show: &Notice{Title: "公告", Text: "申请已经批准。"}}, first()}, "grant.early posted"},
		"the approved are refused":       {nil, []Line{first(), letter("不予批准告知书")}, "denial.approved letter"},
		"even after their claim":         {nil, []Line{first(), claim(), letter("不予批准告知书")}, "denial.approved letter"},
		"a benefit ends":                 {nil, []Line{first(), phase, wait, letter("不予续发告知书")}, ""},
		"or registered as refused":       {nil, []Line{first(), row("listed", "未通过")}, "denial.approved listed"},

		"a clock runs into the execution": {nil, []Line{clock(Start), first(), phase, wait}, "clock.lapses wait"},
		"or into the payment":             {nil, []Line{first(), clock(Start), head(), pay()}, "clock.lapses pay"},
		"it is stopped":                   {nil, []Line{clock(Start), first(), newWork("work"), head(), phase, clock(Stop), wait}, ""},
		"the case ends with its approval": {nil, []Line{clock(Start), first()}, ""},
		"one that starts later, too":      {nil, []Line{first(), clock(Start), claim(), pay()}, "clock.lapses pay"},
		"it is a period of validity":      {nil, []Line{first(), phase, clock(Start), claim()}, ""},

		"paid twice":                     {nil, []Line{first(), pay(), again()}, "pays.again again"},
		"a tier's payment falls through": {nil, []Line{first(), when(pay(), upTo(limit)), head(), again()}, "pays.again again"},
		"each tier has its payment":      {nil, []Line{first(), when(pay(), upTo(limit)), when(again(), over(limit))}, ""},
		"an instalment is approved":      {nil, []Line{first(), pay(), head(), again()}, ""},
		"two amounts, two payments":      {spent("", ""), []Line{first(), pay(), again()}, ""},

		"the top tier has a limit":      {nil, []Line{first(), when(head(), over(limit), upTo(2*limit))}, "tier.limit head"},
		"the tiers have a gap":          {nil, []Line{first(), when(head(), upTo(limit)), when(district(), over(2*limit))}, "tier.limit head"},
		"the tiers descend":             {nil, []Line{when(head(), over(limit)), when(first(), upTo(limit))}, ""},
		"a small amount jumps the head": {nil, []Line{with(when(first(), upTo(limit)), func(l *Line) { l.Ask.Answers[0].Then = "done" }), head()}, ""},
		"the tier reads a summand":      {summed, []Line{first(), when(head(), over(limit)), pay()}, "tier.part head"},
		"the tier reads the total":      {summed, []Line{first(), when(head(), Test{Of: "total", MoreThan: &limit}), pay()}, ""},

		"the tier reads an estimate": {spent("claim", ""), []Line{when(head(), over(limit)), claim(), first(), pay()}, "tier.amount pay"},
		"the amount to pay stands beside it": {[]Field{{Name: "spent", Title: "实付金额", Type: procedure.FieldMoney}},
			[]Line{first(), when(head(), over(limit)), pay()}, "tier.amount pay"},
		"an income stands beside it": {[]Field{{Name: "income", Title: "家庭年收入", Type: procedure.FieldMoney}},
			[]Line{first(), when(head(), over(limit)), pay()}, ""},
		"a jump reads the estimate": {spent("claim", ""),
			[]Line{when(Line{Name: "skip", Go: "claim"}, upTo(limit)), head(), claim(), first(), pay()}, "tier.amount pay"},
		"the claim is within it": {spent("claim", "amount"), []Line{when(head(), over(limit)), claim(), first(), pay()}, ""},
		"the claim has its own tier": {spent("claim", ""),
			[]Line{when(head(), over(limit)), claim(), first(), when(district(), Test{Of: "spent", MoreThan: &limit}), pay()}, ""},
		"the head sees every claim": {spent("claim", ""),
			[]Line{when(head(), over(limit)), claim(), heldBy(procedure.StreetHead, newApproval("last")), pay()}, ""},

		"the only approver pays": {nil, []Line{heldBy(procedure.StreetParty, first()), pay()}, "pays.approver pay"},
		"he does below a tier":   {nil, []Line{heldBy(procedure.StreetParty, first()), when(head(), over(limit)), pay()}, "pays.approver pay"},
		"he checks before each tier": {nil,
			[]Line{heldBy(procedure.StreetParty, first()), when(head(), upTo(limit)), when(district(), over(limit)), pay()}, ""},

		"any letter after a consent": {nil, []Line{first(), letter("车位分配单"), head()}, "grant.early letter"},
		"unless it is interim":       {nil, []Line{first(), letter("面谈通知"), head()}, ""},
		"or nobody has consented":    {nil, []Line{letter("车位分配单"), first()}, ""},
		"a refusal jumps to it": {nil, []Line{with(first(), func(l *Line) { l.Ask.Answers[1].Then = "letter" }), letter("答复"),
			when(Line{Name: "out", Go: "rejected"}, Test{Of: "first", Is: []string{"object"}})}, "denial.approved letter"},

		"signed by who only received it": {nil, []Line{claim(), side(first(), district()),
			with(letter("批准通知书"), func(l *Line) { l.Issue.Signed = "{claim.unit}" })}, "issue.signer letter"},
		"signed by its addressee": {nil, []Line{first(),
			with(letter("批准通知书"), func(l *Line) { l.Issue.To, l.Issue.Signed = "{case.host}", "{case.host}" })}, "issue.signer letter"},
		"it states what was requested": {spent("first", "amount"), []Line{first(),
			with(letter("批准通知书"), func(l *Line) { l.Issue.Text = "核拨{amount}。" })}, "issue.amount letter"},
		"it states both amounts": {spent("first", "amount"), []Line{first(),
			with(letter("批准通知书"), func(l *Line) { l.Issue.Text = "申请{amount}，核拨{spent}。" })}, ""},
		"two bodies and no signer": {nil, []Line{side(first(), district()), letter("批准通知书")}, "issue.signer letter"},
		"they sign together":       {nil, []Line{side(first(), district()), with(letter("批准通知书"), func(l *Line) { l.Issue.Signed = "{case.approver}" })}, ""},
		"a third decides":          {nil, []Line{side(first(), district()), head(), letter("批准通知书")}, ""},
		"two posts of one body":    {nil, []Line{side(first(), head()), letter("批准通知书")}, ""},

		"each unit and no signer":       {places, []Line{first(), each(local()), letter("批准通知书")}, "issue.signer letter"},
		"the units sign together":       {places, []Line{first(), each(local()), signed("{case.approver}")}, ""},
		"the receiver signs for units":  {places, []Line{claim(), first(), each(local()), signed("{claim.unit}")}, "issue.signer letter"},
		"a third decides after units":   {places, []Line{each(local()), head(), letter("批准通知书")}, ""},
		"one body for each unit":        {places, []Line{first(), each(head()), letter("批准通知书")}, ""},
		"the units only advise":         {places, []Line{first(), each(adviser), letter("批准通知书")}, ""},
		"the units are in another lane": {places, []Line{first(), side(each(local()), letter("批准通知书"))}, "grant.early letter"},
		"the units may consent":         {places, []Line{first(), each(optionally), letter("批准通知书")}, "issue.signer letter"},
		"a date is no amount":           {dates, []Line{first(), stating("申请到{asked}。")}, ""},
		"the ends of a chain":           {chain, []Line{first(), head(), stating("申请{amount}，核拨{final}。")}, ""},
		"the middle of a chain":         {chain, []Line{first(), head(), stating("申请{amount}，核拨{reviewed}。")}, "issue.amount letter"},
		"a body beside each unit":       {places, []Line{side(each(head()), district()), letter("批准通知书")}, "issue.signer letter"},
	} {
		t.Run(name, func(t *testing.T) {
			d := newSpending(c.fields, c.lines...)
			if d.Line(string(Start)) != nil {
				d.Clocks = []Clock{{Name: "total", Title: "总时限", Within: []Period{days}, Basis: own, Lapses: "逾期失效"}}
			}
			proof := CheckWithDoubts(d)
			require.Empty(t, proof.Flaws)
			require.Equal(t, appendMissing(nil, c.want), codes(proof.Doubts))
			require.Equal(t, Doubts(d), proof.Doubts)
		})
	}
}

func TestAWarningHasItsPathAndItsRemedy(t *testing.T) {
	t.Parallel()
	d := newSpending(nil, newApproval("初审"), heldBy(procedure.StreetParty, newPayment("付款")), newApproval("终审"))
	for i, name := range []string{"first", "pay", "last"} {
		d.Order[i].Name = name
	}
	require.Equal(t, "「付款」：款已经付了，办件却还可能不通过。比如这条路：发起 → 「初审」同意 → 「付款」已办好 → 「终审」不同意 → "+
		d.displayName("rejected")+"。请把付款移到最后一个审批的后面"+waiverAdvice, Doubts(d)[0].Message)
	require.Equal(t, []string{"pays.early pay"}, codes(Doubts(undeclared(d))), "an earlier format gets it too")
}

func TestTheExampleOfAnEmptyFieldEndsWithTheSkippedStage(t *testing.T) {
	t.Parallel()
	limit, head := int64(500_000), heldBy(procedure.StreetHead, newApproval("head"))
	head.When = []Test{{Of: "cost", AtLeast: &limit}}
	d := newSpending([]Field{{Name: "cost", Title: "费用", Type: procedure.FieldMoney, Optional: true}}, newApproval("first"), head)
	require.Contains(t, Doubts(d)[0].Message, " → 「费用」空着，跳过「head」。")
}

func TestAClosingLetterMustFitItsEnd(t *testing.T) {
	t.Parallel()
	d := newApplication()
	d.Line("done").End.Letter = &ClosingLetter{Text: "申请不予批准。"}
	d.Line("rejected").End.Letter = &ClosingLetter{Title: "批准通知书", Text: "特此告知。"}
	require.ElementsMatch(t, []string{"denial.approved done", "grant.early rejected"}, codes(Doubts(d)))
}

func TestNoTemplateHasAWarningOfItsPaths(t *testing.T) {
	t.Parallel()
	for _, name := range Templates() {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			require.Empty(t, Doubts(Template(name)))
		})
	}
	d := Template("relief")
	d.Line("advance").Unapproved = ""
	require.Equal(t, []string{"pays.early advance"}, codes(Doubts(d)), "it says why it pays first")
}

func TestBandsMayTestSeveralChoices(t *testing.T) {
	t.Parallel()
	bands := []Band{{When: []Test{{Of: "kinds", Is: []string{"重病"}}}, Value: 90_000}, {Value: 10_000}}
	d := newSpending([]Field{
		{Name: "kinds", Title: "困难类型", Type: procedure.FieldChoices, Choices: []Choice{{Title: "独居"}, {Title: "重病"}}},
		{Name: "grant", Title: "补贴", Type: procedure.FieldMoney, Computed: &Computed{Op: OpBands, Bands: bands}},
	}, newApproval("review"))
	require.Empty(t, Check(d).Flaws)
}
