package rules

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func limits(t *testing.T, province string, level Level, day string) Limits {
	t.Helper()
	all, err := PurchaseLimits()
	require.NoError(t, err)
	l, err := FindLimits(all, province, level, Services, day)
	require.NoError(t, err)
	return l
}

func TestPurchaseLimits(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct {
		province      string
		level         Level
		day           string
		limit, tender int64
	}{
		{"四川", CountyLevel, "2026-09-24", 300_000, 2_000_000},
		{"福建", ProvinceLevel, "2026-09-24", 1_000_000, 4_000_000},
		{"福建", CountyLevel, "2026-09-24", 300_000, 2_000_000},
		{"福建", ProvinceLevel, "2025-12-31", 500_000, 2_000_000},
	} {
		l := limits(t, tc.province, tc.level, tc.day)
		require.Equal(t, []int64{tc.limit, tc.tender}, []int64{l.Limit, l.Tender}, "%+v", tc)
		require.NotEmpty(t, l.Source.Article)
	}

	all, err := PurchaseLimits()
	require.NoError(t, err)
	newer := all[0]
	newer.ValidFrom, newer.Limit = "2027-01-01", 400_000
	for _, order := range [][]Limits{append([]Limits{newer}, all...), append(all[:len(all):len(all)], newer)} {
		l, err := FindLimits(order, "四川", newer.Level, newer.Kind, "2027-01-01")
		require.NoError(t, err)
		require.Equal(t, newer, l, "the newest in force, wherever it stands")
	}

	_, err = FindLimits(all, "四川", CountyLevel, Services, "2019-12-31")
	requireCode(t, err, CodePurchaseLimits)
	_, err = FindLimits(all, "四川", CountyLevel, Works, "2026-09-24")
	requireCode(t, err, CodePurchaseLimits)
	_, err = FindLimits(all, "四川", CountyLevel, Services, "2026-02-30")
	requireCode(t, err, CodePurchaseDay)
}

