package ballot

import (
	"slices"
	"strings"
	"time"

	"gongzhi/internal/procedure"
)

// PaperBallot is one voter's paper ballot with its entries. Two people each type it in, and it counts once their
// entries
// agree. A door ballot is one that was collected at the voter's home.
type PaperBallot struct {
	Voter   string     `json:"voter"`
	Channel Channel    `json:"channel,omitempty"` // door, or empty for paper that was handed in
	First   *Entry     `json:"first"`
	Second  *Entry     `json:"second,omitempty"`
	State   PaperState `json:"state"`
	Files   []string   `json:"files,omitempty"`
	Past    []Entry    `json:"past,omitempty"` // earlier entries that were replaced, oldest first
	// Witness is the name of the person who must be one of the two at the door. WitnessUser is the account; it is empty
	// where a request gave only a name that several have, and in paper ballots of earlier releases.
	Witness     string    `json:"witness,omitempty"`
	WitnessUser string    `json:"witness_user,omitempty"`
	Received    time.Time `json:"received,omitzero"`
	Late        bool      `json:"late,omitempty" doc:"whether the ballot was counted by an entry after the close"`
	Aside       *Aside    `json:"aside,omitempty"`
	// Earlier are the times it was set aside or counted before it was entered anew, oldest first.
	Earlier []EarlierPaper `json:"former,omitempty"`
}

// EarlierPaper is what a paper ballot had when it was set aside, or when its counted ballot was found to be miskeyed.
// Its
// entries are without their choices.
type EarlierPaper struct {
	Aside   Aside    `json:"aside"`
	Entries []Entry  `json:"entries,omitempty"`
	Files   []string `json:"files,omitempty"`
	Counted bool     `json:"counted,omitempty" doc:"whether the ballot was counted; aside then says who entered it again and why"`
}

// Aside records why a paper ballot does not count.
type Aside struct {
	Reason string    `json:"reason"`
	By     string    `json:"by,omitempty" doc:"the id of the user who set the ballot aside; empty: the rule that a web ballot stands"`
	Name   string    `json:"name,omitempty"`
	At     time.Time `json:"at"`
	// Mistyped means that no paper was discarded: see Sheet.IsOnlyMistyped.
	Mistyped bool `json:"mistyped,omitempty" doc:"the entry was made under a wrong number, and there is no such paper"`
}

// Entry is one person's transcription of a paper ballot.
type Entry struct {
	Choice Choice    `json:"choice"`
	Proxy  string    `json:"proxy,omitempty"` // see Cast.Proxy
	By     string    `json:"by"`              // user id
	Name   string    `json:"name"`
	At     time.Time `json:"at"`
}

// PaperState is the progress of a paper ballot through double entry.
type PaperState string

// The states of a paper ballot.
const (
	PaperOnce      PaperState = "once"      // waits for the second person
	PaperDifferent PaperState = "different" // the two read different things: blocked until both have entered it anew
	PaperCounted   PaperState = "counted"
	PaperAside     PaperState = "aside" // does not count, unless it is entered anew
)

// PaperLate is no state. As a filter it selects the counted paper ballots that were entered after the close.
const PaperLate PaperState = "late"

// Waiting reports whether the paper ballot is neither counted nor set aside, although somebody has entered it.
func (s PaperBallot) Waiting() bool { return s.State == PaperOnce || s.State == PaperDifferent }

// IsWitness reports whether a person is the witness of a door ballot. If the paper ballot has no account of the
// witness, it
// compares name instead of user, ignoring a qualifier that tells namesakes apart: 张伟（区财政局）.
func (s PaperBallot) IsWitness(user, name string) bool {
	if s.WitnessUser != "" {
		return user == s.WitnessUser
	}
	return s.Witness != "" && (name == s.Witness || strings.HasPrefix(name, s.Witness+"（"))
}

// Admits reports whether a user may make the paper ballot's next entry. The second entry must be by another person than
// the
// first and, for a door ballot, one of the two must be by the witness.
func (s PaperBallot) Admits(user, name string) bool {
	if s.State != PaperOnce {
		return s.State != PaperCounted
	}
	return user != s.First.By && (s.Witness == "" || s.IsWitness(user, name) || s.IsWitness(s.First.By, s.First.Name))
}

// WasEntered reports whether anybody has ever entered the paper ballot.
func (s PaperBallot) WasEntered() bool {
	return s.First != nil || slices.ContainsFunc(s.Earlier, func(f EarlierPaper) bool { return len(f.Entries) > 0 })
}

// History returns an EarlierPaper, without choices or proxies, for each time that the paper ballot was set aside,
// including
// now, oldest first.
func (s PaperBallot) History() []EarlierPaper {
	if s.Aside == nil {
		return s.Earlier
	}
	entries := slices.Clone(s.Past)
	for _, e := range []*Entry{s.First, s.Second} {
		if e != nil {
			entries = append(entries, *e)
		}
	}
	for i := range entries {
		entries[i].Choice, entries[i].Proxy = "", ""
	}
	return append(slices.Clip(s.Earlier), EarlierPaper{Aside: *s.Aside, Entries: entries, Files: s.Files})
}

// PaperCounts counts the paper and door ballots of a poll that need attention.
type PaperCounts struct {
	Waiting  int64 `json:"waiting" doc:"the number of ballots that were entered once, or twice with a difference; they hold up the count"`
	Late     int64 `json:"late" doc:"the number of ballots that were received in time, and entered after the close"`
	SetAside int64 `json:"set_aside" doc:"the number of paper and door ballots that were set aside, and do not count"`
}

// WaitingPaper is a paper ballot that holds up the count, with the actor of its first entry.
type WaitingPaper struct {
	PaperBallot
	By procedure.Actor
}

// CodeWaiting refuses to count while a paper ballot waits for its second entry.
const CodeWaiting = "poll.sheets_waiting"

// CheckNoPapersWaiting returns the refusal to count while n paper ballots wait, or nil if none does.
func CheckNoPapersWaiting(n int64) error {
	if n == 0 {
		return nil
	}
	return refuse(procedure.Conflict, CodeWaiting,
		"尚有 %d 张表决票未复录或两次录入不一致。请由另一人复录；无法计入或见证人无法确认的，请登记为不计入", n)
}
