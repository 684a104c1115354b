package contracts

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// doubt begins an expected outcome that is a warning and no refusal.
const doubt = "doubt: "

// requireOutcome compares the result of a check with the words of its refusal or doubt. Without words it
// must pass cleanly.
func requireOutcome(t *testing.T, says string, doubts procedure.Findings, err error) {
	t.Helper()
	words, doubted := strings.CutPrefix(says, doubt)
	if says != "" && !doubted {
		require.ErrorContains(t, err, says)
		return
	}
	require.NoError(t, err)
	require.Equal(t, doubted, len(doubts) > 0, "%v", doubts)
	require.Contains(t, procedure.DescribeDoubts(doubts), words)
}

func TestMatchCase(t *testing.T) {
	t.Parallel()
	const rival = "91510100MA0000001X"
	advance := func(terms *Terms) {
		terms.Milestones[1].Items[0].Fen -= 100_00
		terms.Milestones = append(terms.Milestones, Milestone{
			Name:    "预付",
			Due:     terms.Signed,
			Advance: true,
			Items:   []Item{{Name: "启动", Fen: 100_00}},
		})
	}

	type known = purchases.SignedContract
	instalment := func(channel rules.Channel, delay int) func(*Terms, *known) {
		return func(t *Terms, k *known) {
			t.Channel = channel
			k.Channel = channel
			k.Parts[0].Advance = true
			t.Milestones[0].Advance, t.Milestones[0].Due = true, k.Parts[0].Due.AddDays(delay)
		}
	}
	for name, test := range map[string]struct {
		change func(*Terms, *known)
		says   string // empty: it passes
	}{
		"as the case has it": {func(*Terms, *known) {}, ""},
		"another spelling": {
			func(t *Terms, _ *known) {
				t.Provider.Name, t.Communities = "示例 春晖社会工作服务中心", []string{"0102", "0101"}
			},
			"",
		},
		"another firm": {func(t *Terms, _ *known) { t.Provider.Name = "示例-暖阳服务" }, "承接单位为"},
		"another code": {
			func(t *Terms, _ *known) { t.Provider.Code = rival },
			"统一社会信用代码为 52510100MJ0000018W",
		},
		"a rival's code": {
			func(t *Terms, k *known) { t.Provider.Code, k.ProviderCode = rival, "" },
			"是示例-暖阳服务的",
		},
		"an unknown code": {func(_ *Terms, k *known) { k.ProviderCode = "" }, ""},
		"another method":  {func(t *Terms, _ *known) { t.Channel = rules.Tender }, "方式为竞争性磋商"},
		"another item":    {func(t *Terms, _ *known) { t.Item = "助浴" }, doubt + "品目为助浴"},
		"another budget":  {func(t *Terms, _ *known) { t.Budget = 5_000_000_00 }, doubt + "记为 960,000.00 元"},
		"the office's own number": {
			func(_ *Terms, k *known) { k.Number = "XW-CG-2026-001" },
			doubt + "合同编号为 XW-CG-2026-001",
		},
		"another period to pay": {func(t *Terms, k *known) { k.PayWithin = t.PayWithin + 1 }, doubt + "日内付款"},
		"a month later": {
			func(t *Terms, _ *known) { t.Term.From, t.Term.Until = "2027-01-01", "2027-12-31" },
			doubt + "2027-01-01 至",
		},
		"a month earlier": {
			func(t *Terms, _ *known) { t.Term.From, t.Term.Until = "2026-11-01", "2027-10-31" },
			"期限为",
		},
		"a day longer":      {func(t *Terms, _ *known) { t.Term.Until = "2027-12-01" }, "期限为"},
		"another community": {func(t *Terms, _ *known) { t.Communities = []string{"0101", "0103"} }, "2 个社区"},
		"three years": {
			func(t *Terms, _ *known) { t.Term.Until = "2029-11-30" },
			"期限为 2026-12-01 至 2027-11-30",
		},
		"the paper's date":     {func(t *Terms, k *known) { t.Signed = k.Earliest }, ""},
		"before it was lawful": {func(t *Terms, k *known) { t.Signed = k.Earliest.AddDays(-1) }, "方可签订"},
		"after the case":       {func(t *Terms, k *known) { t.Signed = k.Signed.AddDays(1) }, "方可签订"},
		"the case has the day": {
			func(t *Terms, k *known) { t.Signed, k.Earliest = k.Earliest, k.Signed },
			"签订日期为2026年11月20日",
		},
		"all in the first part": {func(t *Terms, _ *known) { t.Milestones[1].Due = t.Milestones[0].Due }, "第 1 期"},
		"another price":         {func(t *Terms, _ *known) { t.Price++ }, "金额为 912,000.00 元"},
		"other members":         {func(t *Terms, _ *known) { t.Provider.Members = t.Provider.firms() }, "承接单位为"},
		"the same members": {
			func(t *Terms, k *known) { t.Provider.Members, k.Members = t.Provider.firms(), t.Provider.firms() },
			"",
		},
		"members left out":  {func(t *Terms, k *known) { k.Members = t.Provider.firms() }, ""},
		"the bond left out": {func(_ *Terms, k *known) { k.Bond = 1 }, "履约保证金为 0.01 元"},
		"the same bond": {
			func(t *Terms, k *known) { t.Bonds, k.Bond = []Bond{{Kind: PerformanceBond, Fen: 1}}, 1 },
			"",
		},
		"a bond of its own": {func(t *Terms, _ *known) { t.Bonds = []Bond{{Kind: PerformanceBond, Fen: 1}} }, ""},
		"a bid bond":        {func(t *Terms, _ *known) { t.Bonds = []Bond{{Kind: BidBond}} }, "投标保证金"},
		"the case knows all": {
			func(t *Terms, k *known) {
				k.Number = t.Number
				k.PayWithin = t.PayWithin
				k.Earliest = t.Signed
			},
			"",
		},
		"a later start":  {func(t *Terms, _ *known) { t.Term.From = "2026-12-02" }, doubt + "2026-12-02 至"},
		"an earlier end": {func(t *Terms, _ *known) { t.Term.Until = "2027-11-29" }, doubt + "至 2027-11-29"},
		"a day earlier": {
			func(t *Terms, _ *known) { t.Term.From, t.Term.Until = "2026-11-30", "2027-10-31" },
			"期限为",
		},
		"over a leap day": {
			func(t *Terms, _ *known) { t.Term.From, t.Term.Until = "2027-11-30", "2028-11-29" },
			doubt + "2027-11-30 至",
		},
		"later and longer": {
			func(t *Terms, _ *known) { t.Term.From, t.Term.Until = "2027-11-30", "2028-11-30" },
			"期限为",
		},
		"a year later": {
			func(t *Terms, _ *known) { t.Term.From, t.Term.Until = "2027-12-01", "2028-11-30" },
			"期限为",
		},
		"no start":              {func(t *Terms, _ *known) { t.Term.From = "" }, "期限为"},
		"no end":                {func(t *Terms, _ *known) { t.Term.Until = "" }, "期限为"},
		"after the last part":   {func(t *Terms, _ *known) { t.Milestones[1].Due.Year++ }, ""},
		"a part all in advance": {func(t *Terms, _ *known) { t.Milestones[0].Advance = true }, "第 1 期"},
		"a grant's instalment":  {instalment(rules.Grant, 0), ""},
		"on another day":        {instalment(rules.Grant, 1), "拨付期限"},
		"an advance may move":   {instalment(rules.Talks, 1), ""},
		"some in advance":       {func(t *Terms, _ *known) { advance(t) }, ""},
		"not of a grant": {
			func(t *Terms, k *known) { advance(t); t.Channel, k.Channel = rules.Grant, rules.Grant },
			"首期款不同",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			terms := care(t)
			terms.Bonds = nil

			k := known{
				Item:         terms.Item,
				Communities:  terms.Communities,
				Channel:      terms.Channel,
				Provider:     terms.Provider.Name,
				ProviderCode: terms.Provider.Code,
				Others:       map[string]string{rival: "示例-暖阳服务"},
				Budget:       terms.Budget,
				Earliest:     day(t, "2026-11-17"),
				Signed:       terms.Signed,
				Term:         terms.Term,
				Parts: []purchases.ContractPart{
					{Due: day(t, "2027-05-31"), Fen: 456_000_00},
					{Due: day(t, "2027-11-30"), Fen: 456_000_00},
				},
			}

			test.change(&terms, &k)
			matched, err := terms.MatchCase(k)
			requireOutcome(t, test.says, terms.CaseDoubts(k), err)

			if err == nil {
				require.Equal(t, k.Provider, matched.Provider.Name)
				require.Equal(t, k.Item, matched.Item)
				require.Equal(t, k.Budget, matched.Budget)
			}
		})
	}
}

