package incidents

import (
	crand "crypto/rand"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/ops"
	"gongzhi/internal/record"
	"gongzhi/server"
	"gongzhi/server/opsapi"
	"gongzhi/test/system/systemtest"
)

// TestEveryKindOfStandstill plays the operator's morning against the real program: each kind there is is made, is on
// the list of the real program, is mended, and is gone. The player itself says what is missing.
func TestEveryKindOfStandstill(t *testing.T) {
	t.Parallel()
	p, w := systemtest.Demonstration(t)
	began := time.Now()
	out := systemtest.Must(t, "demo", "stuck", "--url", p.URL)
	t.Logf("%s\n%s", time.Since(began).Round(time.Second), out)
	require.NotContains(t, out, "✗")
	_, listed, _ := strings.Cut(out, "二、清单（")
	listed, mended, _ := strings.Cut(listed, "三、处置")
	for _, k := range ops.Kinds()[1:] { // its own engine is not taken from the program: see TestDrillClusterKills
		switch k {
		case ops.Workplace, ops.Systems, ops.Oversized, ops.Storage, ops.Component, ops.Background,
			ops.Timing, ops.NoCalendar, ops.Unlisted, ops.Lapsing, ops.Unreadable:
			// The demonstration has no app, service account, long case, backup, wrong date, old emergency or data of
			// an earlier release, and breaks nothing for minutes.
			continue
		}
		require.Contains(t, listed, "【"+k.Title()+"】", "found")
		require.Contains(t, mended, "【"+k.Title()+"】", "mended")
	}
	require.Contains(t, out, "这次制造的：0")

	// Nothing is left broken, and whoever could not act can.
	var left []server.Fault
	w.As(t, "ops.bai").Get(t, "/demo/faults", &left)
	require.Empty(t, left)
	w.As(t, "sq0201.xie")
}

// TestTheServersLookWhereNoWorkerDoes: the workers carry the sweeps, so that without them nobody would say that there
// are none. Both servers look by themselves, in time, and it is one incident all the same; on demand they look as well.
func TestTheServersLookWhereNoWorkerDoes(t *testing.T) {
	t.Parallel()
	c := systemtest.NewCluster(t, systemtest.SweepsNamespace())
	one := c.Server(t)
	two := c.Server(t)
	hand := c.Worker(t)
	w := systemtest.NewTown(one.URL, c.Password)
	operator := w.As(t, "ops.bai")
	runs := func() (v opsapi.RunsView) {
		operator.Get(t, "/incidents/runs", &v)
		return v
	}
	systemtest.Eventually(t, "the worker has looked with every detector", systemtest.SettleLimit, func() bool {
		// what a sweep writes last
		return slices.ContainsFunc(runs().Runs, func(r opsapi.RunView) bool { return r.Kind == ops.Sweeping })
	})
	hand.Kill()
	gone := time.Now()
	got := w.As(t, "tjj.sun").Do(t, request{
		Method: "POST",
		Path:   "/cases",
		Body:   systemtest.Filing(admission.Kind, systemtest.Soon("没有办理程序")),
		Key:    crand.Text(),
	})
	require.Equal(t, http.StatusAccepted, got.Status, "%s", got)

	var page record.Page[opsapi.IncidentView]
	systemtest.Eventually(t, "the missing worker is on the list, though nobody has asked for it", 3*time.Minute, func() bool {
		operator.Get(t, "/incidents?kind="+string(ops.NoWorker), &page)
		return len(page.Items) > 0
	})
	t.Logf("on the list %s after the worker has gone", time.Since(gone).Round(time.Second))
	require.Contains(t, page.Items[0].Sentence.Text, "没有程序在处理「办件」队列")

	// Asked for at once at both servers: one incident, opened once.
	sweep := request{Method: "POST", Path: "/incidents/sweep", Body: map[string]any{}}
	here, there := func() (systemtest.Reply, error) { return operator.Send(sweep) }, func() (systemtest.Reply, error) {
		return operator.At(two.URL).Send(sweep)
	}
	for _, r := range systemtest.Together(t, here, there) {
		var swept opsapi.Swept
		r.Read(t, &swept)
		require.True(t, swept.Done, "%s", r)
	}
	operator.Get(t, "/incidents?kind="+string(ops.NoWorker), &page)
	require.Len(t, page.Items, 1)
	require.Equal(t, 1, page.Items[0].Times)

	c.Worker(t)
	systemtest.Eventually(t, "it is over when a worker is back", 2*time.Minute, func() bool {
		require.Equal(t, http.StatusOK, operator.Post(t, "/incidents/sweep", map[string]any{}, nil).Status)
		operator.Get(t, "/incidents?kind="+string(ops.NoWorker), &page)
		return len(page.Items) == 0
	})
}
