package purchasing

import (
	"slices"

	"gongzhi/calendar"
	"gongzhi/procedure"
)

// CodeHeld is the code of the warning that a supplier's challenge (质疑) or complaint (投诉) holds a signed contract,
// and of the refusal to pay under it.
const CodeHeld = "contract.held"

// ContractStatus is what other cases mean for a signed contract: suppliers' challenges and complaints, and the contract
// that it renews.
type ContractStatus struct {
	// HeldSince is the first day of the hold that lasts now, or zero.
	HeldSince  calendar.Date
	EndedHolds []Hold
	// Warnings are for whoever performs or pays the contract. Each is there only while its cause lasts.
	Warnings procedure.Findings
}

// Hold is a time for which a challenge or a complaint has stopped a purchase.
type Hold struct{ From, Until calendar.Date }

// Includes reports whether the hold lasted for the whole of a day. An act on its first day may have come before it, and
// one on its last day after it.
func (h Hold) Includes(day calendar.Date) bool { return day.After(h.From) && day.Before(h.Until) }

// IsHeld reports whether the contract is on hold now.
func (s ContractStatus) IsHeld() bool { return !s.HeldSince.IsZero() }

// BeganEndedHoldOn reports whether a hold that has ended began on a day, and lasted beyond it. Only the payer knows
// whether a payment with that day came before the hold.
func (s ContractStatus) BeganEndedHoldOn(day calendar.Date) bool {
	return slices.ContainsFunc(s.EndedHolds, func(h Hold) bool { return day == h.From && day.Before(h.Until) })
}

// StopsPaymentOn reports whether a payment with that day falls into a hold. The hold that lasts now includes its first
// day, since otherwise anybody could still pay on the day on which a challenge arrives.
func (s ContractStatus) StopsPaymentOn(day calendar.Date) bool {
	for _, hold := range s.EndedHolds {
		if hold.Includes(day) {
			return true
		}
	}
	return s.IsHeld() && !day.Before(s.HeldSince)
}
