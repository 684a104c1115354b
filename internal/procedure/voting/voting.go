package voting

import (
	"fmt"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// Polls is the board of a procedure whose people vote: see Procedure.Board.
const Polls = "polls"

// VotingClock is the period in which people vote.
const VotingClock = "voting"

// SecondEntryStage is the stage in which a second person enters the paper ballots that were entered once.
const SecondEntryStage = "second-entry"

// The preconditions of a vote.
const (
	OnRoll procedure.Precondition = "roll" // the list of eligible voters, called the roll (清册)
	// the newest roll has been on display for its days, and every objection to it is answered
	OnShownRoll  procedure.Precondition = "shown-roll"
	OnResult     procedure.Precondition = "result"     // the result of an official platform, entered by two people
	OnObjections procedure.Precondition = "objections" // every objection to the result is answered, and none is upheld
	OnSheets     procedure.Precondition = "sheets"     // no paper ballot waits for its second entry
)

// RollHead is the summary of a roll in its notice. The list itself is posted beside the notice.
type RollHead struct {
	Version     int          `json:"version"`
	Voters      int          `json:"voters"`
	Total       rules.Weight `json:"total"`
	Fingerprint string       `json:"fingerprint"`
}

// Schedule holds the length of a vote's notice period and of the voting that follows.
type Schedule struct {
	Notice calendar.Period `json:"notice"`
	Voting calendar.Period `json:"voting,omitzero"` // zero where the vote is held on an official platform
	Days   VotingDays      `json:"days,omitzero"`   // if set, they replace Voting
}

// VotingDays are the first and the last day of voting, as the organiser has chosen them.
type VotingDays struct {
	First calendar.Date `json:"first"`
	Last  calendar.Date `json:"last"`
}

// Dates are the days that the notice of a vote names. They are fixed when it is published: letters and ballot
// sheets repeat them.
type Dates struct {
	Notice calendar.Deadline  `json:"notice"`           // the notice's period, at whose end the vote opens
	Voting *calendar.Deadline `json:"voting,omitempty"` // nil where the vote is held on an official platform
}

// From returns the end of the notice period and the end of voting, for a vote whose notice is published at
// the given moment.
func (s Schedule) From(cal *calendar.Calendar, published time.Time) (Dates, error) {
	notice, err := cal.Deadline(published, calendar.Within(s.Notice), nil)
	if err != nil {
		return Dates{}, fmt.Errorf("the days of the notice: %w", err)
	}

	notice.Ledger = nil
	d := Dates{Notice: notice}
	if s.Voting.N == 0 {
		return d, nil
	}
	if s.Days != (VotingDays{}) {
		return s.Days.datesAfter(notice), nil
	}

	voting, err := cal.Deadline(notice.Due, calendar.Within(s.Voting), nil)
	if err != nil {
		return Dates{}, fmt.Errorf("the days of the vote: %w", err)
	}
	voting.Ledger = nil
	d.Voting = &voting
	return d, nil
}

// datesAfter returns the dates of a vote on the chosen days; notice is the end of the notice's minimum period. The
// notice stays up until voting begins. If voting would begin within that period, its first and last day are postponed
// by the same amount.
func (v VotingDays) datesAfter(notice calendar.Deadline) Dates {
	endOf := func(anchor time.Time, day calendar.Date) calendar.Deadline {
		return calendar.Deadline{Anchor: anchor, Day: day, Due: day.End(), CalendarVersion: notice.CalendarVersion}
	}
	delay := v.First.DaysUntil(notice.Day.AddDays(1))
	if delay < 0 {
		notice = endOf(notice.Anchor, v.First.AddDays(-1))
	}
	return Dates{Notice: notice, Voting: new(endOf(notice.Due, v.Last.AddDays(max(delay, 0))))}
}

// ExtendedDeadline returns the new deadline of a vote that was to end at closes, extended by days calendar days
// after its last day.
func ExtendedDeadline(cal *calendar.Calendar, closes time.Time, days int) (calendar.Deadline, error) {
	return cal.Deadline(LastMoment(closes), calendar.Within(calendar.Period{N: days, Unit: calendar.Day}), nil)
}

// LastMoment returns the last instant within a window. A window closes at 24:00 of its last day, which is
// 00:00 of the next.
func LastMoment(closes time.Time) time.Time { return closes.Add(-time.Microsecond) }
