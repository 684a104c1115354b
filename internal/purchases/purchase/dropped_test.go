package purchase

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/purchases"
	"gongzhi/rules"
	"gongzhi/test/findingtest"
)

func TestAWinnerThatRefusedToSignIsBarredExceptFromATender(t *testing.T) {
	t.Parallel()
	after := func(channel rules.Channel) func(*trial) {
		return func(r *trial) { r.c.State = courseOf(t, func(f *Form) { f.Channel = channel }).declined.fail().state() }
	}

	qualifyAll := func(ch *checker) {
		for row := range ch.form.Bidders {
			ch.checkQualification(row)
		}
	}

	checkRows(t, unchanged, qualifyAll,
		when("in the same round", func(r *trial) { r.c.State = courseOf(t).declined.state() }),
		when("after a result that failed otherwise", func(r *trial) { r.c.State = courseOf(t).awarded.fail().state() }),
		when("after a consultation", after(rules.Talks),
			"block purchase.excluded bidders: （参照"+lawOtherways+"第二十二条）。请勿为丙"),
		when("after a negotiation", after(rules.Negotiation),
			"block purchase.excluded bidders: （"+lawOtherways+"第二十二条）。请勿为乙"),
		when("after a tender", after(rules.Tender), "doubt purchase.declined bidders: 第 3 家"),
		when("after quotes", after(rules.BelowLimit), "doubt purchase.declined bidders: 第 2 家"),
	)

	again := courseOf(t).declined.fail()
	says(t, written(t, again.form, NoticeStart, again.events...), "拒绝签订合同的供应商不得参加")
}

func TestTheAwardPassesOnOnlyWhileEnoughAreQualified(t *testing.T) {
	t.Parallel()
	c := courseOf(t)
	for name, row := range map[string]struct {
		log caseLog
		why string
	}{
		"nobody is proposed":       {c.opened, "当前无下一名候选供应商"},
		"two would be left":        {c.evaluated, ""},
		"one would be left":        {c.evaluated.propose(2), "排除该供应商后，合格供应商不足法定数量，不得由下一名成交"},
		"who refused is not unfit": {c.declined, ""},
		"a refusal of last round": {
			c.declined.fail().answer(Again, procedure.Submit).invite().propose(2),
			"排除该供应商后，合格供应商不足法定数量，不得由下一名成交",
		},
		"the last":        {c.evaluated.propose(3), "当前无下一名候选供应商"},
		"below the limit": {c.evaluated.typed(func(f *Form) { f.Channel = rules.BelowLimit }).propose(2), ""},
	} {
		require.Equal(t, row.why, row.log.form.WhyNoNextCandidate(row.log.state()), name)
	}
}

func briefOf(l caseLog, stage string) hook.Brief {
	l.t.Helper()
	b, err := brief(l.t.Context(), hook.Briefing{Stage: stage, Form: encoded(l.t, l.form), Events: l.events})
	require.NoError(l.t, err)
	return b
}

func TestTheHeadIsToldWhoHasDroppedOut(t *testing.T) {
	t.Parallel()
	c := courseOf(t)
	findingtest.Require(t, briefOf(c.evaluated.propose(2), Decided).Findings)
	findingtest.Require(t, briefOf(c.evaluated.propose(3), Decided).Findings, "warn "+rules.CodeSuppliers+": 仅余 1 家")
	findingtest.Require(t, briefOf(c.declined, Decided).Findings, "warn purchase.declined: 第 1 名拒绝签订合同")
	findingtest.Require(t, briefOf(c.declined, Result).Findings)
	findingtest.Require(t, briefOf(c.declined.fail().invite().propose(2), Decided).Findings)
}

func TestWhoeverReturnsDepositsIsToldOfForfeits(t *testing.T) {
	t.Parallel()
	c := courseOf(t)
	says(t, briefOf(c.awarded, Losers.Name).Note, "不予退还的情形", "第二十条")
	for _, l := range []caseLog{c.declined, c.declined.fail()} {
		findingtest.Require(t, briefOf(l, Losers.Name).Findings, "warn purchase.forfeit: 丙成交后拒绝签订合同")
	}
	findingtest.Require(t, briefOf(c.declined.fail().invite(), Losers.Name).Findings)
	signs := []purchases.Sign{
		{Text: "联系人相同", Decision: purchases.Cleared},
		{Text: "文件雷同", Decision: purchases.Colluded},
	}
	findingtest.Require(t, briefOf(c.awarded.typed(func(f *Form) { f.Signs = signs }), Losers.Name).Findings,
		"warn purchase.forfeit: 文件雷同")
}

