package burden

import (
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/record"
)

// Load is the work that a community carries in some weeks.
type Load struct {
	Community  string
	Matters    int
	PersonDays float64 // the person-days of the whole matters, since an application does not say how its work is spread
}

// Weeks returns the Monday before and the Sunday after the work. The Sunday is zero for long-term work.
func (t Terms) Weeks() (monday, sunday calendar.Date) {
	sinceMonday := func(day calendar.Date) int { return int(day.Weekday()-time.Monday+7) % 7 }
	monday = t.Start.AddDays(-sinceMonday(t.Start))
	if !t.End.IsZero() {
		sunday = t.End.AddDays(6 - sinceMonday(t.End))
	}
	return monday, sunday
}

// LoadsBeside returns what other matters put on each community of an application in its weeks, in the order of the
// application.
func LoadsBeside(applied *Matter, matters []*Matter, units record.Tree, today calendar.Date) []Load {
	monday, sunday := applied.Weeks()
	carried := map[string]Load{}

	for _, m := range matters {
		startsInTime := sunday.IsZero() || !m.Start.After(sunday)
		if m.Number == applied.Number || !startsInTime || !m.lastsUntil(monday) {
			continue
		}

		var counted []string // merged communities have several shares in one matter
		for _, s := range m.shares(units) {
			if !m.burdens(s, today) {
				continue
			}
			load := carried[s.community]
			load.PersonDays = addDays(load.PersonDays, m.PersonDays)
			if !slices.Contains(counted, s.community) {
				load.Matters++
				counted = append(counted, s.community)
			}
			carried[s.community] = load
		}
	}

	var loads []Load
	for _, community := range units.Successors(applied.Communities) {
		load := carried[community]
		load.Community = community
		loads = append(loads, load)
	}
	return loads
}
