package engine

import (
	"context"
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/require"
	"go.temporal.io/api/operatorservice/v1"
	"go.temporal.io/api/serviceerror"
	"go.temporal.io/api/workflowservice/v1"
	"go.temporal.io/sdk/client"
	"google.golang.org/grpc"
)

// refusingNamespace refuses the first requests for search attributes, and has the attributes once it has accepted one.
type refusingNamespace struct {
	client.Client
	operatorservice.OperatorServiceClient
	refusal  error
	refusals int
	requests int
}

func (n *refusingNamespace) OperatorService() operatorservice.OperatorServiceClient { return n }

func (n *refusingNamespace) AddSearchAttributes(
	context.Context, *operatorservice.AddSearchAttributesRequest, ...grpc.CallOption,
) (
	*operatorservice.AddSearchAttributesResponse, error) {
	n.requests++
	return nil, n.err()
}

func (n *refusingNamespace) CountWorkflow(context.Context, *workflowservice.CountWorkflowExecutionsRequest) (
	*workflowservice.CountWorkflowExecutionsResponse, error) {
	return nil, n.err()
}

func (n *refusingNamespace) err() error {
	if n.requests <= n.refusals {
		return n.refusal
	}
	return nil
}

func TestEnableSearch_WaitsOnlyForANewNamespace(t *testing.T) {
	t.Parallel()
	unknown := serviceerror.NewNamespaceNotFound("gongzhi")
	denied := serviceerror.NewPermissionDenied("no", "")
	for name, c := range map[string]struct {
		refusal  error
		refusals int
		want     error
	}{
		"known after ten seconds":   {unknown, 50, nil},
		"unknown to another server": {serviceerror.NewUnavailable(unknown.Error()), 50, nil},
		"never known":               {unknown, 1 << 30, unknown},
		"not permitted":             {denied, 1, denied},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				e := New(&refusingNamespace{refusal: c.refusal, refusals: c.refusals}, nil)
				require.ErrorIs(t, e.EnableSearch(t.Context(), "gongzhi"), c.want)
				require.Equal(t, c.want == nil, e.searchEnabled)
			})
		})
	}
}
