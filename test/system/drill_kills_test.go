package system

import (
	"flag"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/store/storetest"
	"gongzhi/test/pgtest"
)

var kills = flag.Int("kills", 8, "how many programs the drill kills; make drill asks for more")

// TestDrillKills kills two servers, two workers, Temporal and PostgreSQL under load: in each round some of them, at
// once. What was acknowledged is there, and nothing is done twice.
func TestDrillKills(t *testing.T) {
	t.Parallel()
	r := random(t)
	pg := pgtest.Private(t)
	listen := freeAddress(t)
	engineDSN := pg.Schema(t)
	engine := temporalOn(t, engineDSN, listen)
	cluster := clusterOn(t, pg.Schema(t), listen)
	db, ours := cluster.open(t), []*program{cluster.server(t), cluster.server(t), cluster.worker(t), cluster.worker(t)}
	base, to := balancer(t)
	to(ours[0], ours[1])
	w := newTown(base, cluster.password)
	w.signInCrowd(t)
	k, stop := busy(t, w)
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
	for all < *kills && (!limited || time.Until(deadline) > 5*time.Minute) {
		k.more(t, 8+r.IntN(16))
		noEngine, noDatabase := dies("Temporal", 50), dies("PostgreSQL", 35)
		if noDatabase {
			require.NoError(t, pg.Kill())
		}
		if noEngine {
			engine.kill()
		}

		for _, p := range ours {
			if dies(p.name, 85) {
				p.kill()
			}
		}

		if noDatabase {
			require.NoError(t, pg.Start(t.Context()))
		}
		if noEngine {
			engine = temporalOn(t, engineDSN, listen)
		}

		cluster.supervise(t, ours)
		to(ours[0], ours[1])
	}

	k.more(t, 10)
	stop()
	require.Empty(t, k.failures)
	written := append(k.written, k.repeat(t)...)
	t.Logf("%d kills %v, %d writes acknowledged, %d sent again for want of an answer",
		all, dead, len(written), len(k.unknown))

	eventually(t, "every command is settled", 3*sweepLimit, func() bool { return pending(t, db) == 0 })
	require.Empty(t, lost(t, db, written))
	require.Empty(t,
		storetest.QueryRows(t, db,
			"SELECT command FROM events WHERE type = 'task.answered' GROUP BY command HAVING count(*) > 1"),
		"answered twice",
	)

	goOn(t, w)
	require.Contains(t, cluster.command(t, "", "verify", "all"),
		strconv.Itoa(len(storetest.QueryRows(t, db, "SELECT case_number FROM filings")))+" 件办件")
	noticesLoss(t, cluster, written)
	require.GreaterOrEqual(t, all, *kills, "nothing was lost, but the time was too short for all kills")
}

// supervise starts what has ended until all work, as systemd does: a program that finds the engine not
// ready ends again.
func (c *cluster) supervise(t *testing.T, all []*program) {
	eventually(t, "all programs work", 3*sweepLimit, func() bool {
		working := 0
		for i, p := range all {
			select {
			case <-p.exited:
				all[i] = launch(t, c.env, p.name)
			default:
				if p.url == "" {
					p.url = address.FindString(p.out.String())
				}
				if p.url != "" || strings.Contains(p.out.String(), "已启动") {
					working++
				}
			}
		}
		return working == len(all)
	})
}
