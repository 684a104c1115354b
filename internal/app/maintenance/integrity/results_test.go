package integrity

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
)

func TestARefusalThatEndsAsCompletedDecidesTheApplication(t *testing.T) {
	t.Parallel()
	decides := func(answers ...flow.Answer) bool {
		d := flow.Definition{
			Starts: []procedure.Role{procedure.StreetOffice},
			Order: []flow.Line{
				{
					Name: "first",
					Ask:  &flow.Stage{Who: flow.Who{Role: procedure.StreetOffice, At: "streets"}, Answers: answers},
				},
				{Name: "yes", End: &flow.End{State: procedure.Completed}},
				{Name: "no", End: &flow.End{State: procedure.Completed}},
			},
		}
		return decidesApplication(d.Procedure(), "first", procedure.StreetOffice)
	}
	require.True(t,
		decides(flow.Answer{Answer: "a1", Label: "批准"}, flow.Answer{Answer: "a2", Label: "不批准", Then: "no"}))
	require.False(t, decides(flow.Answer{Answer: "done", Label: "已办好"}))
}