func TestEachTaskIsHeadedByWhatItDecidesOn(t *testing.T) {
	t.Parallel()
	c := courseOf(t)
	refunded := c.awarded.pass(Losers, procedure.Submit).pass(Signature, Declined).propose(2).award(2)
	hidden := c.opened.typed(func(f *Form) { f.Bidders = nil })
	for _, row := range []struct {
		log                      caseLog
		stage, headline, subject string
	}{
		{c.evaluated, Decided, "第 1 名：丙，912,000.00 元", "丙，报价 912,000.00 元"},
		{c.declined, Decided, "第 2 名：乙，864,000.00 元", "乙，报价 864,000.00 元"},
		{c.declined, Forfeit.Name, "", "丙，报价 912,000.00 元"},
		{c.awarded, Signed, "成交供应商：丙，912,000.00 元", "丙，报价 912,000.00 元"},
		{c.declined, "", "", ""},
		{c.opened, Again.Name, "合格的供应商不足，仅 3 家", ""},
		{hidden, Again.Name, "符合要求的供应商不足", ""},
		{c.evaluated, Again.Name, "有效的响应不足，仅 3 家", ""},
		{c.declined, Again.Name, "候选供应商均不能成交", ""},
		{c.declined.answer(Award, Anew), Again.Name, "排名在前的候选供应商拒绝签订合同或不能成交，采购人决定重新采购", ""},
		{c.invited.pass(Objections, Hold), Again.Name, "对单一来源的异议成立", ""},
		{c.awarded, Losers.Name, "", ""},
		{refunded, Losers.Name, "", "原成交供应商丙以外各供应商的保证金已于2026年10月23日（周五）登记退还，本次仅退还尚未退还的部分"},
		{refunded, Winner.Name, "", "该供应商此前未成交，保证金已于2026年10月23日（周五）登记退还。未再次交纳的，请直接确认，勿重复退还"},
	} {
		subject, err := intakeOf(row.log).NameSubject(t.Context(), "CG-1", row.stage, "")
		require.NoError(t, err)
		require.Equal(t, []string{row.headline, row.subject},
			[]string{briefOf(row.log, row.stage).Headline, subject}, row.stage)
	}

	says(t, briefOf(c.signed, Payment.Name).Headline, "丙，912,000.00 元")
}

func TestTheAwardShowsTheRankingWithItsDoubts(t *testing.T) {
	t.Parallel()
	evaluated := courseOf(t).evaluated
	b := briefOf(evaluated, Decided)
	require.Equal(t, "竞争性磋商，预算 960,000.00 元，报价比预算低 48,000.00 元", b.Note)
	require.Equal(t, []string{"2", "乙", "864,000.00", "93.50"}, b.Tables[0].Rows[1].Cells)
	require.Equal(t, "未参加排名的单位（1 家）", b.Tables[1].Title)
	require.Equal(t, "竞争性磋商，预算 960,000.00 元", evaluated.form.compareWithBudget(960_000_00))
	require.Empty(t, briefOf(evaluated.typed(func(f *Form) { f.Offers = nil }), Decided).Tables)
	doubtful := evaluated.typed(func(f *Form) {
		f.Offers[0].Price, f.Meeting.Dissent = 400_000_00, "评分偏高"
		f.Signs = []purchases.Sign{{Text: "联系人相同", Decision: purchases.Cleared, Reason: "同名"}, {Text: "文件雷同"}}
	})
	findingtest.Require(t, briefOf(doubtful, Decided).Findings, "warn purchase.low: 甲",
		"warn purchase.sign: 联系人相同。不构成串通：同名。", "warn purchase.sign: 文件雷同。尚未认定。", "warn purchase.dissent: 评分偏高")
}
