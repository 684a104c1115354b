package claims

import (
	"context"
	"encoding/json"
	"time"

	"gongzhi/internal/procedure"
)

// Persons finds the cases of a definition by an identity number, without an access check.
type Persons interface {
	// CasesOfPerson returns the open, completed and paid cases whose form has or had the identity number, the oldest
	// first. seen is the value for PersonSeen.Seen.
	CasesOfPerson(ctx context.Context, kind procedure.Kind, number string) (cases []PersonCase, seen int64, err error)
}

// PersonCase is a case that was found by an identity number.
type PersonCase struct {
	Number string
	Filed  time.Time
	State  procedure.CaseState
	Forms  []json.RawMessage // the current form, then the forms of corrections that are not applied yet
}

// PersonSeen is an identity number in a form that was checked. The store refuses the form with CodeConcurrent if
// another form with that number was stored after the check, because a count of the person's cases would have missed it.
type PersonSeen struct {
	Kind   procedure.Kind
	Number string
	Seen   int64 // how many forms with the number had been stored
}
