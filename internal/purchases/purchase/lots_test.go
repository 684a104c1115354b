package purchase

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

func divide(f *Form) {
	f.Lots = []Lot{
		{Title: "助餐", Need: "每日送餐", Budget: 700_000_00, Ceiling: 680_000_00},
		{Title: "助浴", Need: "每周助浴", Budget: 260_000_00},
	}
}

func TestLotsDivideTheBudgetAndTheCommunities(t *testing.T) {
	t.Parallel()
	checkRows(t, func(r *trial) { divide(&r.Form) }, (*checker).checkCommonTerms,
		when("two lots", unchanged),
		when("two lots with renewals", func(r *trial) { r.Renewals, r.Steady = 1, true }),
		when("one lot", func(r *trial) { r.Lots = r.Lots[:1] }, "block purchase.lots lots: 至少有两个"),
		when("lots of a lot", func(r *trial) {
			r.Origin = &Origin{Title: "养老", Lot: 1}
		}, "block purchase.lots lots: 「养老」的一部分"),
		when("a single source", func(r *trial) { r.Channel = rules.SoleSource }, "block purchase.lots lots: 单一来源"),
		when("a ceiling of the whole", func(r *trial) { r.Ceiling = 1 }, "block purchase.lots ceiling"),
		when("a fen is missing", func(r *trial) { r.Lots[1].Budget-- },
			"block purchase.lots_sum lots: 959,999.99 元，应等于预算金额 960,000.00"),
		when("no budget", func(r *trial) { r.Lots[1].Budget = 0 }, "block "+rules.CodeMoney+" lots: 第 2 包的预算"),
		when("a ceiling at the budget", func(r *trial) { r.Lots[1].Ceiling = 260_000_00 }),
		when("a fen above", func(r *trial) { r.Lots[1].Ceiling = 260_000_01 },
			"block purchase.lot_ceiling lots: 第 2 包"),
		when("a negative ceiling", func(r *trial) { r.Lots[0].Ceiling = -1 }, "block purchase.lot_ceiling lots: 第 1 包"),
		when("a title twice", func(r *trial) { r.Lots[1].Title = "助餐" }, "block purchase.name lots: 第 2 项"),
		when("a long title", func(r *trial) {
			r.Lots[1].Title = strings.Repeat("浴", 21)
		}, "block form.required lots: 第 2 包的名称，最多 20 字"),
		when("no need", func(r *trial) { r.Lots[1].Need = "" }, "block form.required lots: 第 2 包的需求，最多 2000 字"),
		when("the longest need", func(r *trial) { r.Need = strings.Repeat("餐", 4992) }),
		when("a longer one", func(r *trial) {
			r.Need, r.Lots[1].Need = strings.Repeat("餐", 4992), "每周助浴。"
		}, "block purchase.lots lots: 第 2 包"),
		when("a community each", func(r *trial) {
			r.Lots[0].Communities, r.Lots[1].Communities = []string{"0101"}, []string{"0102"}
		}),
		when("one is left out", func(r *trial) {
			r.Lots[0].Communities, r.Lots[1].Communities = []string{"0101"}, []string{"0101"}
		}, "block purchase.lot_community lots: 有 1 个社区"),
		when("a foreign one", func(r *trial) {
			r.Lots[1].Communities = []string{"0201"}
		}, "block purchase.lot_community lots: 第 2 包的第 1 个"),
		when("one twice", func(r *trial) {
			r.Lots[1].Communities = []string{"0101", "0101"}
		}, "block purchase.lot_community lots: 第 2 包的第 2 个"),
	)
}

func TestAFilingHasAtMostTwentyLotsAndNoOrigin(t *testing.T) {
	t.Parallel()
	codes := func(f Form) []string {
		return slicex.Map(Procedure().CheckFiledForm(encoded(t, f)), func(f procedure.Finding) string { return f.Code })
	}
	f := Form{
		Communities: []string{"0101"},
		Budget:      1_00,
		Lots:        slices.Repeat([]Lot{{Title: "片区", Need: "送餐", Budget: 1_00}}, 20),
	}
	require.Empty(t, codes(f))
	f.Lots = append(f.Lots, f.Lots[0])
	require.Equal(t, []string{procedure.CodeLimit}, codes(f))
	f.Lots, f.Origin = nil, &Origin{Case: "CG-1", Title: "别的", Lot: 1}
	require.Equal(t, []string{"form.fixed"}, codes(f))
}

