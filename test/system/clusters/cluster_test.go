package clusters

import (
	crand "crypto/rand"
	"database/sql"
	"net/http"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/ops"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/storetest"
	"gongzhi/test/pgtest"
	"gongzhi/test/system/systemtest"
)

// TestClusterWithoutWorker: what cannot be done yet is promised with 202, and is done by itself when a worker comes.
// The namespace of the housekeeping does not exist beforehand: the worker makes it.
func TestClusterWithoutWorker(t *testing.T) {
	t.Parallel()
	c := systemtest.NewCluster(t, nil)
	s := c.Server(t)
	w := systemtest.NewTown(s.URL, c.Password)
	clerk := w.As(t, "tjj.sun")
	file := request{
		Method: "POST",
		Path:   "/cases",
		Body:   systemtest.Filing(admission.Kind, systemtest.Soon("等人办理")),
		Key:    crand.Text(),
	}
	got := clerk.Expect(t, http.StatusAccepted, file)
	var promised result
	got.Read(t, &promised)
	require.Equal(t, record.CommandPending, promised.State)
	require.Equal(t, "/api/v1/commands/"+promised.Command, promised.Where)
	require.Equal(t, record.CommandPending, systemtest.CommandState(t, clerk, promised.Command).State)
	unborn := endedUnborn(t, c, clerk)

	first := c.Worker(t)
	systemtest.Eventually(t, "the promise is kept", systemtest.SweepLimit, func() bool {
		return systemtest.CommandState(t, clerk, promised.Command).State == record.CommandDone
	})
	require.Equal(t, promised.Number, w.Look(t, promised.Number).Case.Number)
	clerk.Expect(t, http.StatusCreated, file)

	// An action, in the same way: the worker goes, the action is promised, the next worker keeps the promise.
	task := w.Task(t, promised.Number, "formal-review", "office.qian")
	first.StopCleanly(t)
	office := w.As(t, "office.qian")
	var acted result
	got = office.Expect(t, http.StatusAccepted, request{
		Method: "POST",
		Path:   systemtest.ActionsPath(task.ID),
		Body:   systemtest.Decision(procedure.Accept, ""),
	})
	got.Read(t, &acted)
	require.Equal(t, record.TaskOpen, w.Task(t, promised.Number, "formal-review", "office.qian").State,
		"nothing is shown that has not happened")
	c.Worker(t)
	systemtest.Eventually(t, "the action is done", systemtest.SweepLimit, func() bool {
		return systemtest.CommandState(t, office, acted.Command).State == record.CommandDone
	})
	require.Equal(t, 1, systemtest.CountAnswers(t, w, promised.Number, "formal-review", acted.Command))

	// The engine has ended a case of which nothing was on record yet. It is on the list, and begins when
	// somebody says so.
	lost := w.WaitForIncident(t, ops.Disagree, 2*systemtest.SweepLimit)
	require.Contains(t, lost.Sentence.Text, "按原申请重新发起")
	w.Remedy(t, lost, map[string]any{"remedy": "reconcile"})
	systemtest.Eventually(t, "the case begins", 2*systemtest.SweepLimit, func() bool {
		return systemtest.CommandState(t, clerk, unborn.Command).State == record.CommandDone
	})
	w.Task(t, unborn.Number, "formal-review", "office.qian")
}

// endedUnborn files an application while there is no worker, and ends its workflow with the engine's own tools.
func endedUnborn(t *testing.T, c *systemtest.Cluster, clerk *systemtest.Person) result {
	t.Helper()
	var promised result
	got := clerk.Do(t, request{
		Method: "POST",
		Path:   "/cases",
		Body:   systemtest.Filing(admission.Kind, systemtest.Soon("还没开始就被结束")),
		Key:    crand.Text(),
	})
	require.Equal(t, http.StatusAccepted, got.Status, "%s", got)
	got.Read(t, &promised)
	direct := systemtest.DialEngine(t, c.Engine)
	require.NoError(t,
		direct.TerminateWorkflow(t.Context(), procedure.WorkflowID(promised.Number), "", "beside the platform"))
	return promised
}

