// Package purchasing declares the optional interfaces through which the purchases feature asks an intake about its cases, and the types
// that they exchange. It imports no procedure kind, so the feature does not depend on the law of any.
package purchasing

import (
	"context"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/rules"
)

// Contractor is an Intake whose cases end in a service contract. It prefills the contract's registration.
type Contractor interface {
	// SignedContract returns the contract of a case, or nil if none is signed.
	SignedContract(ctx context.Context, number string) (*SignedContract, error)
}

// SignedContract is a contract as recorded in the purchase case that led to it. Money is in fen.
type SignedContract struct {
	Number       string // on the paper; empty: the case does not know it
	Title        string
	Item         string // 采购品目
	Communities  []string
	Channel      rules.Channel
	Provider     string
	ProviderCode string             // its unified social credit code; empty: the case does not know it
	Members      []ConsortiumMember // of a consortium, the lead first
	Others       map[string]string  // the names of the other bidders, by their codes
	Budget       int64
	BudgetLine   string
	// The date on the paper lies between Earliest and Signed. Both are the same where the case has asked for it.
	Earliest, Signed calendar.Date
	Term             rules.Term
	Parts            []ContractPart
	PayWithin        int   // days from an acceptance; 0: the case does not know them
	Bond             int64 // 履约保证金; 0: the case knows of none
}

// ContractPart is a part of the service that is accepted and paid by itself.
type ContractPart struct {
	Name    string        // empty: it is named by its place
	Due     calendar.Date // the last day of its service
	Fen     int64
	Advance bool  // paid by then without an acceptance
	SetOff  int64 // the share of the advance that Fen leaves out
	// What is delivered, and by which standard it is accepted. Without What, the contract's item stands for it.
	What, Standard string
}

// TerminationStage is the amendment that records in a Contractor's case that its contract was ended early.
const TerminationStage = "termination"

// SettlementGuard is a Contractor whose cases decide when the expenses of a grant may be settled in its book.
type SettlementGuard interface {
	// CheckSettlement refuses the settlement of a project that still runs.
	CheckSettlement(ctx context.Context, number string, today calendar.Date) error
}

// PaymentStager is a Contractor whose stages, not its contracts, set the periods for payments.
type PaymentStager interface {
	// PaymentStage returns the stage that records a payment.
	PaymentStage(Payment) procedure.Stage
}

// Payment is a kind of payment under a grant.
type Payment int

// The kinds of payment.
const (
	AfterAcceptance Payment = iota
	AfterSettlement
	SurplusBack
)

// TierDescriber is the Intake of small purchases.
type TierDescriber interface {
	// DescribeTier says in Chinese what is required of a purchase that brings its item's total for the year to a sum of fen.
	DescribeTier(pack rules.Pack, total int64) string
}

// Purchaser is an Intake whose cases count towards the rule against splitting a purchase (化整为零).
type Purchaser interface {
	// Purchases returns the purchases that the filer's unit and the units merged into it have made in cases. The caller adds those of the ledger.
	Purchases(ctx context.Context, who procedure.Filer) ([]rules.Bought, error)
}

// Hearer is an Intake that collects the communities' feedback on a service before it is accepted.
type Hearer interface {
	// Heard returns their feedback on the part of the contract that is being accepted: 槐荫社区：不满意，送餐常常晚到.
	Heard(ctx context.Context, number string) ([]string, error)
}

// Settler is an Intake with stages that depend on the contract ledger (合同台账), so that nothing is entered twice.
type Settler interface {
	// Settles returns what the ledger holds for a stage that the case has reached, or nil if the stage does not depend on it.
	Settles(ctx context.Context, number, stage string) (*Settlement, error)
}

// Settlement is what the contract ledger holds for a stage.
type Settlement struct {
	// Lacks says why the stage cannot be answered yet, and is nil if it can. First names what must be done in the contract before, if that
	// has a name.
	Lacks *procedure.Error
	First string
	// Says is the text that the case's event log copies from the ledger: 2027年6月2日支付 456,000.00 元，凭证 P-1。
	Says string
}
