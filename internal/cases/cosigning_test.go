package cases

import (
	"testing"

	"gongzhi/internal/procedure"
)

func TestWhichTasksNeedDifferentSigners(t *testing.T) {
	t.Parallel()
	rule := ruleOf(t, func(s *sample) bool {
		round := CosigningRound(*s.task)
		return round != "" && round == CosigningRound(*s.other)
	}, func(s *sample) { s.other.Stage = "review" })
	cosigned := func(s *sample) { s.task.Sign, s.other.Sign = procedure.All, procedure.All }
	rule.gives(true, "two seats of a round", cosigned)
	rule.gives(false, "no co-signing")
	rule.gives(false, "an added signer", cosigned, func(s *sample) { s.task.Parent = s.other.ID })
	rule.gives(false, "another round", cosigned, func(s *sample) { s.task.Round = 2 })
}
