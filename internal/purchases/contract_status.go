package purchases

import (
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// CodeHeld is the code of the warning that a supplier's challenge (质疑) or complaint (投诉) holds a signed contract,
// and of the refusal to pay under it.
const CodeHeld = "contract.held"

// ContractStatus is what other cases mean for a signed contract: suppliers' challenges and complaints, and the contract
// that it renews.
type ContractStatus struct {
	Holds Holds
	// Warnings are for whoever performs or pays the contract. Each is there only while its cause lasts.
	Warnings procedure.Findings
}

// Hold is a time for which a challenge or a complaint stops a purchase. Until is the day on which the purchase goes on,
// and zero while the hold lasts.
type Hold struct{ From, Until calendar.Date }

// Lasts reports whether the hold has not ended.
func (h Hold) Lasts() bool { return h.Until.IsZero() }

// Includes reports whether the hold lasted for the whole of a day. An act on its first day may have come before it, and
// one on its last day after it.
func (h Hold) Includes(day calendar.Date) bool { return day != h.From && h.takes(day) }

// takes reports whether a period loses a day to the hold, as it does the first and not the last.
func (h Hold) takes(day calendar.Date) bool {
	return !day.Before(h.From) && (h.Lasts() || day.Before(h.Until))
}

// Holds are the holds of one purchase, oldest first. They may overlap.
type Holds []Hold

// Last reports whether the purchase is on hold now.
func (all Holds) Last() bool { return slices.ContainsFunc(all, Hold.Lasts) }

// Include reports whether a hold lasted for the whole of a day.
func (all Holds) Include(day calendar.Date) bool {
	return slices.ContainsFunc(all, func(h Hold) bool { return h.Includes(day) })
}

// Take reports whether a day is the first of a hold that went beyond it, or lies inside one.
func (all Holds) Take(day calendar.Date) bool {
	return slices.ContainsFunc(all, func(h Hold) bool { return h.takes(day) })
}

// StopPaymentOn reports whether a payment with that day falls into a hold. The hold that lasts now includes its first
// day, since otherwise anybody could still pay on the day on which a challenge arrives.
func (all Holds) StopPaymentOn(day calendar.Date) bool {
	return slices.ContainsFunc(all, func(h Hold) bool { return h.Includes(day) || (h.Lasts() && day == h.From) })
}

// Postpone returns the last day of the period from start to last, once the days that holds have taken before today are
// added to it. A hold that begins after the period's end adds nothing.
func (all Holds) Postpone(start, last, today calendar.Date) calendar.Date {
	for day := start; !day.After(last) && day.Before(today); day = day.AddDays(1) {
		if all.Take(day) {
			last = last.AddDays(1)
		}
	}
	return last
}

// CountFreeDays returns how many days from one day until another no hold has taken.
func (all Holds) CountFreeDays(from, until calendar.Date) (n int) {
	for day := from; day.Before(until); day = day.AddDays(1) {
		if !all.Take(day) {
			n++
		}
	}
	return n
}
