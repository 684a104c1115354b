package records

import (
	"io"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/domain/table"
)

func TestANumberedAnswerReachesOnlyAQuestion(t *testing.T) {
	t.Parallel()
	choices := []table.Choice{{Value: "first"}, {Value: "second"}}
	for name, c := range map[string]struct {
		asks    bool
		given   map[string]int
		want    map[string]string
		refusal string
	}{
		"a question that is gone": {given: map[string]int{"1": 2}, want: map[string]string{}},
		"both kinds": {
			asks:  true,
			given: map[string]int{"1": 1, "a1": 2},
			want:  map[string]string{"asked": "first", "assumed": "second"},
		},
		"a surplus answer": {asks: true, given: map[string]int{"1": 1, "2": 2}, refusal: "仅涉及 1 个"},
	} {
		var got map[string]string
		var said strings.Builder
		flag := answerFlag{byID: map[string]string{}, byPosition: c.given}

		_, err := flag.read(&said, io.Discard, func(answers map[string]string) (table.Summary, error) {
			got = answers
			s := table.Summary{Assumed: []table.Question{{ID: "assumed", Choices: choices}}}
			if c.asks {
				s.Questions = []table.Question{{ID: "asked", Choices: choices, Answer: answers["asked"]}}
			}
			return s, nil
		})
		require.Equal(t, !c.asks, strings.Contains(said.String(), "没有用上"), name)

		if c.refusal != "" {
			require.ErrorContains(t, err, c.refusal, name)
			continue
		}
		require.NoError(t, err, name)
		require.Equal(t, c.want, got, name)
	}
}