func TestALotGetsItsShareOfDepositAndReserve(t *testing.T) {
	t.Parallel()
	f := homeCare(t)
	divide(&f)
	f.Deposit = 10_000_00
	f.Kept = 100
	f.KeptSmall = 96
	f.Served = "两个社区"
	f.Lots[1].Communities = []string{"0102"}

	meals, baths := f.LotForm(1), f.LotForm(2)
	require.Equal(t, []int64{700_000_00, 680_000_00, 7_291_00, 73, 70}, []int64{
		meals.Budget, meals.Ceiling, meals.Deposit, meals.Kept, meals.KeptSmall,
	})
	require.Equal(t, f.Communities, meals.Communities)
	require.Equal(t, "两个社区", meals.Served)
	require.Equal(t, f.Title+"（第 2 包：助浴）", baths.Title)
	require.Equal(t, f.Need+"\n本包：每周助浴", baths.Need)
	require.Equal(t, []string{"0102"}, baths.Communities)
	require.Empty(t, baths.Served)
	require.Equal(t, &Origin{Title: f.Title, Lot: 2}, baths.Origin)
	require.Empty(t, baths.Lots)

	says(t, f.LotsText(), "分为 2 个采购包", "第 1 包：助餐；预算 700,000.00 元；最高限价 680,000.00 元；保证金 7,291.00 元；需求：每日送餐。\n")
	f.Deposit = 0
	says(t, f.LotsText(), "第 2 包：助浴；预算 260,000.00 元；需求：每周助浴。")
}

func TestADividedPurchaseEndsAsItsBestLot(t *testing.T) {
	t.Parallel()
	done := &procedure.Outcome{State: procedure.Completed}
	ended := &procedure.Outcome{State: procedure.Revoked}
	failed := &procedure.Outcome{State: procedure.Rejected}
	for _, row := range []struct {
		lots  []*procedure.Outcome
		state procedure.CaseState
		text  string
	}{
		{lots: []*procedure.Outcome{done, ended}, state: procedure.Completed, text: "第 1 包服务已完成；第 2 包合同提前解除"},
		{lots: []*procedure.Outcome{failed, ended}, state: procedure.Revoked, text: "第 1 包未成交；第 2 包合同提前解除"},
		{
			lots:  []*procedure.Outcome{nil, {State: procedure.Withdrawn}},
			state: procedure.Rejected,
			text:  "第 1 包未开始采购；第 2 包" + procedure.Withdrawn.Ending(),
		},
	} {
		state, text := LotsOutcome(row.lots)
		require.Equal(t, row.state, state)
		require.Equal(t, "各采购包均已结束："+row.text, text)
	}
}

func TestALotIsCheckedWithWhatItHasCopied(t *testing.T) {
	t.Parallel()
	asLot := func(r *trial) {
		r.Origin = &Origin{Lot: 1}
		r.c.Stored.Origin = &Origin{Lot: 1}
		r.c.WholeBudget = r.Budget
		r.c.Today, r.Budget = day(t, "2026-08-20"), 700_000_00
	}
	checkRows(t, asLot, (*checker).checkInitialForm,
		when("a survey of that day", func(r *trial) { r.Survey = r.c.Today }),
		when("a later survey", func(r *trial) { r.Survey = r.c.Today.AddDays(1) }, "block purchase.survey survey"),
	)

	nextYear := func(fen int64) func(*trial) {
		return func(r *trial) {
			r.From = day(t, "2027-01-09")
			r.Until = day(t, "2028-01-08")
			r.c.Earlier = before(fen)
			r.c.Earlier[0].BudgetYear = 2027
		}
	}

	checkRows(t, asLot, (*checker).checkYearOfLot,
		when("into a year with room", nextYear(1_039_999_99)),
		when("into a year that it would split", nextYear(1_040_000_00),
			"block "+rules.CodePurchaseSplit+" from: 2,000,000.00"),
		when("within its year", func(r *trial) { r.c.Earlier = before(1_040_000_00) }),
	)

	r := current(t)
	asLot(r)
	nextYear(1_040_000_00)(r)
	r.finds(Signed, procedure.Block, rules.CodePurchaseSplit, "2,000,000.00")
}

