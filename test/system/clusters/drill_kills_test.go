package clusters

import (
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/store/storetest"
	"gongzhi/test/pgtest"
	"gongzhi/test/system/systemtest"
)

// TestDrillKills kills two servers, two workers, Temporal and PostgreSQL under load: in each round some of them, at
// once. What was acknowledged is there, and nothing is done twice.
func TestDrillKills(t *testing.T) {
	t.Parallel()
	r := systemtest.Random(t)
	pg := pgtest.Private(t)
	listen := systemtest.FreeAddress(t)
	engineDSN := pg.Schema(t)
	engine := systemtest.TemporalOn(t, engineDSN, listen)
	cluster := systemtest.ClusterOn(t, pg.Schema(t), listen)
	db, ours := cluster.Open(
		t,
	), []*systemtest.Program{
		cluster.Server(t),
		cluster.Server(t),
		cluster.Worker(t),
		cluster.Worker(t),
	}
	base, to := balancer(t)
	to(ours[0], ours[1])
	w := systemtest.NewTown(base, cluster.Password)
	signInCrowd(t, w)
	k, stop := systemtest.Busy(t, w)
	dead, all := map[string]int{}, 0

	dies := func(name string, percent int) bool {
		// the first round kills each kind of program, however few kills are asked for
		if dead[name] > 0 && r.IntN(100) >= percent {
			return false
		}
		dead[name]++
		all++
		return true
	}

	deadline, limited := t.Deadline() // what was done until then is still judged
	for all < *systemtest.KillsFlag && (!limited || time.Until(deadline) > 5*time.Minute) {
		k.More(t, 8+r.IntN(16))
		noEngine, noDatabase := dies("Temporal", 50), dies("PostgreSQL", 35)
		if noDatabase {
			require.NoError(t, pg.Kill())
		}
		if noEngine {
			engine.Kill()
		}

		for _, p := range ours {
			if dies(p.Name, 85) {
				p.Kill()
			}
		}

		if noDatabase {
			require.NoError(t, pg.Start(t.Context()))
		}
		if noEngine {
			engine = systemtest.TemporalOn(t, engineDSN, listen)
		}

		supervise(t, cluster, ours)
		to(ours[0], ours[1])
	}

	k.More(t, 10)
	stop()
	require.Empty(t, k.Failures)
	written := append(k.Written, k.Repeat(t)...)
	t.Logf("%d kills %v, %d writes acknowledged, %d sent again for want of an answer",
		all, dead, len(written), len(k.Unknown))

	systemtest.Eventually(t, "every command is settled", 3*systemtest.SweepLimit,
		func() bool { return systemtest.Pending(t, db) == 0 })
	require.Empty(t, systemtest.Lost(t, db, written))
	require.Empty(t,
		storetest.QueryRows(t, db,
			"SELECT command FROM events WHERE type = 'task.answered' GROUP BY command HAVING count(*) > 1"),
		"answered twice",
	)

	systemtest.GoOn(t, w)
	require.Contains(t, cluster.Command(t, "", "verify", "all"),
		strconv.Itoa(len(storetest.QueryRows(t, db, "SELECT case_number FROM filings")))+" 件办件")
	noticesLoss(t, cluster, written)
	require.GreaterOrEqual(t, all, *systemtest.KillsFlag, "nothing was lost, but the time was too short for all kills")
}

// supervise starts what has ended until all work, as systemd does: a program that finds the engine not
// ready ends again.
func supervise(t *testing.T, c *systemtest.Cluster, all []*systemtest.Program) {
	systemtest.Eventually(t, "all programs work", 3*systemtest.SweepLimit, func() bool {
		working := 0
		for i, p := range all {
			select {
			case <-p.Exited:
				all[i] = systemtest.Launch(t, c.Env, p.Name)
			default:
				if p.URL == "" {
					p.URL = systemtest.Address.FindString(p.Out.String())
				}
				if p.URL != "" || strings.Contains(p.Out.String(), "已启动") {
					working++
				}
			}
		}
		return working == len(all)
	})
}