func TestCheckWithoutCase(t *testing.T) {
	t.Parallel()
	earlier := []rules.Bought{
		{Number: "XW-CG-2026-001", Item: "助浴服务", Day: "2026-03-02", Budget: 290_000_00, Channel: rules.BelowLimit},
	}
	for name, test := range map[string]struct {
		change func(*Terms)
		says   string // empty: it passes
	}{
		"talks above the limit":       {func(*Terms) {}, ""},
		"no method above the limit":   {func(t *Terms) { t.Channel = rules.BelowLimit }, doubt + "达到采购限额"},
		"talks in place of a tender":  {func(t *Terms) { t.Budget = 5_000_000_00 }, doubt + "须公开招标"},
		"with approval":               {func(t *Terms) { t.Budget, t.Approval = 5_000_000_00, "财采〔2026〕3号" }, ""},
		"with none":                   {func(t *Terms) { t.Budget, t.Approval = 5_000_000_00, "无" }, doubt + "须公开招标"},
		"with none needed":            {func(t *Terms) { t.Approval = "无" }, doubt + "不是批准文号"},
		"a small one from one source": {func(t *Terms) { t.Budget, t.Channel = 3_000_00, rules.SoleSource }, ""},
		"split": {
			func(t *Terms) {
				t.Item = "助浴服务"
				t.Budget = 290_000_00
				t.Channel = rules.BelowLimit
			},
			doubt + "化整为零",
		},
		"another item": {func(t *Terms) { t.Budget, t.Channel = 290_000_00, rules.BelowLimit }, ""},
		"split into phases": {
			func(t *Terms) {
				t.Item = "助浴服务（二期）"
				t.Budget = 290_000_00
				t.Channel = rules.BelowLimit
			},
			doubt + "化整为零",
		},
		"split under a year": {
			func(t *Terms) {
				t.Item = "2026年助浴服务"
				t.Budget = 290_000_00
				t.Channel = rules.BelowLimit
			},
			doubt + "化整为零",
		},
		"served before it is signed": {func(t *Terms) { t.Term.From = "2026-11-19" }, doubt + "先服务、后补合同"},
		"no first day":               {func(t *Terms) { t.Term.From = "" }, "履行开始日期"},
		"not signed":                 {func(t *Terms) { t.Signed = calendar.Date{} }, "请填写签订日期"},
		"no yearly budget":           {func(t *Terms) { t.Funds = nil }, ""},
		"served from that day":       {func(t *Terms) { t.Term.From = "2026-11-20" }, ""},
		"a similar item": {
			func(t *Terms) {
				t.Item = "老年助浴"
				t.Budget = 290_000_00
				t.Channel = rules.BelowLimit
			},
			doubt + "品目相近",
		},
		"that is another one": {
			func(t *Terms) {
				t.Item = "助浴椅维修"
				t.Budget = 290_000_00
				t.Channel = rules.BelowLimit
				t.Distinct = "维修器材"
			},
			"",
		},
		"the same item is never another": {
			func(t *Terms) {
				t.Item = "助浴"
				t.Budget = 290_000_00
				t.Channel = rules.BelowLimit
				t.Distinct = "不同"
			},
			doubt + "化整为零",
		},
		"a grant of a year": {func(t *Terms) { t.Channel, t.Price = rules.Grant, 299_999_99 }, ""},
		"one at the purchase limit": {
			func(t *Terms) { t.Channel, t.Price = rules.Grant, 300_000_00 },
			doubt + "达到采购限额 300,000.00 元",
		},
		"a longer one": {
			func(t *Terms) { t.Channel, t.Term.Until = rules.Grant, "2027-12-01" },
			doubt + "最长 12 个月",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			terms := care(t)
			test.change(&terms)
			irregular, err := terms.CheckWithoutCase(limits(t), earlier)
			requireOutcome(t, test.says, append(irregular, terms.DoubtsWithoutCase(limits(t), earlier)...), err)
		})
	}
}

