package timetable

import (
	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/rules"
)

// Draft is the input of MakePlan.
type Draft struct {
	// Day is the election day (选举日): all others are counted from it.
	Day calendar.Date `json:"day"`
	// Today is the first day on which anything can still be done; without it every day can be planned.
	Today calendar.Date `json:"today,omitzero"`
	// Chosen are days that people have chosen, or on which a milestone was reached, by its key. They stay when the
	// election day moves.
	Chosen map[string]calendar.Date `json:"chosen,omitempty"`
	// RollFor is the election day for which the roll (the list of voters) was published, if the election has been
	// postponed since.
	RollFor calendar.Date `json:"roll_for,omitzero"`
	// RollTypedOn is the day on which the roll was published here, if it was posted on paper before. Objections
	// cannot be entered before that day, so the period for their answers begins no earlier.
	RollTypedOn calendar.Date `json:"-"`
	// CountsFromEntry is true in a version with DatedByEntry.
	CountsFromEntry bool `json:"-"`
	// LastBallot is the day of a further ballot. The new committee then exists from that day, and the milestones after
	// the vote count from it.
	LastBallot calendar.Date `json:"-"`
	// Renewed is true if the roll is published a second time, or has been, whatever the election day is now.
	Renewed bool `json:"renewed,omitempty"`
	// Running plans an election that is under way: a window begins no earlier than today, nor than its notice.
	Running bool `json:"running,omitempty"`
	// DayOpen is true if the form which is checked still chooses the election day.
	DayOpen bool `json:"-"`
	// Counting is true from the opening of a ballot until its result is confirmed.
	Counting bool `json:"-"`
	// VetsLate is true once the street's head has answered LateVetting.
	VetsLate bool `json:"-"`
	// Partial plans a by-election (补选), which fills vacant seats. Its plan runs from the nominations to the second
	// ballot, or begins with the registration of voters if it has a roll of its own.
	Partial  bool `json:"partial,omitempty"`
	Enrolled bool `json:"enrolled,omitempty"`
}

// Milestone and Plan are shared by all procedures that are planned from one day.
type (
	Milestone = schedule.DayStep
	Plan      = schedule.DayPlan
)

// MakePlan computes an election's schedule from its day, with the figures of pack (for a running case, use
// Pack.WithValues). It returns an error for an invalid day, for a chosen day of an unknown or computed milestone, and
// for a missing figure.
func MakePlan(cal *calendar.Calendar, d Draft, pack rules.Pack) (Plan, error) {
	if !isPlannable(d.Day) || (!d.RollFor.IsZero() && !isPlannable(d.RollFor)) {
		return Plan{}, procedure.Errorf(procedure.Invalid, "election.day", "选举日无效：请选择有效的日期。")
	}

	k := planner{cal: cal, draft: d, pack: pack, at: map[string]int{}, Findings: procedure.Findings{}}
	k.rows = d.Rules(d.Renewed || k.rollValidUntil().Before(d.Day))
	k.milestones = make([]Milestone, len(k.rows))
	for i, r := range k.rows {
		k.at[r.Key] = i
	}

	for key, day := range d.Chosen {
		if i, known := k.at[key]; (known && !k.rows[i].IsChoosable()) || (!known && key != RollAgain) ||
			!isPlannable(day) {
			return Plan{}, procedure.Errorf(procedure.Invalid, "election.step", "“%.40s”的日期不可选择或无效。",
				key)
		}
	}

	for i := len(k.rows) - 1; i >= 0; i-- { // each milestone looks at the one that follows it
		if k.rows[i].after == "" {
			k.planBackward(i)
		}
	}

	if d.Running {
		k.delayWindow(RegistrationWindow)
		k.delayWindow(NominationWindow)
	}
	for i := range k.rows {
		if k.rows[i].after != "" {
			k.planForward(i)
		}
	}

	k.checkDays()
	if k.err != nil {
		return Plan{}, k.err
	}
	return Plan{Steps: k.milestones, Findings: k.Findings, RollHolds: k.rollValidUntil(), Calendar: cal.Version()}, nil
}

// Rules returns the rules for the draft's milestones. again adds the second publication of the roll.
func (d Draft) Rules(again bool) []Rule {
	if d.Partial {
		return byElectionMilestones(AllRules(again), d.Enrolled)
	}
	return AllRules(again)
}

// isPlannable reports whether a day is valid and within the years that the calendar can count.
func isPlannable(d calendar.Date) bool { return d.Valid() && d.Year > 1900 && d.Year < 2200 }
