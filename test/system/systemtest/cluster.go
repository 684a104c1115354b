package systemtest

import (
	"cmp"
	"context"
	crand "crypto/rand"
	"database/sql"
	"fmt"
	"log/slog"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	_ "github.com/jackc/pgx/v5/stdlib" // the driver «pgx»
	"github.com/stretchr/testify/require"
	"go.temporal.io/sdk/client"
	sdklog "go.temporal.io/sdk/log"

	"gongzhi/calendar"
	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/app/demo"
	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/embedded"
	"gongzhi/internal/record"
	"gongzhi/internal/sampleform"
	"gongzhi/internal/store"
	"gongzhi/internal/store/stores"
	"gongzhi/server/auth"
	"gongzhi/test/pgtest"
)

// Cluster is what the servers and workers of one installation share: an engine over TCP, a PostgreSQL,
// a folder of files.
type Cluster struct {
	Engine   *embedded.Server // nil: it is a program of its own
	Env      []string
	DSN      string
	Password string
}

// SweepsNamespace returns the namespace of the housekeeping with its retention, for an engine to create beside its own.
func SweepsNamespace() map[string]time.Duration {
	return map[string]time.Duration{config.SweepsNamespace(embedded.DefaultNamespace): 24 * time.Hour}
}

// StartEngine starts an engine in this process, with further namespaces. It stops at the end of the test.
func StartEngine(t *testing.T, dir string, beside map[string]time.Duration) *embedded.Server {
	t.Helper()
	eng, err := embedded.Start(t.Context(), embedded.Options{
		Dir:    dir,
		Beside: beside,
		Logger: slog.New(slog.DiscardHandler),
	})
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, eng.Stop()) })
	return eng
}

// DialEngine connects Temporal's own client to an engine, until the end of the test.
func DialEngine(t *testing.T, eng *embedded.Server) client.Client {
	t.Helper()
	c, err := client.Dial(client.Options{
		HostPort:          eng.HostPort(),
		Namespace:         eng.Namespace(),
		ConnectionOptions: client.ConnectionOptions{TLS: eng.TLS()},
		Logger:            sdklog.NewStructuredLogger(slog.New(slog.DiscardHandler)),
	})
	require.NoError(t, err)
	t.Cleanup(c.Close)
	return c
}

// SeedDistrict writes the units and people of 星梧区 into a migrated database. All accounts get the same password.
func SeedDistrict(t *testing.T, database, password string) {
	t.Helper()
	s, err := stores.Open(t.Context(), store.Options{URL: database})
	require.NoError(t, err)
	hash := sync.OnceValues(func() (string, error) { return auth.HashPublished(password) })
	require.NoError(t, demo.Seed(t.Context(), s, func(string) (string, error) { return hash() }))
	require.NoError(t, s.Close())
}

// NewCluster starts an engine in this process, and a cluster on it.
func NewCluster(t *testing.T, beside map[string]time.Duration) *Cluster {
	t.Helper()
	eng := StartEngine(t, t.TempDir(), beside)
	c := ClusterOn(t, pgtest.Schema(t), eng.HostPort())
	c.Engine, c.Env = eng, append(c.Env, EngineAccess(eng.Credential())...)
	return c
}

// EngineAccess returns the settings with which a program is admitted by an embedded engine.
func EngineAccess(credential string) []string {
	return []string{
		"GONGZHI_TEMPORAL_CA=" + credential,
		"GONGZHI_TEMPORAL_CERT=" + credential,
		"GONGZHI_TEMPORAL_KEY=" + credential,
	}
}

