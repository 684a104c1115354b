package flow

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestRenamedStepsInTheFormerWordingAreRecognised(t *testing.T) {
	t.Parallel()
	renamed := StoredCopy(t, "resolution").Expand()
	for _, l := range renamed.Lines() {
		l.Name += "_own"
	}

	want := matchCounterparts(StoredCopy(t, "resolution").Expand(), renamed)
	require.Equal(t, want, matchCounterparts(Template("resolution").Expand(), renamed))
}
