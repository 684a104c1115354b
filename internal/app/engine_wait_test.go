package app

import (
	"context"
	"errors"
	"log/slog"
	"net"
	"path"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
	namespacepb "go.temporal.io/api/namespace/v1"
	"go.temporal.io/api/serviceerror"
	"go.temporal.io/api/workflowservice/v1"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/types/known/emptypb"

	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/store"
	"gongzhi/internal/store/storetest"
)

// slowEngine imitates an empty engine on a busy machine. Of the first twelve calls of each method, every
// second one times out.
type slowEngine struct {
	mu    sync.Mutex
	calls map[string]int
}

func (e *slowEngine) isLate(method string) bool {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.calls[method]++
	return e.calls[method] <= 12 && e.calls[method]%2 == 1
}

func (e *slowEngine) serve(_ any, stream grpc.ServerStream) error {
	name, _ := grpc.MethodFromServerStream(stream)
	switch method := path.Base(name); {
	case strings.HasPrefix(method, "Poll"):
		<-stream.Context().Done()
		return stream.Context().Err()
	case e.isLate(method):
		return status.Error(codes.DeadlineExceeded, method+" is late")
	case method == "DescribeNamespace":
		return stream.SendMsg(&workflowservice.DescribeNamespaceResponse{
			NamespaceInfo: &namespacepb.NamespaceInfo{Id: "slow"},
		})
	}
	return stream.SendMsg(&emptypb.Empty{})
}

func TestTheStartWaitsForASlowEngine(t *testing.T) {
	t.Parallel()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	slow := &slowEngine{calls: map[string]int{}}
	engine := grpc.NewServer(grpc.UnknownServiceHandler(slow.serve))
	go func() { _ = engine.Serve(listener) }()
	defer engine.Stop()

	cfg := config.Config{
		DatabaseURL:       storetest.SQLite(t),
		TemporalAddress:   listener.Addr().String(),
		TemporalNamespace: "gongzhi",
		BallotKey:         strings.Repeat("0a", 32),
	}
	require.NoError(t, store.Migrate(t.Context(), cfg.DatabaseURL))
	a, err := New(t.Context(), cfg, Parts{Worker: true, Logger: slog.New(slog.DiscardHandler)})
	require.NoError(t, err)
	require.NoError(t, a.Close())
}

func TestTheWaitForTheEngineEnds(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		a := &App{log: slog.New(slog.DiscardHandler)}
		ends := func(ctx context.Context, failure, want error, after time.Duration) {
			t.Helper()
			began := time.Now()
			require.ErrorIs(t, a.waitForEngine(ctx, func() error { return failure }), want)
			require.Equal(t, after, time.Since(began))
		}
		late := serviceerror.NewDeadlineExceeded("late")
		ends(t.Context(), late, late, engineWaitLimit)

		refused := serviceerror.NewUnavailable("connection refused")
		ends(t.Context(), refused, refused, 0)

		interrupted, cancel := context.WithCancel(t.Context())
		cancel()
		ends(interrupted, late, late, 0)

		damage := errors.New("damaged")
		a.checkEngine = func() error { return damage }
		ends(t.Context(), late, damage, 0)
	})
}
