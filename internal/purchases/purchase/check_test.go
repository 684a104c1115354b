package purchase

import (
	"math"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/rules"
)

// homeCare is 居家养老 for five communities, for 960,000 yuan.
func homeCare(t testing.TB) Form {
	t.Helper()
	return Form{
		Version:       versions.Latest(),
		Title:         "五个社区居家养老服务",
		Item:          "养老服务",
		Nature:        "service",
		Communities:   []string{"0101", "0102"},
		Need:          "为 75 岁以上独居老人送餐、助浴。",
		From:          day(t, "2026-12-01"),
		Until:         day(t, "2027-11-30"),
		Budget:        960_000_00,
		BudgetLine:    "居家养老（2026）",
		Channel:       rules.Talks,
		Start:         day(t, "2026-09-24"),
		Contact:       Contact{"周六", "010-5550100", "梧桐路 1 号"},
		Awardee:       Awardee{"春晖路 8 号", "010-5550188"},
		Reserve:       KeptOpen,
		KeptWhy:       "按政策优先由社会组织承接",
		NeedSurvey:    NeedSurvey{Survey: day(t, "2026-08-18"), Asked: []string{"甲", "乙", "丙"}, Heard: "增加助浴。"},
		Solicitation:  Solicitation{Open: day(t, "2026-10-12"), Place: "街道办事处 301 室"},
		ScoringRules:  ScoringRules{Weight: 20, Deduction: 10},
		Clarification: Clarification{Change: "更正联系电话。"},
		Bidders: []Bidder{
			{Name: "甲", Passed: true},
			{Name: "乙", Passed: true},
			{Name: "丙", Passed: true},
			{Name: "丁", Why: "没有营业执照"},
		},
		Report: Report{
			Judges: []rules.Assessor{
				{Name: "一", Expert: true},
				{Name: "二", Expert: true},
				{Name: "三", Expert: true},
				{Name: "四", Expert: true},
				{Name: "五"},
			},
			Offers: []Offer{
				{Name: "甲", Price: 900_000_00, Points: "381"},
				{Name: "乙", Code: codeC, Price: 864_000_00, Small: true, Points: "367.5", Declared: "小型企业"},
				{Name: "丙", Code: codeD, Price: 912_000_00, Small: true, Points: "373", Declared: "微型企业"},
			},
		},
		ContractTerms: ContractTerms{
			Parts: []Part{{day(t, "2027-05-31"), 456_000_00}, {day(t, "2027-11-30"), 456_000_00}},
		},
		Delivery: Delivery{Checked: []Checked{{Item: "送餐", Passed: true}, {Item: "助浴", Passed: true}}},
	}
}

// planned is homeCare before its opening, with the standards that its scoring rules then need.
func planned(t *testing.T, today string) *trial {
	t.Helper()
	r := &trial{t: t, Form: homeCare(t), c: contextOf(t, today)}
	r.Criteria, r.c.Stored.Criteria = usualCriteria(80), usualCriteria(80)
	return r
}

func contextOf(t testing.TB, today string) Context {
	t.Helper()
	pack, err := rules.Load(PackID)
	require.NoError(t, err)
	return Context{
		Today:       day(t, today),
		Calendar:    calendar.Official(),
		Pack:        pack,
		Stored:      homeCare(t),
		Communities: []string{"0101", "0102"},
		State: State{
			Results: []Announcement{{Place: 1, former: true}},
			Days:    map[string]calendar.Date{Start: day(t, "2026-09-24")},
		},
	}
}

