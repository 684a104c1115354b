package ballot

import (
	"time"

	"gongzhi/internal/polls"
)

// NeedsReceipt reports whether a voting code alone casts only its voter's first ballot. Reading or changing a web
// ballot then needs its receipt, a paper ballot replaces it, a code can be reissued, and the witness makes a SpotCheck.
func (t Terms) NeedsReceipt() bool { return !t.Has(polls.CodeIsEnough) }

// The refusals of a poll with Terms.NeedsReceipt.
const (
	CodeEnded        = "poll.code_ended"    // the voter has been given a new code
	CodeNeedsReceipt = "poll.needs_receipt" // a web ballot is changed only with its receipt
)

// Reissue records that a voter was given a new voting code, which ended the one before.
type Reissue struct {
	Voter string    `json:"voter" doc:"the number of the voter who got a new code: 0001"`
	By    string    `json:"by" doc:"the user id of the person who issued the code"`
	Name  string    `json:"name" doc:"the name of the person who issued the code"`
	At    time.Time `json:"at" doc:"the time from which the earlier code no longer works"`
	// Nonce goes into the new code. It is random, so that a restored database gives out no code twice.
	Nonce string `json:"-"`
}
