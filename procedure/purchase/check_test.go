package purchase

import (
	"math"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/procedure/purchase/purchasing"
	"gongzhi/rules"
)

// homeCare is 居家养老 for five communities, for 960,000 yuan.
func homeCare(t testing.TB) Form {
	t.Helper()
	return Form{Title: "五个社区居家养老服务", Item: "养老服务", Nature: "service", Communities: []string{"0101", "0102"}, Need: "为 75 岁以上独居老人送餐、助浴。",
		From: day(t, "2026-12-01"), Until: day(t, "2027-11-30"), Budget: 960_000_00, BudgetLine: "居家养老（2026）", Channel: rules.Talks, Start: day(t, "2026-09-24"),
		Contact: Contact{"周六", "010-5550100", "梧桐路 1 号"}, Awardee: Awardee{"春晖路 8 号", "010-5550188"},
		Reserve: KeptOpen, KeptWhy: "按政策优先由社会组织承接",
		NeedSurvey:    NeedSurvey{Survey: day(t, "2026-08-18"), Asked: []string{"甲", "乙", "丙"}, Heard: "增加助浴。"},
		Solicitation:  Solicitation{Open: day(t, "2026-10-12"), Place: "街道办事处 301 室"},
		ScoringRules:  ScoringRules{Weight: 20, Deduction: 10},
		Clarification: Clarification{Change: "更正联系电话。"},
		Bidders:       []Bidder{{Name: "甲", Passed: true}, {Name: "乙", Passed: true}, {Name: "丙", Passed: true}, {Name: "丁"}},
		Report: Report{
			Judges: []rules.Assessor{{Name: "一", Expert: true}, {Name: "二", Expert: true}, {Name: "三", Expert: true}, {Name: "四", Expert: true}, {Name: "五"}},
			Offers: []Offer{{Name: "甲", Price: 900_000_00, Points: "381"}, {Name: "乙", Code: codeC, Price: 864_000_00, Small: true, Points: "367.5", Declared: "小型企业"},
				{Name: "丙", Code: codeD, Price: 912_000_00, Small: true, Points: "373", Declared: "微型企业"}}},
		ContractTerms: ContractTerms{Parts: []Part{{day(t, "2027-05-31"), 456_000_00}, {day(t, "2027-11-30"), 456_000_00}}},
		Delivery:      Delivery{Checked: []Checked{{Item: "送餐", Passed: true}, {Item: "助浴", Passed: true}}}}
}

func contextOf(t testing.TB, today string) Context {
	t.Helper()
	pack, err := rules.Load(PackID)
	require.NoError(t, err)
	return Context{Today: day(t, today), Calendar: calendar.Official(), Pack: pack, Stored: homeCare(t), Communities: []string{"0101", "0102"},
		State: State{Results: []Announcement{{Place: 1, former: true}}, Days: map[string]calendar.Date{Start: day(t, "2026-09-24")}}}
}

