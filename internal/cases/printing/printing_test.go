package printing

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"gongzhi/internal/access"
	"gongzhi/internal/cases/casestest"
	"gongzhi/internal/procedure"
)

func TestWhoWorksForTheIssuerOfADocumentOrForAParty(t *testing.T) {
	t.Parallel()
	works := func(unit string, role procedure.Role) bool {
		w := casestest.NewWorkplace()
		for code, name := range map[string]string{"district": "城区", "bureau": "民政局", "street": "东街"} {
			named := w.Units[code]
			named.Name = name
			w.Units[code] = named
		}
		w.Appoint("wang", unit, role)

		return worksForIssuerOrParty(access.From(w.As(t, "wang")), "东街办事处", []string{"other", "bureau"}, w.Now)
	}

	assert.True(t, works("bureau", procedure.DepartmentHead), "a post of a party")
	assert.True(t, works("street", procedure.StreetOffice), "a post of the issuer")
	assert.False(t, works("district", procedure.Hotline), "a post of another unit")
	assert.False(t, works("street", procedure.UnitReader), "a reader")
	assert.False(t, works("street", procedure.Admin), "an administrator")
	assert.False(t, worksForIssuerOrParty(nil, "东街办事处", []string{"bureau"}, time.Time{}), "the public")
}
