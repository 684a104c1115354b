package app

import (
	"context"
	"log/slog"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
	"go.temporal.io/api/deployment/v1"
	"go.temporal.io/api/workflowservice/v1"
	"go.temporal.io/sdk/mocks"
	"google.golang.org/grpc"
	"google.golang.org/protobuf/types/known/timestamppb"

	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/procedure"
	"gongzhi/internal/store/storetest"
	"gongzhi/server/servertest"
)

// The housekeeping opens the task for a second entry after its pause of an hour, so a demo must not skip it.
func TestHousekeepingIsDueAfterAJumpWithinTheDay(t *testing.T) {
	t.Parallel()
	morning := servertest.Monday.Truncate(time.Hour)
	k := &clock{mapping: procedure.Clock{Since: time.Now(), At: morning, Speed: 1}}
	check := newHousekeepingCheck(storetest.Open(t), k)
	isDue := func() bool {
		due, err := check(t.Context())
		require.NoError(t, err)
		return due
	}
	require.False(t, isDue())
	k.mapping.At = morning.Add(time.Hour)
	require.True(t, isDue())
	require.False(t, isDue())
}

func TestASlowEngineDoesNotEndTheActivationOfAVersion(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		slow := slowDeployments{until: time.Now().Add(3 * namespaceLimit)}
		c := &mocks.Client{}
		c.On("WorkflowService").Return(slow)

		a := &App{log: slog.New(slog.DiscardHandler)}
		cfg := config.Config{TemporalNamespace: "gongzhi", WorkerVersions: "yes"}
		require.NoError(t, a.activateWorkerVersion(t.Context(), cfg, clients{cases: c, sweeps: c}))
		require.False(t, time.Now().Before(slow.until))
	})
}

// slowDeployments times out until a moment, and then knows this program's version as the current one.
type slowDeployments struct {
	workflowservice.WorkflowServiceClient
	until time.Time
}

func (e slowDeployments) DescribeWorkerDeployment(
	context.Context, *workflowservice.DescribeWorkerDeploymentRequest, ...grpc.CallOption,
) (*workflowservice.DescribeWorkerDeploymentResponse, error) {
	if time.Now().Before(e.until) {
		return nil, context.DeadlineExceeded
	}

	version := &deployment.WorkerDeploymentInfo_WorkerDeploymentVersionSummary{
		DeploymentVersion:   &deployment.WorkerDeploymentVersion{BuildId: config.Version()},
		FirstActivationTime: timestamppb.Now(),
		CurrentSinceTime:    timestamppb.Now(),
	}
	info := &deployment.WorkerDeploymentInfo{}
	info.VersionSummaries = append(info.VersionSummaries, version)
	return &workflowservice.DescribeWorkerDeploymentResponse{WorkerDeploymentInfo: info}, nil
}
