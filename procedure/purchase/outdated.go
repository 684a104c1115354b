package purchase

import (
	"cmp"

	"gongzhi/calendar"
)

// renewedDay is the day that is proposed in place of a stored one.
type renewedDay struct {
	field string
	day   calendar.Date
}

// renewOutdatedDays returns new days for the stored ones that a stage would refuse, because the case has been delayed.
func (k *checker) renewOutdatedDays(stage string) (days []renewedDay) {
	if stage == Again.Name && k.Stored.Start.Before(k.Today) {
		days = append(days, renewedDay{"start", k.Today})
	}

	from := k.postponedFirstDay(stage)
	if from.IsZero() {
		return days
	}

	until := k.Stored.termEndFrom(from)
	if last := k.Stored.lastRenewableDay(k.Pack); k.Stored.IsRenewal() && until.After(last) {
		until = last
	}
	return append(days, renewedDay{"from", from}, renewedDay{"until", until})
}

// postponedFirstDay returns the day on which the service can begin, if the stored one is too early at a stage.
// Otherwise it returns zero.
func (k *checker) postponedFirstDay(stage string) calendar.Date {
	stored := k.Stored.From
	if stored.IsZero() {
		return calendar.Date{}
	}

	switch stage {
	case Need.Name, Again.Name:
		if notice := calendar.Later(k.form.Start, k.Today); !stored.After(notice) {
			return k.usualFirstDay(notice)
		}
	case Invitation.Name:
		if !stored.After(k.Today) {
			return k.usualFirstDay(k.Today)
		}
	case RenewalTerms.Name, Signature.Name:
		if stored.Before(k.Today) { // a contract that was signed in time keeps its term
			return calendar.Later(stored, k.signingDayAt(stage))
		}
	}
	return calendar.Date{}
}

// signingDayAt returns the day of the signing as it is entered at a stage, or else today.
func (k *checker) signingDayAt(stage string) calendar.Date {
	if stage != Signature.Name {
		return k.Today
	}
	return cmp.Or(k.form.SignedOn, k.Today)
}
