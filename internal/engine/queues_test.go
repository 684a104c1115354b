package engine

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"
	deploymentpb "go.temporal.io/api/deployment/v1"
	enumspb "go.temporal.io/api/enums/v1"
	taskqueuepb "go.temporal.io/api/taskqueue/v1"
	"go.temporal.io/api/workflowservice/v1"
	"go.temporal.io/sdk/client"
	"google.golang.org/grpc"
)

// described is an engine whose queue is polled by an unversioned worker and by one of version 1.
type described struct {
	workflowservice.WorkflowServiceClient
	current string
}

type describedClient struct {
	client.Client
	service workflowservice.WorkflowServiceClient
}

func (c describedClient) WorkflowService() workflowservice.WorkflowServiceClient { return c.service }

func (d described) DescribeTaskQueue(
	context.Context, *workflowservice.DescribeTaskQueueRequest, ...grpc.CallOption,
) (*workflowservice.DescribeTaskQueueResponse, error) {
	return &workflowservice.DescribeTaskQueueResponse{
		VersioningInfo: &taskqueuepb.TaskQueueVersioningInfo{
			CurrentDeploymentVersion: &deploymentpb.WorkerDeploymentVersion{BuildId: d.current},
		},
		Pollers: []*taskqueuepb.PollerInfo{
			{Identity: "plain"},
			{
				Identity: "one",
				DeploymentOptions: &deploymentpb.WorkerDeploymentOptions{
					BuildId:              "1",
					WorkerVersioningMode: enumspb.WORKER_VERSIONING_MODE_VERSIONED,
				},
			},
		},
	}, nil
}

func TestOnlyWorkersOfTheCurrentVersionCount(t *testing.T) {
	t.Parallel()
	for current, workers := range map[string]int{"": 1, "1": 1, "2": 0} {
		insp := NewInspector(describedClient{service: described{current: current}}, "gongzhi")
		q, err := insp.Queue(t.Context(), TaskQueue, "办件")
		require.NoError(t, err)
		require.Equal(t, workers, q.Workers, current)
		require.Equal(t, current, q.Versions.Current)
		require.Len(t, q.Versions.Idle, 2-workers)
		require.NotContains(t, q.Versions.Idle, current)
		require.Equal(t, current == "1", insp.Serves(t.Context(), TaskQueue, "1") == nil)
	}
}
