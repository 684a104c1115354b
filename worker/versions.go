package worker

import (
	"context"
	"errors"
	"time"

	"go.temporal.io/api/workflowservice/v1"
	"go.temporal.io/sdk/client"
	"go.temporal.io/sdk/worker"
	"go.temporal.io/sdk/workflow"

	"gongzhi/internal/jobs"
)

// deployment is the name under which Temporal keeps the versions of our workers.
const deployment = "gongzhi"

// Versioned returns the Worker Versioning options for a build; an empty version means unversioned. Cases last months
// and replay on every later release, so none is pinned: each runs its next workflow task on the current version.
func Versioned(version string) worker.DeploymentOptions {
	if version == "" {
		return worker.DeploymentOptions{}
	}
	return worker.DeploymentOptions{
		UseVersioning:             true,
		DefaultVersioningBehavior: workflow.VersioningBehaviorAutoUpgrade,
		Version:                   worker.WorkerDeploymentVersion{DeploymentName: deployment, BuildID: version},
	}
}

// TakeOver makes a worker version the namespace's current one, so that its workers get all tasks. An empty version
// selects the unversioned workers.
func TakeOver(ctx context.Context, c client.Client, version string) error {
	_, err := c.WorkerDeploymentClient().GetHandle(deployment).SetCurrentVersion(ctx,
		client.WorkerDeploymentSetCurrentVersionOptions{BuildID: version})
	return err
}

// ActivateIfNew makes a worker version current unless it has been current before, so that a restarted older worker
// takes no work back. It retries until Temporal knows the version from a worker's poll, and reports whether the
// version is now current.
func ActivateIfNew(ctx context.Context, c client.Client, namespace, version string) (current bool, err error) {
	jobs.Poll(ctx, time.Second, func() bool {
		current, err = tryActivateIfNew(ctx, c, namespace, version)
		return err == nil
	})
	return current, err
}

// tryActivateIfNew is one attempt of ActivateIfNew. It fails if Temporal does not know the version yet.
func tryActivateIfNew(ctx context.Context, c client.Client, namespace, version string) (bool, error) {
	d, err := c.WorkflowService().DescribeWorkerDeployment(ctx, &workflowservice.DescribeWorkerDeploymentRequest{
		Namespace:      namespace,
		DeploymentName: deployment,
	})
	if err != nil {
		return false, err
	}

	for _, v := range d.GetWorkerDeploymentInfo().GetVersionSummaries() {
		switch {
		case v.GetDeploymentVersion().GetBuildId() != version:
		case v.GetFirstActivationTime() != nil:
			return v.GetCurrentSinceTime() != nil, nil
		default:
			return true, TakeOver(ctx, c, version)
		}
	}

	return false, errors.New("the engine does not know the version " + version)
}
