package app

import (
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/ops"
)

func TestOnlyALastingStallImpairsReadiness(t *testing.T) {
	t.Parallel()
	var a App
	require.Empty(t, a.impairment(), "before the first check")

	for i, step := range []struct {
		found  ops.Kind
		status string
	}{
		{ops.NoWorker, ""},
		{"", ""},
		{ops.NoEngine, ""},
		{ops.NoEngine, "no_engine"},
		{ops.NoWorker, "no_worker"},
		{"", ""},
		{ops.NoWorker, ""},
		{ops.NoWorker, "no_worker"},
	} {
		a.stalls.note(step.found)
		require.Equal(t, step.status, a.impairment(), "step %d", i)
	}

	a.writes.note(syscall.ENOSPC)
	require.Equal(t, "read_only", a.impairment(), "a full disk also stops the workers, and is the cause to name")
}