// TestCheck has a row for everything that is refused, with its article where there is one, and the row
// that just passes.
func TestCheck(t *testing.T) {
	t.Parallel()
	type row struct {
		stage, today string
		change       func(*Form, *Context)
		code, says   string // of the block; empty: nothing stands against it
	}
	for name, thisRow := range map[string]row{
		"whole": {stage: "", today: "2026-08-20", change: func(*Form, *Context) {}},
		"one year": {
			stage:  "",
			today:  "2026-08-20",
			change: func(f *Form, _ *Context) { f.Until = day(t, "2027-12-01") },
			code:   rules.CodeTerm,
			says:   "第二十四条",
		},
		"36 months when it is steady": {
			stage:  "",
			today:  "2026-08-20",
			change: func(f *Form, _ *Context) { f.Steady, f.Until = true, day(t, "2029-11-30") },
		},
		"37 months": {
			stage:  "",
			today:  "2026-08-20",
			change: func(f *Form, _ *Context) { f.Steady, f.Until = true, day(t, "2029-12-31") },
			code:   rules.CodeTerm,
			says:   "36 个月",
		},
		"it ends before it begins": {
			stage:  "",
			today:  "2026-08-20",
			change: func(f *Form, _ *Context) { f.Until = f.From.AddDays(-1) },
			code:   rules.CodePurchaseDay,
		},
		"hiring people": {
			stage:  "",
			today:  "2026-08-20",
			change: func(f *Form, _ *Context) { f.Nature = "hiring" },
			code:   "purchase.never",
			says:   "第十条",
		},
		"nobody says what it is": {
			stage:  "",
			today:  "2026-08-20",
			change: func(f *Form, _ *Context) { f.Nature = "" },
			code:   "form.required",
		},
		"another street's community": {
			stage:  "",
			today:  "2026-08-20",
			change: func(f *Form, _ *Context) { f.Communities[0] = "0201" },
			code:   "purchase.community",
			says:   "第 1 个",
		},
		"not in the budget": {
			stage:  "",
			today:  "2026-08-20",
			change: func(f *Form, _ *Context) { f.BudgetLine = " " },
			code:   "purchase.unbudgeted",
			says:   "第三十三条",
		},
		"less than nothing": {
			stage:  "",
			today:  "2026-08-20",
			change: func(f *Form, _ *Context) { f.Budget = -1 },
			code:   rules.CodeMoney,
		},
		"more than a number holds": {
			stage:  "",
			today:  "2026-08-20",
			change: func(f *Form, _ *Context) { f.Budget = math.MaxInt64 },
			code:   rules.CodeMoney,
		},
		"a deposit of 2 %": {
			stage:  "",
			today:  "2026-08-20",
			change: func(f *Form, _ *Context) { f.Deposit = 19_200_00 },
		},
		"a fen more": {
			stage:  "",
			today:  "2026-08-20",
			change: func(f *Form, _ *Context) { f.Deposit = 19_200_01 },
			code:   rules.CodeBond,
			says:   "第三十三条",
		},
		"a deposit of less than none": {
			stage:  "",
			today:  "2026-08-20",
			change: func(f *Form, _ *Context) { f.Deposit = -1 },
			code:   rules.CodeBond,
		},
		"a deposit beyond all numbers": {
			stage:  "",
			today:  "2026-08-20",
			change: func(f *Form, _ *Context) { f.Deposit = math.MaxInt64 },
			code:   rules.CodeBond,
		},
		"above the limit by quotes": {
			stage:  "",
			today:  "2026-08-20",
			change: func(f *Form, _ *Context) { f.Channel, f.Budget = rules.BelowLimit, 300_000_00 },
			code:   rules.CodePurchaseChannel,
			says:   "第三条",
		},
		"below the limit": {
			stage:  "",
			today:  "2026-08-20",
			change: func(f *Form, _ *Context) { f.Channel, f.Budget = rules.BelowLimit, 299_999_99 },
		},
		"below the tender limit": {
			stage:  "",
			today:  "2026-08-20",
			change: func(f *Form, _ *Context) { f.Budget = 1_999_999_99 },
		},
		"two million": {
			stage:  "",
			today:  "2026-08-20",
			change: func(f *Form, _ *Context) { f.Budget = 2_000_000_00 },
			code:   rules.CodePurchaseChannel,
			says:   "第二十七条",
		},
		"two million, approved by nothing": {
			stage:  "",
			today:  "2026-08-20",
			change: func(f *Form, _ *Context) { f.Budget, f.Approval = 2_000_000_00, "无" },
			code:   rules.CodePurchaseChannel,
			says:   "须公开招标",
		},
		"no approval is needed": {
			stage:  "",
			today:  "2026-08-20",
			change: func(f *Form, _ *Context) { f.Approval = "无" },
		},
		"two million, approved": {
			stage:  "",
			today:  "2026-08-20",
			change: func(f *Form, _ *Context) { f.Budget, f.Approval = 2_000_000_00, "云财采〔2026〕8号" },
		},
		"two that cross a limit": {
			stage:  "",
			today:  "2026-08-20",
			change: func(_ *Form, c *Context) { c.Earlier = before(1_040_000_00) },
			code:   rules.CodePurchaseSplit,
			says:   "第二十八条",
		},
		"two that do not": {
			stage:  "",
			today:  "2026-08-20",
			change: func(_ *Form, c *Context) { c.Earlier = before(1_039_999_99) },
		},
		"another item": {
			stage:  "",
			today:  "2026-08-20",
			change: func(f *Form, c *Context) { f.Item, c.Earlier = "助餐服务", before(1_040_000_00) },
		},
		"30 days before": {stage: "", today: "2026-08-25", change: func(*Form, *Context) {}},
		"29 days before": {
			stage:  "",
			today:  "2026-08-26",
			change: func(*Form, *Context) {},
			code:   "purchase.intent",
			says:   "财库〔2020〕10号",
		},
		"nobody could foresee it": {
			stage:  "",
			today:  "2026-09-20",
			change: func(f *Form, _ *Context) { f.Urgent = true },
		},
		"a day that has passed": {
			stage:  "",
			today:  "2026-09-25",
			change: func(f *Form, _ *Context) { f.Urgent = true },
			code:   "purchase.start",
		},
		"nobody says what is kept": {
			stage:  "",
			today:  "2026-08-20",
			change: func(f *Form, _ *Context) { f.Reserve = "" },
			code:   "form.required",
			says:   "第七条",
		},
		"nothing kept without a reason": {
			stage:  "",
			today:  "2026-08-20",
			change: func(f *Form, _ *Context) { f.KeptWhy = " " },
			code:   rules.CodeReserve,
			says:   "第六条、第七条",
		},
		"a share of what suits them": {
			stage:  "",
			today:  "2026-08-20",
			change: func(f *Form, _ *Context) { f.Reserve, f.Kept = KeptPart, f.Budget-1 },
			code:   rules.CodeReserve,
			says:   "须全部预留",
		},
		"all of it": {
			stage:  "",
			today:  "2026-08-20",
			change: func(f *Form, _ *Context) { f.Reserve, f.KeptWhy = KeptWhole, "" },
		},
		"the share of a large one": {stage: "", today: "2026-08-20", change: large(780_000_00, 468_000_00)},
		"a fen less": {
			stage:  "",
			today:  "2026-08-20",
			change: large(779_999_99, 468_000_00),
			code:   rules.CodeReserve,
			says:   "第八条",
		},
		"too little for the smallest": {
			stage:  "",
			today:  "2026-08-20",
			change: large(780_000_00, 467_999_99),
			code:   rules.CodeReserve,
			says:   "为小微企业预留 468,000.00 元",
		},
		"less than nothing is kept": {
			stage:  "",
			today:  "2026-08-20",
			change: large(-1, -1),
			code:   rules.CodeReserve,
		},
		"more than a number holds kept": {
			stage:  "",
			today:  "2026-08-20",
			change: large(math.MaxInt64, math.MaxInt64),
			code:   rules.CodeReserve,
		},
		"nothing must be kept below": {
			stage:  "",
			today:  "2026-08-20",
			change: func(f *Form, _ *Context) { f.Budget, f.KeptWhy = 299_999_99, "" },
		},
		"one supplier keeps nothing": {
			stage:  "",
			today:  "2026-08-20",
			change: func(f *Form, _ *Context) { f.Channel, f.Reserve = rules.SoleSource, "" },
		},
		"another way than was checked": {
			stage:  Need.Name,
			today:  "2026-08-20",
			change: func(f *Form, _ *Context) { f.Channel = rules.BelowLimit },
			code:   rules.CodePurchaseChannel,
			says:   "第三条",
		},
		"kept, and less in the scores": {
			stage:  Reported,
			today:  "2026-10-12",
			change: func(f *Form, _ *Context) { f.Reserve = KeptPart },
			code:   "rules.invalid_scoring",
			says:   "第九条",
		},
		"open, and nothing less": {
			stage:  Reported,
			today:  "2026-10-12",
			change: func(f *Form, _ *Context) { f.Deduction = 0 },
			code:   "rules.invalid_scoring",
			says:   "第九条",
		},
		"a small firm that says it not": {
			stage:  Reported,
			today:  "2026-10-12",
			change: func(f *Form, _ *Context) { f.Offers[1].Declared = "" },
			code:   "purchase.declaration",
			says:   "第十三条",
		},
		"reserved again for two": {
			stage: Again.Name,
			today: "2026-09-24",
			change: func(f *Form, c *Context) {
				f.Reserve = KeptWhole
				c.Stored.Reserve = KeptWhole
				c.Stored.Bidders = f.Bidders[:2]
			},
			code: rules.CodeSuppliers,
			says: "第十条",
		},
		"no survey": {
			stage:  Need.Name,
			today:  "2026-08-20",
			change: func(f *Form, _ *Context) { f.Survey = calendar.Date{} },
			code:   "form.required",
			says:   "第十条",
		},
		"a survey of last year": {
			stage:  Need.Name,
			today:  "2026-08-20",
			change: func(f *Form, _ *Context) { f.Survey = day(t, "2025-08-20") },
		},
		"one that is older": {
			stage:  Need.Name,
			today:  "2026-08-20",
			change: func(f *Form, _ *Context) { f.Survey = day(t, "2025-08-19") },
			code:   "purchase.survey",
			says:   "第十一条",
		},
		"a new round, surveyed later": {
			stage:  Again.Name,
			today:  "2026-09-24",
			change: func(f *Form, _ *Context) { f.Survey = day(t, "2026-09-25") },
			code:   "purchase.survey",
			says:   "今日",
		},
		"two were asked": {
			stage:  Need.Name,
			today:  "2026-08-20",
			change: func(f *Form, _ *Context) { f.Asked = f.Asked[:2] },
			code:   "purchase.asked",
			says:   "第十条",
		},
		"ten days for the offers": {
			stage:  Start,
			today:  "2026-09-24",
			change: func(f *Form, _ *Context) { f.Open = day(t, "2026-10-09") },
		},
		"less than ten": {
			stage:  Start,
			today:  "2026-09-24",
			change: func(f *Form, _ *Context) { f.Open = day(t, "2026-10-03") },
			code:   "purchase.early",
			says:   "第十条",
		},
		"a word in time": {stage: Change.Name, today: "2026-09-30", change: func(*Form, *Context) {}},
		"a late word postpones": {
			stage:  Change.Name,
			today:  "2026-10-08",
			change: func(*Form, *Context) {},
			code:   "purchase.late_change",
			says:   "10月13日",
		},
		"a day of another century": {
			stage:  Change.Name,
			today:  "2026-10-08",
			change: func(f *Form, _ *Context) { f.Open = calendar.Date{Year: 1901, Month: 1, Day: 2} },
			code:   "purchase.late_change",
			says:   "10月13日",
		},
		"and so it is in time": {
			stage:  Change.Name,
			today:  "2026-10-08",
			change: func(f *Form, _ *Context) { f.Open = day(t, "2026-10-13") },
		},
		"not postponed to a Saturday": {
			stage:  Change.Name,
			today:  "2026-10-12",
			change: func(*Form, *Context) {},
			code:   "purchase.late_change",
			says:   "10月19日",
		},
		"opened on its day": {stage: Open, today: "2026-10-12", change: func(*Form, *Context) {}},
		"opened early": {
			stage:  Open,
			today:  "2026-10-11",
			change: func(*Form, *Context) {},
			code:   "purchase.open_early",
			says:   "第十条",
		},
		"the same supplier twice": {
			stage:  Open,
			today:  "2026-10-12",
			change: func(f *Form, _ *Context) { f.Bidders[1].Name = "甲" },
			code:   "purchase.name",
		},
		"a supplier without a name": {
			stage:  Open,
			today:  "2026-10-12",
			change: func(f *Form, _ *Context) { f.Bidders[1].Name = " " },
			code:   "purchase.name",
		},
		"ranked by fractions": {stage: Reported, today: "2026-10-12", change: func(*Form, *Context) {}},
		"another order": {
			stage:  Reported,
			today:  "2026-10-12",
			change: func(f *Form, _ *Context) { f.Ranking = "1. 甲" },
			code:   "purchase.ranking",
			says:   "1. 丙 912,000.00 元，93.55 分；2. 乙",
		},
		"an even committee": {
			stage:  Reported,
			today:  "2026-10-12",
			change: func(f *Form, _ *Context) { f.Judges = f.Judges[:4] },
			code:   rules.CodeCommittee,
			says:   "第七条",
		},
		"an expert of a bidder": {
			stage:  Reported,
			today:  "2026-10-12",
			change: func(f *Form, _ *Context) { f.Judges[0].Ties = []string{"乙"} },
			code:   rules.CodeConflict,
			says:   "第九条",
		},
		"half of it for the price": {
			stage:  Reported,
			today:  "2026-10-12",
			change: func(f *Form, _ *Context) { f.Weight = 50 },
			code:   "rules.invalid_scoring",
			says:   "第二十四条",
		},
		"who did not pass": {
			stage:  Reported,
			today:  "2026-10-12",
			change: func(f *Form, _ *Context) { f.Offers[0].Name = "丁" },
			code:   "purchase.unqualified",
		},
		"above the budget": {
			stage:  Reported,
			today:  "2026-10-12",
			change: func(f *Form, _ *Context) { f.Offers[0].Price = f.Budget + 1 },
			says:   "高于预算",
		},
		"no points": {
			stage:  Reported,
			today:  "2026-10-12",
			change: func(f *Form, _ *Context) { f.Offers[0].Points = "" },
			says:   "缺少价格以外的得分",
		},
		"a very low offer": {
			stage:  Reported,
			today:  "2026-10-12",
			change: func(f *Form, _ *Context) { f.Offers[0].Price = 400_000_00 },
			code:   rules.CodeLowReview,
			says:   "书面说明",
		},
		"which was explained": {
			stage:  Reported,
			today:  "2026-10-12",
			change: func(f *Form, _ *Context) { f.Offers[0].Price, f.Offers[0].Proof = 400_000_00, "自有食堂" },
		},
		"as it was offered": {stage: Signed, today: "2026-11-20", change: func(*Form, *Context) {}},
		"a fen more than offered": {
			stage:  Signed,
			today:  "2026-11-20",
			change: func(f *Form, _ *Context) { f.Parts[0].Price++ },
			code:   "purchase.contract",
			says:   "第四十六条",
		},
		"two parts on one day": {
			stage:  Signed,
			today:  "2026-11-20",
			change: func(f *Form, _ *Context) { f.Parts[0].Day = f.Until },
			code:   "purchase.part",
			says:   "第 2 期",
		},
		"at the price of another": {
			stage:  Signed,
			today:  "2026-11-20",
			change: func(_ *Form, c *Context) { c.Results[0].Place = 2 },
			code:   "purchase.contract",
			says:   "乙",
		},
		"parts that turn negative": {
			stage:  Signed,
			today:  "2026-11-20",
			change: func(f *Form, _ *Context) { f.Parts[0].Price, f.Parts[1].Price = math.MaxInt64, math.MaxInt64 },
			code:   "purchase.part",
		},
		"a part after the end": {
			stage:  Signed,
			today:  "2026-11-20",
			change: func(f *Form, _ *Context) { f.Parts[1].Day = day(t, "2027-12-01") },
			code:   "purchase.part",
		},
		"nothing was looked at": {
			stage:  Accepted,
			today:  "2027-06-01",
			change: func(f *Form, _ *Context) { f.Checked = nil },
			code:   "form.required",
		},
		"another verdict than booked": {
			stage:  Accepted,
			today:  "2027-06-01",
			change: func(f *Form, c *Context) { c.Accepted = f.Checked[:1] },
			code:   "purchase.booked",
			says:   "送餐：合格",
		},
		"an item that is not good": {
			stage:  Accepted,
			today:  "2027-06-01",
			change: func(f *Form, _ *Context) { f.Checked[1].Passed = false },
		},
		"again, in the past": {
			stage:  Again.Name,
			today:  "2026-10-13",
			change: func(f *Form, _ *Context) { f.Start = f.Start.AddDays(1) },
			code:   "purchase.start",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := planned(t, thisRow.today)
			f, c := r.Form, r.c
			if thisRow.stage == Reported { // the offers have their points, and no sheets
				f.Criteria = nil
			}
			thisRow.change(&f, &c)
			codes, text := []string{}, ""
			for _, found := range Check(f, thisRow.stage, c).Findings {
				if found.Level == procedure.Block {
					codes, text = append(codes, found.Code), text+found.Message
				}
			}
			if thisRow.code == "" && thisRow.says == "" {
				require.Empty(t, codes, text)
				return
			}
			if thisRow.code != "" {
				require.Contains(t, codes, thisRow.code, text)
			}
			require.Contains(t, text, thisRow.says)
		})
	}
}

