package cases

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"gongzhi/internal/procedure"
)

func TestReadersLearnThatOnePersonHasAnsweredForSeveralUnits(t *testing.T) {
	t.Parallel()
	none := map[string][]string{}
	rule := ruleOf(t, (*sample).OtherUnitsByTask, func(s *sample) {
		s.task.Holder.UnitName = "街道"
		s.other.Holder.Unit, s.other.Holder.UnitName = "community", "社区"
		s.agree(s.task, "li")
		s.agree(s.other, "li")
	})

	rule.gives(map[string][]string{"review": {"社区"}, "decide": {"街道"}}, "for a street and a community")
	rule.gives(map[string][]string{"review": {"社区"}, "decide": {"街道"}, "third": {"街道"}}, "a unit is named once",
		func(s *sample) {
			third := *s.other
			third.ID, third.Holder.Role = "third", procedure.PartySecretary
			s.Loaded.Tasks = append(s.Loaded.Tasks, third)
		})
	rule.gives(none, "two people have answered", headAgreed)
	rule.gives(none, "for two posts of one unit", func(s *sample) { s.other.Holder.Unit = "street" })
	rule.gives(none, "in different segments", func(s *sample) { s.stage.Segment = "初审" })
	rule.gives(none, "one answer was taken back", taskReopened)
	rule.gives(none, "the system has answered", func(s *sample) { s.task.ActorUser, s.other.ActorUser = "", "" })
}

func TestOnlyAnAnswerNamesAnAnsweredTask(t *testing.T) {
	t.Parallel()
	task := procedure.Tasked{Task: "G-1.1"}

	assert.Equal(t, "G-1.1", AnsweredTask(eventWithData(t, procedure.TaskAnswered, task)))
	assert.Empty(t, AnsweredTask(eventWithData(t, procedure.TaskReminded, task)))
}
