//go:build drill

package system

import (
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/app/installation/config"
	"gongzhi/internal/embedded"
	"gongzhi/internal/ops"
	"gongzhi/procedure/admission"
	"gongzhi/store/storetest"
	"gongzhi/test/pgtest"
)

// TestDrillClusterKills kills the engine and PostgreSQL, each under load. Servers and workers are not started anew:
// they go on by themselves. Nothing that was acknowledged is missing, and what got no answer may be sent again.
func TestDrillClusterKills(t *testing.T) {
	t.Parallel()
	r := random(t)
	pg := pgtest.Private(t)
	dir, listen := t.TempDir(), freeAddress(t)
	credential, err := embedded.NewCredential()
	require.NoError(t, err)
	engine := func() *program {
		return launch(t, []string{"ENGINE_CREDENTIAL=" + credential}, "engine", dir, listen,
			config.SweepsNamespace(embedded.DefaultNamespace)).ready(t, "the engine answers")
	}
	eng := engine()
	cluster := clusterOn(t, pg.Schema(t), listen)
	cluster.env = append(cluster.env, engineAccess(credential)...)
	db := cluster.open(t)
	one, _ := cluster.server(t), cluster.worker(t)
	town := newTown(one.url, cluster.password)
	town.signInCrowd(t)
	for range 4 {
		town.file(t, "tjj.sun", admission.Kind, soon("先来的"))
	}

	var written []acknowledged
	for name, cut := range map[string]func(){
		"engine": func() {
			eng.kill()
			eventually(t, "the list names the engine, unasked", sweepLimit, func() bool {
				var list struct{ Items []ops.Incident }
				town.as(t, "ops.bai").get(t, "/incidents", &list)
				return len(list.Items) > 0 && list.Items[0].Kind == ops.NoEngine
			})
			eng = engine()
		},
		"PostgreSQL": func() {
			require.NoError(t, pg.Kill())
			require.NoError(t, pg.Start(t.Context()))
		},
	} {
		var over atomic.Bool
		strike := make(chan struct{})
		k := &crowd{
			town:   town,
			after:  10 + r.Int64N(30),
			over:   over.Load,
			strike: func() { close(strike) },
			form:   soon,
		}

		worked := make(chan struct{})
		seed := r.Uint64()
		go func() {
			defer close(worked)
			k.work(seed)
		}()
		<-strike
		cut()
		k.mu.Lock()
		back := len(k.written)
		k.mu.Unlock()

		eventually(t, "the crowd works on after the "+name+" was killed", sweepLimit, func() bool {
			k.mu.Lock()
			defer k.mu.Unlock()
			return len(k.written) >= back+10
		})

		over.Store(true)
		<-worked
		require.Empty(t, k.failures, name)
		t.Logf("%s killed at write %d: %d acknowledged, %d refused, %d without an answer",
			name, k.after, len(k.written), k.refused, len(k.unknown))
		written = append(written, k.written...)
		written = append(written, k.repeat(t)...)
		eventually(t, "every command is settled after the "+name+" was killed", sweepLimit, func() bool {
			return pending(t, db) == 0
		})
		require.Empty(t, lost(t, db, written), name)
	}
	require.Empty(t,
		storetest.QueryRows(t, db,
			"SELECT command FROM events WHERE type = 'task.answered' GROUP BY command HAVING count(*) > 1"),
		"answered twice",
	)
	goOn(t, town)
	for _, number := range storetest.QueryRows(t, db, "SELECT number FROM cases ORDER BY number LIMIT 5") {
		require.Contains(t, cluster.command(t, "", "verify", "case", number), "记录完整")
	}
	noticesLoss(t, cluster, written)
}