// TestCheck has a row for everything that is refused, with its article where there is one, and the row that just passes.
func TestCheck(t *testing.T) {
	t.Parallel()
	type row struct {
		stage, today string
		change       func(*Form, *Context)
		code, says   string // of the block; empty: nothing stands against it
	}
	for name, r := range map[string]row{
		"whole":                            {"", "2026-08-20", func(*Form, *Context) {}, "", ""},
		"one year":                         {"", "2026-08-20", func(f *Form, _ *Context) { f.Until = day(t, "2027-12-01") }, rules.CodeTerm, "第二十四条"},
		"36 months when it is steady":      {"", "2026-08-20", func(f *Form, _ *Context) { f.Steady, f.Until = true, day(t, "2029-11-30") }, "", ""},
		"37 months":                        {"", "2026-08-20", func(f *Form, _ *Context) { f.Steady, f.Until = true, day(t, "2029-12-31") }, rules.CodeTerm, "36 个月"},
		"it ends before it begins":         {"", "2026-08-20", func(f *Form, _ *Context) { f.Until = f.From.AddDays(-1) }, rules.CodePurchaseDay, ""},
		"hiring people":                    {"", "2026-08-20", func(f *Form, _ *Context) { f.Nature = "hiring" }, "purchase.never", "第十条"},
		"nobody says what it is":           {"", "2026-08-20", func(f *Form, _ *Context) { f.Nature = "" }, "form.required", ""},
		"another street's community":       {"", "2026-08-20", func(f *Form, _ *Context) { f.Communities[0] = "0201" }, "purchase.community", "第 1 个"},
		"not in the budget":                {"", "2026-08-20", func(f *Form, _ *Context) { f.BudgetLine = " " }, "purchase.unbudgeted", "第三十三条"},
		"less than nothing":                {"", "2026-08-20", func(f *Form, _ *Context) { f.Budget = -1 }, rules.CodeMoney, ""},
		"more than a number holds":         {"", "2026-08-20", func(f *Form, _ *Context) { f.Budget = math.MaxInt64 }, rules.CodeMoney, ""},
		"a deposit of 2 %":                 {"", "2026-08-20", func(f *Form, _ *Context) { f.Deposit = 19_200_00 }, "", ""},
		"a fen more":                       {"", "2026-08-20", func(f *Form, _ *Context) { f.Deposit = 19_200_01 }, rules.CodeBond, "第三十三条"},
		"a deposit of less than none":      {"", "2026-08-20", func(f *Form, _ *Context) { f.Deposit = -1 }, rules.CodeBond, ""},
		"a deposit beyond all numbers":     {"", "2026-08-20", func(f *Form, _ *Context) { f.Deposit = math.MaxInt64 }, rules.CodeBond, ""},
		"above the limit by quotes":        {"", "2026-08-20", func(f *Form, _ *Context) { f.Channel, f.Budget = rules.BelowLimit, 300_000_00 }, rules.CodePurchaseChannel, "第三条"},
		"below the limit":                  {"", "2026-08-20", func(f *Form, _ *Context) { f.Channel, f.Budget = rules.BelowLimit, 299_999_99 }, "", ""},
		"below the tender limit":           {"", "2026-08-20", func(f *Form, _ *Context) { f.Budget = 1_999_999_99 }, "", ""},
		"two million":                      {"", "2026-08-20", func(f *Form, _ *Context) { f.Budget = 2_000_000_00 }, rules.CodePurchaseChannel, "第二十七条"},
		"two million, approved by nothing": {"", "2026-08-20", func(f *Form, _ *Context) { f.Budget, f.Approval = 2_000_000_00, "无" }, rules.CodePurchaseChannel, "须公开招标"},
		"no approval is needed":            {"", "2026-08-20", func(f *Form, _ *Context) { f.Approval = "无" }, "", ""},
		"two million, approved":            {"", "2026-08-20", func(f *Form, _ *Context) { f.Budget, f.Approval = 2_000_000_00, "云财采〔2026〕8号" }, "", ""},
		"two that cross a limit":           {"", "2026-08-20", func(_ *Form, c *Context) { c.Earlier = before(1_040_000_00) }, rules.CodePurchaseSplit, "第二十八条"},
		"two that do not":                  {"", "2026-08-20", func(_ *Form, c *Context) { c.Earlier = before(1_039_999_99) }, "", ""},
		"another item":                     {"", "2026-08-20", func(f *Form, c *Context) { f.Item, c.Earlier = "助餐服务", before(1_040_000_00) }, "", ""},
		"30 days before":                   {"", "2026-08-25", func(*Form, *Context) {}, "", ""},
		"29 days before":                   {"", "2026-08-26", func(*Form, *Context) {}, "purchase.intent", "财库〔2020〕10号"},
		"nobody could foresee it":          {"", "2026-09-20", func(f *Form, _ *Context) { f.Urgent = true }, "", ""},
		"a day that has passed":            {"", "2026-09-25", func(f *Form, _ *Context) { f.Urgent = true }, "purchase.start", ""},
		"nobody says what is kept":         {"", "2026-08-20", func(f *Form, _ *Context) { f.Reserve = "" }, "form.required", "第七条"},
		"nothing kept without a reason":    {"", "2026-08-20", func(f *Form, _ *Context) { f.KeptWhy = " " }, rules.CodeReserve, "第六条、第七条"},
		"a share of what suits them":       {"", "2026-08-20", func(f *Form, _ *Context) { f.Reserve, f.Kept = KeptPart, f.Budget-1 }, rules.CodeReserve, "须全部预留"},
		"all of it":                        {"", "2026-08-20", func(f *Form, _ *Context) { f.Reserve, f.KeptWhy = KeptWhole, "" }, "", ""},
		"the share of a large one":         {"", "2026-08-20", large(780_000_00, 468_000_00), "", ""},
		"a fen less":                       {"", "2026-08-20", large(779_999_99, 468_000_00), rules.CodeReserve, "第八条"},
		"too little for the smallest":      {"", "2026-08-20", large(780_000_00, 467_999_99), rules.CodeReserve, "468,000.00 元给小微企业"},
		"less than nothing is kept":        {"", "2026-08-20", large(-1, -1), rules.CodeReserve, ""},
		"more than a number holds kept":    {"", "2026-08-20", large(math.MaxInt64, math.MaxInt64), rules.CodeReserve, ""},
		"nothing must be kept below":       {"", "2026-08-20", func(f *Form, _ *Context) { f.Budget, f.KeptWhy = 299_999_99, "" }, "", ""},
		"one supplier keeps nothing":       {"", "2026-08-20", func(f *Form, _ *Context) { f.Channel, f.Reserve = rules.SoleSource, "" }, "", ""},
		"another way than was checked":     {Need.Name, "2026-08-20", func(f *Form, _ *Context) { f.Channel = rules.BelowLimit }, rules.CodePurchaseChannel, "第三条"},
		"kept, and less in the scores":     {Reported, "2026-10-12", func(f *Form, _ *Context) { f.Reserve = KeptPart }, "rules.invalid_scoring", "第九条"},
		"open, and nothing less":           {Reported, "2026-10-12", func(f *Form, _ *Context) { f.Deduction = 0 }, "rules.invalid_scoring", "第九条"},
		"a small firm that says it not":    {Reported, "2026-10-12", func(f *Form, _ *Context) { f.Offers[1].Declared = "" }, "purchase.declaration", "第十三条"},
		"reserved again for two": {Again.Name, "2026-09-24", func(f *Form, c *Context) {
			f.Reserve, c.Stored.Reserve, c.Stored.Bidders = KeptWhole, KeptWhole, f.Bidders[:2]
		}, rules.CodeSuppliers, "第十条"},
		"no survey":                   {Need.Name, "2026-08-20", func(f *Form, _ *Context) { f.Survey = calendar.Date{} }, "form.required", "第十条"},
		"a survey of last year":       {Need.Name, "2026-08-20", func(f *Form, _ *Context) { f.Survey = day(t, "2025-08-20") }, "", ""},
		"one that is older":           {Need.Name, "2026-08-20", func(f *Form, _ *Context) { f.Survey = day(t, "2025-08-19") }, "purchase.survey", "第十一条"},
		"a new round, surveyed later": {Again.Name, "2026-09-24", func(f *Form, _ *Context) { f.Survey = day(t, "2026-09-25") }, "purchase.survey", "今天"},
		"two were asked":              {Need.Name, "2026-08-20", func(f *Form, _ *Context) { f.Asked = f.Asked[:2] }, "purchase.asked", "第十条"},
		"ten days for the offers":     {Start, "2026-09-24", func(f *Form, _ *Context) { f.Open = day(t, "2026-10-09") }, "", ""},
		"less than ten":               {Start, "2026-09-24", func(f *Form, _ *Context) { f.Open = day(t, "2026-10-03") }, "purchase.early", "第十条"},
		"a word in time":              {Change.Name, "2026-09-30", func(*Form, *Context) {}, "", ""},
		"a late word postpones":       {Change.Name, "2026-10-08", func(*Form, *Context) {}, "purchase.late_change", "10月13日"},
		"a day of another century":    {Change.Name, "2026-10-08", func(f *Form, _ *Context) { f.Open = calendar.Date{Year: 1901, Month: 1, Day: 2} }, "purchase.late_change", "10月13日"},
		"and so it is in time":        {Change.Name, "2026-10-08", func(f *Form, _ *Context) { f.Open = day(t, "2026-10-13") }, "", ""},
		"not postponed to a Saturday": {Change.Name, "2026-10-12", func(*Form, *Context) {}, "purchase.late_change", "10月19日"},
		"opened on its day":           {Open, "2026-10-12", func(*Form, *Context) {}, "", ""},
		"opened early":                {Open, "2026-10-11", func(*Form, *Context) {}, "purchase.open_early", "第十条"},
		"the same supplier twice":     {Open, "2026-10-12", func(f *Form, _ *Context) { f.Bidders[1].Name = "甲" }, "purchase.name", ""},
		"a supplier without a name":   {Open, "2026-10-12", func(f *Form, _ *Context) { f.Bidders[1].Name = " " }, "purchase.name", ""},
		"ranked by fractions":         {Reported, "2026-10-12", func(*Form, *Context) {}, "", ""},
		"another order":               {Reported, "2026-10-12", func(f *Form, _ *Context) { f.Ranking = "1. 甲" }, "purchase.ranking", "1. 丙 912,000.00 元，93.55 分；2. 乙"},
		"an even committee":           {Reported, "2026-10-12", func(f *Form, _ *Context) { f.Judges = f.Judges[:4] }, rules.CodeCommittee, "第七条"},
		"an expert of a bidder":       {Reported, "2026-10-12", func(f *Form, _ *Context) { f.Judges[0].Ties = []string{"乙"} }, rules.CodeConflict, "第九条"},
		"half of it for the price":    {Reported, "2026-10-12", func(f *Form, _ *Context) { f.Weight = 50 }, "rules.invalid_scoring", "第二十四条"},
		"who did not pass":            {Reported, "2026-10-12", func(f *Form, _ *Context) { f.Offers[0].Name = "丁" }, "purchase.unqualified", ""},
		"above the budget":            {Reported, "2026-10-12", func(f *Form, _ *Context) { f.Offers[0].Price = f.Budget + 1 }, "", "高于预算"},
		"no points":                   {Reported, "2026-10-12", func(f *Form, _ *Context) { f.Offers[0].Points = "" }, "", "没有价格以外的得分"},
		"a very low offer":            {Reported, "2026-10-12", func(f *Form, _ *Context) { f.Offers[0].Price = 400_000_00 }, rules.CodeLowReview, "书面说明"},
		"which was explained":         {Reported, "2026-10-12", func(f *Form, _ *Context) { f.Offers[0].Price, f.Offers[0].Proof = 400_000_00, "自有食堂" }, "", ""},
		"as it was offered":           {Signed, "2026-11-20", func(*Form, *Context) {}, "", ""},
		"a fen more than offered":     {Signed, "2026-11-20", func(f *Form, _ *Context) { f.Parts[0].Price++ }, "purchase.contract", "第四十六条"},
		"two parts on one day":        {Signed, "2026-11-20", func(f *Form, _ *Context) { f.Parts[0].Day = f.Until }, "purchase.part", "第 2 期"},
		"at the price of another":     {Signed, "2026-11-20", func(_ *Form, c *Context) { c.Results[0].Place = 2 }, "purchase.contract", "乙"},
		"parts that turn negative":    {Signed, "2026-11-20", func(f *Form, _ *Context) { f.Parts[0].Price, f.Parts[1].Price = math.MaxInt64, math.MaxInt64 }, "purchase.part", ""},
		"a part after the end":        {Signed, "2026-11-20", func(f *Form, _ *Context) { f.Parts[1].Day = day(t, "2027-12-01") }, "purchase.part", ""},
		"nothing was looked at":       {Accepted, "2027-06-01", func(f *Form, _ *Context) { f.Checked = nil }, "form.required", ""},
		"another verdict than booked": {Accepted, "2027-06-01", func(f *Form, c *Context) { c.Accepted = f.Checked[:1] }, "purchase.booked", "送餐：合格"},
		"an item that is not good":    {Accepted, "2027-06-01", func(f *Form, _ *Context) { f.Checked[1].Passed = false }, "", ""},
		"again, in the past":          {Again.Name, "2026-10-13", func(f *Form, _ *Context) { f.Start = f.Start.AddDays(1) }, "purchase.start", ""},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f, c := homeCare(t), contextOf(t, r.today)
			r.change(&f, &c)
			codes, text := []string{}, ""
			for _, found := range Check(f, r.stage, c).Findings {
				if found.Level == procedure.Block {
					codes, text = append(codes, found.Code), text+found.Message
				}
			}
			if r.code == "" && r.says == "" {
				require.Empty(t, codes, text)
				return
			}
			if r.code != "" {
				require.Contains(t, codes, r.code, text)
			}
			require.Contains(t, text, r.says)
		})
	}
}

