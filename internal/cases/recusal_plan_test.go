package cases

import (
	"testing"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/schedule"
)

func TestThePlanOfAFilingNamesWhoReplacesTheApplicant(t *testing.T) {
	t.Parallel()
	rule := serviceRuleOf(t, func(w *workplace) (string, error) {
		plan := []schedule.PlanStep{{Stage: "review", Who: []string{""}}} // the posts of a workplace have no names
		filer := procedure.Filer{Actor: procedure.Actor{User: "li", Unit: "bureau", Role: procedure.DepartmentClerk}}
		err := w.service.showSubstitutesInPlan(t.Context(), "grant", filer, plan)
		return plan[0].Who[0], err
	})

	rule.gives("（"+procedure.StreetOffice.Title()+"应当回避）", "he is the post's only holder")
	rule.gives("", "a colleague can act", func(w *workplace) { w.Appoint("wang", "street", procedure.StreetOffice) })
	rule.gives("", "nobody above can", func(w *workplace) { w.Dismiss("zhao") })
	rule.gives("", "he is chosen later", func(w *workplace) { w.Stage("review").Seat.Where = procedure.AtTarget })
	rule.gives("", "he files by his office", func(w *workplace) {
		w.Grant.ExOfficio = []procedure.Role{procedure.DepartmentClerk}
	})
}
