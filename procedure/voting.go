package procedure

import (
	"fmt"
	"time"

	"gongzhi/calendar"
	"gongzhi/rules"
)

// What a procedure with a vote (表决) and the vote itself have in common. Ballots are counted elsewhere.

// Polls is the board of a procedure whose people vote: see Procedure.Board.
const Polls = "polls"

// VotingClock is the period in which people vote.
const VotingClock = "voting"

// Precondition is what an answer in a vote stands on. People bring it first; the vote judges whether it is there (ballot.Ready).
type Precondition string

// What answers stand on.
const (
	OnRoll       Precondition = "roll"       // a roll (清册)
	OnShownRoll  Precondition = "shown-roll" // the newest roll has been on display for its days, and every objection to it is answered
	OnResult     Precondition = "result"     // the result of an official platform, entered by two people
	OnObjections Precondition = "objections" // every objection to the result is answered
)

// RollHead is what the notice of a roll says of it. The list itself hangs beside the notice.
type RollHead struct {
	Version     int          `json:"version"`
	Voters      int          `json:"voters"`
	Total       rules.Weight `json:"total"`
	Fingerprint string       `json:"fingerprint"`
}

// Schedule is for how long the notice of a vote stands, and then the vote is open.
type Schedule struct {
	Notice calendar.Period `json:"notice"`
	Voting calendar.Period `json:"voting,omitzero"` // zero where the vote is held on an official platform
}

// Dates are the days that the notice of a vote names. They are fixed when it is published: letters and ballot sheets repeat them.
type Dates struct {
	Notice calendar.Deadline  `json:"notice"`           // at its end the vote opens
	Voting *calendar.Deadline `json:"voting,omitempty"` // nil where the vote is held on an official platform
}

// From reckons the dates of a notice that is published at a moment.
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
	voting, err := cal.Deadline(notice.Due, calendar.Within(s.Voting), nil)
	if err != nil {
		return Dates{}, fmt.Errorf("the days of the vote: %w", err)
	}
	voting.Ledger = nil
	d.Voting = &voting
	return d, nil
}

// Extended is the deadline of a vote that is extended by some days: they are counted from its last day, as its notice says.
func Extended(cal *calendar.Calendar, closes time.Time, days int) (calendar.Deadline, error) {
	return cal.Deadline(LastMoment(closes), calendar.Within(calendar.Period{N: days, Unit: calendar.Day}), nil)
}

// LastMoment is the last one that still belongs to a window: it ends at 24:00 of its last day, which is 00:00 of the next.
func LastMoment(closes time.Time) time.Time { return closes.Add(-time.Microsecond) }

// Announcer is an Intake that writes the notices of its answers before they are published, in the words of the case that will publish
// them. A Writer adds whom they name.
type Announcer interface {
	// Announce are the notices that an answer to a stage publishes, in their order, by the facts as the answer leaves them.
	Announce(facts []byte, stage string, answer Answer, on Hanging) ([]Posted, error)
}

// Hanging is what a notice says that is not in the filing.
type Hanging struct {
	Now      time.Time
	Calendar *calendar.Calendar
	Roll     *RollHead // the newest; nil: there is none
	Tally    string    // of a vote that was counted
	Counted  Counted   // the same, of an election or a recall
	Signed   string    // who has signed the last notice of the case; empty: it has none
	Figures  map[string]int64
}
