package compose

import (
	"context"
	"io/fs"
	"math/rand/v2"
	"net"
	"net/url"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/compose-spec/compose-go/v2/cli"
	"github.com/compose-spec/compose-go/v2/types"
	"github.com/stretchr/testify/require"
	"go.temporal.io/api/workflowservice/v1"
	"go.temporal.io/sdk/client"
	"go.temporal.io/server/common/authorization"
	"go.temporal.io/server/common/config"
	"go.temporal.io/server/common/dynamicconfig"
	"go.temporal.io/server/common/log"
	postgres "go.temporal.io/server/schema/postgresql/v12"
	"go.temporal.io/server/temporal"

	"gongzhi/test/pgtest"
)

// TestTemporal starts Temporal's server with the configuration that its image would get, and sees it refuse when any of it is missing.
func TestTemporal(t *testing.T) { // not parallel: the configuration comes from the environment of the process
	project, err := cli.NewProjectOptions([]string{"../../docker-compose.yml"}, cli.WithWorkingDirectory("../.."), cli.WithEnv(nil))
	require.NoError(t, err)
	file, err := project.LoadProject(t.Context())
	require.NoError(t, err)
	service := file.Services["temporal"]
	require.NotNil(t, service.Environment["DYNAMIC_CONFIG_FILE_PATH"])

	for name, value := range service.Environment {
		t.Setenv(name, *value)
	}
	address := place(t)

	t.Run("without the variable", func(t *testing.T) {
		t.Setenv("DYNAMIC_CONFIG_FILE_PATH", "")
		_, err := start(t, service)
		require.ErrorIs(t, err, fs.ErrNotExist)
	})
	t.Run("without the folder", func(t *testing.T) {
		bare := service
		bare.Volumes = nil
		_, err := start(t, bare)
		require.ErrorIs(t, err, fs.ErrNotExist)
	})
	server, err := start(t, service)
	require.NoError(t, err)
	require.NoError(t, server.Start())
	t.Cleanup(func() { require.NoError(t, server.Stop()) })

	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	c, err := client.DialContext(ctx, client.Options{HostPort: address, Namespace: "temporal-system", Logger: quiet{}})
	require.NoError(t, err)
	defer c.Close()
	_, err = c.ListWorkflow(ctx, &workflowservice.ListWorkflowExecutionsRequest{PageSize: 10_000})
	require.NoError(t, err, "what the mounted file says is heeded: by default a page has 1,000 lines")
}

// place says where the server finds its database and its ports: all on this machine's loopback, all of this test. It returns the
// address of the frontend.
func place(t *testing.T) string {
	t.Helper()
	for variable, part := range map[string]struct{ schema, version string }{
		"DBNAME": {"temporal", postgres.Version}, "VISIBILITY_DBNAME": {"visibility", postgres.VisibilityVersion},
	} {
		dsn, err := url.Parse(pgtest.Schema(t))
		require.NoError(t, err)
		password, _ := dsn.User.Password()
		t.Setenv("POSTGRES_SEEDS", dsn.Hostname())
		t.Setenv("DB_PORT", dsn.Port())
		t.Setenv("POSTGRES_USER", dsn.User.Username())
		t.Setenv("POSTGRES_PWD", password)
		t.Setenv(variable, strings.TrimPrefix(dsn.Path, "/"))
		require.NoError(t, Tables(&config.SQL{
			PluginName: os.Getenv("DB"), ConnectAddr: dsn.Host, ConnectProtocol: "tcp", User: dsn.User.Username(), Password: password,
			DatabaseName: os.Getenv(variable),
		}, part.version, part.schema))
	}
	t.Setenv("BIND_ON_IP", "127.0.0.1")
	t.Setenv("NUM_HISTORY_SHARDS", "1") // each is taken over with a write of its own: hundreds only cost time here
	for _, name := range []string{
		"FRONTEND_GRPC_PORT", "FRONTEND_HTTP_PORT", "FRONTEND_MEMBERSHIP_PORT", "MATCHING_GRPC_PORT", "MATCHING_MEMBERSHIP_PORT",
		"HISTORY_GRPC_PORT", "HISTORY_MEMBERSHIP_PORT", "WORKER_GRPC_PORT", "WORKER_MEMBERSHIP_PORT",
	} {
		l := listen(t)
		defer func() { require.NoError(t, l.Close()) }() // all are held at once, so that they differ
		t.Setenv(name, strconv.Itoa(l.Addr().(*net.TCPAddr).Port))
	}
	return net.JoinHostPort("127.0.0.1", os.Getenv("FRONTEND_GRPC_PORT"))
}

// listen finds a free port below 32768: the column in which the server keeps those of its services holds no higher one.
func listen(t *testing.T) net.Listener {
	t.Helper()
	for range 100 {
		l, err := net.Listen("tcp", net.JoinHostPort("127.0.0.1", strconv.Itoa(20_000+rand.IntN(12_000))))
		if err == nil {
			return l
		}
	}
	t.Fatal("no free port")
	return nil
}

// start does what the command of the image does, on the files that the container would see.
func start(t *testing.T, service types.ServiceConfig) (temporal.Server, error) {
	t.Helper()
	c, err := config.Load(config.WithEmbedded())
	require.NoError(t, err)
	c.DynamicConfigClient.Filepath = inside(t, service, c.DynamicConfigClient.Filepath)
	if text, err := os.ReadFile(c.DynamicConfigClient.Filepath); err == nil {
		values := dynamicconfig.LoadYamlFile(text)
		require.Empty(t, values.Errors)
		require.Empty(t, values.Warnings, "a name that the server does not know")
		check := values.Map[dynamicconfig.EnableServerVersionCheck.Key()]
		require.Len(t, check, 1)
		require.Equal(t, false, check[0].Value, "not even started otherwise: it would report to its maker")
	}
	return temporal.NewServer(
		temporal.ForServices(temporal.DefaultServices), temporal.WithConfig(c), temporal.WithLogger(log.NewZapLogger(log.BuildZapLogger(log.Config{Stdout: true, Level: "warn"}))),
		temporal.WithAuthorizer(authorization.NewNoopAuthorizer()),
		temporal.WithClaimMapper(func(*config.Config) authorization.ClaimMapper { return authorization.NewNoopClaimMapper() }),
	)
}

// inside returns the file on this machine that a container sees at path. The image itself has none.
func inside(t *testing.T, service types.ServiceConfig, path string) string {
	t.Helper()
	for _, v := range service.Volumes {
		if rest, ok := strings.CutPrefix(path, v.Target+"/"); ok {
			return filepath.Join(v.Source, rest)
		}
	}
	return filepath.Join(t.TempDir(), path)
}

// quiet is a logger of the client that says nothing.
type quiet struct{}

func (quiet) Debug(string, ...any) {}
func (quiet) Info(string, ...any)  {}
func (quiet) Warn(string, ...any)  {}
func (quiet) Error(string, ...any) {}
