package purchase

import (
	"testing"

	"gongzhi/rules"
)

func TestOnlyAValidCompetingOfferMustProveItsSize(t *testing.T) {
	t.Parallel()
	socialOrganisation := func(r *trial) { r.Offers[0].Code, r.Offers[0].Small = codeB, true }
	checkRows(t, socialOrganisation, func(ch *checker) { ch.checkSizeClaim(ch.form.Offers[0], ch.form.Bidders[0]) },
		when("it claims to be a small firm", unchanged, "block purchase.not_small offers: 不属于企业"),
		when("its offer is void", func(r *trial) { r.Offers[0].Void = true }),
		when("it is the single source", func(r *trial) { r.Channel = rules.SoleSource }),
	)
}

func TestAConsortiumIsWarnedOfTheDeductionThatItLoses(t *testing.T) {
	t.Parallel()
	checkRows(t,
		func(r *trial) { r.Bidders[0].Members = pair(30) },
		func(ch *checker) { ch.checkSizeClaim(ch.form.Offers[0], ch.form.Bidders[0]) },
		when("30 % without a declaration", unchanged, "warn purchase.declaration offers: 不予价格扣除"),
		when("29 %", func(r *trial) { r.Bidders[0].Members = pair(29) }),
		when("declared", func(r *trial) { r.Offers[0].Declared = "小型企业" }),
		when("a share is reserved", func(r *trial) { r.Reserve = KeptPart }),
	)
}

func TestEveryDeductionNeedsADeclaration(t *testing.T) {
	t.Parallel()
	checkRows(t, func(r *trial) { r.Offers[1].Declared = "" }, (*checker).checkSizeDeclarations,
		when("open to all", unchanged, "block purchase.declaration offers.1.declared: 乙"),
		when("reserved, so nothing is deducted", func(r *trial) { r.Reserve = KeptWhole }),
	)
}
