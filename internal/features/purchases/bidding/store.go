package bidding

import (
	"context"
	"time"
)

// Reader reads suppliers and what is kept of their offers.
type Reader interface {
	// Supplier finds one by the code he signs in with, and the hash of his password. It refuses with CodeSupplier.
	Supplier(ctx context.Context, code string) (s Supplier, passwordHash string, err error)
	// SupplierByID finds one by his id. It refuses with CodeSupplier.
	SupplierByID(ctx context.Context, id string) (s Supplier, passwordHash string, err error)
	// Suppliers are all of them, those first who have sent a mandate last.
	Suppliers(ctx context.Context) ([]Known, error)
	// Mandate is the last one of a supplier; the zero value: there is none.
	Mandate(ctx context.Context, supplier string) (Mandate, error)
	// Reset is the code with which a supplier may set a password; the zero value: there is none.
	Reset(ctx context.Context, supplier string) (Reset, error)
	// FormerOffers are those of some bidders, and FormerOffersOf those of a round, in the order in which they ended.
	FormerOffers(ctx context.Context, bidders []string) ([]Former, error)
	FormerOffersOf(ctx context.Context, round string) ([]Former, error)
	// SealedOffers are those that some bidders have handed in, by the names that stand for them.
	SealedOffers(ctx context.Context, bidders []string) ([]Sealed, error)
	// Letters are those about a purchase, the oldest first.
	Letters(ctx context.Context, number string) ([]Letter, error)
}

// Known is a supplier with his last mandate.
type Known struct {
	Supplier
	Mandate Mandate
}

// Reset is a code for a new password.
type Reset struct {
	Code  string // its hash
	Until time.Time
	By    string // the official who has given it; empty: it was sent
}

// Handover is where an offer is kept or taken back. Files are those of a new one, sealed; Keep is for how long those of the former stay.
type Handover struct {
	Round  string
	Bidder string
	Until  time.Time
	Files  []byte
	Keep   time.Duration
}

// Sealed is an offer as it is kept.
type Sealed struct {
	Bidder string // stands for the supplier within the round
	At     time.Time
	Body   []byte
}

// Store keeps suppliers and their offers. Clock turns the time of the database into that of the case; it is read once nobody else can write
// into the round, so that whoever had to wait until the end is late. Whoever is late is refused with CodeLate.
type Store interface {
	Reader
	// AddSupplier registers one. It refuses a code that has an account with CodeRegistered.
	AddSupplier(ctx context.Context, s Supplier, passwordHash string) error
	// AddLetter keeps a letter; the same again changes nothing. It refuses more than MaxLetters with CodeLetters.
	AddLetter(ctx context.Context, l Letter, clock func(time.Time) time.Time) error
	// SaveReset gives a supplier a code, in place of an earlier one.
	SaveReset(ctx context.Context, supplier string, r Reset) error
	// ResetPassword sets a password for a code, which is of no use any more. It refuses with CodeReset when that was used before.
	ResetPassword(ctx context.Context, supplier string, r Reset, passwordHash string) error
	// AddMandate keeps a mandate.
	AddMandate(ctx context.Context, m Mandate) error
	// JudgeMandate adds a verdict to the last mandate of a supplier. It refuses another one with CodeMandate: nobody judges what he has not seen.
	JudgeMandate(ctx context.Context, supplier, id string, v Verdict) (Mandate, error)
	// PutOffer keeps an offer in place of the former one of the same bidder, of which the record stays. seal is told when it came.
	PutOffer(ctx context.Context, h Handover, clock func(time.Time) time.Time, seal func(at time.Time) ([]byte, error)) (Sealed, error)
	// DropOffer takes an offer back, of which the record stays. It refuses with CodeNone where there is none.
	DropOffer(ctx context.Context, h Handover, clock func(time.Time) time.Time) error
	// UnclearedOffers are some of the former ones whose files are to be deleted by now, and ClearOffer notes that they are.
	UnclearedOffers(ctx context.Context, clock func(time.Time) time.Time) ([]Former, error)
	ClearOffer(ctx context.Context, f Former) error
	// EndRound gives the offers of a round in the order in which they came. Before the end it refuses with CodeSealed; afterwards nothing can be
	// added to them.
	EndRound(ctx context.Context, round string, until time.Time, clock func(time.Time) time.Time) ([]Sealed, error)
}
