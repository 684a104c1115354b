package cases

import (
	"testing"

	"gongzhi/internal/procedure"
)

func TestAPostReadsItsOwnRowsOfAHiddenTable(t *testing.T) {
	t.Parallel()
	rule := ruleOf(t, func(s *sample) []procedure.Set { return s.OwnSets("rows") }, officeAgreed, func(s *sample) {
		s.Proc.Tables, s.task.Set.Unit = []procedure.Table{{Name: "rows", Stage: "review"}}, "street"
	})

	rule.gives([]procedure.Set{{Unit: "street"}}, "those that it has filled in")
	rule.gives(nil, "not before its answer", taskReopened)
	rule.gives(nil, "not another post's", asHead)
	rule.gives(nil, "not as a party", userIsParty)
	rule.gives(nil, "not of another table", func(s *sample) { s.Proc.Tables[0].Name = "others" })
	rule.gives(nil, "nor of another stage's", func(s *sample) { s.Proc.Tables[0].Stage = "decide" })
}
