package ballot

import (
	"cmp"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/polls"
	"gongzhi/internal/procedure/voting"
)

// This file has the activities that fix the days of a vote before it opens.

// Dating is the input of DatePoll: a notice that is published now.
type Dating struct {
	Number    string    `json:"number"`
	Published time.Time `json:"published"`
	// Schedule.Days are the days of a notice that this one replaces, if as many must be kept.
	Schedule voting.Schedule `json:"schedule"`
	// RollEnds is the last day of the roll's display. It is zero in a version whose notice follows the roll.
	RollEnds calendar.Date `json:"roll_ends,omitzero"`
}

// Dates returns the dates that the notice names, and the first day on which voting could begin.
func (r Dating) Dates(cal *calendar.Calendar) (_ voting.Dates, earliest calendar.Date, _ error) {
	if !r.RollEnds.IsZero() {
		dates, opening, err := polls.DatesBesideRoll(r.Schedule, cal, r.Published, r.RollEnds)
		return dates, opening.Earliest, err
	}

	shortest, err := voting.Schedule{Notice: r.Schedule.Notice}.From(cal, r.Published)
	if err != nil {
		return voting.Dates{}, earliest, err
	}
	dates, err := r.Schedule.From(cal, r.Published)
	return dates, shortest.Notice.Day.AddDays(1), err
}

// DatesWithDays returns the dates that the notice names, with the organiser's chosen days unless r has its own.
func (r Dating) DatesWithDays(cal *calendar.Calendar, days voting.VotingDays) (voting.Dates, error) {
	r.Schedule.Days = cmp.Or(r.Schedule.Days, days)
	dates, _, err := r.Dates(cal)
	return dates, err
}

// Dated is the result of DatePoll.
type Dated struct {
	voting.Dates
	// Disclosure is Poll.DisclosureInNotice. It is empty in histories that earlier releases recorded.
	Disclosure string `json:"disclosure,omitempty"`
}

// DisclosureInNotice is Disclosure for the notice of the vote. Until the roll is frozen its areas can change, so the
// notice then warns as if they differed.
func (p Poll) DisclosureInNotice() string {
	if !p.Frozen {
		p.Exposure = nil
	}
	return p.Disclosure()
}

// Postponing is the input of PostponePoll: a vote whose roll was frozen only after voting should have begun.
type Postponing struct {
	Number   string            `json:"number"`
	Frozen   time.Time         `json:"frozen"`
	Promised voting.VotingDays `json:"promised"`
}

// Dates returns as many days of voting as were promised. They begin after the first working day that follows the
// freeze, which is left for the letters.
func (r Postponing) Dates(cal *calendar.Calendar) voting.Dates {
	days := polls.OpeningAfter(cal, calendar.DateOf(r.Frozen)).Fit(r.Promised)
	endOf := func(anchor time.Time, day calendar.Date) calendar.Deadline {
		return calendar.Deadline{Anchor: anchor, Day: day, Due: day.End(), CalendarVersion: cal.Version()}
	}
	return voting.Dates{
		Notice: endOf(r.Frozen, days.First.AddDays(-1)),
		Voting: new(endOf(days.First.Start(), days.Last)),
	}
}
