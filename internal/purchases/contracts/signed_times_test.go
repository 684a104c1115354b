package contracts

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"gongzhi/internal/purchases"
	"gongzhi/rules"
)

func TestWhichSecondRegistrationsGiveMoreTime(t *testing.T) {
	t.Parallel()
	signed := purchases.SignedContract{
		Term: rules.Term{From: "2026-12-01", Until: "2027-11-30"},
		Parts: []purchases.ContractPart{
			{Due: day(t, "2026-12-20"), Fen: 100_000_00, Advance: true},
			{Due: day(t, "2027-11-20"), Fen: 400_000_00},
		},
		Bond:      10_000_00,
		Registers: true,
	}
	byHand := signed
	byHand.Registers = false
	usual := Limits{PayWithin: 30}

	for name, c := range map[string]struct {
		change func(*Terms)
		says   string
	}{
		"the signed terms":   {func(*Terms) {}, ""},
		"less time to pay":   {func(c *Terms) { c.PayWithin = 29 }, ""},
		"more time to pay":   {func(c *Terms) { c.PayWithin = 31 }, "31 日，长于签订时的 30 日"},
		"a postponed term":   {func(c *Terms) { c.Term.Until = "2027-12-01" }, "合同止日"},
		"a later advance":    {func(c *Terms) { c.Milestones[0].Due = day(t, "2026-12-21") }, "预付款的支付期限"},
		"a later last part":  {func(c *Terms) { c.Milestones[1].Due = day(t, "2027-11-21") }, "最后一期"},
		"a bond kept longer": {func(c *Terms) { c.Bonds[0].Due = day(t, "2027-12-31") }, "履约保证金的退还期限"},
	} {
		terms := FromSigning("", "", signed, usual)
		c.change(&terms)

		said := ""
		for _, f := range terms.findLaterTimes(TimesOfSigning(signed, usual)) {
			said += f.Message
		}
		assertDeparture(t, c.says, said, name)
		assert.Empty(t, terms.findLaterTimes(TimesOfSigning(byHand, usual)), "%s: the case states no times", name)
	}
}