func TestChooseChannel(t *testing.T) {
	t.Parallel()
	thisLimits := limits(t, "四川", CountyLevel, "2026-09-24")
	care := Purchase{Item: "居家养老服务", Kind: Services, Day: "2026-09-24", Budget: 960_000_00}
	with := func(edit func(*Purchase)) Purchase { p := care; edit(&p); return p }

	same := func(yuan int64, edit ...func(*Bought)) Bought {
		b := Bought{Number: "CG-1", Item: care.Item, Day: "2026-01-05", Budget: yuan * 100, Channel: Talks}
		for _, e := range edit {
			e(&b)
		}
		return b
	}

	for name, test := range map[string]struct {
		p       Purchase
		earlier []Bought
		usual   Channel
		refused string // of a small purchase by talks, or below the limit
		wanted  Channel
	}{
		"between the limits":  {p: care, usual: Talks, wanted: Talks},
		"not below the limit": {p: care, usual: Talks, refused: CodePurchaseChannel, wanted: BelowLimit},
		"the limit itself": {
			p:       with(func(p *Purchase) { p.Budget = 300_000_00 }),
			usual:   Talks,
			refused: CodePurchaseChannel,
			wanted:  BelowLimit,
		},
		"one fen less": {
			p:      with(func(p *Purchase) { p.Budget = 299_999_99 }),
			usual:  BelowLimit,
			wanted: BelowLimit,
		},
		"in the catalogue": {
			p:       with(func(p *Purchase) { p.Budget, p.InCatalogue = 100_00, true }),
			usual:   Talks,
			refused: CodePurchaseChannel,
			wanted:  BelowLimit,
		},
		"the figure for tenders": {
			p:       with(func(p *Purchase) { p.Budget = 2_000_000_00 }),
			usual:   Tender,
			refused: CodePurchaseChannel,
			wanted:  Talks,
		},
		"one fen less than a tender": {
			p:      with(func(p *Purchase) { p.Budget = 1_999_999_99 }),
			usual:  Talks,
			wanted: Negotiation,
		},
		"admitted by finance": {
			p:      with(func(p *Purchase) { p.Budget, p.Approved = 2_600_000_00, true }),
			usual:  Talks,
			wanted: SoleSource,
		},
		"split below a tender": {
			p:       care,
			earlier: []Bought{same(1_040_000)},
			usual:   Tender,
			refused: CodePurchaseSplit,
			wanted:  Talks,
		},
		"one yuan below a tender": {p: care, earlier: []Bought{same(1_039_999)}, usual: Talks, wanted: Talks},
		"split below the limit": {
			p:       with(func(p *Purchase) { p.Budget = 200_000_00 }),
			earlier: []Bought{same(100_000)},
			usual:   Talks,
			refused: CodePurchaseSplit,
			wanted:  BelowLimit,
		},
		"another year": {
			p:       care,
			earlier: []Bought{same(1_040_000, func(b *Bought) { b.Day = "2025-12-31" })},
			usual:   Talks,
			wanted:  Talks,
		},
		"another item": {
			p:       care,
			earlier: []Bought{same(1_040_000, func(b *Bought) { b.Item = "社区矫正" })},
			usual:   Talks,
			wanted:  Talks,
		},
		"the other one was tendered": {
			p:       care,
			earlier: []Bought{same(1_040_000, func(b *Bought) { b.Channel = Tender })},
			usual:   Talks,
			wanted:  Talks,
		},
		"the other one was admitted": {
			p:       care,
			earlier: []Bought{same(1_040_000, func(b *Bought) { b.Approved = true })},
			usual:   Talks,
			wanted:  Talks,
		},
		"no such channel": {p: care, usual: Talks, refused: CodePurchaseChannel, wanted: "lottery"},
		"three that make one tender": {
			p:       care,
			earlier: []Bought{same(600_000), same(600_000)},
			usual:   Tender,
			refused: CodePurchaseSplit,
			wanted:  Talks,
		},
		"the same item, in any space": {
			p:       care,
			earlier: []Bought{same(1_040_000, func(b *Bought) { b.Item = " 居家养老服务 " })},
			usual:   Tender,
			refused: CodePurchaseSplit,
			wanted:  Talks,
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c, err := ChooseChannel(test.p, test.earlier, thisLimits)
			require.NoError(t, err)
			require.Equal(t, test.usual, c.Open[0], c.Text)
			require.Equal(t, test.p.InCatalogue, c.Agency)
			require.Contains(t, c.Text, c.Article)
			err = c.Check(test.wanted)
			if test.refused != "" {
				requireCode(t, err, test.refused)
			} else {
				require.NoError(t, err)
			}
		})
	}

	for name, tc := range map[string]struct {
		p    Purchase
		code string
	}{
		"works are no service": {with(func(p *Purchase) { p.Kind = Works }), CodePurchaseKind},
		"no item":              {with(func(p *Purchase) { p.Item = " " }), CodePurchaseItem},
		"negative":             {with(func(p *Purchase) { p.Budget = -1 }), CodeMoney},
		"overflowing":          {with(func(p *Purchase) { p.Budget = 1 << 62 }), CodeMoney},
		"no day":               {with(func(p *Purchase) { p.Day = "" }), CodePurchaseDay},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			_, err := ChooseChannel(tc.p, nil, thisLimits)
			requireCode(t, err, tc.code)
		})
	}

	_, err := ChooseChannel(care, []Bought{same(-2_000_000)}, thisLimits)
	requireCode(t, err, CodeMoney)
	for name, spoil := range map[string]func(*Limits){
		"limits of another kind":      func(l *Limits) { l.Kind = Works },
		"no limit":                    func(l *Limits) { l.Limit = 0 },
		"a tender below the limit":    func(l *Limits) { l.Tender = l.Limit - 1 },
		"a tender above every amount": func(l *Limits) { l.Tender = maxFen/100 + 1 },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			wrong := thisLimits
			spoil(&wrong)
			_, err := ChooseChannel(care, nil, wrong)
			requireCode(t, err, CodePurchaseLimits)
		})
	}
}

