package cases

import (
	"testing"

	"gongzhi/internal/cases/casestest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

func TestASystemActsOnlyOnItsOwnTasksAndCases(t *testing.T) {
	t.Parallel()
	may := func(action procedure.Action) sampleRule[bool] {
		return ruleOf(t, func(s *sample) bool {
			return s.checkSystemAction(procedure.Command{Action: action, Task: "review"}) == nil
		})
	}

	answers, starts := asSystem(record.ScopeAnswer), asSystem(record.ScopeStart)
	asked := func(s *sample) { s.task.Holder.User = s.Who.User.ID }
	filed := func(s *sample) { s.Case.Initiator = s.Who.User.ID }
	rule := may(procedure.ActAnswer)
	rule.gives(true, "its task", answers, asked)
	rule.gives(false, "without the scope", starts, asked)
	rule.gives(false, "it has another task", answers, func(s *sample) { s.other.Holder.User = s.Who.User.ID })
	rule.gives(false, "a person's task in its case", starts, filed)
	rule = may(procedure.ActUrge)
	rule.gives(true, "its case", starts, filed)
	rule.gives(true, "its case, in which it has a task", starts, filed, asked)
	rule.gives(false, "another's case", starts)
	rule.gives(false, "without the scope", answers, filed)
	rule.gives(false, "it only has a task", answers, asked)
}

func TestASystemFilesAtTheLevelAtWhichPeopleDo(t *testing.T) {
	t.Parallel()
	at := func(level procedure.Level) sampleRule[bool] {
		return ruleOf(t, func(s *sample) bool { return CheckSystemUnit(s.Proc, record.Unit{Level: level}) == nil })
	}
	public := func(s *sample) { s.Proc.Public = true }
	ownStage := func(s *sample) { s.stage.Seat.Where = procedure.AtInitiator }
	at(procedure.Department).gives(true, "the filers' level", ownStage)
	at(procedure.Department).gives(false, "a child", func(s *sample) { s.Proc.Child = true })
	at(procedure.District).gives(true, "the district counts as a department")
	at(procedure.District).gives(false, "but has no posts for a stage", ownStage)
	at(procedure.Community).gives(false, "a community")
	rule := at(procedure.Street)
	rule.gives(false, "a street")
	rule.gives(true, "a post of the street files too", func(s *sample) {
		s.Proc.Also = []procedure.Role{procedure.StreetOffice}
	})
	rule.gives(false, "all staff are no post", func(s *sample) {
		s.Proc.Also = []procedure.Role{procedure.StreetStaff}
	})
	rule.gives(true, "anybody may file", public)
	rule.gives(false, "a stage needs the unit's posts", public, ownStage)
	rule.gives(false, "a stage needs the filer", public, func(s *sample) { s.stage.Seat.Where = procedure.AtFiler })
}

func TestAnotherProgramIsToldWhoHasTheCase(t *testing.T) {
	t.Parallel()
	rule := ruleOf(t, func(s *sample) procedure.Holder { return *s.currentHolder() })

	rule.gives(casestest.StreetOffice(), "the holder of the open task")
	rule.gives(casestest.StreetHead(), "or else of the last one", officeAgreed)
	rule.gives(casestest.StreetHead(), "never a program", func(s *sample) { s.task.Holder.Role = procedure.Service })
}
