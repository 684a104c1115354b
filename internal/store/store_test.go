package store_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/stores"
	"gongzhi/internal/store/storetest"
	"gongzhi/test/pgtest"
)

func TestSQLite(t *testing.T) {
	t.Parallel()
	runSuite(t, storetest.SQLiteCopies(t))
}

func TestPostgres(t *testing.T) {
	t.Parallel()
	runSuite(t, pgtest.Copies(t, store.Migrate))
}

// TestPostgresInAnotherZone: a session zone with a strange offset and daylight saving changes nothing that is kept.
func TestPostgresInAnotherZone(t *testing.T) {
	t.Parallel()
	compareRows(t, storetest.SQLite(t), storetest.With(t, pgtest.Schema(t), "timezone", "Pacific/Chatham"))
}

// TestBothDatabasesKeepTheSame compares every row, column by column.
func TestBothDatabasesKeepTheSame(t *testing.T) {
	t.Parallel()
	compareRows(t, storetest.SQLite(t), pgtest.Schema(t))
}

func TestOpenRefusesPostgresThatMayLose(t *testing.T) {
	t.Parallel()
	dsn := pgtest.Schema(t)
	require.NoError(t, store.Migrate(t.Context(), dsn))
	_, err := stores.Open(t.Context(), store.Options{URL: storetest.With(t, dsn, "synchronous_commit", "off")})
	storetest.Refused(t, err, db.CodeUnsafe)

	s, err := stores.Open(t.Context(), store.Options{
		URL:         storetest.With(t, dsn, "synchronous_commit", "off"),
		AllowUnsafe: true,
	})
	require.NoError(t, err)
	require.NoError(t, s.Close())

	for _, value := range []string{"local", "remote_write", "on", "remote_apply"} {
		s, err = stores.Open(t.Context(), store.Options{URL: storetest.With(t, dsn, "synchronous_commit", value)})
		require.NoError(t, err, "%s waits for the disk", value)
		require.NoError(t, s.Close())
	}
}

func TestOpenRefusesAnEmptyDatabase(t *testing.T) {
	t.Parallel()
	_, err := stores.Open(t.Context(), store.Options{URL: pgtest.Schema(t)})
	storetest.Refused(t, err, db.CodeUnmigrated)
	path := filepath.Join(t.TempDir(), "none.db")
	_, err = stores.Open(t.Context(), store.Options{URL: "sqlite:" + path})
	storetest.Refused(t, err, db.CodeUnmigrated)
	require.NoFileExists(t, path, "looking creates nothing")
	require.NoError(t, os.WriteFile(path, nil, 0o600))
	_, err = stores.Open(t.Context(), store.Options{URL: "sqlite:" + path})
	storetest.Refused(t, err, db.CodeUnmigrated)
	require.NoError(t, os.WriteFile(path, []byte("this is no database, but it is long enough to be read"), 0o600))
	_, err = stores.Open(t.Context(), store.Options{URL: "sqlite:" + path})
	require.Error(t, err)
}

// The record of a district is nobody else's on the machine: neither the file nor those that SQLite puts beside it.
func TestSQLiteFilesAreTheOwners(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	url := "sqlite:" + filepath.Join(dir, "gongzhi.db")
	require.NoError(t, store.Migrate(t.Context(), url))
	s, err := stores.Open(t.Context(), store.Options{URL: url})
	require.NoError(t, err)
	defer func() { require.NoError(t, s.Close()) }()
	require.NoError(t, s.SaveSetting(t.Context(), "a", "b"))

	files, err := os.ReadDir(dir)
	require.NoError(t, err)
	require.GreaterOrEqual(t, len(files), 2, "the database and its log")
	for _, f := range files {
		info, err := f.Info()
		require.NoError(t, err)
		require.Equal(t, os.FileMode(0o600), info.Mode().Perm(), f.Name())
	}
}

// TestSQLiteConfirmsWhatIsOnDisk: a commit waits for the disk, so that a ballot or a decision that was confirmed
// outlives a power cut.
func TestSQLiteConfirmsWhatIsOnDisk(t *testing.T) {
	t.Parallel()
	pools, err := storetest.Open(t).Pools()
	require.NoError(t, err)
	var synchronous int
	require.NoError(t, pools["write"].QueryRowContext(t.Context(), "PRAGMA synchronous").Scan(&synchronous))
	require.Equal(t, 2, synchronous, "FULL")
}

func TestReaderOfSQLiteCannotWrite(t *testing.T) {
	t.Parallel()
	s := storetest.Open(t)
	require.ErrorContains(t, s.Reader().WriteThrough(t.Context()), "readonly")
	require.NoError(t, s.SaveSetting(t.Context(), "x", "y"))
}

// TestEveryEventIsFolded: the suite appends each kind of event that procedure declares, and the fold refuses a kind
// that it does not know.
func TestEveryEventIsFolded(t *testing.T) {
	t.Parallel()
	used := map[procedure.EventType]bool{}
	for _, e := range storetest.Full("N").Events {
		used[e.Type] = true
	}
	for _, kind := range correctionEvents { // they need stored commands
		used[kind] = true
	}
	declared := declaredEvents(t)
	require.Greater(t, len(declared), 20)
	require.Equal(t, declared, used)
}

// declaredEvents reads the constants of type EventType.
func declaredEvents(t *testing.T) map[procedure.EventType]bool {
	t.Helper()
	file, err := parser.ParseFile(token.NewFileSet(), "../procedure/event.go", nil, 0)
	require.NoError(t, err)
	kinds := map[procedure.EventType]bool{}

	ast.Inspect(file, func(n ast.Node) bool {
		spec, ok := n.(*ast.ValueSpec)
		if !ok {
			return true
		}
		if name, ok := spec.Type.(*ast.Ident); !ok || name.Name != "EventType" {
			return true
		}
		for _, v := range spec.Values {
			text, err := strconv.Unquote(v.(*ast.BasicLit).Value)
			require.NoError(t, err)
			kinds[procedure.EventType(text)] = true
		}
		return true
	})

	return kinds
}
