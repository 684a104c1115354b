package purchase

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/rules"
)

const (
	codeA = "91350100M000100Y43"
	codeB = "52110108MJ01234562"
)

// trial is a form with what it is checked against.
type trial struct {
	t *testing.T
	Form
	c Context
}

// reported is a purchase at its report: 甲, 乙 and 丙 offer 500,000, 900,000 and 950,000 yuan under published rules,
// and five members score them.
func reported(t *testing.T, channel rules.Channel) *trial {
	t.Helper()
	r := &trial{t: t, Form: homeCare(t), c: contextOf(t, "2026-10-12")}
	r.Channel, r.c.ScoringPublished = channel, true
	r.Offers = []Offer{
		{Name: "甲", Price: 500_000_00, Points: "350"},
		{Name: "乙", Price: 900_000_00, Points: "350"},
		{Name: "丙", Price: 950_000_00, Points: "330"},
	}
	r.c.Stored = r.Form
	return r
}

// found returns the codes of the findings of a level, and their messages.
func (r *trial) found(stage string, level procedure.Weight) (codes []string, text string) {
	for _, f := range Check(r.Form, stage, r.c).Findings {
		if f.Level == level {
			codes, text = append(codes, f.Code), text+f.Message
		}
	}
	return codes, text
}

func (r *trial) passes(stage string) {
	r.t.Helper()
	codes, text := r.found(stage, procedure.Block)
	require.Empty(r.t, codes, text)
}

func (r *trial) finds(stage string, level procedure.Weight, code, words string) {
	r.t.Helper()
	codes, text := r.found(stage, level)
	require.Contains(r.t, codes, code, text)
	require.Contains(r.t, text, words)
}

// doubts requires a warning that the record keeps, and that it names no bidder: those are private.
func (r *trial) doubts(stage, code string) {
	r.t.Helper()
	found := Check(r.Form, stage, r.c).Findings
	at := slices.IndexFunc(found, func(f procedure.Finding) bool { return f.Code == code && f.Doubt })
	require.GreaterOrEqual(r.t, at, 0, "%v", found)
	require.Equal(r.t, procedure.Warn, found[at].Level)
	for _, b := range r.Bidders {
		require.NotContains(r.t, found[at].Message, b.Name)
	}
}

func (r *trial) ranking() any { return Check(r.Form, Reported, r.c).Proposed["ranking"] }

func (r *trial) candidates() int {
	facts, err := r.Facts(rules.District{}, "")
	require.NoError(r.t, err)
	return facts.Ranked
}

func TestInvalidOfferIsStruckOut(t *testing.T) {
	t.Parallel()
	r := reported(t, rules.Talks)
	require.Contains(t, r.ranking(), "1. 甲 500,000.00 元，90.00 分")
	r.Offers[0].Void = true
	r.doubts(Reported, rules.CodeLowReview)
	r.Offers[0].Proof = "低于成本，不能说明"
	r.passes(Reported)
	require.Equal(t, "1. 乙 900,000.00 元，90.00 分\n2. 丙 950,000.00 元，84.95 分", r.ranking(),
		"it sets no price base either")

	r.Offers[0].Price = r.Budget + 1
	r.Offers[0].Points = ""
	r.Offers[0].Small = true
	r.passes(Reported)
	r.Offers[0].Void = false
	r.finds(Reported, procedure.Block, rules.CodeOffer, "响应无效")

	r.Form = sheeted(t)
	r.c.Stored = r.Form
	r.Offers[2].Void, r.Offers[2].Proof = true, "没有盖章"
	r.passes(Reported) // its sheets are ignored
	require.NotContains(t, r.ranking(), "丙")
}

func TestTooFewValidOffers(t *testing.T) {
	t.Parallel()
	for channel, least := range map[rules.Channel]int{
		rules.Tender:      3,
		rules.Negotiation: 3,
		rules.Talks:       2,
		rules.BelowLimit:  1,
	} {
		r := reported(t, channel)
		r.Bidders, r.Offers = r.Bidders[:least], r.Offers[:least]
		r.passes(Reported)
		require.Equal(t, least, r.candidates(), channel)
		r.Offers[0].Void, r.Offers[0].Proof = true, "没有盖章"
		r.passes(Reported)
		r.finds(Reported, procedure.Warn, rules.CodeSuppliers, "废标")
		require.Zero(t, r.candidates(), channel)
		r.Offers = r.Offers[1:]
		require.Zero(t, r.candidates(), channel)
	}

	r := reported(t, rules.Talks)
	r.Reserve, r.Offers = KeptWhole, r.Offers[:2]
	require.Zero(t, r.candidates(), "a reserved purchase needs three")
}

