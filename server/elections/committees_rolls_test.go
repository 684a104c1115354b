package elections

import (
	"context"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/elections"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// rollsByCase holds the imported roll of each case.
type rollsByCase struct {
	Electorates
	lines map[string][]elections.RollLine
}

func (r rollsByCase) Bearers(_ context.Context, number string, names []string) ([]elections.RollLine, error) {
	return slicex.Filter(
		r.lines[number],
		func(l elections.RollLine) bool { return slices.Contains(names, l.Name) },
	), nil
}

func TestAMemberWhoStaysAtAByElectionIsFoundOnTheRollOfHisOwnElection(t *testing.T) {
	t.Parallel()
	stays, isNew := elections.RollLine{Name: "甲", Sex: "female"}, elections.RollLine{Name: "乙", Sex: "male"}
	var s Service
	s.Electorates = rollsByCase{lines: map[string][]elections.RollLine{"election": {stays}, "by-election": {isNew}}}

	members := []rules.Seated{{Name: "甲", Sitting: true}, {Name: "乙"}}
	found, err := s.findMembersOnRolls(t.Context(), members, "by-election", map[string]string{"甲": "election"})

	require.NoError(t, err)
	require.Equal(t, elections.IndexRoll([]elections.RollLine{stays, isNew}), found)
}
