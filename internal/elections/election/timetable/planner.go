package timetable

import (
	"cmp"
	"fmt"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/rules"
)

// This file computes the date of each milestone, a step of an election's timetable, from the election day and the
// legal periods. The periods come from the district's rule pack.

// planner computes the days of one plan. It stores the first error in err.
type planner struct {
	cal        *calendar.Calendar
	draft      Draft
	pack       rules.Pack
	rows       []Rule
	milestones []Milestone
	at         map[string]int // the index in rows and milestones, by milestone key
	procedure.Findings
	err error
}

// figure returns a number of days from the rule pack, with its source. It sets k.err if the figure is
// missing or not in days.
func (k *planner) figure(key string) (int, procedure.Basis) {
	f, err := k.pack.Figure(key)
	if err == nil && f.Unit != rules.UnitDay {
		err = fmt.Errorf("figure %q counts %s, not days", key, f.Unit)
	}
	if err != nil && k.err == nil {
		k.err = fmt.Errorf("plan of an election: %w", err)
	}
	return int(f.Value), schedule.BasisOf(f.Source)
}

// milestone returns the milestone with a key, for changing it in place. An unknown key returns the first milestone.
func (k *planner) milestone(key string) *Milestone { return &k.milestones[k.at[key]] }

// rollElectionDay returns the election day for which the roll was or will be published.
func (k *planner) rollElectionDay() calendar.Date { return cmp.Or(k.draft.RollFor, k.draft.Day) }

// rollValidUntil returns the last election day for which the published roll remains valid.
func (k *planner) rollValidUntil() calendar.Date {
	n, _ := k.figure("postponement")
	return k.rollElectionDay().AddDays(n)
}

func (k *planner) workdayOnOrBefore(d calendar.Date) calendar.Date {
	for !k.cal.IsWorkday(d) {
		d = d.AddDays(-1)
	}
	return d
}

// planBackward gives milestone i, on or before election day, the earliest of countBack's day, its legal limit and
// latestBeforeNext's day, unless the draft chose a day. A milestone with Rule.act moves back to a working day.
// While the election day is being chosen, it warns if the next milestone forces an earlier day.
func (k *planner) planBackward(i int) {
	r, s := k.rows[i], &k.milestones[i]
	counted := k.countBack(i)
	bound := k.latestBeforeNext(r)

	s.Latest = bound
	if r.Limit != "" {
		n, basis := k.figure(r.Limit)
		s.Latest, s.Basis = k.limitOrigin(r).AddDays(-n), basis
	}

	day := earliestOf(counted, s.Latest, bound)
	if r.act {
		day = k.workdayOnOrBefore(day)
		counted = k.workdayOnOrBefore(counted)
	}
	isDayOpen := !k.draft.Running || k.draft.DayOpen
	if isDayOpen && !bound.IsZero() && bound.Before(counted) {
		k.Warn("election.crowded", r.Key, "%s提前至%s：后续环节为避开休息日而提前，日程较紧，建议提早启动。",
			r.Title, k.formatDay(day))
	}

	k.assignDay(i, day)
}

// countBack counts milestone i's figure back in calendar days and returns the resulting day. It also sets the
// milestone's Counted and Basis.
func (k *planner) countBack(i int) calendar.Date {
	r, s := k.rows[i], &k.milestones[i]
	s.Basis = procedure.Basis{Text: r.basis, Tag: rules.TextRead}
	if r.plan == "" {
		s.Counted = k.limitOrigin(r)
		if r.Limit != "" {
			n, _ := k.figure(r.Limit)
			s.Counted = s.Counted.AddDays(-n)
		}
		return s.Counted
	}

	n, basis := k.figure(r.plan)
	s.Basis = basis
	from := k.draft.Day
	if i <= k.at[RollKey] { // what led to the published roll does not happen again
		from = k.rollElectionDay()
	}
	if r.through != "" { // a window keeps its length
		end, _ := k.figure(k.rows[k.at[r.through]].plan)
		from, n = k.milestone(r.through).Day, n-end
	}

	s.Counted = from.AddDays(-n)
	return s.Counted
}

// limitOrigin returns the day from which a milestone's legal limit is counted back.
func (k *planner) limitOrigin(r Rule) calendar.Date {
	if r.of != "" {
		return k.milestone(r.of).Day
	}
	return k.draft.Day
}

// latestBeforeNext returns the last day that keeps a milestone in order with its next milestone; zero if it has none.
func (k *planner) latestBeforeNext(r Rule) calendar.Date {
	switch {
	case r.next == "":
		return calendar.Date{}
	case r.same:
		return k.milestone(r.next).Day
	}
	return k.milestone(r.next).Day.AddDays(-1)
}

// planForward gives milestone i the last day of the period that begins with the milestone Rule.after, unless
// the draft chose a day.
func (k *planner) planForward(i int) {
	r, s := k.rows[i], &k.milestones[i]
	n, basis := k.figure(r.within)
	from := k.milestone(r.after).Day
	switch r.Key {
	case "objection":
		from = k.draft.PeriodStart(from, k.draft.RollTypedOn)
	case decisionKey:
		from = calendar.Later(from, k.draft.RollTypedOn)
	case handoverKey, elections.LeadersStage:
		from = calendar.Later(from, k.draft.LastBallot)
	}

	s.Basis = basis
	s.Earliest = from
	s.Counted = from.AddDays(n)
	rule := calendar.Within(calendar.Days(n))
	if r.fixed {
		rule.Roll = calendar.None
	}

	d, err := k.cal.Deadline(from.Start(), rule, nil)
	if err != nil && k.err == nil {
		k.err = fmt.Errorf("plan of an election: %w", err)
	}
	s.Latest = d.Day
	if d.Day.After(s.Counted) {
		s.Safe = k.workdayOnOrBefore(s.Counted)
	}

	k.assignDay(i, s.Latest)
}

// PeriodStart returns the day from which the periods of a notice count, given the days of its posting and its entry.
func (d Draft) PeriodStart(posted, typed calendar.Date) calendar.Date {
	if d.CountsFromEntry {
		return calendar.Later(posted, typed)
	}
	return posted
}

// assignDay fills in milestone i, with the day that the draft has chosen for it or else with day.
func (k *planner) assignDay(i int, day calendar.Date) {
	r, s := k.rows[i], &k.milestones[i]
	s.Key = r.Key
	s.Title = r.Title
	s.Day = day
	if chosen, ok := k.draft.Chosen[r.Key]; ok {
		s.Day, s.Chosen = chosen, true
	}
	s.Off = k.cal.DayOff(s.Day)
	s.Provisional = !k.cal.Loaded(s.Day.Year) || !k.cal.Loaded(s.Counted.Year)
	if s.Counted == s.Day {
		s.Counted = calendar.Date{}
	}
}

// earliestOf returns the earliest of the days that are not zero.
func earliestOf(days ...calendar.Date) calendar.Date {
	first := calendar.Date{}
	for _, d := range days {
		if first.IsZero() || (!d.IsZero() && d.Before(first)) {
			first = d
		}
	}
	return first
}
