package sqlitepool

import (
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
		// would reset the outer one, were it the same
		require.NoError(t, c.QueryRowContext(t.Context(), query, 2).Scan(&b))
		seen = append(seen, a, b)
	}
	require.NoError(t, outer.Err())
	require.NoError(t, outer.Close())
	require.Equal(t, []int{1, 2, 2, 2}, seen)

	for i := range maxCachedStatements + 20 {
		var n int
		require.NoError(t, c.QueryRowContext(t.Context(), "SELECT "+strconv.Itoa(i)+" + ?", 1).Scan(&n))
		require.Equal(t, i+1, n)
	}
	require.NoError(t, c.Raw(func(driver any) error {
		kept := len(driver.(*cachingConn).cache)
		require.Positive(t, kept)
		require.LessOrEqual(t, kept, maxCachedStatements)
		return nil
	}))
}

// A limit means what it meant, however it is given.
func TestLimits(t *testing.T) {
	t.Parallel()
	db, err := Open(filepath.Join(t.TempDir(), "limit.db"))
	require.NoError(t, err)
	defer func() { require.NoError(t, db.Close()) }()

	for _, c := range []struct {
		limit string
		args  []any
		want  string
	}{
		{limit: "LIMIT ?", args: []any{2}, want: "1,2"},
		{limit: "LIMIT ?", args: []any{-1}, want: "1,2,3"},
		{limit: "LIMIT ?2", args: []any{3, 1}, want: "1"},
		{limit: "LIMIT ? OFFSET ?", args: []any{1, 2}, want: "3"},
	} {
		var got string
		require.NoError(t, db.QueryRow(
			"SELECT group_concat(column1) FROM (SELECT * FROM (VALUES (1), (2), (3)) "+c.limit+")", c.args...,
		).Scan(&got))
		require.Equal(t, c.want, got, c.limit)
	}
}