func TestABlankReportOnlyLacksItsCommittee(t *testing.T) {
	t.Parallel()
	r := reported(t, rules.Talks)
	r.Offers = nil
	r.finds(Reported, procedure.Warn, "purchase.nobody", "废标")
	r.Judges = nil
	findings := Check(r.Form, Reported, r.c).Findings
	require.Len(t, findings, 1)
	require.Equal(t, rules.CodeCommittee, findings[0].Code)
}

func TestReportIsCompleted(t *testing.T) {
	t.Parallel()
	r := dependsOnWeight(t)
	r.Weight = 0
	r.Deduction = 0
	r.c.Stored.Weight = 10
	r.passes(Reported)
	_, derived := completeReport(r.Form, r.c)
	require.Equal(t, map[string]any{
		"weight":    int64(10),
		"deduction": int64(10),
		"ranking":   "1. 乙 950,000.00 元，76.37 分\n2. 甲 700,000.00 元，75.00 分",
	}, derived)

	r.c.Stored.Weight, r.c.Stored.Deduction = 0, 0 // the notice has published the default
	r.Ranking, r.c.Stored.Ranking = "1. 丁", "1. 丁" // of the round before
	r.passes(Reported)
	_, derived = completeReport(r.Form, r.c)
	require.Equal(t, map[string]any{
		"weight":    int64(20),
		"deduction": int64(10),
		"ranking":   "1. 甲 700,000.00 元，85.00 分\n2. 乙 950,000.00 元，83.74 分",
	}, derived)
}

func TestTenderHints(t *testing.T) {
	t.Parallel()
	r := reported(t, rules.Tender)
	r.Bidders[3].Why = ""
	r.finds(Open, procedure.Block, "purchase.why_unqualified", "丁")
	r.Bidders[3].Why = "没有营业执照"
	r.Offers[0].Price = r.Offers[1].Price + 1_00
	r.finds(Reported, procedure.Fine, "purchase.close_scores", "乙和甲均显示为 90.00 分")
	r.Bidders[0].Price, r.Bidders[1].Price = 1_00, 1_00
	r.finds(Open, procedure.Block, "purchase.price_unrecorded", "丙的报价")
	r.Bidders[2].Price, r.c.Stored.Bidders = 1_00, nil
	r.passes(Open)
	codes, text := r.found(Open, procedure.Warn)
	require.Empty(t, codes, text)
}

func TestSubmittedPrice(t *testing.T) {
	t.Parallel()
	for _, channel := range []rules.Channel{rules.Tender, rules.BelowLimit} {
		r := reported(t, channel)
		r.c.Offered = []purchases.OpenedOffer{{Name: "乙", Code: codeA, Fen: 900_000_00}}
		r.Bidders[2].Price = 950_000_00
		r.passes(Reported)
		r.finds(Reported, procedure.Warn, "purchase.price_unrecorded", "甲")
		r.Offers[2].Price--
		r.finds(Reported, procedure.Block, "purchase.price", "950,000.00")
		r.Offers[2].Price++
		r.Offers[1].Correction = "words"
		r.finds(Reported, procedure.Block, "purchase.price", "与递交时的报价相同")
		r.Offers[1] = Offer{Name: "乙 ", Code: codeB, Price: 800_000_00, Points: "350"}

		// another code does not detach it from the sealed offer
		r.finds(Reported, procedure.Block, "purchase.code", codeA)
		r.Offers[1].Code = ""
		r.finds(Reported, procedure.Block, "purchase.price", "第五十九条")
		r.Offers[1].Correction, r.Offers[1].CorrectionNote = "none", "大写是捌拾万元，供应商已书面确认"
		r.finds(Reported, procedure.Block, "purchase.price", "第五十九条")
		r.Offers[1].Correction = "words"
		r.passes(Reported)
		require.Contains(t, r.ranking(), "报价经修正：以大写金额为准")
	}
	for _, channel := range []rules.Channel{rules.Talks, rules.Negotiation} {
		r := reported(t, channel)
		r.c.Offered = []purchases.OpenedOffer{{Name: "乙", Code: codeA, Fen: 880_000_00}}
		r.passes(Reported)
		r.finds(Reported, procedure.Warn, "purchase.final_price", "首次报价为 880,000.00 元")
		r.c.Offered[0].Fen = 920_000_00
		_, notes := r.found(Reported, procedure.Fine)
		require.NotContains(t, notes, "首次报价", "a lower final price needs no note")
	}
}

