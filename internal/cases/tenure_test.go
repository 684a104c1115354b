package cases

import (
	"testing"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

func TestARightEndsWithItsPost(t *testing.T) {
	t.Parallel()
	may := func(action procedure.Action) sampleRule[bool] {
		return ruleOf(t, func(s *sample) bool {
			return s.requirePost(procedure.Command{Action: action, Task: "review", Actor: s.Who.Actor()}) == nil
		})
	}
	rule := may(procedure.ActAnswer)
	rule.gives(true, "the holder")
	rule.gives(false, "he has moved", asUser("li", "elsewhere", procedure.StreetOffice))
	rule.gives(true, "a resident needs no post", asUser("resident", "", procedure.Resident))
	rule.gives(false, "an operator", asOperator)
	rule.gives(false, "the owner, while a helper has the task", taskOfHelper, asHead)
	may(procedure.ActRead).gives(true, "the owner reads", taskOfHelper, asHead)
	may(procedure.ActRead).gives(false, "neither owner nor helper", taskOfHelper, asOutsider)
	may(procedure.ActRead).gives(false, "not the holder", asHead)
	may(procedure.ActTransfer).gives(true, "an operator reassigns", asOperator)
	may(procedure.ActTransfer).gives(false, "nobody else does", asHead)
	may(procedure.ActWithdraw).gives(true, "the filer", asFiler)
	may(procedure.ActWithdraw).gives(false, "the filer has moved",
		asUser("sun", "elsewhere", procedure.DepartmentClerk))

	agent := asUser("li", "street", procedure.PurchaseAgent)
	assigned := func(s *sample) { s.task.Holder.Role = procedure.PurchaseAgent }
	may(procedure.ActUrge).gives(true, "urging needs no task", agent)
	rule = may(procedure.ActAmend)
	rule.gives(true, "an agent with an open task", agent, assigned)
	rule.gives(false, "his task is done", agent, assigned, officeAgreed)
	rule.gives(false, "the open task is another's", agent)
	rule.gives(true, "other posts need no task", asHead)
}

func TestOnlyItsUploaderReadsAFileOutsideACase(t *testing.T) {
	t.Parallel()
	rule := ruleOf(t, func(s *sample) bool {
		return MayReadUpload(s.Who, record.Attachment{By: "sun", Unit: "bureau"})
	})
	rule.gives(true, "the uploader", asFiler)
	rule.gives(true, "he has always been a reader", asUser("sun", "bureau", procedure.UnitReader))
	rule.gives(false, "a colleague", asFilersColleague)
	rule.gives(false, "he has moved", asUser("sun", "elsewhere", procedure.DepartmentClerk))
}

func TestWhoReadsHisDraftAfterHisPostsHaveChanged(t *testing.T) {
	t.Parallel()
	movesTo := func(unit string, role procedure.Role) func(*workplace) {
		return func(w *workplace) {
			w.Dismiss("sun")
			w.Appoint("sun", unit, role)
		}
	}
	rule := serviceRuleOf(t, func(w *workplace) (bool, error) {
		return w.service.MayReadDraft(w.As(t, "sun"), record.Draft{Kind: "grant", Unit: "bureau", Saved: noonOf(12)})
	})

	rule.gives(true, "he has kept his post")
	rule.gives(true, "he can still file it", movesTo("bureau", procedure.DepartmentClerk))
	rule.gives(true, "he can prepare it", movesTo("bureau", procedure.Assistant))
	rule.gives(false, "his new post cannot", movesTo("bureau", procedure.UnitReader))
	rule.gives(false, "he has left the unit", movesTo("street", procedure.Assistant))
}