func TestSplitCountsByBudgetYear(t *testing.T) {
	t.Parallel()
	terms := care(t) // signed in 2026
	terms.Budget, terms.Channel = 290_000_00, rules.BelowLimit
	earlier := []rules.Bought{
		{Number: "A1", Item: terms.Item, Day: "2027-04-02", Budget: 290_000_00, Channel: rules.BelowLimit},
	}
	require.NoError(t, terms.CheckMethod(limits(t), earlier))
	served, funded := terms, terms
	served.Term.From, funded.Funds = "2027-04-02", []Fund{{Year: 2027}}
	require.ErrorContains(t, served.CheckMethod(limits(t), earlier), "化整为零")
	require.ErrorContains(t, funded.CheckMethod(limits(t), earlier), "化整为零")
}

func TestWhatAContractAddsToTheYearsPurchases(t *testing.T) {
	t.Parallel()
	p, ofCase := started(t), registered(t, func(c *Terms) { c.Case = caseNumber })
	cases := []rules.Bought{{Number: caseNumber, Budget: 7}}
	for name, c := range map[string]struct {
		in     *play
		except string
		want   []int64
	}{
		"its budget":                    {p.after(supplement(t)), "", []int64{7, 960_000_00}},
		"itself":                        {p, "c1", []int64{7}},
		"another buyer's":               {registered(t, func(c *Terms) { c.Unit = "XW-02" }), "", []int64{7}},
		"void":                          {p.after(voided()), "", []int64{7}},
		"annulled":                      {ofCase.after(annulled(t)), "", []int64{7}},
		"a grant":                       {granted(t), "", []int64{7}},
		"a settled grant":               {granted(t).after(settledAt(t, 1)), "", []int64{7}},
		"of a case that does not count": {registered(t, func(c *Terms) { c.Case = "XW-CG-2025-001" }), "", []int64{7}},
		"counted with its case":         {ofCase, "", []int64{7}},
		"ended at a fen":                {ofCase.after(reducedTo(t, 2, 1), termination(t)), "", []int64{1}},
		"ended at nothing":              {p.after(termination(t)), "", []int64{7}},
		"below the limit":               {belowLimit(t), "", []int64{7, 290_000_00}},
		"with its supplement":           {belowLimit(t).after(supplementOf(t, 15_000_00)), "", []int64{7, 295_000_00}},
	} {
		all, err := Purchases(t.Context(), shelf{book: c.in.book}, "XW-01", c.except, cases)
		require.NoError(t, err)
		assert.Equal(t, c.want, slicex.Map(all, func(b rules.Bought) int64 { return b.Budget }), name)
		assert.Equal(t, caseNumber, all[0].Number, name)
	}
}

func TestAContractThatASmallPurchaseNamesIsNotAddedToIt(t *testing.T) {
	t.Parallel()
	inForce := belowLimit(t).book
	small := []rules.Bought{{Number: caseNumber, Budget: inForce.Total(), OwnContract: inForce.Number}}

	for _, book := range []*Book{inForce, belowLimit(t).after(termination(t)).book} {
		all, err := Purchases(t.Context(), shelf{book: book}, "XW-01", "", small)

		require.NoError(t, err)
		assert.Equal(t, small, all)
	}
}
