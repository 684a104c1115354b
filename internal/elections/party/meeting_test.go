package party

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

func TestACountHasARowForEveryCandidate(t *testing.T) {
	t.Parallel()
	open := func(more ...Vote) Form {
		f := met(35, 34, 33, 30, 10, 9)
		f.More = more
		return f
	}
	refilled := func(refill ...Vote) Form {
		f := met(35, 34, 33, 30, 20, 10)
		f.RunoffMeeting, f.Refill = RunoffMeeting{today, 37, 37, 37}, refill
		return f
	}
	withdrawn := met(35, 34, 33, 30, 25)
	withdrawn.Withdrawn = []string{"己"}
	nobody := met(18, 17, 16, 15, 14)
	nobody.Fewer = 30

	for name, row := range map[string]struct {
		stage      procedure.Stage
		form       Form
		isComplete bool
	}{
		"a row is missing":                {Assembly, met(35, 34, 33, 30, 25), false},
		"and nobody else is elected":      {Assembly, nobody, false},
		"a candidate has no votes":        {Assembly, met(35, 34, 33, 30, 25, 0), true},
		"a candidate has withdrawn":       {Assembly, withdrawn, true},
		"the vote for open seats has all": {Assembly, open(vote("戊", 25), vote("己", 0)), true},
		"that vote lacks a row":           {Assembly, open(vote("戊", 25)), false},
		"the later meeting has all":       {Refill, refilled(vote("戊", 0), vote("己", 25)), true},
		"that meeting lacks a row":        {Refill, refilled(vote("己", 25)), false},
	} {
		want := []string{"party.candidate"}
		if row.isComplete {
			want = nil
		}
		require.Equal(t, want, blocked(t, row.form, row.stage.Name), name)
	}
}

// A correction is refused for a blocking finding that the stored form does not raise.
func TestAStoredCountWithoutARowKeepsItsWinnersAndCanBeCorrected(t *testing.T) {
	t.Parallel()
	who := procedure.Filer{Case: "XW-DZ-2026-001", Stage: Assembly.Name}
	recheck := func(f Form, isWanted func(procedure.Finding) bool) []procedure.Finding {
		past := procedure.Past{Case: who.Case}.Context(t.Context())
		check, err := Intake(recorded{}).Check(past, encoded(t, f), who, today.Start())
		require.NoError(t, err)
		return slicex.FilterMap(check.Findings, func(f procedure.Finding) (procedure.Finding, bool) {
			return f, isWanted(f)
		})
	}
	isBlock := func(f procedure.Finding) bool { return f.Level == procedure.Block }
	isDoubt := func(f procedure.Finding) bool { return f.Doubt }

	stored := met(35, 34, 33, 30, 25)
	stored.Secretary = "甲"
	respelled := stored
	respelled.People = append(six[:5:5], "巳")
	completed := met(35, 34, 33, 30, 25, 26)

	require.Contains(t, result(t, stored), "委员：甲、乙、丙、丁、戊；")
	require.Len(t, recheck(stored, isBlock), 1, "a complete count cannot be corrected into this one")
	require.Equal(t, recheck(stored, isBlock), recheck(respelled, isBlock))
	require.Empty(t, recheck(completed, isBlock))
	require.Len(t, recheck(stored, isDoubt), 1)
	require.Empty(t, recheck(completed, isDoubt))
}
