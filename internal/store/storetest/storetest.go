// Package storetest is the fixture of tests that need a store: ready databases, sample units and cases, and ways to
// inspect what is stored. It imports no procedure; a test passes in those that it needs.
package storetest

import (
	"database/sql"
	"fmt"
	"io/fs"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/store"
	"gongzhi/internal/store/stores"
)

// Now is the engine's time in tests.
var Now = time.Date(2026, 9, 1, 9, 0, 0, 0, calendar.Zone)

// Kind is the procedure of the cases in tests.
const Kind procedure.Kind = "admission"

// SQLite returns the URL of an empty database in the test's folder.
func SQLite(tb testing.TB) string {
	tb.Helper()
	return "sqlite:" + filepath.Join(tb.TempDir(), "共治 ?#%.db") // a path that must be escaped
}

// SQLiteCopies returns a function like [SQLite] whose databases are already migrated. It migrates one database, and
// copies it for each test.
func SQLiteCopies(tb testing.TB) func(testing.TB) string {
	tb.Helper()
	path := filepath.Join(tb.TempDir(), "gongzhi.db")
	require.NoError(tb, store.Migrate(tb.Context(), "sqlite:"+path))
	file, err := os.ReadFile(path)
	require.NoError(tb, err)
	return func(tb testing.TB) string {
		tb.Helper()
		url := SQLite(tb)
		require.NoError(tb, os.WriteFile(strings.TrimPrefix(url, "sqlite:"), file, 0o600))
		return url
	}
}

// empty is a database that is migrated, and has nothing in it.
var empty Template

// Option changes how a test's store is opened.
type Option func(*store.Options)

// WithIntakes gives a store the intakes that supply the texts of their cases.
func WithIntakes(intakes map[procedure.Kind]hook.Intake) Option {
	return func(o *store.Options) { o.Intakes = intakes }
}

// WithCatalog gives a store the procedures whose forms it indexes.
func WithCatalog(procedures ...procedure.Procedure) Option {
	return func(o *store.Options) { o.Catalog = procedures }
}

func buildOptions(change []Option) store.Options {
	o := store.Options{Now: func() time.Time { return Now }, Kinds: map[procedure.Kind]string{Kind: "社区工作准入"}}
	for _, apply := range change {
		apply(&o)
	}
	return o
}

// Open returns a migrated store on SQLite for a test.
func Open(tb testing.TB, change ...Option) *stores.Store {
	tb.Helper()
	s := empty.Copy(tb, buildOptions(change))
	require.NoError(tb, s.EncryptWith(tb.Context(), SealKey))
	return s
}

// OpenURL migrates and opens a database for a test.
func OpenURL(tb testing.TB, url string, change ...Option) *stores.Store {
	tb.Helper()
	require.NoError(tb, store.Migrate(tb.Context(), url))
	return openMigrated(tb, url, change)
}

func openMigrated(tb testing.TB, url string, change []Option) *stores.Store {
	tb.Helper()
	o := buildOptions(change)
	o.URL = url
	s, err := stores.Open(tb.Context(), o)
	require.NoError(tb, err)
	tb.Cleanup(func() { require.NoError(tb, s.Close()) })
	require.NoError(tb, s.EncryptWith(tb.Context(), SealKey))
	return s
}

// SealKey is the encryption key of test stores.
var SealKey = [32]byte{1, 2, 3}

// Bundle is what one test of a suite works with.
type Bundle struct {
	*stores.Store
	URL string
}

// Raw opens a direct connection to the store's database, so that a test can dump or alter rows without the store.
func (b Bundle) Raw(tb testing.TB) *sql.DB {
	tb.Helper()
	driver, dsn := "pgx", b.URL
	if path, ok := strings.CutPrefix(b.URL, "sqlite:"); ok {
		driver = "sqlite"
		dsn = "file:" + strings.NewReplacer("%", "%25", "?", "%3f", "#", "%23").Replace(path) +
			"?_pragma=busy_timeout(10000)"
	}
	db, err := sql.Open(driver, dsn)
	require.NoError(tb, err)
	tb.Cleanup(func() { require.NoError(tb, db.Close()) })
	return db
}

