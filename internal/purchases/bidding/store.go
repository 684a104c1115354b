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
	// Mandates returns a supplier's mandates.
	Mandates(ctx context.Context, supplier string) (Mandates, error)
	// Recoveries returns the password resets of a credit code, oldest first; of all suppliers if it is empty.
	Recoveries(ctx context.Context, code string) ([]Recovery, error)
	// RecoveriesSince returns the password resets that began at a moment of case time or later, oldest first.
	RecoveriesSince(ctx context.Context, since time.Time) ([]Recovery, error)
	// RoundOffers returns the encrypted offers of a round in order of arrival.
	RoundOffers(ctx context.Context, round string) ([]Sealed, error)
	// Usage returns what counts against the quotas of a bidder and its round.
	Usage(ctx context.Context, round, bidder string) (Usage, error)
	// Reset returns the reset code that was sent to a supplier, or the zero value if there is none.
	Reset(ctx context.Context, supplier string) (Reset, error)
	// WithdrawnOffers returns the withdrawn offers of the bidders, and WithdrawnOffersOf those of a round, in the order
	// in which they ended.
	WithdrawnOffers(ctx context.Context, bidders []string) ([]Withdrawn, error)
	WithdrawnOffersOf(ctx context.Context, round string) ([]Withdrawn, error)
	// SealedOffers returns the encrypted offers of the bidders, given by pseudonym.
	SealedOffers(ctx context.Context, bidders []string) ([]Sealed, error)
	// Letters returns the letters about a purchase, oldest first.
	Letters(ctx context.Context, number string) ([]Letter, error)
	// HaveLetters returns which of some purchases have a letter.
	HaveLetters(ctx context.Context, numbers []string) (map[string]bool, error)
}

// Known is a supplier with its last mandate.
type Known struct {
	Supplier
	Mandate Mandate
}

// Reset is a password reset code that was sent to a supplier.
type Reset struct {
	Code  string // the code's hash
	Until time.Time
}

// Handover identifies an offer to store or withdraw. Files holds the encrypted file keys of a new offer; Keep is the
// retention of the withdrawn offer's files.
type Handover struct {
	Round  string
	Bidder string
	Until  time.Time
	Files  []byte
	Keep   time.Duration
	Size   int64 // bytes of the files that the offer adds
	// Replaces, if set, is the fingerprint of the offer that must still stand, and Unshared holds the encrypted keys of
	// those of its files that the new offer does not use.
	Replaces string
	Unshared []byte
	// Once refuses the offer with CodeChanged if the bidder has one.
	Once bool
}

// Sealed is an encrypted offer as it is stored.
type Sealed struct {
	Bidder string // the supplier's pseudonym within the round
	At     time.Time
	Body   []byte
}

// Store persists suppliers and their offers. clock converts the database's time to case time. The time is read after
// the round is locked, so a write that waited for the lock past the deadline is late. A late write fails with CodeLate.
type Store interface {
	Reader
	// AddSupplier registers a supplier. It returns CodeRegistered if the credit code already has an account.
	AddSupplier(ctx context.Context, s Supplier, passwordHash string) error
	// AddLetter stores a letter idempotently. It returns CodeLetters beyond MaxLetters.
	AddLetter(ctx context.Context, l Letter, clock func(time.Time) time.Time) error
	// SaveReset stores a supplier's reset code, replacing any earlier one.
	SaveReset(ctx context.Context, supplier string, r Reset) error
	// RequestRecovery stores a request to reset a password, and voids the same street's pending ones for that supplier.
	RequestRecovery(ctx context.Context, r Recovery) error
	// DecideRecovery applies Recovery.Decide. A confirmation replaces the password by unusableHash and voids the
	// supplier's other codes.
	DecideRecovery(ctx context.Context, r Recovery, d Decision, now time.Time, unusableHash string) (Recovery, error)
	// ResetPassword sets a password, records the reset and voids all the supplier's codes. r.Secret is the code of a
	// confirmed request, or else the sent one. It returns CodeReset if that is no longer valid.
	ResetPassword(ctx context.Context, r Recovery, passwordHash string) error
	// AddMandate stores a mandate if Mandates.Admit finds it new.
	AddMandate(ctx context.Context, m Mandate) error
	// JudgeMandate adds a verdict to one of a supplier's mandates. It returns CodeMandate if there is no such mandate.
	JudgeMandate(ctx context.Context, supplier, id string, v Verdict) (Mandate, error)
	// PutOffer stores an offer, replacing the bidder's earlier one, whose record is kept. seal is called with
	// the time of arrival.
	PutOffer(
		ctx context.Context, h Handover, clock func(time.Time) time.Time, seal func(at time.Time) ([]byte, error),
	) (Sealed, error)
	// DropOffer withdraws an offer and keeps its record. It returns CodeNone if there is none.
	DropOffer(ctx context.Context, h Handover, clock func(time.Time) time.Time) error
	// UnclearedOffers returns the withdrawn offers whose files are due for deletion. ClearOffer
	// records the deletion.
	UnclearedOffers(ctx context.Context, clock func(time.Time) time.Time) ([]Withdrawn, error)
	ClearOffer(ctx context.Context, f Withdrawn) error
	// EndRound closes a round to further offers and returns them in order of arrival. Before the deadline it
	// returns CodeSealed.
	EndRound(ctx context.Context, round string, until time.Time, clock func(time.Time) time.Time) ([]Sealed, error)
}
