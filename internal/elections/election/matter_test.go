package election

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestThePageOfAnElectionNamesWinnersOnlyForAFinalResult(t *testing.T) {
	t.Parallel()
	const undecided = "潮声社区选举第 7 届居民委员会"
	for _, row := range []struct {
		name  string
		votes map[string]int64
		want  string
	}{
		{"all seats are filled", nil, "当选：…主甲"},
		{"a tie awaits another ballot", tie, undecided},
		{"a seat awaits a second ballot", shortOfAMember, undecided},
	} {
		t.Run(row.name, func(t *testing.T) {
			c := newCase(t).listed().elect(row.votes)
			source, err := Procedure().ReadMatterSource(c.form, func(string) string { return "潮声社区" })
			require.NoError(t, err)
			source.Case, source.Entered = caseNumber, []string{Review.Name}

			matter, err := Intake(c).Matter(t.Context(), source)

			require.NoError(t, err)
			assert.True(t, hasWords(matter.Line, row.want), matter.Line)
		})
	}
}

func TestThePageOfAnElectionHasNoSeatsBeforeTheyAreEntered(t *testing.T) {
	t.Parallel()
	source, err := Procedure().ReadMatterSource([]byte(`{"term": 6, "chairs": 1}`), func(string) string { return "" })
	require.NoError(t, err)

	matter, err := Intake(newCase(t)).Matter(t.Context(), source)

	require.NoError(t, err)
	for _, fact := range matter.Facts {
		assert.NotEqual(t, "名额", fact.Title)
	}
}
