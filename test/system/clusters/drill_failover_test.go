//go:build drill

package clusters

import (
	"database/sql"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/events"
	"gongzhi/internal/store/storetest"
	"gongzhi/test/pgtest"
	"gongzhi/test/system/systemtest"
)

// replicated is a server and a worker whose PostgreSQL has a standby. The engine's data is elsewhere, and loses
// nothing.
type replicated struct {
	cluster          *systemtest.Cluster
	primary, standby *pgtest.Instance
	town             *systemtest.Town
	db               *sql.DB // the standby's
}

func startReplicated(t *testing.T) replicated {
	t.Helper()
	r := replicated{primary: pgtest.Private(t)}
	engine := systemtest.StartEngine(t, t.TempDir(), systemtest.SweepsNamespace())
	alone := systemtest.ClusterOn(t, r.primary.Database(t, "gongzhi"), engine.HostPort())
	r.standby = r.primary.Standby(t)

	r.cluster = alone.With(
		withHosts(t, "gongzhi", r.primary, r.standby),
		systemtest.EngineAccess(engine.Credential())...)
	r.db = r.cluster.With(withHosts(t, "gongzhi", r.standby)).Open(t)
	r.town = systemtest.NewTown(r.cluster.Server(t).URL, r.cluster.Password)
	r.cluster.Worker(t)

	signInCrowd(t, r.town)
	for range 4 {
		r.town.FileAtLength(t, "先来的")
	}
	return r
}

// withHosts returns the URL of a database on several servers, with the parameters that the handbook gives.
func withHosts(t *testing.T, database string, servers ...*pgtest.Instance) string {
	t.Helper()
	const parameters = "target_session_attrs=read-write&connect_timeout=3"
	page, err := os.ReadFile(filepath.Join(systemtest.Checkout, "docs", "handbook", "cluster.md"))
	require.NoError(t, err)
	require.True(t, strings.Contains(string(page), "/gongzhi?"+parameters), "the handbook gives other parameters")

	var address *url.URL
	var hosts []string
	for _, server := range servers {
		address, err = url.Parse(server.Admin())
		require.NoError(t, err)
		hosts = append(hosts, address.Host)
	}
	return "postgres://" + address.User.String() + "@" + strings.Join(hosts, ",") + "/" + database + "?" + parameters
}

// failOver kills the primary and promotes the standby.
func (r replicated) failOver(t *testing.T) {
	t.Helper()
	require.NoError(t, r.primary.Kill())
	r.standby.Promote(t)
}

// TestDrillFailoverSynchronous promotes a synchronous standby while clerks work. Nothing acknowledged is lost or done
// twice, the programs go on without a restart, and the maintenance commands accept the URL with both hosts.
func TestDrillFailoverSynchronous(t *testing.T) {
	r := startReplicated(t)
	r.primary.Synchronize(t)
	crowd, stop := systemtest.Busy(t, r.town)
	crowd.More(t, 15)
	r.failOver(t)
	crowd.More(t, 20)
	stop()
	require.Empty(t, crowd.Failures)

	written := slices.Concat(crowd.Written, crowd.Repeat(t))
	t.Logf("%d acknowledged, %d refused, %d without an answer", len(crowd.Written), crowd.Refused, len(crowd.Unknown))
	systemtest.Eventually(t, "every command is settled", systemtest.SweepLimit, func() bool {
		return systemtest.Pending(t, r.db) == 0
	})
	require.Empty(t, systemtest.Lost(t, r.db, written))
	const doneTwice = `SELECT command FROM events WHERE type IN ('case.started', 'task.answered') AND command <> ''
		GROUP BY command, type HAVING count(*) > 1`
	require.Empty(t, storetest.QueryRows(t, r.db, doneTwice))
	systemtest.GoOn(t, r.town)
	require.Len(t, storetest.QueryRows(t, r.db, "SELECT place FROM restores"), 1, "every failover is recorded once")

	r.requireCommandsWork(t)
}

// requireCommandsWork runs doctor, backup and restore with URLs whose first host is dead.
func (r replicated) requireCommandsWork(t *testing.T) {
	t.Helper()
	c := r.cluster.Changed("PATH=" + pgtest.Binaries(t) + ":" + os.Getenv("PATH"))
	address, err := url.Parse(c.DSN)
	require.NoError(t, err)
	password, _ := address.User.Password()

	said := c.Command(t, "", "doctor")
	require.Contains(t, said, address.Host)
	require.NotContains(t, said, password)

	backup := filepath.Join(t.TempDir(), "gongzhi.zip")
	c.Command(t, "", "backup", backup, "--record-only")
	r.standby.Database(t, "restored")
	there := c.With(withHosts(t, "restored", r.primary, r.standby), "GONGZHI_BLOB_URL=file://"+t.TempDir())
	require.Contains(t, there.Command(t, "", "restore", backup), "记录完整")
}

