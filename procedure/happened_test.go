package procedure

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestOnlyWhatIsDoneOutsideThePlatformHasAnEarlierDay(t *testing.T) {
	t.Parallel()
	election := Procedure{Voting: Voting{Board: Elections}}
	for name, c := range map[string]struct {
		of      Procedure
		stage   Stage
		answer  Answer
		allowed bool
	}{
		"work that is reported":  {answer: Submit, allowed: true},
		"a payment":              {answer: Paid, allowed: true},
		"a notice on paper":      {of: election, answer: Publish, allowed: true},
		"a notice here":          {answer: Publish},
		"an approval":            {of: election, answer: Agree},
		"an opinion":             {stage: Stage{Sign: Collect}, answer: Submit},
		"a revised application":  {stage: Stage{Editing: Editing{Asks: []string{"body"}, Writes: []string{Application}}}, answer: Submit},
		"an amendment":           {of: election, stage: Stage{Amends: &Amendment{}}, answer: Submit},
		"the day of a next vote": {of: election, stage: Stage{NoEarlierDay: true}, answer: Submit},
	} {
		require.Equal(t, c.allowed, c.of.AllowsEarlierDay(c.stage, Option{Answer: c.answer, Effect: Forward}), name)
	}
}

func TestAPeriodInWhichOthersSpeakNeverStartsEarlier(t *testing.T) {
	t.Parallel()
	require.False(t, Stage{Sign: All}.HearsOthers())
	for _, s := range []Stage{{Silence: Noted}, {Sign: Collect}, {Sign: ByQuorum}, {Options: []Option{{Resident: "满意"}}}} {
		require.True(t, s.HearsOthers(), "%+v", s)
	}
}
