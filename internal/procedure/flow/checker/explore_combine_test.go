package checker

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/flowtest"
	"gongzhi/internal/procedure/flow/library"
)

func TestADefinitionAtTheLimitsHasFewWays(t *testing.T) {
	t.Parallel()
	d := library.Template("simple")
	d.Order = []flow.Line{{Name: "done", End: &flow.End{State: procedure.Completed, Text: "已办完"}}}
	for i := range flow.MaxLines - 1 {
		l := flowtest.Ask(fmt.Sprint("s", i))
		for n := 1; n < maxAnswers; n++ {
			l.Ask.Answers = append(l.Ask.Answers, flow.Answer{
				Answer: procedure.Answer(fmt.Sprint("a", n)),
				Label:  fmt.Sprint("答复", n),
			})
		}
		flowtest.Insert(d, "done", l)
	}

	proof := Check(d)
	require.Empty(t, proof.Flaws)
	require.Len(t, proof.Ways, maxAnswers)
	tried := map[string]bool{}
	for _, way := range proof.Ways {
		for _, step := range way.Steps {
			tried[step.Line+" "+string(step.Answer)] = true
		}
	}

	require.Len(t, tried, (flow.MaxLines-1)*maxAnswers)
}