// large is a tender of 2,600,000 yuan that keeps so much for small and medium firms, and so much of it for the smallest.
func large(kept, small int64) func(*Form, *Context) {
	return func(f *Form, _ *Context) {
		f.Channel, f.Budget, f.Reserve, f.Kept, f.KeptSmall, f.KeptWhy = rules.Tender, 2_600_000_00, KeptPart, kept, small, ""
	}
}

// before is what was bought of the same item in spring.
func before(fen int64) []rules.Bought {
	return []rules.Bought{{Number: "XW-CG-2026-001", Item: "养老服务", Day: "2026-03-02", Budget: fen, Channel: rules.Talks}}
}

// TestEnough: a service for the public goes on with two suppliers in a 竞争性磋商, and in no other competition.
func TestEnough(t *testing.T) {
	t.Parallel()
	for channel, n := range map[rules.Channel]int{rules.Tender: 3, rules.Talks: 2, rules.Negotiation: 3, rules.SoleSource: 1, rules.BelowLimit: 3} {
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
	f.Offers[0].Price, f.Offers[0].Proof, f.Offers[0].Void = 400_000_00, "没有证明", true
	names, _ = order(f)
	require.Equal(t, []string{"乙", "丙"}, names)
}

func TestProposals(t *testing.T) {
	t.Parallel()
	for budget, want := range map[int64]rules.Channel{299_999_99: rules.BelowLimit, 300_000_00: rules.Talks, 1_999_999_99: rules.Talks, 2_000_000_00: rules.Tender} {
		require.Equal(t, map[string]any{"channel": want, "start": day(t, "2026-09-28")}, Check(Form{Item: "养老服务", Budget: budget}, "", contextOf(t, "2026-08-20")).Proposed)
	}
	c := contextOf(t, "2026-09-24")
	require.Equal(t, map[string]any{"open": day(t, "2026-10-09"), "open_at": "09:30", "weight": int64(20), "deduction": int64(10)}, Check(Form{Channel: rules.Talks}, Invitation.Name, c).Proposed)
	f := homeCare(t)
	f.Judges, f.Offers = nil, nil
	require.Equal(t, map[string]any{"meeting.day": c.Today, "offers": []map[string]any{{"name": "甲"}, {"name": "乙"}, {"name": "丙"}}}, Check(f, Evaluation.Name, c).Proposed, "丁 did not pass")
	c.Offered, f.Channel = []purchasing.OpenedOffer{{Name: "乙", Code: codeA, Fen: 5}}, rules.Tender
	require.Equal(t, map[string]any{"meeting.day": c.Today, "offers": []map[string]any{{"name": "甲"}, {"name": "乙", "code": codeA, "price": int64(5)}, {"name": "丙"}}}, Check(f, Evaluation.Name, c).Proposed)
	require.Equal(t, map[string]any{"bidders": []Bidder{{Name: "乙", Code: codeA, Price: 5}}}, Check(Form{}, Opening.Name, c).Proposed, "nobody types who has handed in")
	f = homeCare(t)
	require.Equal(t, map[string]any{"meeting.day": c.Today, "ranking": "1. 丙 912,000.00 元，93.55 分\n2. 乙 864,000.00 元，93.50 分\n3. 甲 900,000.00 元，93.48 分"}, Check(f, Evaluation.Name, c).Proposed)
	f.Checked, c.Accepted = nil, []Checked{{Item: "送餐", Passed: true}, {Item: "助浴", Note: "人手不足"}}
	require.Equal(t, map[string]any{"checked": c.Accepted}, Check(f, Acceptance.Name, c).Proposed, "nobody types it twice")
	f = homeCare(t)
	f.KeptWhy, f.Bidders = "", f.Bidders[:2]
	require.Equal(t, map[string]any{"kept_why": "上一次采购符合要求的供应商太少", "start": c.Today}, Check(f, Again.Name, c).Proposed)
	f = homeCare(t)
	f.Parts = nil
	require.Equal(t, map[string]any{"signed_on": c.Today, "pay_within": int64(30), "parts": []Part{{f.Until, 912_000_00}}}, Check(f, Signature.Name, c).Proposed)
}
