package contracts

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/purchases"
	"gongzhi/rules"
)

func TestLimitsOfTerms(t *testing.T) {
	t.Parallel()
	oneDay := func(c *Terms) {
		c.Channel = rules.Grant
		c.Term.From = c.Term.Until
		c.Milestones[0].Due = c.Milestones[1].Due
	}

	advanceOn := func(due, signed string) func(*Terms) {
		return func(c *Terms) {
			c.Bonds, c.Signed = nil, day(t, signed)
			c.Milestones[0].Advance, c.Milestones[0].Due = true, day(t, due)
		}
	}

	signedOn := func(d string) func(*Terms) {
		return func(c *Terms) {
			c.Signed = day(t, d)
			c.Bonds = nil
			c.Funds = c.Funds[1:]
		}
	}

	thisLimits := limits(t)
	for name, test := range map[string]struct {
		change func(*Terms)
		says   string
	}{
		"no number":                {func(c *Terms) { c.Number = " " }, "请填写合同编号"},
		"no code":                  {func(c *Terms) { c.Provider.Code = "" }, "信用代码"},
		"no code in the case":      {func(c *Terms) { c.Provider.Code, c.Case = "", caseNumber }, ""},
		"a wrong code in the case": {func(c *Terms) { c.Provider.Code, c.Case = "1", caseNumber }, "信用代码"},
		"a code in lower case":     {func(c *Terms) { c.Provider.Code = strings.ToLower(otherCode) }, "信用代码"},
		"no method":                {func(c *Terms) { c.Channel = "" }, "请选择采购方式"},
		"no community":             {func(c *Terms) { c.Communities = nil }, "服务社区"},
		"the whole budget":         {func(c *Terms) { c.Budget = c.Price }, ""},
		"a fen above the budget":   {func(c *Terms) { c.Budget = c.Price - 1 }, "政府采购法第六条"},
		"above a small budget":     {func(c *Terms) { c.Budget, c.Channel = 1, rules.BelowLimit }, "超过预算 0.01 元。"},
		"not signed":               {func(c *Terms) { c.Signed = calendar.Date{} }, "签订日期"},
		"signed on the last day":   {signedOn("2027-11-30"), ""},
		"signed after the end":     {signedOn("2027-12-01"), ""},
		"no day to pay":            {func(c *Terms) { c.PayWithin = 0 }, "1 至 60 日"},
		"one day to pay":           {func(c *Terms) { c.PayWithin = 1 }, ""},
		"60 days to pay":           {func(c *Terms) { c.PayWithin = 60 }, ""},
		"61 days below the limit":  {func(c *Terms) { c.PayWithin, c.Channel = 61, rules.BelowLimit }, "支付条例第九条"},
		"a year twice":             {func(c *Terms) { c.Funds[1].Year = 2026 }, "重复"},
		"the fourth year after":    {func(c *Terms) { c.Funds[1].Year = 2030 }, ""},
		"the fifth year after":     {func(c *Terms) { c.Funds[1].Year = 2031 }, "不在合同期内"},
		"the year before":          {func(c *Terms) { c.Funds[1].Year = 2025 }, "不在合同期内"},
		"a year without a paper":   {func(c *Terms) { c.Funds[1].Basis = " " }, "批复文件"},
		"all in one year":          {func(c *Terms) { c.Funds[1].Fen = c.Budget }, ""},
		"more in one year":         {func(c *Terms) { c.Funds[1].Fen = c.Budget + 1 }, "超过采购预算"},
		"a mistyped year":          {func(c *Terms) { c.Term.From = "0026-12-01" }, "期限的起止"},
		"a grant of one day":       {oneDay, ""},
		"a grant without a start":  {func(c *Terms) { c.Channel, c.Term.From = rules.Grant, "" }, "起止"},
		"a grant that ends first": {
			func(c *Terms) { c.Channel, c.Term.From = rules.Grant, "2027-12-01" },
			"截止日期不得早于开始日期",
		},
		"the highest deposits":       {func(c *Terms) { c.Bonds[0].Fen, c.Bonds[1].Fen = 19_200_00, 91_200_00 }, ""},
		"an unknown deposit":         {func(c *Terms) { c.Bonds[0].Kind = "other" }, "种类无效"},
		"a deposit twice":            {func(c *Terms) { c.Bonds[1] = c.Bonds[0] }, "重复"},
		"a deposit due at once":      {func(c *Terms) { c.Bonds[0].Due = c.Signed }, ""},
		"a milestone twice":          {func(c *Terms) { c.Milestones[1].Name = "上半年" }, "重复"},
		"a nameless milestone":       {func(c *Terms) { c.Milestones[1].Name = " " }, "须有名称"},
		"an empty milestone":         {func(c *Terms) { c.Milestones[1].Items = nil }, "至少一项"},
		"a nameless item":            {func(c *Terms) { c.Milestones[0].Items[1].Name = " " }, "名称为空"},
		"an item twice":              {func(c *Terms) { c.Milestones[0].Items[0].Name = "助浴" }, "重复"},
		"work before the service":    {func(c *Terms) { c.Milestones[0].Due = day(t, "2026-11-30") }, "合同期限"},
		"an advance at signing":      {advanceOn("2026-11-20", "2026-11-20"), ""},
		"an advance before it":       {advanceOn("2026-11-19", "2026-11-20"), "合同期限"},
		"an advance within the term": {advanceOn("2026-12-01", "2026-12-02"), ""},
	} {
		t.Run(name, func(t *testing.T) {
			terms := care(t)
			test.change(&terms)
			requireOutcome(t, test.says, nil, terms.Check(thisLimits.PurchaseRule, thisLimits.PayMost))
		})
	}
}

