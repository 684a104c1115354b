package purchases

import (
	"fmt"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// Disclosure is what the public notices of a purchase or a grant have stated, as structured data for publication as
// open data.
type Disclosure struct {
	Parent  string   // the case of which this one is a lot or a project
	Renews  string   // the case whose contract this one renews
	Parts   []string // its lots or projects
	Notices []Notice
}

// Step is what a notice announces.
type Step int

// The steps.
const (
	Planned    Step = iota + 1
	Invited         // offers are invited
	Amended         // the invitation is changed
	Awarded         // Notice.Awards are made, Notice.Withdrawn are void
	Failed          // the round has failed
	Cancelled       // the buyer has given it up
	Contracted      // the contract on Notice.Award is public
)

// Notice is a public notice with the facts that it states. What it does not state is zero.
type Notice struct {
	ID string // unique and stable
	At time.Time
	// AppearedAt is when it has appeared in another medium, if that is before At.
	AppearedAt time.Time
	Step       Step
	Buyer      string
	// Case is the case whose public page shows it under Heading. The end of a case has no heading.
	Case, Heading string
	Repeats       bool // it is a lot's copy of a notice of the whole purchase
	// Process identifies the attempt to award (a round), and Retries the failed one that it follows.
	Process, Retries string
	Lot              int // the lot that the notice is about, if the process has lots

	Title, Need, Item string
	Channel           rules.Channel
	Budget            int64
	Term              rules.Term
	Closes            time.Time
	Lots              []InvitedLot

	Ceiling  int64  // the highest valid price; 0: the budget
	Agency   string // the agency that conducts the purchase
	Basis    AwardBasis
	Criteria string // the rules of the evaluation
	Renewal  string // whether the contract may be renewed, and which one it renews
	Change   string // what a correction changes

	Tenderers []ConsortiumMember // one for each offer, a consortium by its lead; only with an award
	Contract  *PublicContract
	Awards    []PublicAward
	Withdrawn []string // ids of awards
	Award     string
}

// AwardBasis is what decides between offers.
type AwardBasis int

// The bases of an award.
const (
	LowestPrice AwardBasis = iota + 1
	HighestScore
)

// PublicContract is a contract as its notice states it. Its price is that of the award.
type PublicContract struct {
	Number string // may be unknown
	Title  string
	Signed calendar.Date
	Term   rules.Term
}

// InvitedLot is a part of an invitation that is awarded by itself.
type InvitedLot struct {
	Title, Need     string
	Budget, Ceiling int64
}

// PublicAward is an award as its notice states it.
type PublicAward struct {
	ID    string
	Firms []ConsortiumMember // one, or the members of a consortium; a code may be unknown
	Fen   int64
}

// Posting is a notice as it was first posted, or the end of the case, with the form of that moment.
type Posting struct {
	procedure.PostedNotice
	Closed procedure.CaseState // empty: it is a notice
	Last   bool                // the case ends with this notice
}

// Postings returns a case's notices, except repostings, and a last entry for its closing if it is closed. An entry
// whose event has no form gets filed, the form as it was filed.
func Postings(filed []byte, h procedure.History) (all []Posting) {
	for _, n := range h.Notices {
		if n.Actor.User == "" { // an operator only posts one again
			all = append(all, Posting{PostedNotice: n, Last: h.Closing != nil && h.Closing.Index == n.Index+1})
		}
	}
	if c := h.Closing; c != nil {
		all = append(all, Posting{PostedNotice: procedure.PostedNotice{Moment: c.Moment}, Closed: c.Outcome.State})
	}
	for i := range all {
		if all[i].Form == nil {
			all[i].Form = filed
		}
	}
	return all
}

// FirstPublished returns when the notice has first appeared, here or elsewhere.
func (n Notice) FirstPublished() time.Time {
	if n.AppearedAt.IsZero() {
		return n.At
	}
	return n.AppearedAt
}

// ListChildren returns the numbers of a case's children of a kind.
func ListChildren(h procedure.History, kind procedure.Kind) []string {
	return slicex.FilterMap(h.Children, func(c procedure.ChildNews) (string, bool) {
		return c.Case, c.Kind == kind && c.Case != ""
	})
}

// Notice converts the posting to an open-data Notice with only id, time, buyer, case, heading and process
// (the round's id) set.
func (p Posting) Notice(process string) Notice {
	return Notice{
		ID:      fmt.Sprintf("%s-%d", p.Case, p.Seq),
		At:      p.At,
		Buyer:   p.Signed,
		Case:    p.Case,
		Heading: p.Title,
		Process: process,
	}
}

// IsAborted reports whether a case's final state is neither Completed nor Revoked (contract
// terminated). It is false for "".
func IsAborted(state procedure.CaseState) bool {
	return state != "" && state != procedure.Completed && state != procedure.Revoked
}