// dependsOnWeight is a report in which 甲 wins with 20 or 30 points for the price, and 乙 with 10.
func dependsOnWeight(t *testing.T) *trial {
	r := reported(t, rules.Talks)
	r.Offers = []Offer{{Name: "甲", Price: 700_000_00, Points: "325"}, {Name: "乙", Price: 950_000_00, Points: "345"}}
	r.Withdrawn = []string{"丙"}
	return r
}

func TestScoringIsFixedByTheNotice(t *testing.T) {
	t.Parallel()
	for name, change := range map[string]func(*Form){
		"weight": func(f *Form) { f.Weight = 10 }, "deduction": func(f *Form) { f.Deduction = 20 },
		"criteria": func(f *Form) { f.Criteria = []purchases.Criterion{{Name: "服务方案", Most: 80}} },
	} {
		t.Log(name)
		r := dependsOnWeight(t)
		r.passes(Reported)
		change(&r.Form)
		r.finds(Reported, procedure.Block, "purchase.scoring_fixed", "价格 20 分")
	}
	r := reported(t, rules.Talks)
	r.c.Today, r.Weight = day(t, "2026-09-24"), 50
	r.finds(Start, procedure.Block, rules.CodeScoring, "第二十四条")
	r.finds(Change.Name, procedure.Block, rules.CodeScoring, "第二十四条")
	r.Weight, r.Deduction = 0, 0
	r.finds(Start, procedure.Block, "form.required", "请填写评审办法")
	r.Version = 1
	r.passes(Start)
	r.finds(Start, procedure.Warn, "purchase.scoring_default", "价格 20 分")

	r = reported(t, rules.BelowLimit)
	r.Offers[1].Price = 510_000_00
	r.Offers[1].Small = true
	r.Deduction = 20
	require.Contains(t, r.ranking(), "1. 甲", "nothing is deducted where nothing was published")
}

func TestScoringEnteredWithTheReport(t *testing.T) {
	t.Parallel()
	r := dependsOnWeight(t)
	r.c.Stored.Weight, r.c.Stored.Deduction = 0, 0
	for _, r.Weight = range []int64{20, 30} {
		r.passes(Reported)
		require.Contains(t, r.ranking(), "1. 甲")
	}
	r.Weight = 10
	require.Contains(t, r.ranking(), "1. 乙")
	r.finds(Reported, procedure.Block, "purchase.scoring_late", "由满分 90 分折算为 80 分后：1. 甲，2. 乙")

	r.c.ScoringPublished = false // the notice is one of an earlier release
	r.passes(Reported)
	r.finds(Reported, procedure.Warn, "purchase.scoring_late", "须与采购文件一致")
}

func TestTies(t *testing.T) {
	t.Parallel()
	for channel, c := range map[rules.Channel]struct {
		allowed, refused TieBreak
		article          string
	}{
		rules.Tender:      {allowed: ByLot, refused: ByMerit, article: "第六十八条"},
		rules.Talks:       {allowed: ByMerit, refused: ByLot, article: "第二十五条"},
		rules.Negotiation: {allowed: ByDocuments, refused: "", article: "系统默认"},
	} {
		r := reported(t, channel)
		r.Offers[0].Price = r.Offers[1].Price
		r.finds(Reported, procedure.Block, "purchase.tie", "甲、乙并列")
		require.Contains(t, r.ranking(), "\n1. 乙")
		r.TieBy = c.allowed
		r.TieNote = "全体评审人员在场"
		r.Offers[0].Tie = 1
		r.Offers[1].Tie = 1
		r.finds(Reported, procedure.Block, "purchase.tie", "甲、乙并列")
		r.TieBy, r.Offers[0].Tie = c.refused, 2
		r.finds(Reported, procedure.Block, "purchase.tie", c.article)
		r.TieBy = c.allowed
		r.passes(Reported)
		require.Regexp(t, "^1. 乙.*并列.*\n2. 甲.*并列.*\n3. 丙[^（]*$", r.ranking())
		says(t, written(t, r.Form, "result-1"), "供应商名称：乙", "金额：900,000.00 元", "与其他供应商并列，"+tieBreakTitles[c.allowed])
		r.TieNote = ""
		r.finds(Reported, procedure.Block, "purchase.tie", "过程和理由")
	}
}