// large is a tender of 2,600,000 yuan that keeps so much for small and medium firms, and so much of it
// for the smallest.
func large(kept, small int64) func(*Form, *Context) {
	return func(f *Form, _ *Context) {
		f.Channel = rules.Tender
		f.Budget = 2_600_000_00
		f.Reserve = KeptPart
		f.Kept = kept
		f.KeptSmall = small
		f.KeptWhy = ""
	}
}

// before is what was bought of the same item in spring.
func before(fen int64) []rules.Bought {
	return []rules.Bought{
		{Number: "XW-CG-2026-001", Item: "养老服务", Day: "2026-03-02", Budget: fen, Channel: rules.Talks},
	}
}

// TestEnough: a service for the public goes on with two suppliers in a 竞争性磋商, and in no other competition.
func TestEnough(t *testing.T) {
	t.Parallel()
	for channel, n := range map[rules.Channel]int{
		rules.Tender:      3,
		rules.Talks:       2,
		rules.Negotiation: 3,
		rules.SoleSource:  1,
		rules.BelowLimit:  3,
	} {
		f := homeCare(t)
		f.Channel, f.Bidders = channel, f.Bidders[:n]
		facts, err := f.Facts(rules.District{}, "")
		require.NoError(t, err)
		require.True(t, facts.Enough, channel)
		f.Bidders = f.Bidders[:n-1]
		facts, err = f.Facts(rules.District{}, "")
		require.NoError(t, err)
		require.False(t, facts.Enough, channel)
	}
	for n, enough := range map[int]bool{2: false, 3: true} {
		f := homeCare(t)
		f.Reserve, f.Bidders = KeptWhole, f.Bidders[:n]
		facts, err := f.Facts(rules.District{}, "")
		require.NoError(t, err)
		require.Equal(t, enough, facts.Enough, "two are too few where the purchase is reserved")
	}
}

