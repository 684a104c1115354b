package system

import (
	"context"
	crand "crypto/rand"
	"database/sql"
	"log/slog"
	"net/http"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	_ "github.com/jackc/pgx/v5/stdlib"
	"github.com/stretchr/testify/require"
	"go.temporal.io/sdk/client"
	sdklog "go.temporal.io/sdk/log"

	"gongzhi/app/demo"
	"gongzhi/app/installation/config"
	"gongzhi/calendar"
	"gongzhi/internal/embedded"
	"gongzhi/internal/ops"
	"gongzhi/internal/record"
	"gongzhi/internal/sampleform"
	"gongzhi/procedure"
	"gongzhi/procedure/admission"
	"gongzhi/server/auth"
	"gongzhi/store"
	"gongzhi/store/stores"
	"gongzhi/store/storetest"
	"gongzhi/test/pgtest"
)

// cluster is what the servers and workers of one installation share: an engine over TCP, a PostgreSQL,
// a folder of files.
type cluster struct {
	engine   *embedded.Server // nil: it is a program of its own
	env      []string
	dsn      string
	password string
}

// sweepsNamespace returns the namespace of the housekeeping with its retention, for an engine to create beside its own.
func sweepsNamespace() map[string]time.Duration {
	return map[string]time.Duration{config.SweepsNamespace(embedded.DefaultNamespace): 24 * time.Hour}
}

// startEngine starts an engine in this process, with further namespaces. It stops at the end of the test.
func startEngine(t *testing.T, dir string, beside map[string]time.Duration) *embedded.Server {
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

// dialEngine connects Temporal's own client to an engine, until the end of the test.
func dialEngine(t *testing.T, eng *embedded.Server) client.Client {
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

// seedDistrict writes the units and people of 星梧区 into a migrated database. All accounts get the same password.
func seedDistrict(t *testing.T, database, password string) {
	t.Helper()
	s, err := stores.Open(t.Context(), store.Options{URL: database})
	require.NoError(t, err)
	hash := sync.OnceValues(func() (string, error) { return auth.HashPublished(password) })
	require.NoError(t, demo.Seed(t.Context(), s, func(string) (string, error) { return hash() }))
	require.NoError(t, s.Close())
}

// newCluster starts an engine in this process, and a cluster on it.
func newCluster(t *testing.T, beside map[string]time.Duration) *cluster {
	t.Helper()
	eng := startEngine(t, t.TempDir(), beside)
	c := clusterOn(t, pgtest.Schema(t), eng.HostPort())
	c.engine, c.env = eng, append(c.env, engineAccess(eng.Credential())...)
	return c
}

// engineAccess returns the settings with which a program is admitted by an embedded engine.
func engineAccess(credential string) []string {
	return []string{
		"GONGZHI_TEMPORAL_CA=" + credential,
		"GONGZHI_TEMPORAL_CERT=" + credential,
		"GONGZHI_TEMPORAL_KEY=" + credential,
	}
}

// clusterOn migrates the database with the server's own command, and settles the people of 星梧区 in it.
func clusterOn(t *testing.T, dsn, engine string) *cluster {
	t.Helper()
	c := &cluster{
		dsn:      dsn,
		password: "Real-" + crand.Text() + "-1a",
		env: []string{
			"GONGZHI_DATABASE_URL=" + dsn,
			"GONGZHI_TEMPORAL_ADDRESS=" + engine,
			"GONGZHI_TEMPORAL_NAMESPACE=" + embedded.DefaultNamespace,
			"GONGZHI_LISTEN=127.0.0.1:0",
			"GONGZHI_BLOB_URL=file://" + filepath.ToSlash(t.TempDir()) + "?no_tmp_dir=true",
			"GONGZHI_BALLOT_KEY=" + strings.Repeat("0b", 32),
		},
	}

	c.command(t, "", "migrate")
	c.command(t, "", "migrate") // it may be repeated
	seedDistrict(t, dsn, c.password)
	return c
}

// command runs a command of gongzhi-server to its end.
func (c *cluster) command(t *testing.T, stdin string, args ...string) string {
	t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), startLimit)
	defer cancel()
	cmd := command(ctx, c.env, "gongzhi-server", args...)
	cmd.Stdin = strings.NewReader(stdin)
	out, err := cmd.CombinedOutput()
	require.NoError(t, err, "gongzhi-server %v: %s", args, out)
	return string(out)
}

func (c *cluster) server(t *testing.T) *program {
	t.Helper()
	return launch(t, c.env, "gongzhi-server").ready(t, "共治接口")
}

func (c *cluster) worker(t *testing.T) *program {
	t.Helper()
	return launch(t, c.env, "gongzhi-worker").ready(t, "共治办理程序已启动")
}

