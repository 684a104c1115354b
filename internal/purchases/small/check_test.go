package small

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/rules"
	"gongzhi/test/findingtest"
)

func october(day int) calendar.Date { return calendar.Date{Year: 2026, Month: 10, Day: day} }

// trial is a form with what it is checked against.
type trial struct {
	Form
	c Context
}

// applied returns an application of today's version for 3,000 yuan, which is filed on 12 October for that day.
func applied(t *testing.T) *trial {
	t.Helper()
	pack, err := rules.Load(purchase.PackID)
	require.NoError(t, err)
	f := Form{
		Version:    versions.Latest(),
		Title:      "重阳节音响",
		Item:       "活动服务",
		Supplier:   "安康养老",
		Amount:     3000_00,
		BudgetLine: "工作经费",
		From:       october(12),
	}
	return &trial{f, Context{Today: f.From, Filed: f.From, Pack: pack, Stored: f, Communities: []string{"0101"}}}
}

// bought adds an open purchase of the same day.
func (r *trial) bought(item, supplier string, fen int64) {
	other := Form{Title: "别的", Item: item, Supplier: supplier, Amount: fen, From: r.From}
	r.c.Others = append(r.c.Others, purchases.SmallCase{
		Number:    fmt.Sprint("XE-", len(r.c.Others)+1),
		Open:      true,
		SmallForm: other,
	})
	r.c.Earlier = r.c.Others.Bought()
}

// quoted sets the amount, and the quotes of other suppliers.
func (r *trial) quoted(fen int64, others ...int64) {
	r.Amount, r.Until = fen, october(30)
	for i, price := range others {
		r.Quotes = append(r.Quotes, purchases.Quote{Name: []string{"东风商行", "南山文具"}[i], Price: price})
	}
}

// checkRow is a change of a valid form, with all the findings that it must draw: see findingtest.Require.
type checkRow struct {
	name   string
	change func(*trial)
	want   []string
}

func when(name string, change func(*trial), want ...string) checkRow {
	return checkRow{name, change, want}
}

func unchanged(*trial) {}

// checkRows checks applied at a stage for each row, after the change that all rows share. It ignores the
// findings that are fine.
func checkRows(t *testing.T, stage string, shared func(*trial), rows ...checkRow) {
	t.Helper()
	for _, row := range rows {
		t.Run(row.name, func(t *testing.T) {
			r := applied(t)
			shared(r)
			row.change(r)
			found := slices.DeleteFunc(Check(r.Form, stage, r.c).Findings, func(f procedure.Finding) bool {
				return f.Level == procedure.Fine
			})
			findingtest.Require(t, found, row.want...)
		})
	}
}

func TestAnApplicationIsCompleteAndTimely(t *testing.T) {
	t.Parallel()
	checkRows(t, "", unchanged,
		when("complete", unchanged),
		when("no amount", func(r *trial) { r.Amount = 0 }, "block form.required amount"),
		when("a negative one", func(r *trial) { r.Amount = -1 }, "block form.range amount"),
		when("no supplier's name", func(r *trial) { r.Supplier = "甲" }, "block small.supplier supplier"),
		when("a long need", func(r *trial) { r.Need = strings.Repeat("用", 2001) }, "block form.range need: 2000 字"),
		when("a community twice", func(r *trial) {
			r.Form.Communities = []string{"0101", "0101"}
		}, "block purchase.community communities: 第 2 个"),
		when("a foreign one", func(r *trial) {
			r.Form.Communities = []string{"0201"}
		}, "block purchase.community communities: 第 1 个"),
		when("no day", func(r *trial) { r.From = calendar.Date{} }, "block form.required from"),
		when("yesterday", func(r *trial) { r.From = october(11) }, "doubt small.early from: 事后补办"),
		when("over a year ago", func(r *trial) { r.From = october(11).AddMonths(-12) },
			"warn small.day from: 核对年份", "doubt small.early from"),
		when("in a year", func(r *trial) { r.From = r.From.AddMonths(12) }),
		when("a day later", func(r *trial) { r.From = october(13).AddMonths(12) }, "block small.day from: 超过 12 个月"),
		when("it ends before it begins", func(r *trial) { r.Until = october(11) }, "block small.day until"),
		when("it lasts a year", func(r *trial) { r.Until = october(11).AddMonths(12) }),
		when("a day longer", func(r *trial) { r.Until = october(12).AddMonths(12) }, "block "+rules.CodeTerm+" until"),
		when("a job fair", func(r *trial) { r.Title = "招聘会的音响" }),
		when("hiring", func(r *trial) { r.Item = "劳务 派遣" },
			"warn small.prohibited item: “劳务派遣”。招聘人员、劳务派遣、公益性岗位不论金额大小均不得纳入政府购买服务（政府购买服务管理办法第十条）"),
	)
}