// TestClusterSurvives plays an application in real time on two servers and a worker, which are killed in the
// middle of actions.
func TestClusterSurvives(t *testing.T) {
	t.Parallel()
	cluster := systemtest.NewCluster(t, systemtest.SweepsNamespace())
	db := cluster.Open(t)
	one := cluster.Server(t)
	two := cluster.Server(t)
	hand := cluster.Worker(t)
	town := systemtest.NewTown(one.URL, cluster.Password)
	clerk := town.As(t, "tjj.sun")

	// The same key at both servers at once: one case, one decision.
	file := request{
		Method: "POST",
		Path:   "/cases",
		Body:   systemtest.Filing(admission.Kind, systemtest.Soon("两台同收")),
		Key:    crand.Text(),
	}
	replies := systemtest.Together(
		t,
		func() (systemtest.Reply, error) { return clerk.Send(file) },
		func() (systemtest.Reply, error) {
			return clerk.At(two.URL).Send(file)
		},
	)
	var a, b result
	replies[0].Read(t, &a)
	replies[1].Read(t, &b)
	require.Equal(t, a, b)
	number := a.Number
	require.Len(t, storetest.QueryRows(t, db, "SELECT number FROM cases"), 1)
	task := town.Task(t, number, "formal-review", "office.qian")
	office := town.As(t, "office.qian")
	accept := request{
		Method: "POST",
		Path:   systemtest.ActionsPath(task.ID),
		Body:   systemtest.Decision(procedure.Accept, ""),
		Key:    crand.Text(),
	}
	replies = systemtest.Together(t,
		func() (systemtest.Reply, error) { return office.Send(accept) },
		func() (systemtest.Reply, error) { return office.At(two.URL).Send(accept) })
	for _, r := range replies {
		require.Equal(t, http.StatusOK, r.Status, "%s", r)
	}
	require.Equal(t, 1, systemtest.CountAnswers(t, town, number, "formal-review", ""))

	// The worker is killed while seven give their opinion.
	hearing := map[string]string{
		"jd01.jin":     "street-hearing",
		"jd02.wei":     "street-hearing",
		"sq0101.tao":   "community-hearing",
		"sq0102.jiang": "community-hearing",
		"sq0103.qi":    "community-hearing",
		"sq0201.xie":   "community-hearing",
		"sq0202.zou":   "community-hearing",
	}
	written := underFire(t, cluster, town, town, number, hearing, hand)
	hand = cluster.Worker(t)
	kept(t, cluster, town, db, written)
	require.Equal(t, 2, systemtest.CountAnswers(t, town, number, "street-hearing", ""))
	require.Equal(t, 5, systemtest.CountAnswers(t, town, number, "community-hearing", ""))

	// The server is killed while six members assess; who got no answer asks the other server with the same key.
	members := map[string]string{}
	for _, login := range []string{"zzb.he", "sgb.lv", "mzj.shi", "czj.zhang", "sfj.kong", "jw.cao"} {
		members[login] = "joint-review"
		town.As(t, login)
	}
	other := town.Moved(two.URL)
	written = underFire(t, cluster, town, other, number, members, one)
	kept(t, cluster, other, db, written)
	require.Equal(t, 6, systemtest.CountAnswers(t, other, number, "joint-review", ""))

	other.Answer(t, "lxh.zhao", number, "decision", procedure.AgreeIf, "经费先到位")
	one = cluster.Server(t)
	town = other.Moved(one.URL)
	listBefore := town.List(t, "current").Version // its number depends on the year
	town.Answer(t, "office.xu", number, "publication", procedure.Publish, "")
	require.NotEqual(t, listBefore, town.List(t, "current").Version)
	require.Contains(t, cluster.Command(t, "", "verify", "case", number), "记录完整")
	require.Contains(t, cluster.Command(t, "", "verify", "all"), "记录完整")
	before := town.Look(t, number)
	require.Contains(t, cluster.Command(t, "", "rebuild"), "重建 1 件")
	require.Equal(t, before, town.Look(t, number), "rebuilding changed something")

	// Everything ends cleanly.
	for _, p := range []*systemtest.Program{one, two, hand} {
		p.StopCleanly(t)
	}
}

