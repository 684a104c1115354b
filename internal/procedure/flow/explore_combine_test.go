package flow

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
)

func TestADefinitionAtTheLimitsHasFewWays(t *testing.T) {
	t.Parallel()
	d := Template("simple")
	d.Order = []Line{{Name: "done", End: &End{State: procedure.Completed, Text: "已办完"}}}
	for i := range MaxLines - 1 {
		l := Ask(fmt.Sprint("s", i))
		for n := 1; n < MaxAnswers; n++ {
			l.Ask.Answers = append(l.Ask.Answers, Answer{
				Answer: procedure.Answer(fmt.Sprint("a", n)),
				Label:  fmt.Sprint("答复", n),
			})
		}
		Insert(d, "done", l)
	}

	proof := Check(d)
	require.Empty(t, proof.Flaws)
	require.Len(t, proof.Ways, MaxAnswers)
	tried := map[string]bool{}
	for _, way := range proof.Ways {
		for _, step := range way.Steps {
			tried[step.Line+" "+string(step.Answer)] = true
		}
	}

	require.Len(t, tried, (MaxLines-1)*MaxAnswers)
}
