package purchasing

import (
	"encoding/json"
	"fmt"
	"time"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/rules"
)

// Disclosure is the public record of a case.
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
	Failed          // the round has come to nothing
	Cancelled       // the buyer has given it up
	Contracted      // the contract on Notice.Award is public
)

// Notice is a public notice with the facts that it states. What it does not state is zero.
type Notice struct {
	ID    string // unique and stable
	At    time.Time
	Step  Step
	Buyer string
	// Case is the case whose public page shows it under Heading. The end of a case has no heading.
	Case, Heading string
	Repeats       bool // it is a lot's copy of a notice of the whole purchase
	// Process identifies the attempt to award (a round), and Retries the failed one that it follows.
	Process, Retries string
	Lot              int // that it is about, where the process has lots

	Title, Need, Item string
	Channel           rules.Channel
	Budget            int64
	Term              rules.Term
	Closes            time.Time
	Lots              []InvitedLot

	Ceiling  int64  // the highest valid price; 0: the budget
	Agency   string // that conducts the purchase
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
	procedure.Posted
	Event  procedure.Event
	Form   []byte
	Closed procedure.CaseState // empty: it is a notice
	Last   bool                // the case ends with this notice
	Before []procedure.Event   // including Event
}

// Postings returns the notices and the end of a case, and the numbers of its children of a kind.
func Postings(filed []byte, events []procedure.Event, child procedure.Kind) (all []Posting, children []string, err error) {
	form := filed
	for i, e := range events {
		p := Posting{Event: e, Form: form, Before: events[:i+1], Last: i+1 < len(events) && events[i+1].Type == procedure.CaseClosed}
		switch {
		case e.Type == procedure.TaskAnswered:
			var a procedure.Answered
			err = json.Unmarshal(e.Data, &a)
			if a.Amends != nil && len(e.Fields) > 0 {
				form = e.Fields
			}
		case e.Type == procedure.ChildOpened:
			var c procedure.Child
			err = json.Unmarshal(e.Data, &c)
			if c.Kind == child && c.Case != "" {
				children = append(children, c.Case)
			}
		case e.Type == procedure.NoticePosted && e.Actor.User == "": // an operator only posts one again
			err = json.Unmarshal(e.Data, &p.Posted)
			all = append(all, p)
		case e.Type == procedure.CaseClosed:
			var c procedure.Closed
			err = json.Unmarshal(e.Data, &c)
			p.Closed = c.Outcome.State
			all = append(all, p)
		}
		if err != nil {
			return nil, nil, err
		}
	}
	return all, children, nil
}

// Notice begins the notice of a posting.
func (p Posting) Notice(process string) Notice {
	return Notice{ID: fmt.Sprintf("%s-%d", p.Event.Case, p.Event.Seq), At: p.Event.At, Buyer: p.Signed, Case: p.Event.Case, Heading: p.Title, Process: process}
}

// Aborted reports whether the posting is an end other than by performing or terminating a contract.
func (p Posting) Aborted() bool {
	return p.Closed != "" && p.Closed != procedure.Completed && p.Closed != procedure.Revoked
}
