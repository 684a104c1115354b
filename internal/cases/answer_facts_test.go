package cases

import (
	"testing"

	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/procedure/slicex"
)

func TestWhoseRulesAnAnswerMustStillMeet(t *testing.T) {
	t.Parallel()
	rule := ruleOf(t, func(s *sample) []int64 {
		for i, task := range []*record.Task{s.task, s.task, s.other} {
			s.entries = append(s.entries, entry{Event: procedure.Event{Seq: int64(i + 2)}, task: *task})
		}
		return slicex.Map(s.entriesWithRules("decide"), func(e entry) int64 { return e.Seq })
	})
	rule.gives([]int64{3, 1}, "the last review and the filing")
	rule.gives([]int64{1}, "a stage that records one round", func(s *sample) { s.stage.Anew = true })
	rule.gives([]int64{1}, "an unknown stage", func(s *sample) { s.task.Stage = "former" })
	rule.gives([]int64{3, 1}, "a child whose form was typed", func(s *sample) {
		s.progress.Pinned.Parent = &procedure.Parent{}
	})
}
