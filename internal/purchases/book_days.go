package purchases

import "gongzhi/calendar"

// LastAcceptanceDay returns the day on which the last of the milestones was accepted, or zero if none was.
func LastAcceptanceDay(milestones []BookedMilestone) (day calendar.Date) {
	for _, m := range milestones {
		day = calendar.Later(day, m.Day)
	}
	return day
}

// LastPaymentDay returns the day of the last payment for the milestones. It is zero if nothing was paid, or if the day
// of a payment lacks the head's approval.
func LastPaymentDay(milestones []BookedMilestone) (day calendar.Date) {
	for _, m := range milestones {
		if len(m.Payments) > 0 && m.PaidOn.IsZero() {
			return calendar.Date{}
		}
		day = calendar.Later(day, m.PaidOn)
	}
	return day
}
