package timetable

import "gongzhi/calendar"

// Window is a period that a public notice announces, such as the days for registering voters or for nominating
// candidates. Its fields hold the keys of milestones, the dated steps of the election's timetable.
type Window struct {
	From, To string
	// after is the milestone that publishes the notice, and Gap the days between it and the first day.
	after string
	Gap   int
	// then are the milestones that wait for its end. The last of them has a legal limit.
	then []string
}

// The periods for registering voters and for nominating candidates.
var (
	RegistrationWindow = Window{
		From:  "registration_from",
		To:    "registration_to",
		after: "method",
		Gap:   1,
		then:  []string{RollKey},
	}
	NominationWindow = Window{
		From:  "nomination_from",
		To:    "nomination_to",
		after: RollKey,
		then:  []string{"vetting", "nominees"},
	}
)

// IsWindowBound reports whether key is the milestone for the first or last day of the registration or nomination
// period.
func IsWindowBound(key string) bool {
	return key == RegistrationWindow.From || key == RegistrationWindow.To || key == NominationWindow.From ||
		key == NominationWindow.To
}

// delayWindow moves the period w so that it begins no earlier than today or its notice, and moves the milestones w.then
// after its end. A moved period keeps its length as far as the legal limit of those milestones allows. A chosen first
// day is not moved.
func (k *planner) delayWindow(w Window) {
	if _, planned := k.at[w.From]; !planned {
		return
	}

	from, to := k.milestone(w.From), k.milestone(w.To)
	first := k.draft.Today
	if i, planned := k.at[w.after]; planned {
		first = calendar.Later(first, k.milestones[i].Day.AddDays(w.Gap))
	}

	if !from.Chosen && from.Day.Before(first) {
		limit := k.workdayOnOrBefore(k.milestone(w.then[len(w.then)-1]).Latest).AddDays(-1)
		k.moveMilestone(to,
			calendar.Later(first, earliestOf(first.AddDays(from.Day.DaysUntil(to.Day)), calendar.Later(limit, to.Day))))
		k.moveMilestone(from, first)
	}

	for _, key := range w.then {
		if s := k.milestone(key); !s.Chosen && !s.Day.After(to.Day) {
			k.moveMilestone(s, to.Day.AddDays(1))
		}
	}
}

func (k *planner) moveMilestone(s *Milestone, day calendar.Date) {
	s.Day = day
	s.Off = k.cal.DayOff(day)
	s.Counted = calendar.Date{}
}
