package purchase

import (
	"cmp"

	"gongzhi/calendar"
)

// If a purchase is delayed, the dates in its form may have passed. This file proposes new ones.

// renewedDay is the day that is proposed in place of a stored one.
type renewedDay struct {
	field string
	day   calendar.Date
}

// renewOutdatedDays returns new days for the stored ones that a stage would refuse, because the case has been delayed.
func (ch *checker) renewOutdatedDays(stage string) (days []renewedDay) {
	if stage == Again.Name && ch.Stored.Start.Before(ch.Today) {
		days = append(days, renewedDay{"start", ch.Today})
	}

	from, until := ch.postponedTerm(stage)
	if from.IsZero() {
		return days
	}
	return append(days, renewedDay{"from", from}, renewedDay{"until", until})
}

// postponedTerm returns the term that replaces the stored one at a stage, or zero days if the stored one holds.
func (ch *checker) postponedTerm(stage string) (from, until calendar.Date) {
	from = ch.postponedFirstDay(stage)
	if from.IsZero() {
		return from, until
	}

	return from, ch.Stored.termEndFrom(from)
}

// postponedFirstDay returns the day on which the service can begin, if the stored one is too early at a stage.
// Otherwise it returns zero. A renewal keeps its term, because its service goes on from last year's.
func (ch *checker) postponedFirstDay(stage string) calendar.Date {
	stored := ch.Stored.From
	isInvitationOut := (stage == Need.Name || stage == Again.Name) && ch.isFiledAfterInvitation()
	if stored.IsZero() || ch.Stored.IsRenewal() || isInvitationOut {
		return calendar.Date{}
	}

	switch stage {
	case Need.Name, Again.Name:
		if notice := calendar.Later(ch.form.Start, ch.Today); !stored.After(notice) {
			return ch.usualFirstDay(notice)
		}
	case Invitation.Name:
		if !stored.After(ch.Today) {
			return ch.usualFirstDay(ch.Today)
		}
	case Signature.Name:
		if stored.Before(ch.Today) { // a contract that was signed in time keeps its term
			return calendar.Later(stored, cmp.Or(ch.form.SignedOn, ch.Today))
		}
	}
	return calendar.Date{}
}