func TestReserve(t *testing.T) {
	t.Parallel()
	rule, l := purchaseRule(t), limits(t, "四川", CountyLevel, "2026-09-24")
	for budget, want := range map[int64]Reserve{
		299_999_99:   {},
		300_000_00:   {All: true, Least: 300_000_00},
		2_000_000_00: {All: true, Least: 2_000_000_00},
		2_000_000_01: {Least: 600_000_01, Small: 360_000_01}, // both are rounded up
		2_600_000_00: {Least: 780_000_00, Small: 468_000_00},
	} {
		require.Equal(t, want, rule.Reserve(budget, l), budget)
	}

	require.NoError(t, rule.CheckReserve(2_600_000_00, 780_000_00, 468_000_00, "", l))
	require.NoError(t, rule.CheckReserve(960_000_00, 0, 0, "按政策优先由社会组织承接", l))
	require.NoError(t, rule.CheckReserve(960_000_00, 960_000_00, 0, "", l))
	requireCode(t, rule.CheckReserve(100, 50, -1, "理由", l), CodeReserve)

	for _, bad := range [][3]int64{
		{960_000_00, 959_999_99, 0},
		{2_600_000_00, 779_999_99, 468_000_00},
		{2_600_000_00, 780_000_00, 467_999_99},
	} {
		requireCode(t, rule.CheckReserve(bad[0], bad[1], bad[2], "", l), CodeReserve)
	}

	for _, bad := range [][3]int64{{100, -1, -1}, {100, 101, 0}, {100, 50, 51}} {
		requireCode(t, rule.CheckReserve(bad[0], bad[1], bad[2], "理由", l), CodeReserve)
	}
}

func TestSuppliers(t *testing.T) {
	t.Parallel()
	rule := purchaseRule(t)
	for _, tc := range []struct {
		c        Channel
		n        int64
		leftOver bool
		ok       bool
	}{
		{c: Tender, n: 3, leftOver: false, ok: true},
		{c: Tender, n: 2, leftOver: false, ok: false},
		{c: Tender, n: 2, leftOver: true, ok: false},
		{c: Talks, n: 2, leftOver: false, ok: true},
		{c: Talks, n: 1, leftOver: false, ok: false},
		{c: Negotiation, n: 3, leftOver: false, ok: true},
		{c: Negotiation, n: 2, leftOver: false, ok: false},
		{c: Negotiation, n: 2, leftOver: true, ok: true},
		{c: Negotiation, n: 1, leftOver: true, ok: false},
		{c: SoleSource, n: 1, leftOver: false, ok: true},
	} {
		err := rule.CheckSuppliers(tc.c, tc.n, tc.leftOver)
		if tc.ok {
			require.NoError(t, err, "%+v", tc)
		} else {
			requireCode(t, err, CodeSuppliers)
		}
	}
}

func TestAnApprovalIsNamedByItsNumber(t *testing.T) {
	t.Parallel()
	require.NoError(t, CheckApproval(" "))
	require.NoError(t, CheckApproval("财采〔2026〕3号"))
	requireCode(t, CheckApproval("无"), CodePurchaseChannel)
}

func TestAReservedPurchaseNeedsThreeSuppliers(t *testing.T) {
	t.Parallel()
	require.NoError(t, purchaseRule(t).CheckReserved(3))
	require.ErrorContains(t, purchaseRule(t).CheckReserved(2), "仅有 2 家，不足 3 家")
}

