package polls

import (
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure/voting"
)

// This file computes the voting days of a vote whose roll and notice are displayed side by side. At least one day lies
// between the displays and the voting, on which the organiser freezes the roll and prints the letters.

// Opening has the days on which voting can begin.
type Opening struct {
	Earliest calendar.Date // the second day after both displays
	Usual    calendar.Date // the day after the first working day that follows both displays
}

// OpeningAfter returns when voting can begin, if last is the last day that must have passed before the letters can be
// printed.
func OpeningAfter(cal *calendar.Calendar, last calendar.Date) Opening {
	workday, _ := cal.AddWorkdays(last, 1)
	return Opening{Earliest: last.AddDays(2), Usual: workday.AddDays(1)}
}

// Fit returns days unchanged if they begin no sooner than o.Earliest, and otherwise as many days from o.Usual on.
func (o Opening) Fit(days voting.VotingDays) voting.VotingDays {
	if !days.First.Before(o.Earliest) {
		return days
	}
	return voting.VotingDays{First: o.Usual, Last: o.Usual.AddDays(days.First.DaysUntil(days.Last))}
}

// DatesBesideRoll returns the dates of a notice that is published at the given moment, and when voting could begin.
// rollEnds is the last day of the roll's display. The notice stays up until voting begins. A vote on an official
// platform has only the notice's own period.
func DatesBesideRoll(
	s voting.Schedule, cal *calendar.Calendar, published time.Time, rollEnds calendar.Date,
) (voting.Dates, Opening, error) {
	shortest, err := voting.Schedule{Notice: s.Notice}.From(cal, published)
	if err != nil || s.Voting.N == 0 {
		return shortest, Opening{}, err
	}

	opening := OpeningAfter(cal, calendar.Later(shortest.Notice.Day, rollEnds))
	if s.Days != (voting.VotingDays{}) {
		s.Days = opening.Fit(s.Days)
		dates, err := s.From(cal, published)
		return dates, opening, err
	}

	window, err := cal.Deadline(voting.LastMoment(opening.Usual.Start()), calendar.Within(s.Voting), nil)
	if err != nil {
		return voting.Dates{}, opening, err
	}
	window.Ledger = nil

	s.Days = voting.VotingDays{First: opening.Usual, Last: window.Day}
	dates, err := s.From(cal, published)
	dates.Voting = &window
	return dates, opening, err
}

// VotingDaysOf returns the first and the last day of voting that dates name. They are zero for a vote on an official
// platform.
func VotingDaysOf(dates voting.Dates) voting.VotingDays {
	if dates.Voting == nil {
		return voting.VotingDays{}
	}
	return voting.VotingDays{First: dates.Notice.Day.AddDays(1), Last: dates.Voting.Day}
}
