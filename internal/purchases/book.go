package purchases

import (
	"time"

	"gongzhi/calendar"
)

// The contract ledger (合同台账) is the register in which a signed contract's acceptances, payments and changes are
// entered. This file has the summary of one contract that a case reads from it. Money is in fen, a hundredth of a
// yuan.

// ContractBook is the current state of a contract in the contract ledger.
type ContractBook struct {
	Number     string // the number, as on the signed contract
	Signed     calendar.Date
	Milestones []BookedMilestone
	// FollowsCase is true while the contract has only the terms that the case registered at the signing, and
	// their review. It is registered again if those terms are corrected.
	FollowsCase bool
	// Reduced is by how much acceptances, agreements and a termination have lowered the price.
	Reduced int64
	// Left is what is still to be done, in Chinese: to accept, to pay, to give back.
	Left []string
	// Termination says in Chinese when and why the contract was ended early; empty: it was not.
	Termination  string
	TerminatedOn calendar.Date
	// Spent is the final sum that a settlement or a termination has fixed; nil: there is none. PaidBefore is what was
	// paid until then, or so far.
	Spent      *int64
	PaidBefore int64
	// Owed is what the buyer must still pay, and Back what must still be repaid to it. Returns describes in Chinese
	// what has been repaid or written off.
	Owed, Back int64
	Returns    []string
	WrittenOff bool // some of it will not come back
	// SettleBy is the first day by which money must be paid or come back.
	SettleBy   calendar.Date
	SettleStep SettleStep
	// Changes are the supplements, reductions and moved deadlines, and their reversals, oldest first.
	Changes []BookChange
	// Restatements are the entries that changed what the case had already recorded, oldest first.
	Restatements []BookRestatement
}

// SettleStep says what is due on ContractBook.SettleBy. It is empty for a payment that can be made.
type SettleStep string

// The steps other than a payment.
const (
	StepReview  SettleStep = "review"  // the contract must be reviewed before it is paid
	StepRecover SettleStep = "recover" // money must come back
)

// BookChange is a change of the contract, or its reversal.
type BookChange struct {
	// Key identifies the change. Its reversals, and an entry that makes the same change again, have the same key.
	Key     string
	Revokes bool   // it is a reversal
	Text    string // the description of the change itself, in Chinese
}

// BookRestatement is a reversal, or the entry that replaces a reversed one.
type BookRestatement struct {
	Key        string // identifies the entry
	Milestone  string // its name; empty for money that came back
	Acceptance bool   // false: it concerns money
	Text       string // the description, in Chinese
	// Reference names the contract and the entry, and begins Text. Answers of earlier releases are found by it, so its
	// format must not change.
	Reference string
	At        time.Time // when the entry was made
}

// BookedMilestone is a milestone in the contract ledger. Money is in fen.
type BookedMilestone struct {
	Name             string
	Due              calendar.Date  // the due day, as it was agreed at first
	Items            []AcceptedItem // the judged items with their latest verdicts; none for an advance
	Unjudged         bool           // an item has no verdict at all
	Judged           time.Time      // when an item was last judged
	Advance          bool           // paid without an acceptance
	Stopped          bool           // an item was given up unaccepted
	Asked, Satisfied int64          // how many users were consulted at the last acceptance, and how many were satisfied
	Day              calendar.Date  // the day of the last acceptance
	Group            []string       // the members of its acceptance group (验收小组); may be empty
	Opinion          string         // the opinion of the service's users at that acceptance
	Said             []string       // what the communities had said by then; not for publication
	PayBy            calendar.Date  // the last day to pay what is owed
	Owed             int64          // accepted, and not paid
	Payments         []string       // the payments that were not reversed, in Chinese
	// PaidOn is the latest day of those payments. It is zero while one that is dated back lacks the head's approval.
	PaidOn calendar.Date
}

// ReducedNote is the prefix of the note of an item that was accepted at a reduced price.
const ReducedNote = "减价接收"

// DroppedNote is the note of an item that both parties have cancelled.
const DroppedNote = "双方协议取消，不再履行"

// AcceptedItem is an item of an acceptance.
type AcceptedItem struct {
	Name   string
	Passed bool // also one accepted at a reduced price, or cancelled
	Note   string
	// Dropped reports that both parties have cancelled it.
	Dropped bool
	// Standard is what the contract requires of the item. Fen is its agreed price, and Taken is the value at
	// which it was accepted.
	Standard   string
	Fen, Taken int64
}

// AdviceOnDebt says in Chinese what to do if an overpayment does not come back, or returns "" if there is none.
func (b *ContractBook) AdviceOnDebt() string {
	if b.Back == 0 {
		return ""
	}
	return "确实无法收回的，请在合同页面点击「核销或转追偿」。"
}
