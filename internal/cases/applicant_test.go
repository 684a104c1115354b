package cases

import (
	"testing"

	"gongzhi/internal/procedure"
)

func TestWhoStandsInForAFilerWhoIsGone(t *testing.T) {
	t.Parallel()
	gone := func(w *workplace) { w.Dismiss("sun") }
	filedAs := func(role procedure.Role) func(*workplace) { return func(w *workplace) { w.Case.InitiatorRole = role } }
	by := func(user string) workplaceRule[bool] {
		return serviceRuleOf(t, func(w *workplace) (bool, error) {
			return w.service.canStandInForFiler(t.Context(), w.load(t, user))
		})
	}

	by("li").gives(true, "who handles the case, if the filer's post is vacant", gone)
	by("li").gives(true, "or its account is disabled", func(w *workplace) { w.Disabled = []string{"sun"} })
	by("li").gives(false, "not while the filer is there")
	by("zhao").gives(false, "not another post", gone)
	by("li").gives(false, "not a party", gone, func(w *workplace) { w.NameParty(procedure.Party{User: "li"}) })
	by("li").gives(false, "not who cannot read all fields", gone, withLayout(`{"only":{"phone":["decide"]}}`))
	by("li").gives(false, "not for another program", filedAs(procedure.Service))
	by("li").gives(false, "nor for an unknown post", filedAs(""))
}
