//go:build drill

package system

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

	"gongzhi/internal/embedded"
	"gongzhi/internal/ops"
	"gongzhi/procedure"
	"gongzhi/procedure/admission"
	"gongzhi/store/storetest"
	"gongzhi/test/pgtest"
)

var formerPrograms = flag.String("former", "../../bin/former", "the folder of the last release's programs")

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
	listen := freeAddress(t)
	temporalOn(t, pgtest.Schema(t), listen)
	seeded := clusterOn(t, pgtest.Schema(t), listen)
	cluster := seeded.with(pgtest.Schema(t), "GONGZHI_WORKER_VERSIONS=yes",
		"GONGZHI_PAYLOAD_KEY="+strings.Repeat("0c", 32))
	// all builds are called dev: only the last worker carries a version
	plain := cluster.changed("GONGZHI_WORKER_VERSIONS=")
	require.Zero(t, launch(t, plain.env, former+"/gongzhi-server", "migrate").ends(t))
	copyPeople(t, seeded, cluster)
	oldWorker := launch(t, plain.env, former+"/gongzhi-worker").ready(t, "共治办理程序已启动")
	oldServer := launch(t, plain.env, former+"/gongzhi-server").ready(t, "共治接口")
	base, to := balancer(t)
	to(oldServer)
	town := newTown(base, cluster.password)
	idle := town.file(t, "tjj.sun", admission.Kind, soon(leftAlone))
	before, stop := busy(t, town)
	before.more(t, 60)
	stop()
	require.Empty(t, before.failures)
	require.Empty(t, before.unknown)
	oldServer.stop(t)
	oldWorker.stop(t)
	cluster.command(t, "", "migrate")
	for _, name := range []string{"/gongzhi-server", "/gongzhi-worker"} {
		refused := launch(t, plain.env, former+name)
		require.NotZero(t, refused.ends(t))
		require.Contains(t, refused.out.String(), "新于本程序")
	}
	oldWorker, oldServer = plain.worker(t), plain.server(t)
	to(oldServer)

	k, stop := busy(t, town)
	var newServer *program
	for _, step := range []func(){
		func() {},
		func() { cluster.command(t, "", "migrate") },
		func() { cluster.worker(t) },
		func() { newServer = cluster.server(t); to(oldServer, newServer) },
		func() { to(newServer) },
		func() { oldServer.stop(t); oldWorker.stop(t) },
		func() { cluster.command(t, "", "rebuild") },
	} {
		step()
		k.more(t, 60)
	}
	stop()
	require.Empty(t, k.failures)
	require.Empty(t, k.unknown)
	t.Logf("%d acknowledged, %d of them as promises", len(k.written),
		len(slices.DeleteFunc(slices.Clone(k.written), func(a acknowledged) bool { return a.status != 202 })))
	db := cluster.open(t)
	eventually(t, "every command is settled", sweepLimit, func() bool { return pending(t, db) == 0 })
	require.Empty(t, lost(t, db, slices.Concat(before.written, k.written)))
	goOn(t, town)
	require.Contains(t, cluster.command(t, "", "verify", "all"), "记录完整")
	for _, kind := range []ops.Kind{ops.Code, ops.NoWorker, ops.Disagree, ops.Sweeping} {
		require.Empty(t, town.stuck(t, kind))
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
	town.answer(t, "office.qian", idle, "formal-review", procedure.Accept, "")
	require.NotEmpty(t, version(idle), "a case moves over with its next step")

	// The way back, and a worker that is started again takes nothing by itself.
	plain.worker(t)
	require.Zero(t, launch(t, plain.env, "gongzhi-worker", "take-over").ends(t))
	require.Contains(t, cluster.worker(t).out.String(), "another version has the work")
	eventually(t, "workers without a version have the work", sweepLimit, func() bool {
		return version(town.file(t, "tjj.sun", admission.Kind, soon("退回"))) == ""
	})
}

// copyPeople settles units, people and lists in a database of an earlier schema, as far as it has columns for them.
func copyPeople(t *testing.T, from, to *cluster) {
	source, err := pgx.Connect(t.Context(), from.dsn)
	require.NoError(t, err)
	defer source.Close(t.Context())
	target, err := pgx.Connect(t.Context(), to.dsn)
	require.NoError(t, err)
	defer target.Close(t.Context())

	for _, table := range []string{"units", "users", "posts", "list_versions", "list_items", "list_allocations"} {
		columns := storetest.QueryRows(t, to.open(t),
			"SELECT quote_ident(column_name) FROM information_schema.columns WHERE table_name = $1", table)
		statement := "COPY " + table + " (" + strings.Join(columns, ",") + ")"
		var rows bytes.Buffer
		_, err := source.PgConn().CopyTo(t.Context(), &rows, statement+" TO STDOUT")
		require.NoError(t, err)
		_, err = target.PgConn().CopyFrom(t.Context(), &rows, statement+" FROM STDIN")
		require.NoError(t, err)
	}
}
