package cases

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
)

func TestWhoWorksForTheIssuerOfADocumentOrForAParty(t *testing.T) {
	t.Parallel()
	holds := func(unit string, role procedure.Role) func(*workplace) {
		return func(w *workplace) { w.Appoint("wang", unit, role) }
	}
	rule := serviceRuleOf(t, func(w *workplace) (bool, error) {
		parties := []string{"other", "bureau"}
		return worksForIssuerOrParty(access.From(w.As(t, "wang")), "东街办事处", parties, w.Now), nil
	}, func(w *workplace) {
		for code, name := range map[string]string{"district": "城区", "bureau": "民政局", "street": "东街"} {
			unit := w.Units[code]
			unit.Name = name
			w.Units[code] = unit
		}
	})

	rule.gives(true, "a post of a party", holds("bureau", procedure.DepartmentHead))
	rule.gives(true, "a post of the issuer", holds("street", procedure.StreetOffice))
	rule.gives(false, "a post of another unit", holds("district", procedure.Hotline))
	rule.gives(false, "a reader", holds("street", procedure.UnitReader))
	rule.gives(false, "an administrator", holds("street", procedure.Admin))
	assert.False(t, worksForIssuerOrParty(nil, "东街办事处", []string{"bureau"}, noonOf(15)), "the public")
}
