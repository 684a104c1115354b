package election

import "gongzhi/calendar"

// window is a period that a public notice announces, such as the days for registering voters or for nominating
// candidates. Its fields hold the keys of milestones, the dated steps of the election's timetable.
type window struct {
	from, to string
	// after is the milestone that publishes the notice, and gap the days between it and the first day.
	after string
	gap   int
	// then are the milestones that wait for its end. The last of them has a legal limit.
	then []string
}

var (
	registration = window{
		from:  "registration_from",
		to:    "registration_to",
		after: "method",
		gap:   1,
		then:  []string{rollKey},
	}
	nominations = window{
		from:  "nomination_from",
		to:    "nomination_to",
		after: rollKey,
		then:  []string{"vetting", "nominees"},
	}
)

// isWindowBound reports whether key is the milestone for the first or last day of the registration or nomination
// period.
func isWindowBound(key string) bool {
	return key == registration.from || key == registration.to || key == nominations.from || key == nominations.to
}

// delayWindow moves the period w so that it begins no earlier than today or its notice, and moves the milestones w.then
// after its end. A moved period keeps its length as far as the legal limit of those milestones allows. A chosen first
// day is not moved.
func (k *planner) delayWindow(w window) {
	if _, planned := k.at[w.from]; !planned {
		return
	}

	from, to := k.milestone(w.from), k.milestone(w.to)
	first := k.draft.Today
	if i, planned := k.at[w.after]; planned {
		first = calendar.Later(first, k.milestones[i].Day.AddDays(w.gap))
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
