package cases

import (
	"testing"

	"gongzhi/internal/cases/casestest"
	"gongzhi/internal/slicex"
)

func TestAPostHasSeenTheChangesUpToItsLastAnswer(t *testing.T) {
	t.Parallel()
	rule := ruleOf(t, func(s *sample) []bool {
		changes := markSeen([]FormChange{{seq: 2}, {seq: 3}}, s.LastAnswerOf(casestest.StreetOffice()))
		return slicex.Map(changes, func(c FormChange) bool { return c.Seen })
	}, officeAgreed, headAgreed)
	neither := []bool{false, false}

	rule.gives([]bool{true, false}, "it has answered in the second event")
	rule.gives(neither, "it has taken its answer back", taskReopened)
	rule.gives(neither, "that was another unit", func(s *sample) { s.task.Holder.Unit = "next street" })
	rule.gives(neither, "that was one person", func(s *sample) { s.task.Holder.User = "li" })
}
