package examples_test

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/examples"
	"gongzhi/internal/procedure"
)

func TestEachExampleFilesItsKindAndNamesNoVersion(t *testing.T) {
	t.Parallel()
	for _, kind := range examples.Kinds() {
		var filing struct {
			Kind procedure.Kind
			Form map[string]any
		}
		require.NoError(t, json.Unmarshal(examples.Filing(kind), &filing), kind)

		require.EqualValues(t, kind, filing.Kind)
		require.NotContains(t, filing.Form, procedure.VersionField, kind)
	}
}
