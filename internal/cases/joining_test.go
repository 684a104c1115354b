package cases

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/record"
	"gongzhi/procedure"
)

func TestWhoSeparatesAJoinedCase(t *testing.T) {
	t.Parallel()
	rule := ruleOf(t, func(s *sample) bool {
		actions := s.withSnapshot().separateActions()
		return len(actions) == 1 && actions[0].Allowed
	}, officeAgreed, func(s *sample) { s.Case.JoinedTo = "earlier" })
	rule.gives(true, "who has handled it")
	rule.gives(true, "an operator", asOperator)
	rule.gives(false, "another post", asFiler)
	rule.gives(true, "the post that pauses clocks", asFiler, func(s *sample) {
		s.proc.Pauses = procedure.DepartmentClerk
	})
	rule.gives(false, "it has ended", caseEnded)
	rule.gives(false, "it is not joined", func(s *sample) { s.Case.JoinedTo = "" })
}

func TestACaseJoinsOnlyAnEarlierOne(t *testing.T) {
	t.Parallel()
	ordered := []record.Case{
		{Number: "3", StartedAt: inOctober(12).Start()},
		{Number: "1", StartedAt: inOctober(13).Start()},
		{Number: "2", StartedAt: inOctober(13).Start()},
	}
	for i, a := range ordered {
		for j, b := range ordered {
			require.Equal(t, i < j, isFiledBefore(a, b), "%s before %s", a.Number, b.Number)
		}
	}
}

func TestTitlesAreAsSimilarAsTheirPairsOfCharacters(t *testing.T) {
	t.Parallel()
	for title, want := range map[string]int{"路灯 坏": 100, "路灯暗": 50, "灯坏": 66, "漏水": 0} {
		require.Equal(t, want, similarity("路灯坏", title), title)
	}
	require.Zero(t, similarity("", ""))
}