func TestNamesakes(t *testing.T) {
	t.Parallel()
	r := reported(t, rules.Tender)
	r.c.Offered = []purchases.OpenedOffer{
		{Name: "甲", Code: codeA, Fen: 500_000_00},
		{Name: "甲", Code: codeB, Fen: 900_000_00},
	}
	r.finds(Open, procedure.Block, "purchase.ambiguous", "统一社会信用代码")
	r.Bidders[0].Code = codeA
	r.finds(Open, procedure.Block, "purchase.bidder_left_out", codeB)
	r.Bidders[1].Code = codeB
	r.finds(Open, procedure.Block, "purchase.code", "属于甲，与乙不符")
	r.Bidders[1].Name, r.Bidders[1].Price = "甲", 1
	r.finds(Open, procedure.Block, "purchase.price", "900,000.00")
	r.Bidders[1].Price, r.Bidders[2].Code = 0, "91350100M000100Y44"
	r.finds(Open, procedure.Block, "purchase.code", "代码有误")
	r.Bidders[2].Code, r.Bidders[2].Price = "", 950_000_00
	r.passes(Open)

	r.Offers[1].Name = "甲"
	r.finds(Reported, procedure.Block, "purchase.ambiguous", "名称均为“甲”")
	r.Offers[0].Code, r.Offers[1].Code = codeB, codeA
	r.finds(Reported, procedure.Block, "purchase.price", "900,000.00")
	r.Offers[0].Code, r.Offers[1].Code = codeA, codeB
	r.passes(Reported)
	require.Contains(t, r.ranking(), "1. 甲（"+codeA+"） 500,000.00 元")

	r.Criteria = []purchases.Criterion{{Name: "服务方案", Most: 80}}
	r.c.Stored = r.Form
	for _, judge := range r.Judges {
		for _, bidder := range []string{codeA, "甲（" + codeB + "）", " 丙"} {
			r.Sheets = append(r.Sheets, purchases.ScoreSheet{
				Expert: judge.Name + " ",
				Bidder: bidder,
				Marks:  "70",
				Total:  "70",
			})
		}
	}
	r.passes(Reported)
	r.Sheets[0].Bidder = "甲"
	r.finds(Reported, procedure.Block, rules.CodeScoreSheet, "评分表无效")
}

func TestEvaluatorTiedToABidder(t *testing.T) {
	t.Parallel()
	r := reported(t, rules.Talks)
	r.Bidders[0].Name, r.Offers[0].Name = "示例-安康养老", "示例-安康养老"
	r.c.Offered = []purchases.OpenedOffer{{Name: "示例-安康养老", Code: codeA, Contact: "二", Fen: 500_000_00}}
	for _, tie := range []string{"示例－安康 养老", "安康养老", "安康养老有限公司", codeA} {
		r.Judges[0].Ties = []string{tie}
		r.finds(Reported, procedure.Block, rules.CodeConflict, "第九条")
	}
	r.Judges[0].Ties = []string{"和顺养老", codeB}
	r.passes(Reported)
	r.finds(Reported, procedure.Warn, rules.CodeConflict, "联系人同名")
	r.Judges[1].Name = "一 "
	r.finds(Reported, procedure.Block, rules.CodeCommittee, "姓名为空或重复")
}

func TestSplitByAnotherSpelling(t *testing.T) {
	t.Parallel()
	r := &trial{t: t, Form: homeCare(t), c: contextOf(t, "2026-08-20")}
	r.Channel, r.Budget = rules.BelowLimit, 290_000_00
	r.c.Earlier = []rules.Bought{
		{Number: "XW-CG-2026-001", Item: "助浴服务", Day: "2026-03-02", Budget: 290_000_00, Channel: rules.BelowLimit},
	}
	for _, r.Item = range []string{"助浴", "助浴 服务", "助浴服务项目"} {
		r.finds("", procedure.Block, rules.CodePurchaseSplit, "580,000.00")
	}
	r.Item = "老年助浴"
	r.passes("")
	r.finds("", procedure.Warn, rules.CodePurchaseSplit, "品目相近")
	r.Item = "助餐服务"
	require.Empty(t, Check(r.Form, "", r.c).Findings)
}