func TestATierNeedsItsQuotesOrAReason(t *testing.T) {
	t.Parallel()
	checkRows(t, "", unchanged,
		when("a fen below the second tier", func(r *trial) { r.quoted(4999_99) }),
		when("two quotes in it", func(r *trial) { r.quoted(5000_00, 6000_00) },
			"block small.few_quotes why_few: 第二档须有 3 家报价，当前含选定的供应商仅 2 家"),
		when("three letters as a reason", func(r *trial) { r.Amount, r.WhyFew = 5000_00, "来不及" },
			"block small.few_quotes why_few"),
		when("four", func(r *trial) { r.Amount, r.WhyFew = 5000_00, "只此一家" }, "warn small.few_quotes why_few: 已写明理由"),
		when("three quotes, one as low", func(r *trial) { r.quoted(5000_00, 5000_00, 6000_00) }),
		when("one a fen lower", func(r *trial) { r.quoted(5000_00, 4999_99, 6000_00) },
			"block small.not_lowest why_chosen: 高 0.01 元"),
		when("the chosen one twice", func(r *trial) {
			r.quoted(5000_00, 5500_00, 6000_00)
			r.Supplier = "东风商行 "
		}, "block small.quote_twice quotes.0.name"),
		when("a contract after the start", func(r *trial) {
			r.quoted(30_000_00, 31_000_00, 32_000_00)
			r.From = october(11)
		}, "doubt small.early from: 事后补办"),
		when("a contract without an end", func(r *trial) {
			r.quoted(30_000_00, 31_000_00, 32_000_00)
			r.Until = calendar.Date{}
		}, "block form.required until"),
		when("the limit", func(r *trial) { r.Amount = 300_000_00 }, "block small.limit amount"),
	)
}

func TestPurchasesOfOneItemOrSupplierAreAddedUp(t *testing.T) {
	t.Parallel()
	const split = "warn " + rules.CodePurchaseSplit
	checkRows(t, "", unchanged,
		when("a fen below the limit", func(r *trial) { r.bought("活动服务", "东风商行", 296_999_99) }),
		when("at the limit", func(r *trial) {
			r.bought("活动 服务", "东风商行", 297_000_00)
		}, "block small.limit amount: （XE-1）合计 300,000.00 元"),
		when("a similar item", func(r *trial) { r.bought("节日活动", "东风商行", 297_000_00) }, split+" item: XE-1 与本次品目相近"),
		when("one day, one tier", func(r *trial) { r.bought("辅具", "安康养老", 1999_99) }),
		when("one day, the next tier", func(r *trial) { r.bought("辅具", "安康养老", 2000_00) },
			split+" supplier: 合计 5,000.00 元，属于第二档"),
		when("the same amount twice", func(r *trial) { r.bought("辅具", "安康养老", 3000_00) },
			"warn small.twice supplier: XE-1"),
		when("one supplier reaches the limit", func(r *trial) {
			r.bought("辅具", "安康养老", 297_000_00)
			r.From = october(13)
		}, "warn small.same_supplier supplier: 达到采购限额"),
	)

	checkRows(t, "", func(r *trial) { r.Version = 1 },
		when("version 1, another supplier", func(r *trial) { r.bought("灯光", "东风商行", 3000_00) }),
		when("version 1, the same tier", func(r *trial) { r.bought("辅具", "安康养老", 100_00) }),
		when("version 1, the next tier", func(r *trial) {
			r.bought("音响", "安康养老", 3000_00)
			r.bought("辅具", "安康养老", 100_00)
		}, "warn small.twice supplier: XE-1 也于同日", "warn small.same_supplier supplier: 合计 6,100.00 元，属于第二档"),
	)
}

func TestTheAssessmentNamesTheTierAndEachWarning(t *testing.T) {
	t.Parallel()
	r := applied(t)
	assessment := func() any { return Check(r.Form, "", r.c).Derived["assessment"] }
	require.Equal(t, "本次 3,000.00 元，属于第一档（不足 5,000 元）：无需比价，街道负责人审批（系统默认）。", assessment())
	r.Item = "劳务派遣"
	require.Contains(t, assessment(), "。\n请注意：名称或品目中含有“劳务派遣”")

	r = applied(t)
	r.bought(r.Item, "东风商行", 31_000_00)
	require.Contains(t, assessment(), "合计 34,000.00 元，未达到采购限额。按本次的金额属于第一档")
	r.c.Earlier[0].Channel, r.c.Earlier[0].Budget = rules.Talks, 960_000_00
	require.Contains(t, assessment(), "本次 3,000.00 元，属于第一档")
	r.Version = 1
	require.Contains(t, assessment(), "合计 963,000.00 元，属于第三档", "in version 1 the year's total decides")
}

func TestALaterPurchaseDependsOnWhatItHasInCommon(t *testing.T) {
	t.Parallel()
	later := purchases.SmallCase{SmallForm: Form{Item: "树苗", Supplier: "南山文具", From: october(12)}}
	for name, row := range map[string]struct {
		change   func(*Form)
		isWarned bool
	}{
		"another amount":  {func(f *Form) { f.Amount-- }, false},
		"its supplier":    {func(f *Form) { f.Supplier = later.Supplier }, true},
		"its item":        {func(f *Form) { f.Item = later.Item }, true},
		"in another year": {func(f *Form) { f.Item, f.From = later.Item, f.From.AddMonths(12) }, false},
	} {
		was, is := applied(t).Form, applied(t).Form
		row.change(&is)
		require.Equal(t, row.isWarned, relate(later, was) != relate(later, is), name)
	}
}