// TestDrillFailoverLagging promotes a standby that lacks the last writes while clerks work. Connected systems and the
// operator are told what is lost, and no number is given out again.
func TestDrillFailoverLagging(t *testing.T) {
	r := startReplicated(t)
	other := newSubscriber(r.town)
	crowd, stop := systemtest.Busy(t, r.town)
	crowd.More(t, 10)
	other.follow(t)

	r.standby.CutOff(t)
	lostCase := r.town.FileAtLength(t, "丢失的")
	beforeFailover := crowd.More(t, 10)
	other.follow(t)
	received := slices.Clone(other.received)

	r.failOver(t)
	crowd.More(t, 20)
	stop()
	require.Empty(t, crowd.Failures)
	require.NotEmpty(t, systemtest.Lost(t, r.db, beforeFailover), "nothing was lost: the drill proves nothing")
	systemtest.Eventually(t, "the subscriber hears of the restore", systemtest.SettleLimit, func() bool {
		other.follow(t)
		return len(other.restores) > 0
	})

	lost := r.selectLost(t, received)
	require.NotEmpty(t, lost)
	t.Logf("%d acknowledged, %d of the events that the subscriber got are lost", len(crowd.Written), len(lost))

	t.Run("kept_until lies before every lost event", func(t *testing.T) {
		require.Len(t, other.restores, 1)
		for _, e := range lost {
			require.Less(t, *other.restores[0].Data.KeptUntil, e.Timestamp, e.ID)
		}
	})
	t.Run("no number is used twice", func(t *testing.T) {
		require.Empty(t, storetest.QueryRows(t, r.db, "SELECT case_number FROM commands WHERE code = 'case.started'"))
		given := []string{lostCase, r.town.File(t, "tjj.sun", admission.Kind, systemtest.Soon("切换以后的"))}
		for _, a := range crowd.Written {
			if a.Login == "tjj.sun" {
				require.NotContains(t, given, a.Number)
				given = append(given, a.Number)
			}
		}
	})
	t.Run("the subscriber ends with the truth", func(t *testing.T) {
		require.Contains(t, other.toFileAgain, lostCase)
		systemtest.Eventually(
			t,
			"the subscriber's cases are those of the database",
			systemtest.SettleLimit,
			func() bool {
				other.follow(t)
				return other.agreesWith(t, storetest.QueryRows(t, r.db, "SELECT number FROM cases"))
			},
		)
	})
	t.Run("the damaged cases are named", func(t *testing.T) {
		again := time.Tick(3 * time.Second) // each look is a whole sweep
		systemtest.Eventually(t, "an incident names each damaged case", systemtest.SweepLimit, func() bool {
			<-again
			unnamed := r.listUnnamed(t, r.listDamaged(t, lost))
			t.Log("not named:", unnamed)
			return len(unnamed) == 0
		})
	})
}

// selectLost returns those of the events that the promoted standby does not have.
func (r replicated) selectLost(t *testing.T, received []events.FeedEvent) []events.FeedEvent {
	t.Helper()
	return slices.DeleteFunc(slices.Clone(received), func(e events.FeedEvent) bool {
		const query = "SELECT case_number FROM events WHERE case_number = $1 AND seq = $2 AND at = $3"
		return len(storetest.QueryRows(t, r.db, query, e.Data.Case, e.Data.Seq, e.Timestamp.UnixMicro())) > 0
	})
}

// listDamaged returns the cases that still lack one of the lost events, and those that have lost their filing.
func (r replicated) listDamaged(t *testing.T, lost []events.FeedEvent) []string {
	t.Helper()
	damaged := storetest.QueryRows(t, r.db, "SELECT number FROM cases EXCEPT SELECT case_number FROM filings")
	for _, e := range r.selectLost(t, lost) {
		damaged = append(damaged, e.Data.Case)
	}
	slices.Sort(damaged)
	return slices.Compact(damaged)
}

// listUnnamed returns those of the cases that no open incident names.
func (r replicated) listUnnamed(t *testing.T, numbers []string) []string {
	t.Helper()
	named := map[string]bool{}
	for _, incident := range r.town.Incidents(t, "") {
		named[incident.Cause] = true
		for _, affected := range incident.Cases {
			named[affected.Number] = true
		}
	}
	return slices.DeleteFunc(numbers, func(number string) bool { return named[number] })
}
