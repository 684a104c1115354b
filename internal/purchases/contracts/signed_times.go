package contracts

import (
	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
)

// A clerk may void a contract and register it again by hand. This file finds the deadlines that he moves by that.

// TimesOfSigning returns the times with which a signing registers its contract. If it registers none, the case does not
// know the contract's days, and the result has only a payment period that the case states.
func TimesOfSigning(c purchases.SignedContract, l Limits) purchases.SignedTimes {
	if !c.Registers {
		return purchases.SignedTimes{PayWithin: c.PayWithin}
	}
	return FromSigning("", "", c, l).times()
}

func (t Terms) times() purchases.SignedTimes {
	times := purchases.SignedTimes{PayWithin: t.PayWithin, BondDue: (&Book{Terms: t}).findBond(PerformanceBond).Due}
	_, times.Until = t.termDays()
	for _, m := range t.Milestones {
		if m.Advance {
			times.AdvanceDue = calendar.Later(times.AdvanceDue, m.Due)
		} else {
			times.LastDue = calendar.Later(times.LastDue, m.Due)
		}
	}
	return times
}

// findLaterTimes returns a departure for each way in which the terms give more time than was signed.
func (t Terms) findLaterTimes(signed purchases.SignedTimes) (found procedure.Findings) {
	own := t.times()
	if signed.PayWithin != 0 && own.PayWithin > signed.PayWithin {
		found.Doubt(CodeDay, "pay_within", "付款期限为验收后 %d 日，长于签订时的 %d 日", own.PayWithin, signed.PayWithin)
	}

	for _, day := range []struct {
		field, name string
		is, was     calendar.Date
	}{
		{"term", "合同止日", own.Until, signed.Until},
		{"milestones", "最后一期的完成日期", own.LastDue, signed.LastDue},
		{advanceField, "预付款的支付期限", own.AdvanceDue, signed.AdvanceDue},
		{"bonds", "履约保证金的退还期限", own.BondDue, signed.BondDue},
	} {
		if !day.was.IsZero() && day.is.After(day.was) {
			found.Doubt(CodeDay, day.field, "%s为%s，晚于签订时的%s", day.name, day.is.Long(), day.was.Long())
		}
	}
	return found
}
