package cases

import (
	"testing"

	"gongzhi/internal/procedure"
)

func TestWhoHasTheApplicantsRights(t *testing.T) {
	t.Parallel()
	rule := ruleOf(t, func(s *sample) bool {
		_, is := s.applicantActor()
		return is
	})
	personal := func(s *sample) { s.Case.Confined = true }
	promoted := asUser("sun", "bureau", procedure.DepartmentHead)
	rule.gives(false, "the reviewer")
	rule.gives(true, "the filer", asFiler)
	rule.gives(true, "his deputy", asFiler, asDeputy)
	rule.gives(true, "a colleague in his post", asFilersColleague)
	rule.gives(true, "a resident with the tracking code", asUser("resident", "", procedure.Resident))
	rule.gives(false, "another post has filed", asFilersColleague, func(s *sample) {
		s.Case.InitiatorRole = procedure.DepartmentHead
	})
	rule.gives(true, "the post is not recorded", asFilersColleague, func(s *sample) { s.Case.InitiatorRole = "" })
	rule.gives(true, "the unit's system has filed", asFilersColleague, func(s *sample) {
		s.Case.InitiatorRole = procedure.Service
	})
	rule.gives(false, "a colleague in a personal case", personal, asFilersColleague)
	rule.gives(true, "a personal case follows him within the unit", personal, promoted)
	rule.gives(false, "another case does not", promoted)
}
