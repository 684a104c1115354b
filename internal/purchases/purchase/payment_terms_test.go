package purchase

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
	"gongzhi/test/findingtest"
)

func TestAdvanceIsSetOffInProportion(t *testing.T) {
	t.Parallel()
	f := homeCare(t)
	f.Parts = []Part{{f.From, 100_00}, {f.From, 100_00}, {f.Until, 100_00}}
	f.PaymentTerms = PaymentTerms{Advance: 100_00, PayWithin: 15}
	var sums []int64
	parts := f.contractParts(f.From)
	for _, p := range parts {
		sums = append(sums, p.Fen)
	}
	require.Equal(t, []int64{100_00, 66_67, 66_67, 66_66}, sums)
	require.Equal(t, f.From.AddDays(15), parts[0].Due)
}

func TestTheContractIsPaidAsAnnouncedAndWithinTheLaw(t *testing.T) {
	t.Parallel()
	const price = 912_000_00
	announced := func(r *trial) {
		r.AdvanceRate = 30
		r.Advance = 273_600_00
		r.BondRate = 10
		r.Bond = 91_200_00
	}

	checkRows(t, announced, func(ch *checker) { ch.checkPaymentTerms(price) },
		when("as announced", unchanged),
		when("rounded to yuan", func(r *trial) { r.Advance -= 99 }),
		when("a yuan more", func(r *trial) { r.Advance += 1_00 },
			"doubt purchase.advance advance: 30%，即 273,600.00 元，合同中为 273,601.00"),
		when("all in advance", func(r *trial) {
			r.AdvanceRate, r.Advance = 100, price
		}, "block purchase.advance advance"),
		when("a negative advance", func(r *trial) { r.AdvanceRate, r.Advance = 0, -1 },
			"block purchase.advance advance"),
		when("60 days", func(r *trial) { r.PayWithin = 60 }),
		when("61 days", func(r *trial) { r.PayWithin = 61 }, "block purchase.pay_within pay_within: 1 至 60 日"),
		when("negative days", func(r *trial) { r.PayWithin = -1 }, "block purchase.pay_within pay_within"),
		when("a fen above a tenth", func(r *trial) { r.Bond++ }, "block "+rules.CodeBond+" performance_bond"),
		when("an unannounced bond", func(r *trial) { r.BondRate = 0 },
			"doubt purchase.performance_bond performance_bond: 未规定履约保证金"),
		when("an unannounced advance", func(r *trial) { r.AdvanceRate = 0 },
			"doubt purchase.advance advance: 未规定预付款"),
		when("30 days ahead", func(r *trial) { r.Parts[0].Price, r.Parts[1].Price = 531_000_00, 381_000_00 }),
		when("31 days ahead", func(r *trial) { r.Parts[0].Price, r.Parts[1].Price = 532_000_00, 380_000_00 },
			"doubt purchase.early_part parts: 截至第 1 期，服务仅履行 182 天（共 365 天），付款已达合同金额的 58%"),
	)

	r := current(t)
	announced(r)
	r.PayWithin = 61
	r.finds(Signed, procedure.Block, "purchase.pay_within", "第九条")
	proposed := Check(r.Form, Signed, r.c).Proposed
	require.Equal(t, r.Advance, proposed["advance"])
	require.Equal(t, r.Bond, proposed["performance_bond"])
}

func TestAContractStatesTheAmountsThatWereAnnounced(t *testing.T) {
	t.Parallel()
	awarded := courseOf(t).awarded.on("2026-11-20")
	missing := func(stage procedure.Stage, amounts string) procedure.Findings {
		raw, _, err := Procedure().WithValues(encoded(t, awarded.form), []byte(amounts))
		require.NoError(t, err)
		who := procedure.Filer{Actor: procedure.Actor{Unit: "XW-01"}, Case: awarded.number, Stage: stage.Name}
		check, err := Intake(intakeOf(awarded).Reads).Check(t.Context(), raw, who, day(t, awarded.today).Start())
		require.NoError(t, err)
		return slicex.Filter(check.Findings, func(f procedure.Finding) bool { return f.Code == "form.required" })
	}

	const announced = `{"advance_rate": 30, "bond_rate": 5`
	findingtest.Require(t, missing(Signature, announced+"}"),
		"block form.required advance: 30%", "block form.required performance_bond: 5%")
	findingtest.Require(t, missing(Signature, announced+`, "advance": 0, "performance_bond": 0}`))
	findingtest.Require(t, missing(Signature, "{}"))
	findingtest.Require(t, missing(Notice, announced+"}"))
}

func TestAnAdvanceIsDueWithinTheService(t *testing.T) {
	t.Parallel()
	signed := day(t, "2026-11-01")
	require.Equal(t, day(t, "2026-12-01"), AdvancePart(1, signed, day(t, "2026-12-02"), 0).Due)
	require.Equal(t, day(t, "2026-11-16"), AdvancePart(1, signed, day(t, "2026-12-02"), 15).Due)
	require.Equal(t, day(t, "2026-11-30"), AdvancePart(1, signed, day(t, "2026-11-30"), 0).Due)
}

func TestTheLedgerGetsTheProviderAndAStandard(t *testing.T) {
	t.Parallel()
	f := current(t).Form
	findingtest.Require(t, CheckProviderCode(codeA, codeA, f))
	findingtest.Require(t, CheckProviderCode(codeA, "", f))
	findingtest.Require(t, CheckProviderCode("", codeA, f))
	findingtest.Require(t, CheckProviderCode("", "", f), "warn purchase.provider_code provider_code: 该项留空")
	findingtest.Require(t, CheckProviderCode("1", codeA, f), "block purchase.provider_code provider_code")
	findingtest.Require(t, CheckProviderCode(codeB, codeA, f), "warn purchase.provider_code provider_code: "+codeA)
	require.Equal(t, strings.Repeat("餐", 200), AcceptanceStandard(strings.Repeat("餐", 200)))
	require.Equal(t, "见合同第一条", AcceptanceStandard(strings.Repeat("餐", 201)))

	c, err := intakeOf(courseOf(t, func(f *Form) { f.Advance, f.Bidders[0].Code = 1_00, codeA }).signed).
		SignedContract(t.Context(), "CG-1")
	require.NoError(t, err)
	require.Equal(t, codeD, c.ProviderCode)
	require.Equal(t, map[string]string{codeA: "甲"}, c.Others)
	require.Equal(t, []string{"", f.Need, f.Need}, slicex.Map(c.Parts, func(p purchases.ContractPart) string {
		return p.Standard
	}))
}
