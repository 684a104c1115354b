package checker

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure/flow/flowtest"
	"gongzhi/internal/procedure/flow/library"
)

func TestRenamedStepsInTheFormerWordingAreRecognised(t *testing.T) {
	t.Parallel()
	renamed := flowtest.StoredCopy(t, "resolution").Expand()
	for _, l := range renamed.Lines() {
		l.Name += "_own"
	}

	want := matchCounterparts(flowtest.StoredCopy(t, "resolution").Expand(), renamed)
	require.Equal(t, want, matchCounterparts(library.Template("resolution").Expand(), renamed))
}
