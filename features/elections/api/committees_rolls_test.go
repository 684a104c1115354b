package api

import (
	"context"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure/election/electing"
	"gongzhi/procedure/slicex"
	"gongzhi/rules"
)

// rollsByCase holds the imported roll of each case.
type rollsByCase struct {
	Electorates
	lines map[string][]electing.RollLine
}

func (r rollsByCase) Bearers(_ context.Context, number string, names []string) ([]electing.RollLine, error) {
	return slicex.Filter(r.lines[number], func(l electing.RollLine) bool { return slices.Contains(names, l.Name) }), nil
}

func TestAMemberWhoStaysAtAByElectionIsFoundOnTheRollOfHisOwnElection(t *testing.T) {
	t.Parallel()
	stays, isNew := electing.RollLine{Name: "甲", Sex: "female"}, electing.RollLine{Name: "乙", Sex: "male"}
	var s Service
	s.Electorates = rollsByCase{lines: map[string][]electing.RollLine{"election": {stays}, "by-election": {isNew}}}

	members := []rules.Seated{{Name: "甲", Sitting: true}, {Name: "乙"}}
	found, err := s.findMembersOnRolls(t.Context(), members, "by-election", map[string]string{"甲": "election"})

	require.NoError(t, err)
	require.Equal(t, electing.IndexRoll([]electing.RollLine{stays, isNew}), found)
}