func TestSplitCountsByBudgetYear(t *testing.T) {
	t.Parallel()
	r := &trial{t: t, Form: homeCare(t), c: contextOf(t, "2026-08-20")}
	r.Channel = rules.BelowLimit
	r.Budget = 290_000_00
	r.From = day(t, "2027-01-01")
	r.c.Earlier = []rules.Bought{
		{Number: "XW-CG-2026-001", Item: r.Item, Day: "2026-03-02", Budget: 290_000_00, Channel: rules.BelowLimit},
	}
	r.passes("")
	r.c.Earlier[0].BudgetYear = 2027
	r.finds("", procedure.Block, rules.CodePurchaseSplit, "580,000.00")
}

func TestSoleSourceHasOneSupplier(t *testing.T) {
	t.Parallel()
	r := reported(t, rules.SoleSource)
	r.Offers = []Offer{{Name: "乙", Price: 900_000_00}, {Name: "丙", Price: 950_000_00}}
	r.finds(Open, procedure.Block, "purchase.sole_source", "当前有 3 家")
	r.finds(Reported, procedure.Block, "purchase.sole_source", "当前有 2 家")
	r.Offers = r.Offers[:1]
	r.Bidders = []Bidder{{Name: "甲", Why: "不是公示的供应商"}, {Name: "乙", Price: 890_000_00, Passed: true}}
	r.passes(Reported)
	r.passes(Open)
	r.finds(Reported, procedure.Warn, "purchase.final_price", "首次报价为 890,000.00 元")
}

func TestCommunitiesOfTheStreet(t *testing.T) {
	t.Parallel()
	r := &trial{t: t, Form: homeCare(t), c: contextOf(t, "2026-08-20")}
	r.passes("")
	r.Form.Communities = []string{"0101", "0201"}
	r.finds("", procedure.Block, "purchase.community", "第 2 个")
}

func TestAReportIsComplete(t *testing.T) {
	t.Parallel()
	published := func(r *trial) { r.c.ScoringPublished = true }
	reserved := func(r *trial) {
		r.Reserve = KeptWhole
		r.Deduction = 0
		r.c.Stored.Deduction = 0
		r.Offers[0].Code = codeA
	}

	colluded := func(r *trial) {
		r.Signs = []purchases.Sign{
			{Text: "文件雷同", Bidders: []string{"甲", "丁"}, Decision: purchases.Colluded, Reason: "错字相同"},
		}
	}
	checkRows(t, published, stageChecks[Reported].check,
		when("complete", unchanged),
		when("rules that rank as the default does", func(r *trial) { r.c.Stored.ScoringRules = ScoringRules{} }),
		when("reserved, the first has not declared", reserved, "block purchase.declaration offers.0.declared: 排名第一的甲"),
		when("reserved, only the first has", func(r *trial) {
			reserved(r)
			r.Offers[0].Declared, r.Offers[1].Declared = "小型企业", ""
		}),
		when("collusion with one excluded", colluded, "block purchase.sign signs: 甲、丁中"),
		when("collusion with both excluded", func(r *trial) {
			colluded(r)
			r.Offers[0].Void, r.Offers[0].Proof = true, "串通"
		}),
		when("a void offer without a reason", func(r *trial) { r.Offers[0].Void = true },
			"block "+rules.CodeLowReview+" offers: 甲", "doubt "+rules.CodeLowReview+" offers"),
		when("a void offer without a price", func(r *trial) {
			r.Offers[0].Void = true
			r.Offers[0].Proof = "没有实质性响应"
			r.Offers[0].Price = 0
		}),
		when("a price at the limit", func(r *trial) { r.Ceiling = 912_000_00 }),
		when("no final price", func(r *trial) { r.Offers[0].Price = 0 },
			"block "+rules.CodeMoney+" offers: 甲尚未报价：请先「征集最后报价」"),
		when("no agreed price", func(r *trial) {
			r.Channel, r.Offers[0].Price = rules.SoleSource, 0
		}, "block "+rules.CodeMoney+" offers: 商定的价格"),
	)
}

func TestAReportTakesTheCommitteeOfAnotherLotAndThePublishedFactors(t *testing.T) {
	t.Parallel()
	r := current(t)
	r.c.ScoringPublished = true
	r.c.SiblingJudges = r.Judges[:3]
	r.c.Stored.Criteria = usualCriteria(80)
	check := Check(r.Form, Reported, r.c)
	require.NotContains(t, check.Proposed, "judges")
	require.Equal(t, r.c.Stored.Criteria, check.Derived["criteria"])
	r.Judges = nil
	require.Equal(t, r.c.SiblingJudges, Check(r.Form, Reported, r.c).Proposed["judges"])
}