// TestRanked: exact fractions decide, and the lowest price where nothing is scored.
func TestRanked(t *testing.T) {
	t.Parallel()
	rule, err := rules.NewPurchaseRule(contextOf(t, "2026-10-12").Pack.Values())
	require.NoError(t, err)

	order := func(f Form) (names, totals []string) {
		ranked, err := f.Ranked(rule)
		require.NoError(t, err)
		for _, r := range ranked {
			names, totals = append(names, r.Bidder), append(totals, r.TotalShown)
		}
		return names, totals
	}

	f := homeCare(t)
	names, totals := order(f)
	require.Equal(t, []string{"丙", "乙", "甲"}, names)
	require.Equal(t, []string{"93.55", "93.50", "93.48"}, totals)
	f.Channel = rules.Negotiation
	names, _ = order(f)
	require.Equal(t, []string{"乙", "丙", "甲"}, names, "a tenth less for small firms")

	f.Offers[0].Price = 400_000_00
	f.Offers[0].Proof = "没有证明"
	f.Offers[0].Void = true
	names, _ = order(f)
	require.Equal(t, []string{"乙", "丙"}, names)
}

func TestProposals(t *testing.T) {
	t.Parallel()
	c := contextOf(t, "2026-08-20")
	for budget, want := range map[int64]rules.Channel{
		299_999_99:   rules.BelowLimit,
		300_000_00:   rules.Talks,
		1_999_999_99: rules.Talks,
		2_000_000_00: rules.Tender,
	} {
		require.Equal(t, map[string]any{"channel": want, "start": day(t, "2026-09-28")},
			Check(Form{Version: versions.Latest(), Item: "养老服务", Budget: budget}, "", c).Proposed)
	}

	c = contextOf(t, "2026-09-24")
	require.Equal(t, map[string]any{
		"open":      day(t, "2026-10-09"),
		"open_at":   "09:30",
		"weight":    int64(20),
		"deduction": int64(10),
	}, Check(Form{Version: versions.Latest(), Channel: rules.Talks}, Invitation.Name, c).Proposed)

	f := homeCare(t)
	f.Judges, f.Offers = nil, nil
	require.Equal(t, map[string]any{
		"meeting.day": c.Today,
		"offers":      []map[string]any{{"name": "甲"}, {"name": "乙"}, {"name": "丙"}},
	}, Check(f, Evaluation.Name, c).Proposed, "丁 did not pass")

	reopened := homeCare(t)
	reopened.Offers = nil
	require.Equal(t, []map[string]any{{"name": "甲"}, {"name": "乙"}, {"name": "丙"}},
		Check(reopened, Evaluation.Name, c).Proposed["offers"], "a draft keeps the typed committee, and no proposal")

	c.Offered, f.Channel = []purchases.OpenedOffer{{Name: "乙", Code: codeA, Fen: 5}}, rules.Tender
	require.Equal(t, map[string]any{
		"meeting.day": c.Today,
		"offers":      []map[string]any{{"name": "甲"}, {"name": "乙", "code": codeA, "price": int64(5)}, {"name": "丙"}},
	}, Check(f, Evaluation.Name, c).Proposed)
	require.Equal(t, map[string]any{
		"bidders": []Bidder{{Name: "乙", Code: codeA, Price: 5}},
	}, Check(Form{Version: versions.Latest()}, Opening.Name, c).Proposed, "nobody types who has handed in")

	f = homeCare(t)
	require.Equal(t, map[string]any{
		"meeting.day": c.Today,
		"ranking":     "1. 丙 912,000.00 元，93.55 分\n2. 乙 864,000.00 元，93.50 分\n3. 甲 900,000.00 元，93.48 分",
		"withdrawn":   []string{},
	}, Check(f, Evaluation.Name, c).Proposed)

	f.Checked, c.Accepted = nil, []Checked{{Item: "送餐", Passed: true}, {Item: "助浴", Note: "人手不足"}}
	require.Equal(t, map[string]any{"checked": c.Accepted}, Check(f, Acceptance.Name, c).Proposed,
		"nobody types it twice")
	f = homeCare(t)
	f.KeptWhy, f.Bidders = "", f.Bidders[:2]
	require.Equal(t, map[string]any{
		"kept_why":             "上次采购符合要求的供应商不足",
		"start":                c.Today,
		"weight":               int64(20),
		"deduction":            int64(10),
		"consortium_deduction": int64(4),
		"criteria":             usualCriteria(80),
	}, Check(f, Again.Name, c).Proposed)

	f = homeCare(t)
	f.Parts = nil
	require.Equal(t, map[string]any{
		"signed_on":  c.Today,
		"pay_within": int64(30),
		"parts":      []Part{{f.Until, 912_000_00}},
	}, Check(f, Signature.Name, c).Proposed)
	require.Equal(t, int64(30), Check(f, Signature.Name, c).Derived["pay_within"])
}
