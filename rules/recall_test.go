package rules

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// TestRecall: turnout as at the election, then more than half of those who took part.
func TestRecall(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		mode             ElectionMode
		voters, returned int64
		yes              int
		state            ElectionState
		recalled         bool
	}{
		"exactly half took part":        {AllVoters, 2400, 1200, 1200, ElectionTooFew, false},
		"exactly half of them agree":    {AllVoters, 2400, 1400, 700, ElectionValid, false},
		"one more":                      {AllVoters, 2400, 1400, 701, ElectionValid, true},
		"two thirds of representatives": {ResidentReps, 60, 40, 40, ElectionTooFew, false},
		"one more representative":       {ResidentReps, 60, 41, 21, ElectionValid, true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r, err := Recall{Mode: tc.mode, Voters: tc.voters, Rule: electionRule(t), Members: []string{"甲"}}.
				Count(sheet(tc.returned, tc.returned, office(Recalled, "甲", tc.yes)))
			require.NoError(t, err)
			require.Equal(t, tc.state, r.State)
			require.Equal(t, tc.recalled, len(r.Recalled) == 1)
		})
	}

	r := Recall{Mode: AllVoters, Voters: 2400, Rule: electionRule(t), Members: []string{"甲", "乙"}}
	got, err := r.Count(sheet(1400, 1400, office(Recalled, "甲", 1400, "乙", 600)))
	require.NoError(t, err)
	require.Equal(t, []string{"甲"}, got.Recalled, "each is judged alone")
	_, err = r.Count(sheet(1400, 1400, office(Recalled, "甲", 1400)))
	requireCode(t, err, CodeSheetNames)
	_, err = r.Count(sheet(1400, 1400, office(Recalled, "甲", 1401, "乙", 1)))
	requireCode(t, err, CodeSheetVotes)
	_, err = Recall{Mode: AllVoters}.Count(CountSheet{})
	requireCode(t, err, CodeElection)
}

func TestRecallPetition(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct {
		by          ElectionMode
		signed, all int64
		enough      bool
	}{
		{by: AllVoters, signed: 240, all: 2400, enough: true},
		{by: AllVoters, signed: 239, all: 2400, enough: false},
		{by: AllVoters, signed: 240, all: 2401, enough: false},
		{by: HouseholdReps, signed: 128, all: 1280, enough: true},
		{by: ResidentReps, signed: 20, all: 60, enough: true},
		{by: ResidentReps, signed: 19, all: 60, enough: false},
		{by: ResidentReps, signed: 20, all: 61, enough: false},
		{by: ResidentReps, signed: 21, all: 61, enough: true},
	} {
		test, err := RecallPetition(tc.by, tc.signed, tc.all)
		require.NoError(t, err)
		require.Equal(t, tc.enough, test.Pass, "%s: %d of %d", tc.by, tc.signed, tc.all)
	}

	for _, bad := range [][2]int64{{1, 0}, {-1, 10}, {11, 10}} {
		_, err := RecallPetition(AllVoters, bad[0], bad[1])
		requireCode(t, err, CodePetition)
	}
	_, err := RecallPetition("", 1, 10)
	requireCode(t, err, CodePetition)
}
