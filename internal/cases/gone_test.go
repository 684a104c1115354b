package cases

import (
	"testing"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

func TestWhatWaitsForTheDecisionWhetherACaseGoesOn(t *testing.T) {
	t.Parallel()
	rule := ruleOf(t, func(s *sample) bool {
		blockers := map[procedure.Answer]Blocker{}
		blockIfInterrupted(s.Proc, s.Loaded.Tasks, *s.other, blockers)
		return len(blockers) > 0
	}, func(s *sample) { s.stage.Interrupts, s.other.State = true, record.TaskOpen })
	rule.gives(true, "another task")
	rule.gives(false, "it is decided", officeAgreed)
	rule.gives(false, "no such decision", func(s *sample) { s.stage.Interrupts = false })
	rule.gives(false, "the decision itself", func(s *sample) { s.other.Stage = "review" })
	rule.gives(false, "an amendment", func(s *sample) { s.Proc.Stages[1].Amends = &procedure.Amendment{} })
	rule.gives(false, "a correction", func(s *sample) { s.other.Stage = procedure.ConfirmationStage })
}
