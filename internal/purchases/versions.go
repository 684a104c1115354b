package purchases

import "gongzhi/internal/procedure"

// A case keeps the version of the steps under which it was filed. These are the ways in which earlier versions differ
// from the current one in purchases, small purchases and grant projects alike. The ledger is the register of
// contracts with their acceptances and payments.
const (
	// LedgerByHand: the buyer registers a signed contract, and confirms each entry of the ledger by answering its task.
	LedgerByHand procedure.Difference = "ledger by hand"
	// NoCashier: the street's cashier is neither asked to pay nor told of an advance.
	NoCashier procedure.Difference = "no cashier"
	// EarlyEntriesByHand: an entry of the ledger ends only a task that its author holds. If the task opens later, its
	// holder answers it.
	EarlyEntriesByHand procedure.Difference = "early entries by hand"
	// UnreviewedDepartures: what departs from the approved terms is paid without the head's review, and the payment is
	// listed as doubtful. Only some advances are reviewed.
	UnreviewedDepartures procedure.Difference = "unreviewed departures"
	// UncountedPassedDeadlines: a deadline that passed before its task opened does not make the case late, and a day
	// within it needs no confirmation.
	UncountedPassedDeadlines procedure.Difference = "uncounted passed deadlines"
)

// DeclareVersion adapts p to those of its differences that change every kind of purchase in the same way.
func DeclareVersion(p *procedure.Procedure) {
	p.CountsPassedDeadlines = !p.Differences.Has(UncountedPassedDeadlines)
}

// Versioned is a form or the facts of a case. Has reports whether the case's version differs from today's steps by d.
type Versioned interface {
	Has(d procedure.Difference) bool
}
