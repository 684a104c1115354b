package purchase

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/internal/purchases"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

func renewable(f *Form) { f.Renewals, f.Steady = 2, true }

// secondYear makes the trial the first renewal of homeCare, on 8 October 2027.
func secondYear(r *trial) {
	renewable(&r.Form)
	r.Origin, r.c.PreviousUntil = &Origin{Case: "CG-1", Awarded: "CG-1", Year: 2, Since: r.From}, r.Until
	r.From = day(r.t, "2027-12-01")
	r.Until = day(r.t, "2028-11-30")
	r.c.Today = day(r.t, "2027-10-08")
	r.Offers, r.Parts = r.Offers[:1], []Part{{r.Until, 900_000_00}}
}

func TestRenewalsAreYearlyAndStayWithinThreeYears(t *testing.T) {
	t.Parallel()
	checkRows(t, func(r *trial) { r.Renewals, r.Steady = 1, true }, (*checker).checkCommonTerms,
		when("one", unchanged),
		when("two need another method together", func(r *trial) { r.Renewals = 2 },
			"warn purchase.renewals_sum renewals: 3 年合计 2,880,000.00 元"),
		when("three", func(r *trial) { r.Renewals = 3 }, "block purchase.renewals renewals: 36 个月：最多续签 2 次"),
		when("less than none", func(r *trial) { r.Renewals = -1 }, "block purchase.renewals renewals: 最多续签 2 次"),
		when("the service is not steady", func(r *trial) { r.Steady = false },
			"block purchase.renewals renewals: 第二十四条"),
		when("a year and a day", func(r *trial) { r.Until = r.Until.AddDays(1) },
			"block purchase.renewals until: 最迟至2027年11月30日"),
	)
}

func TestARenewalFollowsThePreviousYear(t *testing.T) {
	t.Parallel()
	checkRows(t, secondYear, stageChecks[RenewalTerms.Name].check,
		when("the next year", unchanged),
		when("it overlaps", func(r *trial) { r.From = r.c.PreviousUntil },
			"block purchase.renewal_term from: 于2027年11月30日（周二）期满"),
		when("a year and a day", func(r *trial) { r.Until = r.Until.AddDays(1) },
			"block purchase.renewal_term until: 最迟至2028年11月30日"),
		when("the third year", func(r *trial) { r.Origin.Since = day(t, "2025-12-01") }),
		when("a day beyond it", func(r *trial) {
			r.Origin.Since = day(t, "2025-11-30")
		}, "block purchase.renewal_term until: 36 个月，最迟至2028年11月29日"),
		when("no end", func(r *trial) { r.Until = calendar.Date{} }, "block form.required until"),
		when("it begins today", func(r *trial) { r.c.Today = r.From }),
		when("it has begun", func(r *trial) { r.c.Today = r.From.AddDays(1) }, "warn purchase.term_early from"),
		when("no budget line", func(r *trial) { r.BudgetLine = "" }, "block form.required budget_line: 最多 80 字"),
		when("a budget at the price", func(r *trial) { r.Budget = 900_000_00 }),
		when("no budget", func(r *trial) { r.Budget = 0 }, "block "+rules.CodeMoney+" budget",
			"warn purchase.renewal_budget budget: 900,000.00"),
	)
}

func TestARenewalIsSignedAfterItsFundingAtNoHigherPrice(t *testing.T) {
	t.Parallel()
	funded := func(r *trial) {
		secondYear(r)
		r.c.Days[RenewalFunding.Name] = r.c.Today
	}

	checkRows(t, funded, (*checker).checkRenewalContract,
		when("at the price and the budget", func(r *trial) { r.SignedOn, r.Budget = r.c.Today, 900_000_00 }),
		when("before the funding", func(r *trial) { r.SignedOn = r.c.Today.AddDays(-1) },
			"doubt "+purchases.CodeSignedUnapproved+" signed_on: 2027年10月8日"),
		when("a fen dearer", func(r *trial) { r.Parts[0].Price++ },
			"block purchase.renewal_price parts: 900,000.01 元，高于成交价 900,000.00"),
		when("a fen over the budget", func(r *trial) { r.Budget = 899_999_99 },
			"block purchase.renewal_price parts: 预算 899,999.99"),
		when("an overlap", func(r *trial) { r.From = r.c.PreviousUntil }, "block purchase.renewal_term from"),
	)

	r := current(t)
	funded(r)
	r.Parts = nil
	r.Budget = 880_000_00
	r.c.Stored = r.Form
	r.finds(Signed, procedure.Block, "purchase.contract", "不得超过 880,000.00 元")
	require.Equal(t, []Part{{r.Until, 880_000_00}}, Check(r.Form, Signed, r.c).Proposed["parts"])

	r.Parts = []Part{{r.Until, 880_000_01}}
	r.finds(Signed, procedure.Block, "purchase.renewal_price", "超过本年度的预算")
}

func TestALateRenewalKeepsItsTermAndAsksForTheNewBudgetLine(t *testing.T) {
	t.Parallel()
	r := current(t)
	secondYear(r)
	r.c.Stored, r.c.Today = r.Form, r.From.AddDays(40)
	r.passes(RenewalTerms.Name)
	require.Equal(t, []string{"budget_line"}, Check(r.Form, RenewalTerms.Name, r.c).Outdated)

	r.SignedOn = r.c.Today
	r.passes(Signed)
	r.isIrregular(purchases.CodeBegunUnsigned)
	require.Empty(t, Check(r.Form, Signed, r.c).Outdated)

	r.SignedOn = r.Origin.Since.AddDays(-1)
	r.finds(Signed, procedure.Block, "purchase.signed_on", "第一年")
}

