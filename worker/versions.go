package worker

import (
	"context"
	"errors"
	"time"

	"go.temporal.io/api/workflowservice/v1"
	"go.temporal.io/sdk/client"
	"go.temporal.io/sdk/worker"
	"go.temporal.io/sdk/workflow"
)

// deployment is the name under which Temporal keeps the versions of our workers.
const deployment = "gongzhi"

// Versioned makes a worker one of a version; empty: of none. Cases last months and replay on every later program, so none is pinned: each
// takes its next step on the version that is current.
func Versioned(version string) worker.DeploymentOptions {
	if version == "" {
		return worker.DeploymentOptions{}
	}
	return worker.DeploymentOptions{UseVersioning: true, DefaultVersioningBehavior: workflow.VersioningBehaviorAutoUpgrade,
		Version: worker.WorkerDeploymentVersion{DeploymentName: deployment, BuildID: version}}
}

// TakeOver gives all work of a namespace to the workers of a version, or to those of none.
func TakeOver(ctx context.Context, c client.Client, version string) error {
	_, err := c.WorkerDeploymentClient().GetHandle(deployment).SetCurrentVersion(ctx, client.WorkerDeploymentSetCurrentVersionOptions{BuildID: version})
	return err
}

// Arrive lets a version take over that has never been current: an older worker that is started again takes nothing back. It waits until the
// engine has seen the version ask for work, and tells whether it is the current one.
func Arrive(ctx context.Context, c client.Client, namespace, version string) (current bool, err error) {
	for again := time.Tick(time.Second); ; {
		if current, err = arrive(ctx, c, namespace, version); err == nil {
			return current, nil
		}
		select {
		case <-again:
		case <-ctx.Done():
			return false, err
		}
	}
}

func arrive(ctx context.Context, c client.Client, namespace, version string) (bool, error) {
	d, err := c.WorkflowService().DescribeWorkerDeployment(ctx, &workflowservice.DescribeWorkerDeploymentRequest{Namespace: namespace, DeploymentName: deployment})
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
