package purchasing

import "gongzhi/procedure"

// The differences of earlier versions that purchases, small purchases and grant projects share.
const (
	// LedgerByHand: the buyer registers a signed contract, and confirms each entry of the ledger by answering its task.
	LedgerByHand procedure.Difference = "ledger by hand"
	// NoCashier: the street's cashier is neither asked to pay nor told of an advance.
	NoCashier procedure.Difference = "no cashier"
	// UnquotedOpinions: a notice prints a community's rating without its note.
	UnquotedOpinions procedure.Difference = "unquoted opinions"
)

// Versioned is a form or the facts of a case. Has reports whether the case's version differs from today's steps by d.
type Versioned interface {
	Has(d procedure.Difference) bool
}
