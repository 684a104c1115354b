package app

import (
	"context"
	"errors"
	"fmt"
	"time"

	"go.temporal.io/api/serviceerror"
	"go.temporal.io/api/workflowservice/v1"
	"go.temporal.io/sdk/client"
	"google.golang.org/protobuf/types/known/durationpb"

	"gongzhi/internal/jobs"
)

const (
	// sweepsRetention is how long a finished sweep stays readable: the shortest time that Temporal allows for every
	// kind of namespace.
	sweepsRetention = 24 * time.Hour
	// namespaceLimit bounds the wait for a new namespace. Temporal's servers read their list of namespaces
	// every few seconds.
	namespaceLimit     = 30 * time.Second
	namespacePollEvery = 200 * time.Millisecond
)

// ensureNamespace creates the Temporal namespace of the housekeeping if it is missing, and waits until the engine
// serves it. The operator creates the namespace of the cases, and decides how long its histories are kept.
func ensureNamespace(ctx context.Context, c client.Client, name string) error {
	ctx, cancel := context.WithTimeout(ctx, namespaceLimit)
	defer cancel()
	service := c.WorkflowService()
	_, err := service.DescribeNamespace(ctx, &workflowservice.DescribeNamespaceRequest{Namespace: name})
	var missing *serviceerror.NamespaceNotFound
	if !errors.As(err, &missing) {
		return err
	}

	_, err = service.RegisterNamespace(ctx, &workflowservice.RegisterNamespaceRequest{
		Namespace:                        name,
		Description:                      "gongzhi: scheduled sweeps",
		WorkflowExecutionRetentionPeriod: durationpb.New(sweepsRetention),
	})

	var exists *serviceerror.NamespaceAlreadyExists // another worker was faster
	if err != nil && !errors.As(err, &exists) {
		return fmt.Errorf("make namespace %s: %w", name, err)
	}
	jobs.Poll(ctx, namespacePollEvery, func() bool {
		// Any call that goes through the list of namespaces shows whether it is in there.
		_, err = service.ListSchedules(ctx, &workflowservice.ListSchedulesRequest{Namespace: name, MaximumPageSize: 1})
		return !errors.As(err, &missing)
	})

	if err != nil {
		return fmt.Errorf("namespace %s is not served: %w", name, err)
	}
	return nil
}