// underFire has everybody answer at once at one server and kills a program when the first answer has come. Who gets no
// answer repeats the request, with the same key, at the server that lives.
func underFire(t *testing.T, c *systemtest.Cluster, w, living *systemtest.Town, number string, stages map[string]string,
	victim *systemtest.Program) []systemtest.Acknowledged {
	t.Helper()
	type call struct {
		login, key string
		q          request
	}

	var calls []call
	for login, stage := range stages {
		task, key := w.Task(t, number, stage, login), crand.Text()
		calls = append(calls, call{
			login: login,
			key:   key,
			q: request{
				Method: "POST",
				Path:   systemtest.ActionsPath(task.ID),
				Body:   systemtest.Decision(procedure.Agree, ""),
				Key:    key,
			},
		})
	}

	var mu sync.Mutex
	var written []systemtest.Acknowledged
	var faults []string

	var all sync.WaitGroup
	var once sync.Once
	silent := 0
	for _, x := range calls {
		all.Go(func() {
			p, err := w.Person(x.login)
			if err != nil {
				return
			}

			r, err := p.Send(x.q)
			once.Do(func() { _ = victim.Cmd.Process.Kill() })
			if err != nil {
				mu.Lock()
				silent++
				mu.Unlock()
				var q *systemtest.Person
				if q, err = living.Person(x.login); err == nil {
					r, err = q.Send(x.q)
				}
			}

			mu.Lock()
			defer mu.Unlock()

			switch {
			case err != nil:
				faults = append(faults, err.Error())
			case r.Status >= 300:
				faults = append(faults, r.String())
			default:
				written = append(written,
					systemtest.Acknowledged{ID: x.key, Login: x.login, Status: r.Status, Number: number})
			}
		})
	}

	all.Wait()
	<-victim.Exited
	require.Empty(t, faults)
	require.Len(t, written, len(calls))
	promised := 0
	for _, a := range written {
		if a.Status == http.StatusAccepted {
			promised++
		}
	}

	t.Logf("%s killed: %d answers, %d of them promises, %d repeated", victim.Name, len(written), promised, silent)
	return written
}

// kept waits until every promise is kept, and looks for what was lost.
func kept(t *testing.T, c *systemtest.Cluster, w *systemtest.Town, db *sql.DB, written []systemtest.Acknowledged) {
	t.Helper()
	for _, a := range written {
		systemtest.Eventually(t, a.Login+"'s action is done", systemtest.SweepLimit, func() bool {
			v := systemtest.CommandState(t, w.As(t, a.Login), a.ID)
			require.NotEqual(t, record.CommandRefused, v.State, "%+v", v)
			return v.State == record.CommandDone
		})
	}
	require.Empty(t, systemtest.Lost(t, db, written))
}

// TestClusterRefusesWhatCannotWork: every mistake in the settings is named, and nothing starts half.
func TestClusterRefusesWhatCannotWork(t *testing.T) {
	t.Parallel()
	dsn := pgtest.Schema(t)
	for name, c := range map[string]struct {
		program string
		env     []string
		text    string
	}{
		"nothing set":        {program: "gongzhi-server", env: nil, text: "GONGZHI_DATABASE_URL"},
		"nothing to do with": {program: "gongzhi-worker", env: nil, text: "GONGZHI_DATABASE_URL"},
		"no files": {
			program: "gongzhi-server",
			env:     []string{"GONGZHI_DATABASE_URL=" + dsn},
			text:    "GONGZHI_BLOB_URL",
		},
		"no key of votes": {
			program: "gongzhi-worker",
			env:     []string{"GONGZHI_DATABASE_URL=" + dsn},
			text:    "GONGZHI_BALLOT_KEY",
		},
		"not migrated": {
			program: "gongzhi-server",
			env: []string{
				"GONGZHI_DATABASE_URL=" + dsn,
				"GONGZHI_BLOB_URL=file:///tmp",
				"GONGZHI_BALLOT_KEY=" + strings.Repeat("0b", 32),
			},
			text: "migrate",
		},
		"a short key": {
			program: "gongzhi-worker",
			env:     []string{"GONGZHI_DATABASE_URL=" + dsn, "GONGZHI_PAYLOAD_KEY=abc"},
			text:    "GONGZHI_PAYLOAD_KEY",
		},
		"twice": {
			program: "gongzhi-worker",
			env:     []string{"GONGZHI_DATABASE_URL=" + dsn, "GONGZHI_DATABASE_URL_FILE=/x"},
			text:    "只能给一个",
		},
	} {
		p := systemtest.Launch(t, c.env, c.program)
		require.NotZero(t, p.Ends(t), name)
		require.Contains(t, p.Out.String(), c.text, name)
		require.NotContains(t, p.Out.String(), "已启动", name)
	}
}