// Reopen opens the same database a second time, with other options.
func (b Bundle) Reopen(tb testing.TB, change ...Option) Bundle {
	tb.Helper()
	return Bundle{Store: openMigrated(tb, b.URL, change), URL: b.URL}
}

// Postgres tells whether the database is PostgreSQL.
func (b Bundle) Postgres() bool { return !strings.HasPrefix(b.URL, "sqlite:") }

// Suite runs tests side by side; url gives each a migrated database of its own.
func Suite(t *testing.T, url func(testing.TB) string, tests map[string]func(*testing.T, Bundle), change ...Option) {
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			u := url(t)
			test(t, Bundle{Store: openMigrated(t, u, change), URL: u})
		})
	}
}

// SuiteWith is Suite for tests that need more than a Bundle, such as the store of a feature.
func SuiteWith[B any](
	t *testing.T,
	url func(testing.TB) string,
	wrap func(Bundle) B,
	tests map[string]func(*testing.T, B),
	change ...Option,
) {
	wrapped := map[string]func(*testing.T, Bundle){}
	for name, test := range tests {
		wrapped[name] = func(t *testing.T, b Bundle) { test(t, wrap(b)) }
	}
	Suite(t, url, wrapped, change...)
}

// Refused fails the test unless err is a refusal with the code want.
func Refused(tb testing.TB, err error, want string) {
	tb.Helper()
	var refusal *procedure.Error
	require.ErrorAs(tb, err, &refusal)
	require.Equal(tb, want, refusal.Code)
}

var sealed = regexp.MustCompile(`=v1\.\S+| (uid|tag)=\S+`)

// Same calls write on the databases a and b, and requires that the given tables then have the same rows in both.
// Encrypted values are compared only by their length.
func Same(t *testing.T, a, b string, tables []string, write func(Bundle)) {
	t.Helper()
	var rows [][]string
	for _, url := range []string{a, b} {
		s := Bundle{Store: OpenURL(t, url), URL: url}
		write(s)
		dump := Dump(t, s, tables...)
		for i, row := range dump { // what is sealed or random is another text each time, of the same length
			dump[i] = sealed.ReplaceAllStringFunc(row, func(text string) string {
				return fmt.Sprint("sealed ", len(text))
			})
		}
		rows = append(rows, dump)
	}
	SameDump(t, rows[0], rows[1])
}

// With sets a parameter of the connections to a PostgreSQL database.
func With(tb testing.TB, dsn, key, value string) string {
	tb.Helper()
	u, err := url.Parse(dsn)
	require.NoError(tb, err)
	q := u.Query()
	q.Set(key, value)
	u.RawQuery = q.Encode()
	return u.String()
}

// Through returns the migrations up to and including a number.
func Through(t *testing.T, last string) fs.FS {
	t.Helper()
	some := fstest.MapFS{}
	names, err := fs.Glob(store.Schema(), "*.sql")
	require.NoError(t, err)
	for _, name := range names {
		if name[:4] <= last {
			text, err := fs.ReadFile(store.Schema(), name)
			require.NoError(t, err)
			some[name] = &fstest.MapFile{Data: text}
		}
	}
	require.Contains(t, strings.Join(names, " "), last+"_")
	return some
}

// RefuseWrites makes a store's database read-only for it. Each pool that writes is left with one connection, which
// has that setting.
func RefuseWrites(t *testing.T, s *stores.Store) {
	t.Helper()
	pools, err := s.Pools()
	require.NoError(t, err)
	if writer, isSQLite := pools["write"]; isSQLite {
		_, err := writer.ExecContext(t.Context(), "PRAGMA query_only = ON")
		require.NoError(t, err)
		return
	}
	for _, pool := range pools {
		pool.SetMaxOpenConns(1)
		_, err := pool.ExecContext(t.Context(), "SET default_transaction_read_only = on")
		require.NoError(t, err)
	}
}