func TestARefusedTermNamesTheLocalRule(t *testing.T) {
	t.Parallel()
	l := limits(t)
	long := care(t)
	dear := care(t)
	l.Local = rules.Sources{"term": {Article: "示例办法第三条"}}
	long.Term.Until, dear.Budget = "2027-12-01", 1
	register := func(terms Terms) error {
		ch := checker{Book: &Book{}, limits: l, today: terms.Signed}
		return ch.checkEntry(Entry{Agreed: &terms})
	}
	require.ErrorContains(t, register(long), "示例办法")
	require.NotContains(t, register(dear).Error(), "示例办法")
}

func TestLimitsOfAConsortium(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		change func(*Provider)
		says   string
	}{
		"one member":           {func(p *Provider) { p.Members = p.Members[:1] }, "至少有两个"},
		"another lead's name":  {func(p *Provider) { p.Name = "示例-暖阳" }, "牵头单位"},
		"another lead's code":  {func(p *Provider) { p.Code = otherCode }, "牵头单位"},
		"no name":              {func(p *Provider) { p.Members[1].Name = " " }, "第 2 个"},
		"the longest name":     {func(p *Provider) { p.Members[1].Name = strings.Repeat("名", 120) }, ""},
		"a longer name":        {func(p *Provider) { p.Members[1].Name = strings.Repeat("名", 121) }, "第 2 个"},
		"no code":              {func(p *Provider) { p.Members[1].Code = "" }, "第 2 个"},
		"a code in lower case": {func(p *Provider) { p.Members[1].Code = strings.ToLower(otherCode) }, "第 2 个"},
		"normalized codes": {
			func(p *Provider) {
				p.Code, p.Members[1].Code = strings.ToLower(p.Code), strings.ToLower(otherCode)
				*p = p.Normalized()
			},
			"",
		},
		"a code twice":        {func(p *Provider) { p.Members[1].Code = p.Code }, "重复"},
		"a negative share":    {func(p *Provider) { p.Members[1].Share = -1 }, "0 至 100"},
		"the whole":           {func(p *Provider) { p.Members[1].Share = 100 }, ""},
		"more than the whole": {func(p *Provider) { p.Members[1].Share = 101 }, "0 至 100"},
		"more together":       {func(p *Provider) { p.Members[0].Share, p.Members[1].Share = 50, 51 }, "合计 101"},
	} {
		t.Run(name, func(t *testing.T) {
			p := care(t).Provider
			p.Members = []purchases.ConsortiumMember{{Name: p.Name, Code: p.Code}, {Name: "示例-邻里", Code: otherCode}}
			c.change(&p)
			requireOutcome(t, c.says, nil, p.checkMembers())
		})
	}
}

func TestNormalizingAConsortiumLeavesTheTypedCodes(t *testing.T) {
	t.Parallel()
	const code = "91350100m000100y43"
	typed := Provider{Members: []purchases.ConsortiumMember{{Code: code}}}
	require.Equal(t, otherCode, typed.Normalized().Members[0].Code)
	require.Equal(t, code, typed.Members[0].Code)
}

// localRules are the national packs with a local source for one figure of each.
type localRules map[string]string

func (figures localRules) Load(id string) (rules.Pack, error) {
	pack, err := rules.Load(id)
	pack.Local = rules.Sources{figures[id]: {Article: "示例办法"}}
	return pack, err
}

func TestLimitsKeepTheLocalSourcesOfPurchasesAndGrants(t *testing.T) {
	t.Parallel()
	loaded, err := LoadLimits(localRules{PackID: "term", "grant": "project_term"})
	require.NoError(t, err)
	require.Equal(t, "示例办法", loaded.Local.Citation("term"))
	require.Equal(t, "示例办法", loaded.Local.Citation("project_term"))
}
