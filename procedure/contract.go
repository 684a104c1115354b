package procedure

import (
	"context"
	"time"

	"gongzhi/calendar"
	"gongzhi/rules"
)

// Contractor is an Intake whose cases end in a contract on a service. What is known of it need not be typed again when it is registered.
type Contractor interface {
	// SignedContract is the contract of a case; nil: none is signed.
	SignedContract(ctx context.Context, number string) (*SignedContract, error)
}

// SignedContract is a contract as the purchase that led to it knows it. Money is in fen.
type SignedContract struct {
	Title        string
	Item         string // 采购品目
	Communities  []string
	Channel      rules.Channel
	Provider     string
	ProviderCode string            // its unified social credit code; empty: the case does not know it
	Others       map[string]string // the names of the other bidders, by their codes
	Budget       int64
	BudgetLine   string
	// The date on the paper lies between Earliest and Signed. Both are the same where the case has asked for it.
	Earliest, Signed calendar.Date
	Term             rules.Term
	Parts            []ContractPart
}

// ContractPart is a part of the service that is accepted and paid by itself.
type ContractPart struct {
	Name    string        // empty: it is named by its place
	Due     calendar.Date // the last day of its service
	Fen     int64
	Advance bool // paid by then without an acceptance
}

// TerminationStage is the amendment in which a Contractor's case takes up that its contract was ended early.
const TerminationStage = "termination"

// SettlementGuard is a Contractor whose cases decide when the expenses of a grant may be settled in its book.
type SettlementGuard interface {
	// CheckSettlement refuses the settlement of a project that still runs.
	CheckSettlement(ctx context.Context, number string, today calendar.Date) error
}

// Purchaser is an Intake whose cases count towards the rule against splitting a purchase (化整为零).
type Purchaser interface {
	// Purchases are those that the filer's unit has made in cases.
	Purchases(ctx context.Context, who Filer) ([]rules.Bought, error)
}

// Hearer is an Intake that asks the communities what they think of a service before it is accepted.
type Hearer interface {
	// Heard is what they have answered about the part of a case's contract that is accepted now: 槐荫社区：不满意，送餐常常晚到.
	Heard(ctx context.Context, number string) ([]string, error)
}

// Settler is an Intake some of whose steps stand on the book of its contract: what is written there is not entered again.
type Settler interface {
	// Settles says what the book has for a stage that a case has come to; nil: the stage needs no book.
	Settles(ctx context.Context, number, stage string) (*Settlement, error)
}

// Settlement is what the book of a contract has for a step.
type Settlement struct {
	// Lacks says why the step cannot be taken yet, and First, where there is a word for it, what people do in the contract before. It is nil
	// when the step can be taken.
	Lacks *Error
	First string
	// Says is what the record of the case takes over from the book: 2027年6月2日支付 456,000.00 元，凭证 P-1。
	Says string
}

// ContractBook is a contract as its book has it now.
type ContractBook struct {
	Signed     calendar.Date
	Milestones []BookedMilestone
	// Left is what is still to be done, in Chinese: to accept, to pay, to give back.
	Left []string
	// Termination says in Chinese when and why the contract was ended early; empty: it was not.
	Termination  string
	TerminatedOn calendar.Date
	// Spent is the final sum that a settlement or a termination has fixed; nil: there is none. PaidBefore is what was paid until then.
	Spent      *int64
	PaidBefore int64
	// Owed is what is still to be paid, Back what still has to come back, and Returns what has, in Chinese.
	Owed, Back int64
	Returns    []string
}

// BookedMilestone is a part of the work as the book has it. Money is in fen.
type BookedMilestone struct {
	Name             string
	Due              calendar.Date  // as it was agreed at first
	Items            []AcceptedItem // those that were judged, as they were judged last; none of an advance
	Unjudged         bool           // an item has no verdict at all
	Judged           time.Time      // when somebody last did
	Advance          bool           // paid without an acceptance
	Stopped          bool           // an item was given up unaccepted
	Asked, Satisfied int64          // people who took part in the last acceptance
	Owed             int64          // accepted, and not paid
	Payments         []string       // that count, in Chinese
}

// ReducedNote begins the note of an item that was taken for less money.
const ReducedNote = "减价接收"

// AcceptedItem is an item of an acceptance.
type AcceptedItem struct {
	Name   string
	Passed bool // also one that was taken for less money
	Note   string
}

// SubjectNamer is an Intake that can name whom a task is about. The workflow knows no names.
type SubjectNamer interface {
	// NameSubject is what an open task's own subject leaves unsaid; empty: nothing.
	NameSubject(ctx context.Context, number, stage, subject string) (string, error)
}
