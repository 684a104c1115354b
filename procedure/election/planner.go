package election

import (
	"fmt"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/rules"
)

// planner finds the days of one plan. It keeps the first error.
type planner struct {
	cal      *calendar.Calendar
	draft    Draft
	pack     rules.Pack
	rows     []row
	steps    []Step
	at       map[string]int // the place of a step by its key
	findings []procedure.Finding
	err      error
}

// figure reads a number of days with its source.
func (k *planner) figure(key string) (int, procedure.Basis) {
	f, err := k.pack.Figure(key)
	if err == nil && f.Unit != rules.UnitDay {
		err = fmt.Errorf("figure %q counts %s, not days", key, f.Unit)
	}
	if err != nil && k.err == nil {
		k.err = fmt.Errorf("plan of an election: %w", err)
	}
	return int(f.Value), procedure.BasisOf(f.Source)
}

func (k *planner) step(key string) *Step { return &k.steps[k.at[key]] }

// rollFor is the election day for which the roll was published, or will be.
func (k *planner) rollFor() calendar.Date {
	if k.draft.RollFor.IsZero() {
		return k.draft.Day
	}
	return k.draft.RollFor
}

// rollHolds is the last election day for which that roll holds.
func (k *planner) rollHolds() calendar.Date {
	n, _ := k.figure("postponement")
	return k.rollFor().AddDays(n)
}

// workday returns the day itself, or the last working day before it.
func (k *planner) workday(d calendar.Date) calendar.Date {
	for !k.cal.IsWorkday(d) {
		d = d.AddDays(-1)
	}
	return d
}

// back finds the day of a step up to the election from the steps that follow it.
func (k *planner) back(i int) {
	r, s := k.rows[i], &k.steps[i]
	counted := k.counted(i)
	bound := k.bound(r)
	s.Latest = bound
	if r.limit != "" {
		n, basis := k.figure(r.limit)
		s.Latest, s.Basis = k.origin(r).AddDays(-n), basis
	}
	day := earlier(counted, s.Latest, bound)
	if r.act {
		day = k.workday(day)
		counted = k.workday(counted)
	}
	if !bound.IsZero() && bound.Before(counted) {
		k.warn("election.crowded", r.key, "%s提前到%s：后面的环节因休息日提前，几件事挤在一起，可以更早启动。", r.title, k.said(day))
	}
	k.settle(i, day)
}

// counted is the day that the count from the election gives, and the basis of the count.
func (k *planner) counted(i int) calendar.Date {
	r, s := k.rows[i], &k.steps[i]
	s.Basis = procedure.Basis{Text: r.basis, Tag: "T"}
	if r.plan == "" {
		s.Counted = k.origin(r)
		if r.limit != "" {
			n, _ := k.figure(r.limit)
			s.Counted = s.Counted.AddDays(-n)
		}
		return s.Counted
	}
	n, basis := k.figure(r.plan)
	s.Basis = basis
	from := k.draft.Day
	if i <= k.at[rollStep] { // what led to the published roll does not happen again
		from = k.rollFor()
	}
	if r.through != "" { // a window keeps its length
		end, _ := k.figure(k.rows[k.at[r.through]].plan)
		from, n = k.step(r.through).Day, n-end
	}
	s.Counted = from.AddDays(-n)
	return s.Counted
}

// origin is the day from which the limit of a step is counted back.
func (k *planner) origin(r row) calendar.Date {
	if r.of != "" {
		return k.step(r.of).Day
	}
	return k.draft.Day
}

// bound is the last day that the next step leaves; zero when there is none.
func (k *planner) bound(r row) calendar.Date {
	switch {
	case r.next == "":
		return calendar.Date{}
	case r.same:
		return k.step(r.next).Day
	}
	return k.step(r.next).Day.AddDays(-1)
}

// forward finds the last day of a period that begins with another step.
func (k *planner) forward(i int) {
	r, s := k.rows[i], &k.steps[i]
	n, basis := k.figure(r.within)
	from := k.step(r.after).Day
	s.Basis, s.Earliest, s.Counted = basis, from, from.AddDays(n)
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
		s.Safe = k.workday(s.Counted)
	}
	k.settle(i, s.Latest)
}

// settle gives a step its day, unless people have chosen another.
func (k *planner) settle(i int, day calendar.Date) {
	r, s := k.rows[i], &k.steps[i]
	s.Key, s.Title, s.Day = r.key, r.title, day
	if chosen, ok := k.draft.Chosen[r.key]; ok {
		s.Day, s.Chosen = chosen, true
	}
	s.Off = k.cal.DayOff(s.Day)
	s.Provisional = !k.cal.Loaded(s.Day.Year) || !k.cal.Loaded(s.Counted.Year)
	if s.Counted == s.Day {
		s.Counted = calendar.Date{}
	}
}

// earlier returns the earliest of some days, leaving out those that are none.
func earlier(days ...calendar.Date) calendar.Date {
	first := calendar.Date{}
	for _, d := range days {
		if first.IsZero() || !d.IsZero() && d.Before(first) {
			first = d
		}
	}
	return first
}
