package clusters

import (
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/test/system/systemtest"
)

// noticesLoss is the control: an acknowledged write without its event is found.
func noticesLoss(t *testing.T, c *systemtest.Cluster, written []systemtest.Acknowledged) {
	t.Helper()
	db := c.Open(t)
	tx, err := db.BeginTx(t.Context(), nil)
	require.NoError(t, err)
	var id string
	require.NoError(t, tx.QueryRowContext(t.Context(),
		"UPDATE commands SET state = 'pending' WHERE id = $1 RETURNING id", written[0].ID).Scan(&id))
	require.NoError(t, tx.Commit())
	require.Len(t, systemtest.Lost(t, db, written[:1]), 1)
}

// balancer gives requests to some servers in turn. When one does not answer it says what a program says whose
// database is away.
func balancer(t *testing.T) (base string, to func(...*systemtest.Program)) {
	var servers atomic.Pointer[[]*systemtest.Program]
	var n atomic.Int64
	front := httptest.NewServer(&httputil.ReverseProxy{
		Transport: &http.Transport{MaxIdleConnsPerHost: 64},
		Rewrite: func(r *httputil.ProxyRequest) {
			all := *servers.Load()
			u, _ := url.Parse(all[int(n.Add(1))%len(all)].URL)
			r.SetURL(u)
		},
		ErrorHandler: func(w http.ResponseWriter, _ *http.Request, _ error) {
			http.Error(w, `{"detail":"没有应答"}`, http.StatusServiceUnavailable)
		},
	})

	t.Cleanup(front.Close)
	return front.URL, func(all ...*systemtest.Program) { servers.Store(&all) }
}
