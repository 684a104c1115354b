package opsapi_test

import (
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/ops"
	"gongzhi/server/servertest"
)

// ran notes a run of a detector that has found nothing new.
func ran(w *servertest.World, run ops.Run, ago time.Duration) {
	w.T.Helper()
	run.At = w.Now.Add(-ago)
	require.NoError(w.T, w.Fold(w.T.Context(), run.Kind, w.Now, run, func([]ops.Incident) []ops.Change { return nil }))
}
