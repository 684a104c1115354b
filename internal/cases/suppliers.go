package cases

import (
	"context"
	"slices"

	"gongzhi/internal/procedure"
)

// A supplier's inquiry or challenge about a purchase is a child case that the buyer handles. The purchase itself has
// more readers, who must not learn which suppliers are interested in it. This file hides the suppliers from them.

// hidesSupplier reports whether an event of the case names a supplier whom the session may not know.
func (loaded Loaded) hidesSupplier(e procedure.Event) bool {
	return openedBySupplier(e) && !loaded.mayKnowSuppliers()
}

// mayKnowSuppliers reports whether the user is an auditor or supervisor, or works in the unit that filed the purchase.
func (loaded Loaded) mayKnowSuppliers() bool {
	return loaded.Who.Has(ExaminerRoles...) || loaded.Who.Tenure().WorksIn(loaded.Case.Unit)
}

// HasHiddenSupplier reports whether any event of the case names a supplier whom the session may not know. The hashes of
// all later events cover that name.
func (s *Service) HasHiddenSupplier(ctx context.Context, loaded Loaded) (bool, error) {
	if loaded.mayKnowSuppliers() {
		return false, nil
	}
	events, err := s.Reader.RareEvents(ctx, loaded.Case.Number)
	return slices.ContainsFunc(events, openedBySupplier), err
}

// openedBySupplier reports whether e records that a supplier opened a child case, such as an inquiry or a challenge.
func openedBySupplier(e procedure.Event) bool {
	return e.Type == procedure.ChildOpened && e.Actor.Role == procedure.Supplier
}

// EventWithoutSupplier returns an event without a supplier's name and code, and without the hashes that could
// confirm a guess of them.
func EventWithoutSupplier(e procedure.Event) procedure.Event {
	e.Hash, e.Prev = "", ""
	if openedBySupplier(e) {
		e.Actor = procedure.Actor{
			User: "@supplier",
			Name: procedure.Supplier.Title(),
			Unit: e.Actor.Unit,
			Role: procedure.Supplier,
		}
	}
	return e
}