// projectWithLots returns an invited purchase, and the cases of its lots before they have repeated its notice.
func projectWithLots(t *testing.T) (project caseLog, lots []caseLog) {
	t.Helper()
	project = courseOf(t, divide, func(f *Form) { f.Bidders, f.Report = nil, Report{} }).invited
	for n := 1; n <= 2; n++ {
		number := fmt.Sprint("CG-1-", n)
		project = project.add(procedure.ChildOpened, procedure.Child{
			Key:  fmt.Sprintf(LotKey, n),
			Kind: Kind,
			Case: number,
		})
		raw, _, err := intakeOf(project).ChildForm(t.Context(), procedure.Parent{
			Case: "CG-1",
			Key:  fmt.Sprintf(LotKey, n),
		})
		require.NoError(t, err)
		f, err := Parse(raw)
		require.NoError(t, err)
		lots = append(lots, filedAs(t, number, f))
	}

	return project, lots
}

func TestALotIsJudgedByTheBudgetOfItsProject(t *testing.T) {
	t.Parallel()
	project, lots := projectWithLots(t)
	judges := homeCare(t).Judges
	i := intakeOf(project, lots[0].typed(func(f *Form) { f.Judges = judges }), lots[1], filedAs(t, "CG-2", homeCare(t)))
	for number, siblings := range map[string][]rules.Assessor{"CG-1-1": nil, "CG-1-2": judges} {
		who := procedure.Filer{Actor: procedure.Actor{Unit: "XW-01"}, Case: number, Stage: RenewalTerms.Name}
		c, err := i.loadContext(t.Context(), Form{}, who, day(t, "2026-10-12").Start())
		require.NoError(t, err)
		require.Equal(t, int64(960_000_00), c.WholeBudget)
		require.Equal(t, siblings, c.SiblingJudges)
		require.Equal(t, []string{"CG-2"}, slicex.Map(c.Earlier, func(b rules.Bought) string { return b.Number }))
	}
}

func TestALotRepeatsTheNoticesOfItsProject(t *testing.T) {
	t.Parallel()
	project, lots := projectWithLots(t)
	repeat := func(project, lot caseLog, stage procedure.Stage) *Form {
		rep := procedure.Repetition{
			Child: lot.number,
			Stage: stage.Name,
			AsOf:  procedure.AsOf{Case: "CG-1", Command: "unrecorded"},
		}
		raw, err := intakeOf(project, lot).RepeatedForm(t.Context(), rep)
		require.NoError(t, err)
		if raw == nil {
			return nil
		}
		f, err := Parse(raw)
		require.NoError(t, err)
		return &f
	}
	lot := lots[1]
	require.Equal(t, "CG-1", lot.form.Origin.Case)
	require.Equal(t, 2, lot.form.Origin.Lot)
	require.Equal(t, calendar.Date{}, lot.form.Open)
	lot.form = *repeat(project, lot, Invitation)
	require.Equal(t, project.form.Open, lot.form.Open)
	lot = lot.on("2026-09-24").invite()
	require.Nil(t, repeat(project, lot, Invitation), "it is published")
	require.Nil(t, repeat(project, lot.fail(), Change), "the lot has restarted")

	corrected := project.typed(func(f *Form) {
		f.Open = day(t, "2026-10-20")
		f.ChangeWas = "每周助浴"
		f.Change = "每日助浴"
	})
	for own, want := range map[string]string{
		"2026-10-12": "2026-10-20",
		"2026-10-19": "2026-10-20",
		"2026-10-21": "2026-10-21",
	} {
		f := repeat(corrected, lot.typed(func(f *Form) { f.Open, f.Weight = day(t, own), 25 }), Change)
		require.Equal(t, want, f.Open.String(), own)
		require.Equal(t, int64(25), f.Weight, own)
		require.Equal(t, "每日助浴", f.Change, own)
	}
	corrected.form.ChangeWas = "每日送餐"
	require.Equal(t, "本次更正仅涉及其他采购包的需求，本包需求不变。", repeat(corrected, lot, Change).Change)
}

func TestLotsAreListedWithTheirWinners(t *testing.T) {
	t.Parallel()
	project, lots := projectWithLots(t)
	won := courseOf(t).awarded
	won.number = "CG-1-1"
	listed, err := intakeOf(project, won, lots[1]).Lots(t.Context(), "CG-1")
	require.NoError(t, err)
	require.Equal(t, []purchases.Lot{
		{No: 1, Title: "助餐", Need: "每日送餐", Budget: 700_000_00, Case: "CG-1-1", Winner: "丙", Price: 912_000_00},
		{No: 2, Title: "助浴", Need: "每周助浴", Budget: 260_000_00, Case: "CG-1-2"},
	}, listed)
}
