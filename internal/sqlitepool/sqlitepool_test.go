package sqlitepool

import (
	"context"
	"path/filepath"
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"
)

// A statement that is being read is compiled once more for whoever asks in between, and what is kept stays bounded.
func TestKeeping(t *testing.T) {
	t.Parallel()
	db, err := Open(filepath.Join(t.TempDir(), "keep.db"))
	require.NoError(t, err)
	defer func() { require.NoError(t, db.Close()) }()
	c, err := db.Conn(t.Context())
	require.NoError(t, err)
	defer func() { require.NoError(t, c.Close()) }()

	const query = "SELECT value FROM (SELECT 1 AS value UNION ALL SELECT 2) WHERE value >= ?"
	outer, err := c.QueryContext(t.Context(), query, 1)
	require.NoError(t, err)
	var seen []int
	for outer.Next() {
		var a, b int
		require.NoError(t, outer.Scan(&a))
		require.NoError(t, c.QueryRowContext(t.Context(), query, 2).Scan(&b)) // would reset the outer one, were it the same
		seen = append(seen, a, b)
	}
	require.NoError(t, outer.Err())
	require.NoError(t, outer.Close())
	require.Equal(t, []int{1, 2, 2, 2}, seen)

	for i := range keptStatements + 20 {
		var n int
		require.NoError(t, c.QueryRowContext(t.Context(), "SELECT "+strconv.Itoa(i)+" + ?", 1).Scan(&n))
		require.Equal(t, i+1, n)
	}
	require.NoError(t, c.Raw(func(driver any) error {
		kept := len(driver.(*keeper).kept)
		require.Positive(t, kept)
		require.LessOrEqual(t, kept, keptStatements)
		return nil
	}))
}

// Only the statement that was asked to goes without syncing, also when it fails.
func TestUnsynced(t *testing.T) {
	t.Parallel()
	db, err := Open("file:" + filepath.Join(t.TempDir(), "sync.db") + "?_pragma=journal_mode(WAL)&_pragma=synchronous(FULL)")
	require.NoError(t, err)
	defer func() { require.NoError(t, db.Close()) }()
	db.SetMaxOpenConns(1)
	_, err = db.Exec("CREATE TABLE seen (n INTEGER PRIMARY KEY, synchronous INTEGER)")
	require.NoError(t, err)
	note := func(ctx context.Context, n int) error {
		_, err := db.ExecContext(ctx, "INSERT INTO seen SELECT ?, synchronous FROM pragma_synchronous", n)
		return err
	}
	require.NoError(t, note(t.Context(), 1))
	require.NoError(t, note(Unsynced(t.Context()), 2))
	require.NoError(t, note(t.Context(), 3))
	require.Error(t, note(Unsynced(t.Context()), 3))
	require.NoError(t, note(t.Context(), 4))
	var seen string
	require.NoError(t, db.QueryRow("SELECT group_concat(synchronous ORDER BY n) FROM seen").Scan(&seen))
	require.Equal(t, "2,1,2,2", seen, "2 is FULL, 1 NORMAL")
}
