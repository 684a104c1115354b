package bidding

import (
	"context"
	"time"
)

// Reader reads suppliers and their encrypted offers.
type Reader interface {
	// Supplier returns a supplier and its password hash by credit code, or CodeSupplier.
	Supplier(ctx context.Context, code string) (s Supplier, passwordHash string, err error)
	// SupplierByID returns a supplier and its password hash by id, or CodeSupplier.
	SupplierByID(ctx context.Context, id string) (s Supplier, passwordHash string, err error)
	// Suppliers returns all suppliers, those with the most recent mandate first.
	Suppliers(ctx context.Context) ([]Known, error)
	// Mandate returns a supplier's last mandate, or the zero value if there is none.
	Mandate(ctx context.Context, supplier string) (Mandate, error)
	// Reset returns a supplier's password reset code, or the zero value if there is none.
	Reset(ctx context.Context, supplier string) (Reset, error)
	// FormerOffers returns the former offers of the bidders, and FormerOffersOf those of a round, in the order in
	// which they ended.
	FormerOffers(ctx context.Context, bidders []string) ([]Former, error)
	FormerOffersOf(ctx context.Context, round string) ([]Former, error)
	// SealedOffers returns the encrypted offers of the bidders, given by pseudonym.
	SealedOffers(ctx context.Context, bidders []string) ([]Sealed, error)
	// Letters returns the letters about a purchase, oldest first.
	Letters(ctx context.Context, number string) ([]Letter, error)
}

// Known is a supplier with its last mandate.
type Known struct {
	Supplier
	Mandate Mandate
}

// Reset is a password reset code.
type Reset struct {
	Code  string // its hash
	Until time.Time
	By    string // the official who has given it; empty: it was sent
}

// Handover identifies an offer to store or withdraw. Files holds the encrypted file keys of a new offer; Keep is the
// retention of the former offer's files.
type Handover struct {
	Round  string
	Bidder string
	Until  time.Time
	Files  []byte
	Keep   time.Duration
}

// Sealed is an encrypted offer as it is stored.
type Sealed struct {
	Bidder string // stands for the supplier within the round
	At     time.Time
	Body   []byte
}

// Store persists suppliers and their offers. clock converts the database's time to case time. The time is read after
// the round is locked, so a write that waited for the lock past the deadline is late. A late write fails with
// CodeLate.
type Store interface {
	Reader
	// AddSupplier registers a supplier. It returns CodeRegistered if the credit code already has an account.
	AddSupplier(ctx context.Context, s Supplier, passwordHash string) error
	// AddLetter stores a letter idempotently. It returns CodeLetters beyond MaxLetters.
	AddLetter(ctx context.Context, l Letter, clock func(time.Time) time.Time) error
	// SaveReset stores a supplier's reset code, replacing any earlier one.
	SaveReset(ctx context.Context, supplier string, r Reset) error
	// ResetPassword sets a password and consumes the reset code. It returns CodeReset if the code was already used.
	ResetPassword(ctx context.Context, supplier string, r Reset, passwordHash string) error
	// AddMandate stores a mandate.
	AddMandate(ctx context.Context, m Mandate) error
	// JudgeMandate adds a verdict to a supplier's last mandate. It returns CodeMandate if id is not the last, so that
	// a verdict never applies to a mandate that the official has not seen.
	JudgeMandate(ctx context.Context, supplier, id string, v Verdict) (Mandate, error)
	// PutOffer stores an offer, replacing the bidder's earlier one, whose record is kept. seal is called with the
	// time of arrival.
	PutOffer(ctx context.Context, h Handover, clock func(time.Time) time.Time, seal func(at time.Time) ([]byte, error)) (Sealed, error)
	// DropOffer withdraws an offer and keeps its record. It returns CodeNone if there is none.
	DropOffer(ctx context.Context, h Handover, clock func(time.Time) time.Time) error
	// UnclearedOffers returns a batch of former offers whose files are due for deletion. ClearOffer records the
	// deletion.
	UnclearedOffers(ctx context.Context, clock func(time.Time) time.Time) ([]Former, error)
	ClearOffer(ctx context.Context, f Former) error
	// EndRound closes a round to further offers and returns them in order of arrival. Before the deadline it returns
	// CodeSealed.
	EndRound(ctx context.Context, round string, until time.Time, clock func(time.Time) time.Time) ([]Sealed, error)
}
