package flow

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAConditionDecidesOnBothBranchesUpToWhereTheyJoin(t *testing.T) {
	t.Parallel()
	when := []Test{{Of: "hire", Is: []string{"yes"}}}
	ask := func(name, then string) Line {
		return Line{
			Name: name,
			Ask:  &Stage{Answers: []Answer{{Answer: "agree", Then: then}, {Answer: "again", Then: "review"}}},
		}
	}

	safety := ask("safety", "")
	safety.When = when
	d := &Definition{
		Order: []Line{
			ask("review", ""), safety, {Name: "large", When: when, Go: "board"}, ask("head", "pay"),
			ask("board", ""), ask("district", ""), ask("pay", ""), {Name: "done", End: &End{}},
		},
	}
	for line, want := range map[string]string{
		"large":  "large head board district",
		"safety": "safety",
		"head":   "",
		"gone":   "",
	} {
		require.Equal(t, want, strings.Join(d.LinesDecidedBy(line), " "), line)
	}
}
