//go:build drill

package clusters

import (
	"bytes"
	"flag"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"
	"github.com/stretchr/testify/require"
	"go.temporal.io/sdk/client"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/embedded"
	"gongzhi/internal/ops"
	"gongzhi/internal/procedure"
	"gongzhi/internal/store/storetest"
	"gongzhi/test/pgtest"
	"gongzhi/test/system/systemtest"
)

var formerPrograms = flag.String("former", systemtest.Checkout+"/bin/former",
	"the folder of the last release's programs")

// TestDrillUpgrade follows the handbook twice. It stops the programs of the last release that today's schema does not
// serve, and starts today's. Then it replaces those one by one while people work. No request fails, and no acknowledged
// write is lost.
func TestDrillUpgrade(t *testing.T) {
	former, err := filepath.Abs(*formerPrograms)
	require.NoError(t, err)
	for _, name := range []string{"gongzhi-server", "gongzhi-worker"} {
		require.FileExists(t, filepath.Join(former, name),
			"the former release's %s is not built: run make drill DRILL=Upgrade", name)
	}
	listen := systemtest.FreeAddress(t)
	systemtest.TemporalOn(t, pgtest.Schema(t), listen)
	seeded := systemtest.ClusterOn(t, pgtest.Schema(t), listen)
	cluster := seeded.With(pgtest.Schema(t), "GONGZHI_WORKER_VERSIONS=yes")
	// all builds are called dev: only the last worker carries a version
	plain := cluster.Changed("GONGZHI_WORKER_VERSIONS=")
	require.Zero(t, systemtest.Launch(t, plain.Env, former+"/gongzhi-server", "migrate").Ends(t))
	copyPeople(t, seeded, cluster)
	oldWorker := systemtest.Launch(t, plain.Env, former+"/gongzhi-worker").Ready(t, "共治办理程序已启动")
	oldServer := systemtest.Launch(t, plain.Env, former+"/gongzhi-server").Ready(t, "共治接口")
	base, to := balancer(t)
	to(oldServer)
	town := systemtest.NewTown(base, cluster.Password)
	idle := town.File(t, "tjj.sun", admission.Kind, systemtest.Soon(systemtest.LeftAlone))
	before, stop := systemtest.Busy(t, town)
	before.More(t, 60)
	stop()
	require.Empty(t, before.Failures)
	require.Empty(t, before.Unknown)
	oldServer.Stop(t)
	oldWorker.Stop(t)
	cluster.Command(t, "", "migrate")
	for _, name := range []string{"/gongzhi-server", "/gongzhi-worker"} {
		refused := systemtest.Launch(t, plain.Env, former+name)
		require.NotZero(t, refused.Ends(t))
		require.Contains(t, refused.Out.String(), "新于本程序")
	}
	oldWorker, oldServer = plain.Worker(t), plain.Server(t)
	to(oldServer)

	k, stop := systemtest.Busy(t, town)
	var newServer *systemtest.Program
	for _, step := range []func(){
		func() {},
		func() { cluster.Command(t, "", "migrate") },
		func() { cluster.Worker(t) },
		func() { newServer = cluster.Server(t); to(oldServer, newServer) },
		func() { to(newServer) },
		func() { oldServer.Stop(t); oldWorker.Stop(t) },
		func() { cluster.Command(t, "", "rebuild") },
	} {
		step()
		k.More(t, 60)
	}
	stop()
	require.Empty(t, k.Failures)
	require.Empty(t, k.Unknown)
	t.Logf(
		"%d acknowledged, %d of them as promises",
		len(k.Written),
		len(
			slices.DeleteFunc(slices.Clone(k.Written), func(a systemtest.Acknowledged) bool { return a.Status != 202 }),
		),
	)
	db := cluster.Open(t)
	systemtest.Eventually(t, "every command is settled", systemtest.SweepLimit,
		func() bool { return systemtest.Pending(t, db) == 0 })
	require.Empty(t, systemtest.Lost(t, db, slices.Concat(before.Written, k.Written)))
	systemtest.GoOn(t, town)
	require.Contains(t, cluster.Command(t, "", "verify", "all"), "记录完整")
	for _, kind := range []ops.Kind{ops.Code, ops.NoWorker, ops.Disagree, ops.Sweeping} {
		require.Empty(t, town.Stuck(t, kind))
	}

	direct, err := client.Dial(client.Options{HostPort: listen, Namespace: embedded.DefaultNamespace})
	require.NoError(t, err)
	defer direct.Close()
	version := func(number string) string {
		d, err := direct.DescribeWorkflowExecution(t.Context(), procedure.WorkflowID(number), "")
		require.NoError(t, err)
		return d.GetWorkflowExecutionInfo().GetVersioningInfo().GetDeploymentVersion().GetBuildId()
	}
	require.Empty(t, version(idle))
	town.Answer(t, "office.qian", idle, "formal-review", procedure.Accept, "")
	require.NotEmpty(t, version(idle), "a case moves over with its next step")

	// The way back, and a worker that is started again takes nothing by itself.
	plain.Worker(t)
	require.Zero(t, systemtest.Launch(t, plain.Env, "gongzhi-worker", "take-over").Ends(t))
	require.Contains(t, cluster.Worker(t).Out.String(), "another version has the work")
	systemtest.Eventually(t, "workers without a version have the work", systemtest.SweepLimit, func() bool {
		return version(town.File(t, "tjj.sun", admission.Kind, systemtest.Soon("退回"))) == ""
	})
}

// copyPeople settles units, people and lists in a database of an earlier schema, as far as it has columns for them.
func copyPeople(t *testing.T, from, to *systemtest.Cluster) {
	source, err := pgx.Connect(t.Context(), from.DSN)
	require.NoError(t, err)
	defer source.Close(t.Context())
	target, err := pgx.Connect(t.Context(), to.DSN)
	require.NoError(t, err)
	defer target.Close(t.Context())

	for _, table := range []string{"units", "users", "posts", "list_versions", "list_items", "list_allocations"} {
		columns := storetest.QueryRows(t, to.Open(t),
			"SELECT quote_ident(column_name) FROM information_schema.columns WHERE table_name = $1", table)
		statement := "COPY " + table + " (" + strings.Join(columns, ",") + ")"
		var rows bytes.Buffer
		_, err := source.PgConn().CopyTo(t.Context(), &rows, statement+" TO STDOUT")
		require.NoError(t, err)
		_, err = target.PgConn().CopyFrom(t.Context(), &rows, statement+" FROM STDIN")
		require.NoError(t, err)
	}
}
