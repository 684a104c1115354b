package procedure

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestForFiling_ReplacesStagesOnlyInTheSecondVersion(t *testing.T) {
	t.Parallel()
	first := []Stage{{Name: "a", Title: "甲"}, {Name: "b", Title: "乙"}}
	p := Procedure{Stages: first, Second: &SecondSteps{Stages: []Stage{{Name: "b", Title: "丙"}}, NoAddedSigners: true}}

	second := p.ForFiling(Filing{Facts: []byte(`{"version":2}`)})
	require.Equal(t, []Stage{{Name: "a", Title: "甲"}, {Name: "b", Title: "丙"}}, second.Stages)
	require.True(t, second.NoAddedSigners)

	for _, facts := range []string{"", `{}`, `{"version":1}`} {
		released := p.ForFiling(Filing{Facts: []byte(facts)})
		require.Equal(t, "乙", released.Stages[1].Title, facts)
		require.False(t, released.NoAddedSigners, facts)
	}
}
