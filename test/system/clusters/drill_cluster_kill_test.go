//go:build drill

package clusters

import (
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/embedded"
	"gongzhi/internal/ops"
	"gongzhi/internal/store/storetest"
	"gongzhi/test/pgtest"
	"gongzhi/test/system/systemtest"
)

// TestDrillClusterKills kills the engine and PostgreSQL, each under load. Servers and workers are not started anew:
// they go on by themselves. Nothing that was acknowledged is missing, and what got no answer may be sent again.
func TestDrillClusterKills(t *testing.T) {
	t.Parallel()
	r := systemtest.Random(t)
	pg := pgtest.Private(t)
	dir, listen := t.TempDir(), systemtest.FreeAddress(t)
	credential, err := embedded.NewCredential()
	require.NoError(t, err)
	engine := func() *systemtest.Program {
		return systemtest.Launch(t, []string{"ENGINE_CREDENTIAL=" + credential}, "engine", dir, listen,
			config.SweepsNamespace(embedded.DefaultNamespace)).Ready(t, "the engine answers")
	}
	eng := engine()
	cluster := systemtest.ClusterOn(t, pg.Schema(t), listen)
	cluster.Env = append(cluster.Env, systemtest.EngineAccess(credential)...)
	db := cluster.Open(t)
	one, _ := cluster.Server(t), cluster.Worker(t)
	town := systemtest.NewTown(one.URL, cluster.Password)
	signInCrowd(t, town)
	for range 4 {
		town.File(t, "tjj.sun", admission.Kind, systemtest.Soon("先来的"))
	}

	var written []systemtest.Acknowledged
	for name, cut := range map[string]func(){
		"engine": func() {
			eng.Kill()
			systemtest.Eventually(t, "the list names the engine, unasked", systemtest.SweepLimit, func() bool {
				var list struct{ Items []ops.Incident }
				town.As(t, "ops.bai").Get(t, "/incidents", &list)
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
		k := &systemtest.Crowd{
			Town:   town,
			After:  10 + r.Int64N(30),
			Over:   over.Load,
			Strike: func() { close(strike) },
			Form:   systemtest.Soon,
		}

		worked := make(chan struct{})
		seed := r.Uint64()
		go func() {
			defer close(worked)
			k.Work(seed)
		}()
		<-strike
		cut()
		k.Mu.Lock()
		back := len(k.Written)
		k.Mu.Unlock()

		systemtest.Eventually(
			t,
			"the crowd works on after the "+name+" was killed",
			systemtest.SweepLimit,
			func() bool {
				k.Mu.Lock()
				defer k.Mu.Unlock()
				return len(k.Written) >= back+10
			},
		)

		over.Store(true)
		<-worked
		require.Empty(t, k.Failures, name)
		t.Logf("%s killed at write %d: %d acknowledged, %d refused, %d without an answer",
			name, k.After, len(k.Written), k.Refused, len(k.Unknown))
		written = append(written, k.Written...)
		written = append(written, k.Repeat(t)...)
		systemtest.Eventually(
			t,
			"every command is settled after the "+name+" was killed",
			systemtest.SweepLimit,
			func() bool {
				return systemtest.Pending(t, db) == 0
			},
		)
		require.Empty(t, systemtest.Lost(t, db, written), name)
	}
	require.Empty(t,
		storetest.QueryRows(t, db,
			"SELECT command FROM events WHERE type = 'task.answered' GROUP BY command HAVING count(*) > 1"),
		"answered twice",
	)
	systemtest.GoOn(t, town)
	for _, number := range storetest.QueryRows(t, db, "SELECT number FROM cases ORDER BY number LIMIT 5") {
		require.Contains(t, cluster.Command(t, "", "verify", "case", number), "记录完整")
	}
	noticesLoss(t, cluster, written)
}
