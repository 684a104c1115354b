package elections

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

func TestBaseCountsThoseWhoMayVote(t *testing.T) {
	t.Parallel()
	listing := func(voters int64) Base {
		return Base{Mode: rules.ResidentReps, Voters: voters, Representatives: make([]string, 45)}
	}
	unlisted := Base{Mode: rules.ResidentReps, Voters: 45}
	for name, c := range map[string]struct {
		base           Base
		imported, want int64
		isTold         bool
	}{
		"all voters":               {base: Base{Mode: rules.AllVoters, Voters: 600}, imported: 601, want: 601},
		"a roll of all residents":  {base: listing(45), imported: 600, want: 45},
		"a roll of few residents":  {base: listing(45), imported: 80, want: 45},
		"a voter was struck off":   {base: listing(45), imported: 44, want: 45},
		"a roll on paper":          {base: listing(45), want: 45},
		"two published numbers":    {base: listing(80), imported: 80, want: 80, isTold: true},
		"published without a list": {base: unlisted, imported: 46, want: 46, isTold: true},
		"counted on the roll":      {base: listing(45).AsCounted(46, 46), imported: 46, want: 46, isTold: true},
		"counted on the list":      {base: listing(45).AsCounted(45, 46), imported: 46, want: 45},
	} {
		assert.Equal(t, c.want, c.base.Count(c.imported), name)
		assert.Equal(t, c.isTold, c.base.DescribeMismatch(c.imported) != "", name)
	}
}

func TestRepresentativeVotesAndHerNamesakeDoesNot(t *testing.T) {
	t.Parallel()
	roll := IndexRoll([]RollLine{{No: "00012", Name: "王芳", Group: "2组"}})
	for name, want := range map[string]bool{
		"王芳": true, "王芳（2组）": true, "王芳（00012）": true, "王芳（1组）": false, "王芳（00030）": false, "王方": false,
	} {
		base := Base{Mode: rules.ResidentReps, Voters: 1, Representatives: []string{name}}
		assert.Equal(t, want, base.MayVote("00012", roll), name)
	}
}

func TestCountedVotersLastUntilTheRollIsCorrected(t *testing.T) {
	t.Parallel()
	var events []procedure.Event
	after := func(kind procedure.EventType, payload any) int64 {
		events = append(events, procedure.NewEvent(kind, time.Unix(1, 0), procedure.SystemEngine, "", payload))
		s, err := Fold(events)
		require.NoError(t, err)
		return s.CountedVoters()
	}
	counted := procedure.Counted{Ballot: 1, Voters: 46}

	assert.Zero(t, after(procedure.StageLeft, procedure.Left{Stage: RollStage, Answer: procedure.Submit}))
	assert.EqualValues(t, 46, after(procedure.BallotCounted, counted))
	assert.Zero(t, after(procedure.StageLeft, procedure.Left{Stage: ReviewStage, Answer: Recount}))
	assert.EqualValues(t, 46, after(procedure.BallotCounted, counted))
	assert.Zero(t, after(procedure.StageLeft, procedure.Left{Stage: CorrectRollStage, Answer: procedure.Submit}))
}
