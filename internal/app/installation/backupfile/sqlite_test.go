package backupfile

import (
	"database/sql"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// A writer counts up in the engine and then in the record. At any one moment the engine is equal to the
// record or one ahead.
func TestSnapshotsAreOfOneMoment(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "a ?#%b")
	require.NoError(t, os.Mkdir(dir, 0o700))

	open := func(dir, name string) *sql.DB {
		db, err := OpenSQLite(filepath.Join(dir, name))
		require.NoError(t, err)
		t.Cleanup(func() { require.NoError(t, db.Close()) })
		return db
	}

	var live []*sql.DB
	for _, name := range []string{"engine", "record"} {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), nil, 0o600))
		db := open(dir, name)
		_, err := db.Exec("PRAGMA journal_mode = WAL; PRAGMA synchronous = OFF; CREATE TABLE t AS SELECT 0 AS n; CREATE TABLE large AS SELECT zeroblob(1000000)")
		require.NoError(t, err)
		live = append(live, db)
	}

	var over atomic.Bool
	var writer sync.WaitGroup
	writer.Go(func() {
		for i := 0; !over.Load(); i++ {
			_, err := live[i%2].Exec("UPDATE t SET n = n + 1")
			assert.NoError(t, err)
		}
	})
	defer writer.Wait()
	defer over.Store(true)

	for counts := map[int]bool{}; len(counts) < 5; {
		into := t.TempDir()
		require.NoError(t, Snapshot(t.Context(), into, filepath.Join(dir, "record"), filepath.Join(dir, "engine")))
		var record, engine int
		require.NoError(t, open(into, "record").QueryRow("SELECT n FROM t").Scan(&record))
		require.NoError(t, open(into, "engine").QueryRow("SELECT n FROM t").Scan(&engine))
		require.Contains(t, []int{0, 1}, engine-record)
		counts[record] = true
	}
}