func TestARenewalCopiesTheServiceAndItsSupplier(t *testing.T) {
	t.Parallel()
	c := courseOf(t, renewable, func(f *Form) { f.Deposit, f.Ceiling = 9_600_00, 950_000_00 })
	renew := func(l caseLog) (Form, error) {
		raw, _, err := intakeOf(l).ChildForm(t.Context(), procedure.Parent{Case: l.number, Key: "renewal-1"})
		if err != nil {
			return Form{}, err
		}
		return Parse(raw)
	}
	_, err := renew(c.awarded)
	require.ErrorContains(t, err, "不得续签")
	says(t, c.signed.form.RenewalText(), "最多续签 2 次")

	second, err := renew(c.signed)
	require.NoError(t, err)
	require.Equal(t, &Origin{
		Case:    "CG-1",
		Title:   c.signed.form.Title,
		Year:    2,
		Awarded: "CG-1",
		Since:   day(t, "2026-12-01"),
	}, second.Origin)
	require.Equal(t, []Offer{{Name: "丙", Code: codeD, Price: 912_000_00, Small: true, Declared: "微型企业"}}, second.Offers)
	require.Equal(t, []Bidder{{Name: "丙", Code: codeD, Passed: true}}, second.Bidders)
	require.Equal(t, "2027-12-01 2028-11-30 0 0", fmt.Sprint(second.From, second.Until, second.Deposit, second.Ceiling))
	says(t, second.RenewalText(), "CG-1 成交后第 2 年", "还可以续签 1 次")

	second.Parts = []Part{{second.Until, 880_000_00}}
	third, err := renew(filedAs(t, "CG-2", second).pass(Signature, procedure.Submit))
	require.NoError(t, err)
	require.Equal(t, c.signed.form.Title+"（第 3 年续签）", third.Title)
	require.Equal(t, "CG-1", third.ProjectNumber("CG-3"))
	require.Equal(t, int64(912_000_00), third.Offers[0].Price)
	says(t, third.RenewalText(), "第 3 年的续签合同，期满后不再续签")
	_, err = renew(filedAs(t, "CG-3", third).pass(Signature, procedure.Submit))
	require.ErrorContains(t, err, "不得续签")
}

func TestAFailedOrTerminatedContractIsNotRenewed(t *testing.T) {
	t.Parallel()
	signed, r := courseOf(t, renewable).signed, current(t)
	secondYear(r)

	for why, reads := range map[string]storedCases{
		"":       {logs: []caseLog{signed}},
		"已提前解除":  {logs: []caseLog{signed.typed(func(f *Form) { f.TerminatedOn = f.From })}},
		"另行采购":   {logs: []caseLog{signed}, purchased: purchased{book: &purchases.ContractBook{Termination: "停业"}}},
		"1 项不合格": {logs: []caseLog{signed.typed(func(f *Form) { f.Checked[0].Passed = false })}},
	} {
		reads.logs = append(reads.logs, filedAs(t, "CG-2", r.Form))
		appraisal, err := intake{reads}.RefusedAnswers(t.Context(), "CG-1", Appraisal.Name, time.Time{})
		require.NoError(t, err)
		signing, err := intake{reads}.RefusedAnswers(t.Context(), "CG-2", Signed, time.Time{})
		require.NoError(t, err)
		if why == "" {
			require.Empty(t, appraisal)
			require.Empty(t, signing)
			continue
		}
		says(t, appraisal[procedure.Agree].Message, why, "「不再续签」")
		says(t, signing[procedure.Submit].Message, why, "「未能签订，不再续签」")
	}
}

func TestThePlanOfARenewalCountsFromItsService(t *testing.T) {
	t.Parallel()
	r := current(t)
	secondYear(r)

	plan := func(done ...string) schedule.DayPlan {
		p, err := intake{}.PlanDays(schedule.Planning{
			Calendar: r.c.Calendar,
			Form:     encoded(t, r.Form),
			Done:     days(t, done...),
			Today:    r.c.Today,
		})
		require.NoError(t, err)
		return p
	}

	steps := slicex.Map(plan().Steps, func(s schedule.DayStep) string { return s.Title + " " + s.Day.String() })
	require.Equal(t, []string{
		"签订续签合同 2027-11-30", "服务开始 2027-12-01", "开始续签考核 2028-10-01", "第 1 期服务期满 2028-11-30",
	}, steps)
	require.Equal(t, "2027-10-08", read(t, plan(Signed, "2027-10-08"), Signed))

	r.TerminatedOn = r.From
	require.Len(t, plan().Steps, 3)
}

func TestARunningContractIsRenewedWithinThreeYears(t *testing.T) {
	t.Parallel()
	signed, pack := courseOf(t, renewable).signed, current(t).c.Pack
	refused, err := signed.withBook(purchases.ContractBook{}).
		RefusedAnswers(t.Context(), "CG-1", Appraisal.Name, time.Time{})
	require.NoError(t, err)
	require.Empty(t, refused)
	f := signed.form
	f.Until = day(t, "2029-11-29")
	require.True(t, f.canRenew(pack))
	f.Until = day(t, "2029-11-30")
	require.False(t, f.canRenew(pack))
	require.Empty(t, f.renewalStep(pack))
}
