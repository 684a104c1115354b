package contracts

import (
	"context"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/payments"
	"gongzhi/internal/record"
)

// Summary is a contract as a list shows it.
type Summary struct {
	ID          string        `json:"id"`
	Number      string        `json:"number"`
	Title       string        `json:"title"`
	Unit        string        `json:"unit"`
	Communities []string      `json:"communities"`
	Case        string        `json:"case,omitempty"` // the purchase
	Provider    string        `json:"provider"`
	Signed      calendar.Date `json:"signed"`
	Until       string        `json:"until"`
	Price       int64         `json:"price"` // the price with supplements
	Owed        int64         `json:"owed"`
	Paid        int64         `json:"paid"`
	PayBy       calendar.Date `json:"pay_by,omitzero"`    // the first day by which something must be paid
	BondBy      calendar.Date `json:"bond_by,omitzero"`   // the first day by which a deposit must go back
	WorkBy      calendar.Date `json:"work_by,omitzero"`   // the first day by which a milestone must be done
	AcceptBy    calendar.Date `json:"accept_by,omitzero"` // the first day by which the book wants one to be accepted
	Finished    bool          `json:"finished"`
	Void        bool          `json:"void,omitempty"`
	Terminated  bool          `json:"terminated,omitempty"` // ended early
	Annulled    bool          `json:"annulled,omitempty"`   // the contract has ended on the ground Annulled
	Review      bool          `json:"review,omitempty"`     // the contract or added budget awaits its review
	Rejected    bool          `json:"rejected,omitempty"`   // the reviewer has refused the contract
	Backfilled  bool          `json:"backfilled,omitempty" doc:"whether a payment or an acceptance was entered after its deadline with a day within it (事后补录)"`
	WasLate     bool          `json:"was_late" required:"false" doc:"a day had passed when it was met or moved"`

	Head string `json:"-"` // see Book.Head; set only in lists from the store
}

// IsInForceFor reports whether this is the contract in force of the case with that number.
func (s Summary) IsInForceFor(number string) bool { return s.Case == number && !s.Void && !s.Annulled }

// DependsOnHolds reports whether money is owed, work has ended or a day was missed, so that a hold would matter.
func (s Summary) DependsOnHolds(today calendar.Date) bool {
	return !s.PayBy.IsZero() || s.WasLate || (!s.WorkBy.IsZero() && s.WorkBy.Before(today))
}

// Summary returns the contract's row for lists.
func (b *Book) Summary(id string) Summary {
	s := Summary{
		ID:          id,
		Number:      b.Number,
		Title:       b.Title,
		Unit:        b.Unit,
		Communities: b.Communities,
		Case:        b.Case,
		Provider:    b.Provider.Label(),
		Signed:      b.Signed,
		Until:       b.Term.Until,
		Owed:        b.Balances[Owed],
		Paid:        b.Balances[Paid],
		Finished:    b.Finished(),
		Void:        b.Void,
	}

	s.WasLate = len(b.missed) > 0
	s.Backfilled = slices.ContainsFunc(b.EntriesInForce(), func(e Entry) bool { return e.Backfilled })
	if t := b.Termination(); t != nil {
		s.Terminated, s.Annulled = true, t.Ground == Annulled
	}
	if b.Void {
		return s // nothing is due
	}

	s.Price, s.Rejected = b.Total(), b.Rejected()
	s.Review = slices.ContainsFunc(b.Entries, func(e Entry) bool { return b.AwaitsReview(e.Seq) })
	sooner := func(than *calendar.Date, day calendar.Date) {
		if !day.IsZero() && (than.IsZero() || day.Before(*than)) {
			*than = day
		}
	}

	for i, stage := range b.Stages {
		if b.isPayable(i) {
			sooner(&s.PayBy, stage.PayBy)
		}
		if !stage.Settled() {
			sooner(&s.WorkBy, stage.Due)
			sooner(&s.AcceptBy, b.holds.postpone(stage.Due, b.lastDayToAccept(stage)))
		}
	}

	for _, bond := range b.Bonds {
		if b.Returned(bond.Kind).IsZero() {
			sooner(&s.BondBy, bond.Due)
		}
	}

	return s
}

// Reader reads contracts.
type Reader interface {
	// Contracts returns all contracts, most recently signed first.
	Contracts(ctx context.Context) ([]Summary, error)
	// Contract returns the book of a contract, or CodeNone.
	Contract(ctx context.Context, id string) (*Book, error)
}

// Store persists contracts.
type Store interface {
	Reader
	// UnfinishedContracts returns the contracts that are neither finished nor void: those of a case, or with "" all.
	// It names those that cannot be read as bad items, and returns the others.
	UnfinishedContracts(ctx context.Context, number string) ([]Summary, error)
	// ContractsWithPayments returns the contracts of f's units that may have rows from its first day on.
	ContractsWithPayments(ctx context.Context, f payments.Filter) ([]Summary, error)
	// VoidContracts returns the void contracts of a buyer.
	VoidContracts(ctx context.Context, unit string) ([]Summary, error)
	// OpenDataPrefix returns the ocid prefix of a district; empty: none is set.
	OpenDataPrefix(ctx context.Context, district string) (string, error)
	// SetOpenDataPrefix sets it, and records a change in the audit log.
	SetOpenDataPrefix(ctx context.Context, district, prefix string) error
	// SaveWarnedPayments lists payments for auditors, apart from those that are listed already.
	SaveWarnedPayments(ctx context.Context, list []record.WarnedPayment) error
	// WriteContract appends an entry to a contract's book; an entry with Agreed creates the book. It is idempotent.
	// It refuses an entry that the book does not accept, and a contract number or voucher that the buyer has already
	// used (Book.CheckUnique). It locks the claims of the context.
	WriteContract(ctx context.Context, id string, e Entry, l Limits, today calendar.Date) (*Book, error)
}
