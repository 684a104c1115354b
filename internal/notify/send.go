package notify

import (
	"context"
	"time"
)

// Parcel is a letter with the addressing data that its channel needs.
type Parcel struct {
	ID string // Message-ID and idempotency key: the same delivery always has the same
	Letter
	Person Person
	Kind   Kind
	Case   string
	Task   string    // id; may be empty
	At     time.Time // case time
	Link   string    // to the case; empty: none
	Result string    // of a message to a resident: 已办结
	Choice Choice    // with the recipient's addresses
}

// Sender sends letters through one channel.
type Sender interface {
	// Send sends parcels with the same Station and returns one error for each: nil if it was accepted, a PermanentError if
	// a retry cannot help, a Postponed if it was not attempted.
	Send(ctx context.Context, parcels []Parcel) []error
	// Station returns the key of a parcel's destination server. Parcels are grouped by it, so that an unresponsive
	// server delays only its own.
	Station(p Parcel) string
}