func (c *cluster) open(t *testing.T) *sql.DB {
	t.Helper()
	db, err := sql.Open("pgx", c.dsn)
	require.NoError(t, err)
	t.Cleanup(func() { _ = db.Close() })
	return db
}

// soon is an application that may be filed today, whatever day today is.
func soon(title string) admission.Form {
	return sampleform.AdmissionOn(calendar.DateOf(time.Now()), title)
}

// TestClusterWithoutWorker: what cannot be done yet is promised with 202, and is done by itself when a worker comes.
// The namespace of the housekeeping does not exist beforehand: the worker makes it.
func TestClusterWithoutWorker(t *testing.T) {
	t.Parallel()
	c := newCluster(t, nil)
	s := c.server(t)
	w := newTown(s.url, c.password)
	clerk := w.as(t, "tjj.sun")
	file := request{Method: "POST", Path: "/cases", Body: filing(admission.Kind, soon("等人办理")), Key: crand.Text()}
	got := clerk.expect(t, http.StatusAccepted, file)
	var promised result
	got.read(t, &promised)
	require.Equal(t, record.CommandPending, promised.State)
	require.Equal(t, "/api/v1/commands/"+promised.Command, promised.Where)
	require.Equal(t, record.CommandPending, state(t, clerk, promised.Command).State)
	unborn := c.endedUnborn(t, clerk)

	first := c.worker(t)
	eventually(t, "the promise is kept", sweepLimit, func() bool {
		return state(t, clerk, promised.Command).State == record.CommandDone
	})
	require.Equal(t, promised.Number, w.look(t, promised.Number).Case.Number)
	clerk.expect(t, http.StatusCreated, file)

	// An action, in the same way: the worker goes, the action is promised, the next worker keeps the promise.
	task := w.task(t, promised.Number, "formal-review", "office.qian")
	first.stopCleanly(t)
	office := w.as(t, "office.qian")
	var acted result
	got = office.expect(t, http.StatusAccepted, request{
		Method: "POST",
		Path:   actions(task.ID),
		Body:   decision(procedure.Accept, ""),
	})
	got.read(t, &acted)
	require.Equal(t, record.TaskOpen, w.task(t, promised.Number, "formal-review", "office.qian").State,
		"nothing is shown that has not happened")
	c.worker(t)
	eventually(t, "the action is done", sweepLimit, func() bool {
		return state(t, office, acted.Command).State == record.CommandDone
	})
	require.Equal(t, 1, answers(t, w, promised.Number, "formal-review", acted.Command))

	// The engine has ended a case of which nothing was on record yet. It is on the list, and begins when
	// somebody says so.
	lost := w.waitForIncident(t, ops.Disagree, 2*sweepLimit)
	require.Contains(t, lost.Sentence.Text, "按原申请重新发起")
	w.remedy(t, lost, map[string]any{"remedy": "reconcile"})
	eventually(t, "the case begins", 2*sweepLimit, func() bool {
		return state(t, clerk, unborn.Command).State == record.CommandDone
	})
	w.task(t, unborn.Number, "formal-review", "office.qian")
}

// endedUnborn files an application while there is no worker, and ends its workflow with the engine's own tools.
func (c *cluster) endedUnborn(t *testing.T, clerk *person) result {
	t.Helper()
	var promised result
	got := clerk.do(t, request{
		Method: "POST",
		Path:   "/cases",
		Body:   filing(admission.Kind, soon("还没开始就被结束")),
		Key:    crand.Text(),
	})
	require.Equal(t, http.StatusAccepted, got.Status, "%s", got)
	got.read(t, &promised)
	direct := dialEngine(t, c.engine)
	require.NoError(t,
		direct.TerminateWorkflow(t.Context(), procedure.WorkflowID(promised.Number), "", "beside the platform"))
	return promised
}

func state(t *testing.T, p *person, command string) (v struct {
	State        record.CommandState
	Code, Reason string
}) {
	t.Helper()
	p.get(t, "/commands/"+command, &v)
	return v
}

