package cases

import (
	"testing"
	"time"

	"gongzhi/internal/record"
	"gongzhi/procedure"
)

func TestAStepIsLateFromTheMomentItsOpenTaskIsDue(t *testing.T) {
	t.Parallel()
	rule := ruleOf(t, func(s *sample) bool {
		step := procedure.GraphStep{Stages: []string{"review"}, Mark: &procedure.StepMark{State: procedure.MarkCurrent}}
		s.addTasksToMark(step)
		return step.Mark.Late
	})
	due := func(s *sample) { s.task.Due = &s.now }
	missed := func(s *sample) { s.task.Missed = &record.Missed{} }
	rule.gives(false, "no deadline")
	rule.gives(false, "a second is left", func(s *sample) { s.task.Due = new(s.now.Add(time.Second)) })
	rule.gives(true, "due now", due)
	rule.gives(true, "an earlier deadline was missed", missed)
	rule.gives(false, "answered", due, missed, officeAgreed)
	rule.gives(false, "another step's task", due, func(s *sample) { s.task.Stage = "decide" })
}