// ClusterOn migrates the database with the server's own command, and settles the people of 星梧区 in it.
func ClusterOn(t *testing.T, dsn, engine string) *Cluster {
	t.Helper()
	c := &Cluster{
		DSN:      dsn,
		Password: "Real-" + crand.Text() + "-1a",
		Env: []string{
			"GONGZHI_DATABASE_URL=" + dsn,
			"GONGZHI_TEMPORAL_ADDRESS=" + engine,
			"GONGZHI_TEMPORAL_NAMESPACE=" + embedded.DefaultNamespace,
			"GONGZHI_LISTEN=127.0.0.1:0",
			"GONGZHI_BLOB_URL=file://" + filepath.ToSlash(t.TempDir()) + "?no_tmp_dir=true",
			"GONGZHI_BALLOT_KEY=" + strings.Repeat("0b", 32),
		},
	}

	c.Command(t, "", "migrate")
	c.Command(t, "", "migrate") // it may be repeated
	SeedDistrict(t, dsn, c.Password)
	return c
}

// Command runs a command of gongzhi-server to its end.
func (c *Cluster) Command(t *testing.T, stdin string, args ...string) string {
	t.Helper()
	require.NoError(t, provide("gongzhi-server")) // a build does not count towards the limit
	ctx, cancel := context.WithTimeout(context.Background(), StartLimit)
	defer cancel()
	cmd := Command(ctx, c.Env, "gongzhi-server", args...)
	cmd.Stdin = strings.NewReader(stdin)
	out, err := cmd.CombinedOutput()
	require.NoError(t, err, "gongzhi-server %v: %s", args, out)
	return string(out)
}

// Server starts a gongzhi-server and waits until it serves.
func (c *Cluster) Server(t *testing.T) *Program {
	t.Helper()
	return Launch(t, c.Env, "gongzhi-server").Ready(t, "共治接口")
}

// Worker starts a gongzhi-worker and waits until it has started.
func (c *Cluster) Worker(t *testing.T) *Program {
	t.Helper()
	return Launch(t, c.Env, "gongzhi-worker").Ready(t, "共治办理程序已启动")
}

// Open connects to the cluster's database until the end of the test.
func (c *Cluster) Open(t *testing.T) *sql.DB {
	t.Helper()
	db, err := sql.Open("pgx", c.DSN)
	require.NoError(t, err)
	t.Cleanup(func() { _ = db.Close() })
	return db
}

// Soon is an application that may be filed today, whatever day today is.
func Soon(title string) admission.Form {
	return sampleform.AdmissionOn(calendar.DateOf(time.Now()), title)
}

// CommandState reads what has become of a command.
func CommandState(t *testing.T, p *Person, command string) (v struct {
	State        record.CommandState
	Code, Reason string
}) {
	t.Helper()
	p.Get(t, "/commands/"+command, &v)
	return v
}

// TemporalOn starts Temporal as a cluster has it, on PostgreSQL.
func TemporalOn(t *testing.T, dsn, listen string) *Program {
	t.Helper()
	return Launch(t, []string{
		"DYNAMIC_CONFIG_FILE_PATH=" + Checkout + "/deploy/temporal/dynamicconfig.yaml",
	}, "engine", dsn, listen, config.SweepsNamespace(embedded.DefaultNamespace)).Ready(t, "the engine answers")
}

// With is the cluster with other settings, and with another database if one is given.
func (c *Cluster) With(dsn string, settings ...string) *Cluster {
	dsn = cmp.Or(dsn, c.DSN)
	other := c.Changed(settings...).Changed("GONGZHI_DATABASE_URL=" + dsn)
	other.DSN = dsn
	return other
}

// FreeAddress returns an address on which a killed program can listen again.
func FreeAddress(t *testing.T) string {
	t.Helper()
	port, err := pgtest.FreePort()
	require.NoError(t, err)
	return fmt.Sprintf("127.0.0.1:%d", port)
}

// Setting returns the value that the cluster's programs get for an environment variable.
func (c *Cluster) Setting(name string) (value string) {
	for _, e := range c.Env {
		if v, ok := strings.CutPrefix(e, name+"="); ok {
			value = v
		}
	}
	return value
}

// Changed is the same cluster with other settings.
func (c *Cluster) Changed(settings ...string) *Cluster {
	other := *c
	other.Env = slices.Concat(c.Env, settings)
	return &other
}