// TestClusterSurvives plays an application in real time on two servers and a worker, which are killed in the
// middle of actions.
func TestClusterSurvives(t *testing.T) {
	t.Parallel()
	cluster := newCluster(t, sweepsNamespace())
	db := cluster.open(t)
	one := cluster.server(t)
	two := cluster.server(t)
	hand := cluster.worker(t)
	town := newTown(one.url, cluster.password)
	clerk := town.as(t, "tjj.sun")

	// The same key at both servers at once: one case, one decision.
	file := request{Method: "POST", Path: "/cases", Body: filing(admission.Kind, soon("两台同收")), Key: crand.Text()}
	replies := together(t, func() (reply, error) { return clerk.send(file) }, func() (reply, error) {
		return clerk.at(two.url).send(file)
	})
	var a, b result
	replies[0].read(t, &a)
	replies[1].read(t, &b)
	require.Equal(t, a, b)
	number := a.Number
	require.Len(t, storetest.QueryRows(t, db, "SELECT number FROM cases"), 1)
	task := town.task(t, number, "formal-review", "office.qian")
	office := town.as(t, "office.qian")
	accept := request{Method: "POST", Path: actions(task.ID), Body: decision(procedure.Accept, ""), Key: crand.Text()}
	for _, r := range together(t, func() (reply, error) { return office.send(accept) }, func() (reply, error) {
		return office.at(two.url).send(accept)
	}) {
		require.Equal(t, http.StatusOK, r.Status, "%s", r)
	}
	require.Equal(t, 1, answers(t, town, number, "formal-review", ""))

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
	written := cluster.underFire(t, town, town, number, hearing, hand)
	hand = cluster.worker(t)
	cluster.kept(t, town, db, written)
	require.Equal(t, 2, answers(t, town, number, "street-hearing", ""))
	require.Equal(t, 5, answers(t, town, number, "community-hearing", ""))

	// The server is killed while six members assess; who got no answer asks the other server with the same key.
	members := map[string]string{}
	for _, login := range []string{"zzb.he", "sgb.lv", "mzj.shi", "czj.zhang", "sfj.kong", "jw.cao"} {
		members[login] = "joint-review"
		town.as(t, login)
	}
	other := town.moved(two.url)
	written = cluster.underFire(t, town, other, number, members, one)
	cluster.kept(t, other, db, written)
	require.Equal(t, 6, answers(t, other, number, "joint-review", ""))

	other.answer(t, "lxh.zhao", number, "decision", procedure.AgreeIf, "经费先到位")
	one = cluster.server(t)
	town = other.moved(one.url)
	listBefore := town.list(t, "current").Version // its number depends on the year
	town.answer(t, "office.xu", number, "publication", procedure.Publish, "")
	require.NotEqual(t, listBefore, town.list(t, "current").Version)
	require.Contains(t, cluster.command(t, "", "verify", "case", number), "记录完整")
	require.Contains(t, cluster.command(t, "", "verify", "all"), "记录完整")
	before := town.look(t, number)
	require.Contains(t, cluster.command(t, "", "rebuild"), "重建 1 件")
	require.Equal(t, before, town.look(t, number), "rebuilding changed something")

	// Everything ends cleanly.
	for _, p := range []*program{one, two, hand} {
		p.stopCleanly(t)
	}
}

// underFire has everybody answer at once at one server and kills a program when the first answer has come. Who gets no
// answer repeats the request, with the same key, at the server that lives.
func (c *cluster) underFire(
	t *testing.T, w, living *town, number string, stages map[string]string, victim *program,
) []acknowledged {
	t.Helper()
	type call struct {
		login, key string
		q          request
	}

	var calls []call
	for login, stage := range stages {
		task, key := w.task(t, number, stage, login), crand.Text()
		calls = append(calls, call{
			login: login,
			key:   key,
			q:     request{Method: "POST", Path: actions(task.ID), Body: decision(procedure.Agree, ""), Key: key},
		})
	}

	var mu sync.Mutex
	var written []acknowledged
	var faults []string

	var all sync.WaitGroup
	var once sync.Once
	silent := 0
	for _, x := range calls {
		all.Go(func() {
			p, err := w.person(x.login)
			if err != nil {
				return
			}

			r, err := p.send(x.q)
			once.Do(func() { _ = victim.cmd.Process.Kill() })
			if err != nil {
				mu.Lock()
				silent++
				mu.Unlock()
				var q *person
				if q, err = living.person(x.login); err == nil {
					r, err = q.send(x.q)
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
				written = append(written, acknowledged{x.key, x.login, r.Status, number})
			}
		})
	}

	all.Wait()
	<-victim.exited
	require.Empty(t, faults)
	require.Len(t, written, len(calls))
	promised := 0
	for _, a := range written {
		if a.status == http.StatusAccepted {
			promised++
		}
	}

	t.Logf("%s killed: %d answers, %d of them promises, %d repeated", victim.name, len(written), promised, silent)
	return written
}

// kept waits until every promise is kept, and looks for what was lost.
func (c *cluster) kept(t *testing.T, w *town, db *sql.DB, written []acknowledged) {
	t.Helper()
	for _, a := range written {
		eventually(t, a.login+"'s action is done", sweepLimit, func() bool {
			v := state(t, w.as(t, a.login), a.id)
			require.NotEqual(t, record.CommandRefused, v.State, "%+v", v)
			return v.State == record.CommandDone
		})
	}
	require.Empty(t, lost(t, db, written))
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
		p := launch(t, c.env, c.program)
		require.NotZero(t, p.ends(t), name)
		require.Contains(t, p.out.String(), c.text, name)
		require.NotContains(t, p.out.String(), "已启动", name)
	}
}
