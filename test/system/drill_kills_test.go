//go:build drill

package system

import (
	"flag"
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/test/pgtest"
)

var kills = flag.Int("kills", 40, "how many programs the drill kills")

// TestDrillKills kills servers, workers, Temporal and PostgreSQL under load, in bursts in which each dies once. What was acknowledged is there,
// and nothing is done twice.
func TestDrillKills(t *testing.T) {
	r, pg, listen := random(t), pgtest.Private(t), freeAddress(t)
	engineDSN := pg.Schema(t)
	engine := temporalOn(t, engineDSN, listen)
	c := clusterOn(t, pg.Schema(t), listen)
	db, server, worker := c.open(t), c.server(t), c.worker(t)
	base, to := balancer(t)
	to(server)
	w := newTown(base, c.password)
	for _, login := range append(workers, "tjj.sun") {
		w.as(t, login)
	}
	k, stop := busy(t, w)
	deaths := []func(){
		func() { server.kill(); server = c.server(t); to(server) },
		func() { worker.kill(); worker = c.worker(t) },
		func() { engine.kill(); engine = temporalOn(t, engineDSN, listen) },
		func() { require.NoError(t, pg.Kill()); require.NoError(t, pg.Start(t.Context())) },
	}
	for range *kills / len(deaths) {
		k.more(t, 8+r.IntN(16))
		for _, i := range r.Perm(len(deaths)) {
			deaths[i]()
		}
	}
	k.more(t, 10)
	stop()
	require.Empty(t, k.failures)
	written := append(k.written, k.repeat(t)...)
	t.Logf("%d kills, %d writes acknowledged, %d sent again for want of an answer", *kills, len(written), len(k.unknown))
	eventually(t, "every command is settled", 3*sweepLimit, func() bool { return pending(t, db) == 0 })
	require.Empty(t, lost(t, db, written))
	require.Empty(t, column(t, db, "SELECT command FROM events WHERE type = 'task.answered' GROUP BY command HAVING count(*) > 1"), "answered twice")
	goOn(t, w)
	require.Contains(t, c.command(t, "", "verify", "all"), strconv.Itoa(len(column(t, db, "SELECT case_number FROM filings")))+" 件办件")
	noticesLoss(t, c, written)
}
