package cases

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
)

func TestACaseHasTheStepsOfItsFilingOrOfItsDefinition(t *testing.T) {
	t.Parallel()
	builtIn := procedure.Procedure{Version: 1}.WithVersions(procedure.Versions{{"a"}, {"b"}}, nil)
	for facts, want := range map[string]int{`{}`: 1, `{"version":2}`: 2, `{"version":3}`: 3} {
		require.Equal(t, StepsVersions{want, 3}, StepsVersionsOf(builtIn, procedure.Filing{Facts: []byte(facts)}, 1))
	}

	defined := procedure.Procedure{Version: 5}
	defined.Definition = "digest"
	require.Equal(t, StepsVersions{4, 5}, StepsVersionsOf(defined, procedure.Filing{}, 4))
}
