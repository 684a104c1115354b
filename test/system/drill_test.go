package system

import (
	"cmp"
	"crypto/rand"
	"flag"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"path/filepath"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/app/installation/config"
	"gongzhi/internal/embedded"
	"gongzhi/procedure/admission"
	"gongzhi/test/pgtest"
)

// This file has what the drills share. A drill that is slow, or needs root or another maker's program, has the build
// tag drill and runs only in make drill. The others are the quick drills, which also run in make test-all.

// The quick drills move and recover the first release, which has six running cases. The later ones have 30 or
// more, and take longer.
var releasesFlag = flag.String("releases", "2805cae",
	"a pattern for the releases whose data the drills move and recover; make drill gives *")

// drilledReleases returns the folders of the releases that -releases chooses.
func drilledReleases(t *testing.T) []string {
	t.Helper()
	chosen, err := filepath.Glob(filepath.Join("testdata", "released", *releasesFlag))
	require.NoError(t, err)
	require.NotEmpty(t, chosen, "no release is named %s", *releasesFlag)
	return chosen
}

// temporalOn starts Temporal as a cluster has it, on PostgreSQL.
func temporalOn(t *testing.T, dsn, listen string) *program {
	t.Helper()
	return launch(t, []string{
		"DYNAMIC_CONFIG_FILE_PATH=../../deploy/temporal/dynamicconfig.yaml",
	}, "engine", dsn, listen, config.SweepsNamespace(embedded.DefaultNamespace)).ready(t, "the engine answers")
}

// with is the cluster with other settings, and with another database if one is given.
func (c *cluster) with(dsn string, settings ...string) *cluster {
	dsn = cmp.Or(dsn, c.dsn)
	other := c.changed(settings...).changed("GONGZHI_DATABASE_URL=" + dsn)
	other.dsn = dsn
	return other
}

// busy lets a crowd work until it is stopped.
func busy(t *testing.T, w *town) (k *crowd, stop func()) {
	var over atomic.Bool
	var working sync.WaitGroup
	k = &crowd{town: w, over: over.Load, strike: func() {}, form: soon}
	seed := random(t).Uint64()
	working.Go(func() { k.work(seed) })
	stop = func() { over.Store(true); working.Wait() }
	t.Cleanup(stop)
	return k, stop
}

// more waits until so many further writes are acknowledged, and gives all so far.
func (c *crowd) more(t *testing.T, n int) (written []acknowledged) {
	t.Helper()
	count := func() int { c.mu.Lock(); defer c.mu.Unlock(); written = c.written; return len(written) }
	n += count()
	eventually(t, "the crowd works on", sweepLimit, func() bool { return count() >= n })
	return written
}

// fileAtLength files an application with a cluster that has just started, and may only promise it at first.
func (w *town) fileAtLength(t *testing.T, title string) string {
	t.Helper()
	var r result
	q := request{Method: "POST", Path: "/cases", Body: filing(admission.Kind, soon(title)), Key: rand.Text()}
	eventually(t, "it is filed", sweepLimit, func() bool {
		got := w.as(t, "tjj.sun").do(t, q)
		require.Less(t, got.Status, 300, "%s", got)
		got.read(t, &r)
		return got.Status == http.StatusCreated
	})
	return r.Number
}

// repeat sends what got no answer again, with its key: it is done once, or refused because somebody else was first.
func (c *crowd) repeat(t *testing.T) (written []acknowledged) {
	t.Helper()
	for _, u := range c.unknown {
		r := u.person.do(t, u.q)
		switch {
		case r.Status == http.StatusConflict && r.says("task.closed"):
		default:
			require.Less(t, r.Status, 300, "%s", r)
			written = append(written, acknowledged{u.q.Key, u.person.Login, r.Status, ""})
		}
	}
	return written
}

// noticesLoss is the control: an acknowledged write without its event is found.
func noticesLoss(t *testing.T, c *cluster, written []acknowledged) {
	t.Helper()
	db := c.open(t)
	tx, err := db.BeginTx(t.Context(), nil)
	require.NoError(t, err)
	var id string
	require.NoError(t, tx.QueryRowContext(t.Context(),
		"UPDATE commands SET state = 'pending' WHERE id = $1 RETURNING id", written[0].id).Scan(&id))
	require.NoError(t, tx.Commit())
	require.Len(t, lost(t, db, written[:1]), 1)
}

// balancer gives requests to some servers in turn. When one does not answer it says what a program says whose
// database is away.
func balancer(t *testing.T) (base string, to func(...*program)) {
	var servers atomic.Pointer[[]*program]
	var n atomic.Int64
	front := httptest.NewServer(&httputil.ReverseProxy{
		Transport: &http.Transport{MaxIdleConnsPerHost: 64},
		Rewrite: func(r *httputil.ProxyRequest) {
			all := *servers.Load()
			u, _ := url.Parse(all[int(n.Add(1))%len(all)].url)
			r.SetURL(u)
		},
		ErrorHandler: func(w http.ResponseWriter, _ *http.Request, _ error) {
			http.Error(w, `{"detail":"没有应答"}`, http.StatusServiceUnavailable)
		},
	})

	t.Cleanup(front.Close)
	return front.URL, func(all ...*program) { servers.Store(&all) }
}

// freeAddress returns an address on which a killed program can listen again.
func freeAddress(t *testing.T) string {
	t.Helper()
	port, err := pgtest.FreePort()
	require.NoError(t, err)
	return fmt.Sprintf("127.0.0.1:%d", port)
}
