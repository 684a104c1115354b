package ballot

import (
	"time"

	"gongzhi/rules"
)

// A vote in which too few take part is extended. That is decided at the close, when paper ballots that came in time may
// not be counted yet. This file makes them count towards the decision. They count for the result only once two people
// have entered them.

// StatedPaper is the organiser's statement of how many paper ballots have come and are not entered yet. It leaves out
// those of voters who have another ballot. Each paper ballot that is entered later is taken to be one of them, unless
// its voter had a ballot already when the number was stated.
type StatedPaper struct {
	Ballots int64     `json:"ballots"`
	By      string    `json:"by"` // the person's name
	At      time.Time `json:"at"`
	// Leaves is the length of the ledger at that time. It tells which voters had a ballot.
	Leaves int64 `json:"leaves"`
	// EnteredBefore is how many paper ballots of the other voters waited for a second entry.
	EnteredBefore int64 `json:"entered_before"`
}

// ReceivedPaper is what the ballots that have come and are not counted yet add to the turnout. They are those that wait
// for a second entry, and the stated ones that nobody has entered since. A stated number does not say whose ballots
// they are, so their weight is between Least and Most. Least decides, so that no vote loses an extension that it needs.
type ReceivedPaper struct {
	Least, Most rules.Weight
	Ballots     int64
	// EnteredSince is how many ballots are deducted from the statement.
	EnteredSince int64
}

// MayBeExtended reports whether the poll is open, and would be extended if too few took part.
func (p Poll) MayBeExtended() bool { return p.State == Open && p.Extension > 0 && p.Extended == 0 }
