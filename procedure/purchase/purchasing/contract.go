// Package purchasing declares the optional interfaces through which the purchases feature asks an intake about its cases, and the types
// that they exchange. It imports no procedure kind, so the feature does not depend on the law of any.
package purchasing

import (
	"context"

	"gongzhi/calendar"
	"gongzhi/procedure"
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
	Purchases(ctx context.Context, who procedure.Filer) ([]rules.Bought, error)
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
	Lacks *procedure.Error
	First string
	// Says is what the record of the case takes over from the book: 2027年6月2日支付 456,000.00 元，凭证 P-1。
	Says string
}
