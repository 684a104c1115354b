package cases

import (
	"testing"

	"gongzhi/procedure"
)

func TestWhoDecidesAnAmendment(t *testing.T) {
	t.Parallel()
	amendment := func(s *sample) {
		s.stage.Amends = &procedure.Amendment{}
		s.stage.Seat.Where = procedure.AtStreets
		s.amendState.units = []string{"street"}
	}
	// A deputy acts for the absent person only if that one decides.
	rule := ruleOf(t, func(s *sample) string { return s.amendmentActor("review").For }, amendment)
	moved := func(s *sample) { s.amendState.street.Code = "next street" }
	rule.gives("li", "the deciding post", asDeputy)
	rule.gives("", "another post", asHead, asDeputy)
	rule.gives("zhao", "the fallback", asHead, asDeputy, func(s *sample) { s.stage.Fallback = procedure.StreetHead })
	rule.gives("zhao", "a further seat", asHead, asDeputy, func(s *sample) {
		s.stage.Amends.Also = []procedure.Seat{{Role: procedure.StreetHead}}
	})
	rule.gives("", "the community has left the street", asDeputy, moved)
	rule.gives("li", "the seat does not follow the community", asDeputy, moved, func(s *sample) {
		s.stage.Seat.Where = procedure.AtTarget
	})
	rule.gives("li", "the filer's present street", asDeputy, func(s *sample) {
		s.amendState = amendmentState{filersStreet: "street"}
	})
	rule.gives("", "the filer", asFiler, asDeputy)
	rule.gives("sun", "the filer's own amendment", asFiler, asDeputy, func(s *sample) {
		s.stage.Seat.Where = procedure.AtFiler
	})

	agent := asUser("he", "bureau", procedure.PurchaseAgent)
	rule.gives("", "a purchase agent", agent, asDeputy)
	rule.gives("he", "an amendment for agents", agent, asDeputy, func(s *sample) { s.stage.Amends.ByAgent = true })
}
