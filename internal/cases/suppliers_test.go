package cases

import (
	"testing"

	"gongzhi/internal/procedure"
)

func TestWhoLearnsWhichSupplierHasAsked(t *testing.T) {
	t.Parallel()
	hides := func(kind procedure.EventType, by procedure.Role) sampleRule[bool] {
		return ruleOf(t, func(s *sample) bool {
			return s.hidesSupplier(procedure.Event{Type: kind, Actor: procedure.Actor{Role: by}})
		})
	}
	rule := hides(procedure.ChildOpened, procedure.Supplier)
	rule.gives(true, "another unit")
	rule.gives(false, "the buyer", asFilersColleague)
	rule.gives(false, "an auditor", asAuditor)
	hides(procedure.ChildOpened, procedure.StreetOffice).gives(false, "staff have opened the child")
	hides(procedure.CaseStarted, procedure.Supplier).gives(false, "the inquiry itself")
}
