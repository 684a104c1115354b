package engine

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	enumspb "go.temporal.io/api/enums/v1"
	"go.temporal.io/api/serviceerror"
	taskqueuepb "go.temporal.io/api/taskqueue/v1"
	"go.temporal.io/api/workflowservice/v1"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// Lane holds the statistics of one task type (workflow or activity) of a task queue. It is unrelated to a
// workflow's lanes.
type Lane struct {
	Kind     string   // workflow, activity
	Pollers  []Poller // those that get work, most recent first; the engine forgets them after some minutes
	Versions record.Versions
	Backlog  int64 // the approximate number of tasks that no worker has taken
	Oldest   time.Duration
	// Added and Taken are rates per second over the last half minute. They exclude tasks that bypass the queue (the
	// next steps of a workflow that the worker has cached).
	Added, Taken float32
}

// Poller is a worker that polled a queue.
type Poller struct {
	Identity string // process@host@
	Seen     time.Time
	Build    string // empty if the worker reports none
}

var laneKinds = []struct {
	name string
	kind enumspb.TaskQueueType
}{{"workflow", enumspb.TASK_QUEUE_TYPE_WORKFLOW}, {"activity", enumspb.TASK_QUEUE_TYPE_ACTIVITY}}

// QueueStats returns the backlog, rates and pollers of a task queue: first for its workflow tasks, then for
// its activity tasks.
func (insp *Inspector) QueueStats(ctx context.Context, queue string) ([]Lane, error) {
	lanes := make([]Lane, len(laneKinds))
	for i, k := range laneKinds {
		r, err := insp.client.WorkflowService().DescribeTaskQueue(ctx, &workflowservice.DescribeTaskQueueRequest{
			Namespace:     insp.namespace,
			TaskQueue:     &taskqueuepb.TaskQueue{Name: queue},
			TaskQueueType: k.kind,
			ReportStats:   true,
		})
		if err != nil {
			return nil, fmt.Errorf("describe the queue %s: %w", queue, insp.explainMissingNamespace(err))
		}

		stats := r.GetStats()
		lanes[i] = Lane{
			Kind:    k.name,
			Backlog: stats.GetApproximateBacklogCount(),
			Oldest:  stats.GetApproximateBacklogAge().AsDuration(),
			Added:   stats.GetTasksAddRate(),
			Taken:   stats.GetTasksDispatchRate(),
		}

		routing := r.GetVersioningInfo()
		versions := record.Versions{
			Current: routing.GetCurrentDeploymentVersion().GetBuildId(),
			Idle:    map[string]time.Time{},
		}

		lanes[i].Versions = versions
		for _, p := range r.GetPollers() {
			if version, seen := routingVersion(p), p.GetLastAccessTime().AsTime(); version != versions.Current {
				if !seen.Before(versions.Idle[version]) {
					versions.Idle[version] = seen
				}
				continue
			}
			lanes[i].Pollers = append(lanes[i].Pollers, Poller{
				Identity: p.GetIdentity(),
				Seen:     p.GetLastAccessTime().AsTime(),
				Build:    buildID(p),
			})
		}

		slices.SortFunc(lanes[i].Pollers, func(a, b Poller) int { return b.Seen.Compare(a.Seen) })
	}
	return lanes, nil
}

// routingVersion returns the version by which the engine routes work to a worker. It is empty for an unversioned one,
// whatever its build.
func routingVersion(p *taskqueuepb.PollerInfo) string {
	if o := p.GetDeploymentOptions(); o.GetWorkerVersioningMode() == enumspb.WORKER_VERSIONING_MODE_VERSIONED {
		return o.GetBuildId()
	}
	return ""
}

// Serves returns an error unless the engine routes the queue's workflow tasks to the workers whose build id is version.
func (insp *Inspector) Serves(ctx context.Context, queue, version string) error {
	r, err := insp.client.WorkflowService().DescribeTaskQueue(ctx, &workflowservice.DescribeTaskQueueRequest{
		Namespace:     insp.namespace,
		TaskQueue:     &taskqueuepb.TaskQueue{Name: queue},
		TaskQueueType: enumspb.TASK_QUEUE_TYPE_WORKFLOW,
	})
	if err != nil {
		return fmt.Errorf("describe the queue %s: %w", queue, insp.explainMissingNamespace(err))
	}

	if current := r.GetVersioningInfo().GetCurrentDeploymentVersion().GetBuildId(); current != version {
		return fmt.Errorf(
			"the work of %s goes to version %q and this worker has %q; gongzhi-worker take-over gives it to this one",
			queue, current, version,
		)
	}

	return nil
}

// buildID returns a poller's build id from its deployment options, or else from the deprecated version capabilities.
func buildID(p *taskqueuepb.PollerInfo) string {
	if id := p.GetDeploymentOptions().GetBuildId(); id != "" {
		return id
	}
	//lint:ignore SA1019 the newer way is for workers with versioned deployments; the others still say it here
	return p.GetWorkerVersionCapabilities().GetBuildId()
}

// Queue returns a task queue's backlog of workflow and activity tasks, and its workflow pollers. title only
// labels the result.
func (insp *Inspector) Queue(ctx context.Context, name, title string) (record.Queue, error) {
	q := record.Queue{Name: name, Title: title}
	lanes, err := insp.QueueStats(ctx, name)
	if err != nil {
		return q, err
	}
	for _, l := range lanes {
		q.Backlog += l.Backlog
		q.Oldest = max(q.Oldest, l.Oldest)
	}
	q.Versions = lanes[0].Versions
	if pollers := lanes[0].Pollers; len(pollers) > 0 {
		q.Workers, q.Seen = len(pollers), &pollers[0].Seen
	}
	return q, nil
}

// Version returns the engine's version. It is the cheapest call that the engine has.
func (insp *Inspector) Version(ctx context.Context) (string, error) {
	r, err := insp.client.WorkflowService().GetSystemInfo(ctx, &workflowservice.GetSystemInfoRequest{})
	if err != nil {
		return "", fmt.Errorf("ask the engine for its version: %w", err)
	}
	return r.GetServerVersion(), nil
}

// Ping returns an error unless the engine responds.
func (insp *Inspector) Ping(ctx context.Context) error {
	_, err := insp.Version(ctx)
	return err
}

// Retention returns how long the namespace keeps closed workflows.
func (insp *Inspector) Retention(ctx context.Context) (time.Duration, error) {
	r, err := insp.client.WorkflowService().DescribeNamespace(ctx, &workflowservice.DescribeNamespaceRequest{
		Namespace: insp.namespace,
	})
	if err != nil {
		return 0, fmt.Errorf("describe the namespace %s: %w", insp.namespace, insp.explainMissingNamespace(err))
	}
	return r.GetConfig().GetWorkflowExecutionRetentionTtl().AsDuration(), nil
}

// Namespace returns the Inspector's namespace.
func (insp *Inspector) Namespace() string { return insp.namespace }

// explainMissingNamespace replaces a NamespaceNotFound error with a refusal in Chinese. Other errors pass through.
func (insp *Inspector) explainMissingNamespace(err error) error {
	if errors.As(err, new(*serviceerror.NamespaceNotFound)) {
		return procedure.Errorf(procedure.NotFound, "engine.namespace", "流程引擎中无命名空间 %s，流程处理服务尚未启动",
			insp.namespace)
	}
	return err
}
