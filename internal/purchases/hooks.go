package purchases

import (
	"context"
	"encoding/json"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// Hooks are the functions through which the purchases module asks a procedure about its cases. The catalogue has
// them for each procedure of the feature. A nil function means that the procedure has no such thing. None of them
// writes or checks access.
type Hooks struct {
	// The functions for suppliers' offers. If any of them is set, Tender must be set too.

	// Tender returns what suppliers are told about a case, from the current application and the event log.
	Tender func(form []byte, events []procedure.Event) (Tender, error)
	// Lots returns the lots (采购包) of a case in their order, each of which is a case of its own; none if
	// it is not divided.
	Lots func(ctx context.Context, number string) ([]Lot, error)
	// Registration returns the application that registers a supplier's letter as a case. Without it, the case
	// itself answers letters.
	Registration func(l Letter) (procedure.Kind, json.RawMessage, error)
	// IsResent reports whether f refuses only values that the case, in the stages reached, has removed from its form.
	IsResent func(f procedure.Finding, reached []string, stored, sent json.RawMessage) bool
	// Outcomes returns a firm's own results by round, from 1. A round has none until its result or its
	// end is published.
	Outcomes func(events []procedure.Event, firm identity.Firm) (map[int]*Outcome, error)
	// Standings returns the table of a committee's evaluation, finished or not, from a form of the case. That form has
	// the fields "judges" (each with a "name"), "sheets", "signs" and "replaced". EvaluationStage is the stage whose
	// answer is the committee's report.
	Standings       func(ctx context.Context, number string, form []byte, now time.Time) (Standings, error)
	EvaluationStage string

	// The functions for the contract ledger (合同台账), the register of signed contracts with their acceptances and
	// payments. A milestone is a part of the work that is accepted and paid separately.

	// SignedContract returns the contract of a case, or nil if none is signed. It prefills the contract's registration.
	SignedContract func(ctx context.Context, number string) (*SignedContract, error)
	// SigningStage is the stage whose answer Submit records the signing of that contract.
	SigningStage string
	// ApprovedTerms returns what was approved of that contract. events are restated, and have the filed form.
	ApprovedTerms func(ctx context.Context, number string, events []procedure.Event) (ApprovedTerms, error)
	// ContractStatus returns whether that contract is on hold, and the warnings that other cases cause for it.
	ContractStatus func(ctx context.Context, number string) (ContractStatus, error)
	// Settles returns what the ledger holds for a stage that the case has reached, or nil if the stage does not
	// depend on the ledger.
	Settles func(ctx context.Context, number, stage string) (*Settlement, error)
	// CaseEntries returns the entries that the answers of a case have made in the ledger, or will make.
	CaseEntries func(ctx context.Context, number string, book *ContractBook) ([]CaseEntry, error)
	// AcceptanceStages are the stages that give time for the acceptance of a milestone after its last day.
	AcceptanceStages []string
	// SettlingStages ask for all money that is left to pay or to recover, although none of their answers pays.
	SettlingStages []string
	// PaysAcceptedWorkOnly means that the paying stages ask neither for an advance nor for a recovery.
	PaysAcceptedWorkOnly bool
	// TakenOver returns which ledger entries of a milestone and the contract a case has recorded. The case is amended
	// when one of those entries is reversed or replaced.
	TakenOver func(ctx context.Context, number string, m BookedMilestone) (Taken, error)
	// Heard returns the communities' answers about the part of the contract to which a milestone belongs.
	Heard func(ctx context.Context, number string, m BookedMilestone) ([]Opinion, error)
	// CheckSettlement refuses to settle the expenses of a grant whose project still runs.
	CheckSettlement func(ctx context.Context, number string, today calendar.Date) error
	// PaymentStage returns the stage that records a payment. Its period then applies, not that of the contract.
	PaymentStage func(Payment) procedure.Stage

	// The rule against splitting a purchase (化整为零), and purchases without a contract.

	// Purchases returns the purchases that the filer's unit and the units merged into it have made in cases. The caller
	// adds those of the ledger.
	Purchases func(ctx context.Context, who procedure.Filer) ([]rules.Bought, error)
	// SmallCases returns the small purchases among them, with their forms.
	SmallCases func(ctx context.Context, who procedure.Filer) (SmallCases, error)
	// DescribeTier says in Chinese what is required of a small purchase of a sum of fen.
	DescribeTier func(pack rules.Pack, fen int64) string
	// CaseWithVoucher returns the number of the case in which the filer's unit has used a voucher in a year;
	// empty: there is none.
	CaseWithVoucher func(ctx context.Context, who procedure.Filer, voucher string, year int) (string, error)

	// TrueDay reports whether a stage most likely records what was done before the case was entered, and its day if the
	// case knows that.
	TrueDay func(ctx context.Context, number, stage string) (isPast bool, known calendar.Date, err error)

	// Notices and documents.

	// NoticeDuties returns what the law asks of each notice of a case, by the notice's id. placed has the days on which
	// notices appeared in the medium that finance has designated (指定媒体).
	NoticeDuties func(
		cal *calendar.Calendar, form []byte, events []procedure.Event, placed map[string]calendar.Date,
	) (map[string]NoticeDuty, error)
	// Disclose returns what the notices of a case have made public, for open contracting data. filed is the
	// form as it was filed.
	Disclose func(filed []byte, events []procedure.Event) (Disclosure, error)
	// Dossier returns the facts that the documents (文书) of a case print, private fields included. The caller
	// decides who reads them.
	Dossier func(ctx context.Context, number string, unsent Unsent) (Dossier, error)
}