func TestTheChoiceOfAChannelGivesItsFigures(t *testing.T) {
	t.Parallel()
	l := limits(t, "四川", CountyLevel, "2026-09-24")
	earlier := []Bought{{Number: "CG-1", Item: "助餐", Day: "2025-12-01", BudgetYear: 2026, Budget: 1_00}}
	for words, p := range map[string]Purchase{
		"预算 299,998.99 元，与本年度同一品目的采购 CG-1 合计 299,999.99 元，低于采购限额 300,000.00 元": {Budget: 299_998_99},
		"预算 299,999.00 元，低于采购限额": {Budget: 299_999_00, BudgetYear: 2027},
		"合计 2.00 元，品目列入集中采购目录，不论金额均属政府采购；列入集中采购目录的，须委托集中采购机构": {Budget: 1_00, InCatalogue: true},
		"达到采购限额 300,000.00 元，低于公开招标数额标准 2,000,000.00 元":       {Budget: 299_999_00, InCatalogue: true},
		"达到公开招标数额标准 2,000,000.00 元；财政部门已批准":                   {Budget: 1_999_999_00, Approved: true},
	} {
		p.Item = "助餐"
		p.Kind = Services
		p.Day = "2026-09-24"
		c, err := ChooseChannel(p, earlier, l)
		require.NoError(t, err)
		require.Contains(t, c.Text, words)
	}
}

func TestTheNewestLimitsOfAProvincePrevailOverTheNationalGuide(t *testing.T) {
	t.Parallel()
	since := func(province, day string) Limits {
		return Limits{
			Province:  province,
			Level:     CountyLevel,
			Kind:      Services,
			ValidFrom: day,
			Limit:     300_000,
			Tender:    2_000_000,
		}
	}

	own := since("福建", "2025-01-01")
	for _, other := range []Limits{since("福建", "2024-01-01"), since("", "2026-01-01")} {
		for _, all := range [][]Limits{{own, other}, {other, own}} {
			found, err := FindLimits(all, "福建", CountyLevel, Services, "2026-09-24")
			require.NoError(t, err)
			require.Equal(t, own, found)
		}
	}
}

func TestTheChoiceOfAMethodCitesItsGround(t *testing.T) {
	t.Parallel()
	thresholds := Limits{Kind: Services, Limit: 300_000, Tender: 4_000_000}
	for name, test := range map[string]struct {
		purchase    Purchase
		says, cites string
	}{
		"at the threshold of tenders": {Purchase{Budget: 4_000_000_00}, "须公开招标", "政府采购法第二十七条"},
		"with an approval":            {Purchase{Budget: 4_000_000_00, Approved: true}, "已批准", "政府采购法第二十七条"},
		"at the purchase limit":       {Purchase{Budget: 300_000_00}, "可以采用竞争性磋商", "财库〔2014〕214号"},
		"below it":                    {Purchase{Budget: 299_999_99}, "低于采购限额", "本单位内部采购制度"},
		"in the catalogue":            {Purchase{Budget: 1, InCatalogue: true}, "集中采购机构", "政府采购法第十八条"},
	} {
		t.Run(name, func(t *testing.T) {
			p := test.purchase
			p.Item = "养老服务"
			p.Kind = Services
			p.Day = "2026-09-01"

			choice, err := ChooseChannel(p, nil, thresholds)
			require.NoError(t, err)
			require.Contains(t, choice.Text, test.says)
			require.Contains(t, choice.Text, test.cites)
		})
	}
}

func TestARefusalSaysWhetherAllOrAShareMustBeReserved(t *testing.T) {
	t.Parallel()
	rule := purchaseRule(t)
	require.ErrorContains(t, rule.CheckReserve(2_000_000_00, 0, 0, "", Limits{}), "须全部预留")
	require.ErrorContains(t, rule.CheckReserve(2_000_000_01, 0, 0, "", Limits{}), "须为中小企业预留至少")
}

func TestTooFewSuppliersAreRefusedByTheRulesOfTheMethod(t *testing.T) {
	t.Parallel()
	for channel, source := range map[Channel]string{Tender: "第87号", Negotiation: "第74号", Talks: "124号"} {
		require.ErrorContains(t, purchaseRule(t).CheckSuppliers(channel, 1, false), source)
	}
}
