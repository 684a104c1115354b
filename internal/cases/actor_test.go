package cases

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

func TestAPersonStartsAProcedureOnceInEachUnit(t *testing.T) {
	t.Parallel()
	holds := func(unit string, role procedure.Role) func(*workplace) {
		return func(w *workplace) { w.Appoint("wang", unit, role) }
	}
	office, head := holds("street", procedure.StreetOffice), holds("street", procedure.StreetHead)
	counsel := holds("street", procedure.StreetCounsel)
	rule := serviceRuleOf(t, func(w *workplace) ([]procedure.Role, error) {
		starters, refusal := Starters(access.From(w.As(t, "wang")), w.Grant, w.Grant.CanBeStartedBy)
		if refusal != nil {
			assert.Equal(t, procedure.Forbidden, refusal.Kind)
			return nil, nil
		}
		return slicex.Map(starters, func(who *access.Principal) procedure.Role { return who.Active.Role }), nil
	}, func(w *workplace) { w.Grant.Also = []procedure.Role{procedure.StreetOffice, procedure.StreetHead} })

	rule.gives([]procedure.Role{procedure.StreetOffice}, "in his post", office)
	rule.gives([]procedure.Role{procedure.StreetOffice}, "in the first of two posts of a unit", office, head)
	rule.gives([]procedure.Role{procedure.StreetHead}, "in the one that may", counsel, head)
	rule.gives([]procedure.Role{procedure.StreetOffice, procedure.DepartmentClerk}, "in two units",
		office, holds("bureau", procedure.DepartmentClerk))
	rule.gives(nil, "in no post", counsel)
}
