package casetests

import (
	"context"
	"errors"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/servertest"
)

func TestTheSweepLooksForReadyTasksOnlyAfterAChange(t *testing.T) {
	t.Parallel()
	w := servertest.New(t)
	stage := &w.Kind.Stages[0]
	stage.EndsWhenReady = true
	stage.Options = []procedure.Option{{Answer: procedure.Agree}}
	looked := false
	failure := errors.New("the log cannot be read")
	w.App.Cases.Extensions = []cases.Extension{{
		Serves: func(procedure.Procedure) bool { return true },
		Blockers: func(context.Context, procedure.Procedure, record.Task) (map[procedure.Answer]cases.Blocker, error) {
			looked = true
			return map[procedure.Answer]cases.Blocker{procedure.Agree: {ByHand: true}}, failure
		},
	}}
	sweepLooks := func() bool {
		looked = false
		require.NoError(t, w.App.Cases.Reseater().Reseat(t.Context()))
		return looked
	}
	require.True(t, sweepLooks())
	failure = nil
	require.True(t, sweepLooks(), "the last attempt has failed")
	require.False(t, sweepLooks())

	w.OpenTask(servertest.SampleNumber, servertest.SampleTask())
	require.True(t, sweepLooks())
	w.App.Cases.Extensions[0].StageAwaitingPosts = stage.Name
	require.True(t, sweepLooks())
}