func TestTalksNeedFiveMembersFromTheTenderThreshold(t *testing.T) {
	t.Parallel()
	checkRows(t, func(r *trial) { r.Judges = r.Judges[:3] }, (*checker).checkCommittee,
		when("a lot with enough members for the purchase", func(r *trial) {
			r.c.WholeBudget, r.Judges = 2_000_000_00, current(t).Judges
		}),
		when("a lot of a purchase below the figure", func(r *trial) { r.c.WholeBudget = 1_999_999_99 }),
		when("a lot of a purchase at the figure", func(r *trial) { r.c.WholeBudget = 2_000_000_00 },
			"warn "+rules.CodeCommittee+" judges: 5 人"),
		when("a fen below", func(r *trial) { r.Budget = 1_999_999_99 }),
		when("two million", func(r *trial) { r.Budget = 2_000_000_00 }, "block "+rules.CodeCommittee+" judges"),
	)
}

func TestATieToAnOutsiderExcludesNoMember(t *testing.T) {
	t.Parallel()
	checkRows(t, unchanged, (*checker).checkCommittee,
		when("by name", func(r *trial) { r.Judges[0].Ties = []string{"别处"} }),
		when("by code", func(r *trial) {
			r.Judges[0].Ties, r.Bidders = []string{codeB}, []Bidder{{Name: "甲", Code: codeA}}
		}),
	)
}

func TestAReportNamesOnlyBiddersAndExplainsACorrectedPrice(t *testing.T) {
	t.Parallel()
	r := reported(t, rules.Tender)
	r.Offers[0].Name = "戊"
	r.finds(Reported, procedure.Block, "purchase.unqualified", "戊")
	for ground := range correctionGrounds {
		r = reported(t, rules.Tender)
		r.Bidders[0].Price, r.Offers[0].Correction = r.Offers[0].Price+1, ground
		r.finds(Reported, procedure.Block, "purchase.price", "写明修正")
	}
}

func TestAReportMayOmitOrRepeatTheComputedRanking(t *testing.T) {
	t.Parallel()
	r := reported(t, rules.Talks)
	r.c.Stored.Ranking = "1. 丙"
	r.passes(Reported)
	r.Ranking = r.ranking().(string)
	r.passes(Reported)
}

func TestAPublishedCriterionChangesInNoRespect(t *testing.T) {
	t.Parallel()
	for name, change := range map[string]func([]purchases.Criterion){
		"name":      func(c []purchases.Criterion) { c[0].Name = "人员" },
		"points":    func(c []purchases.Criterion) { c[0].Most, c[1].Most = 30, 50 },
		"objective": func(c []purchases.Criterion) { c[0].Objective = true },
		"standard":  func(c []purchases.Criterion) { c[0].Standard = "从宽掌握" },
	} {
		t.Run(name, func(t *testing.T) {
			r := reported(t, rules.Talks)
			r.Criteria = []purchases.Criterion{{Name: "方案", Most: 50}, {Name: "业绩", Most: 30}}
			r.c.Stored.Criteria = slices.Clone(r.Criteria)
			change(r.Criteria)
			r.finds(Reported, procedure.Block, "purchase.scoring_fixed", "不得更改")
		})
	}
}

func TestTheDefaultScoringYieldsToAnyStatedRule(t *testing.T) {
	t.Parallel()
	for _, stated := range []ScoringRules{
		{Weight: 20},
		{Deduction: 10},
		{Criteria: []purchases.Criterion{{Name: "方案"}}},
	} {
		require.True(t, Form{Channel: rules.Talks, ScoringRules: stated}.hasOwnScoring(), "%+v", stated)
	}
	require.True(t, Form{Channel: rules.Negotiation, ScoringRules: ScoringRules{Deduction: 10}}.hasOwnScoring())
	require.True(t, Form{Channel: rules.Negotiation, Reserve: KeptWhole}.hasOwnScoring())
	require.True(t, Form{Channel: rules.Negotiation, Reserve: KeptPart}.hasOwnScoring())
	require.False(t, Form{Channel: rules.Negotiation, Reserve: KeptOpen}.hasOwnScoring())
	require.False(t, Form{Channel: rules.SoleSource, Reserve: KeptWhole}.hasOwnScoring())
}
