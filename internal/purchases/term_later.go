package purchases

import (
	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// Whoever records a signing may change the term, and with it the day of the acceptance. This file finds a term that
// gives more time than was approved, so that the head is told and auditors can list the case.

// CodeTermLater is the code of that irregular finding. It holds up no payment.
const CodeTermLater = "contract.term_later"

// daysToBegin is how soon after a late signing the service has to begin, if that signing is to explain its shift.
const daysToBegin = 7

// FindLaterEnd returns the irregularity of a term that ends later than the approved one. A contract that is signed
// after the approved start may shift the term, but not lengthen it.
func (a ApprovedTerms) FindLaterEnd(signed, from, until calendar.Date) (found procedure.Findings) {
	if a.From.IsZero() || a.Until.IsZero() || from.IsZero() {
		return nil
	}

	start := calendar.Later(a.From, signed)
	followsLateSigning := signed.After(a.From) && !from.After(signed.AddDays(daysToBegin))
	if followsLateSigning {
		start = calendar.Later(a.From, from)
	}

	latest := calendar.Later(MovedEnd(a.From, a.Until, start), start.AddDays(a.From.DaysUntil(a.Until)))
	switch {
	case !until.After(latest):
	case start == a.From:
		found.Irregular(CodeTermLater, "until", "约定的完成日期为%s，晚于原定的%s", until.Long(), a.Until.Long())
	default:
		found.Irregular(CodeTermLater, "until", "约定的完成日期为%s，晚于原定的%s，也晚于因签订较晚可顺延至的%s",
			until.Long(), a.Until.Long(), latest.Long())
	}
	return found
}
