package store_test

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/stores"
	"gongzhi/internal/store/storetest"
	"gongzhi/test/pgtest"
)

// released are digests of what migrations have made in the databases of others. They never change: add the
// ones of a release.
var released = map[string]map[string]string{ // by the last migration, and by database
	"0011": {"sqlite": "76192335ec702927", "postgres": "8e5b5d06aa9ed786"},
	"0015": {"sqlite": "65d603fc717ec5af", "postgres": "88fc7e906c96a5f5"},
}

// TestMigrationsMakeWhatTheyMade: there is one text for both databases, and it makes in each what it made
// when it was released.
func TestMigrationsMakeWhatTheyMade(t *testing.T) {
	t.Parallel()
	for last, want := range released {
		for name, url := range map[string]func(testing.TB) string{
			"sqlite":   storetest.SQLite,
			"postgres": pgtest.Schema,
		} {
			t.Run(last+"/"+name, func(t *testing.T) {
				t.Parallel()
				url := url(t)
				require.NoError(t, db.Migrate(t.Context(), url, storetest.Through(t, last)))
				made := schemaOf(t, url)
				sum := sha256.Sum256([]byte(made))
				require.Equal(t, want[name], hex.EncodeToString(sum[:8]), "the schema is now:\n%s", made)
			})
		}
	}
}

// TestMigrateFromARelease: a database of the release before goes on from where it is, and becomes what a new one is.
func TestMigrateFromARelease(t *testing.T) {
	t.Parallel()
	for name, url := range map[string]func(testing.TB) string{"sqlite": storetest.SQLite, "postgres": pgtest.Schema} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			old, fresh := url(t), url(t)
			require.NoError(t, db.Migrate(t.Context(), old, storetest.Through(t, "0011")))
			_, err := stores.Open(t.Context(), store.Options{URL: old})
			storetest.Refused(t, err, db.CodeOlder)
			storetest.OpenURL(t, old)
			storetest.OpenURL(t, fresh)
			require.Equal(t, schemaOf(t, fresh), schemaOf(t, old))
		})
	}
}

// What a database says of its schema, a line for each thing in it.
const (
	sqliteSchema   = `SELECT type || ' ' || name || ': ' || coalesce(sql, '') FROM sqlite_master WHERE tbl_name <> 'gongzhi_schema'`
	postgresSchema = `WITH t AS (SELECT * FROM pg_class WHERE relnamespace = current_schema()::regnamespace AND relname NOT LIKE 'gongzhi_schema%')
		SELECT 'column ' || relname || '.' || attname || ': ' || format_type(atttypid, atttypmod) || ' ' || attnotnull || ' '
			|| coalesce(attcollation::regcollation::text, '') || ' ' || coalesce(pg_get_expr(adbin, adrelid), '')
			FROM t JOIN pg_attribute a ON attrelid = t.oid LEFT JOIN pg_attrdef ON adrelid = t.oid AND adnum = attnum
			WHERE relkind = 'r' AND attnum > 0 AND NOT attisdropped
		UNION ALL SELECT 'constraint ' || relname || ': ' || pg_get_constraintdef(c.oid)
			FROM t JOIN pg_constraint c ON conrelid = t.oid WHERE contype IN ('c', 'f', 'p', 'u')
		UNION ALL SELECT 'index ' || replace(pg_get_indexdef(oid), current_schema() || '.', '') FROM t WHERE relkind = 'i'
		UNION ALL SELECT 'options ' || relname || ': ' || reloptions::text FROM t WHERE reloptions IS NOT NULL`
)

var (
	comments = regexp.MustCompile(`--[^\n]*|/\*.*?\*/`)
	blanks   = regexp.MustCompile(`\s+`)
)

// schemaOf says what is in a database, without comments and in one way of spacing.
func schemaOf(t *testing.T, url string) string {
	t.Helper()
	b := storetest.Bundle{URL: url}
	query := sqliteSchema
	if b.Postgres() {
		query = postgresSchema
	}
	var lines []string
	for _, line := range storetest.QueryRows(t, b.Raw(t), query) {
		lines = append(lines, blanks.ReplaceAllString(comments.ReplaceAllString(line, ""), " "))
	}
	require.NotEmpty(t, lines)
	slices.Sort(lines)
	return fmt.Sprintln(strings.Join(lines, "\n"))
}

// TestTheSchemaOnlyGrows: the oldest programs that the database says it serves find every column, and can leave
// out every new one.
func TestTheSchemaOnlyGrows(t *testing.T) {
	t.Parallel()
	old, now := pgtest.Schema(t), pgtest.Schema(t)
	oldest, _, err := storetest.OpenURL(t, now).Setting(t.Context(), "schema.oldest")
	require.NoError(t, err)
	require.NoError(t, db.Migrate(t.Context(), old, storetest.Through(t, fmt.Sprintf("%04s", oldest))))

	column := regexp.MustCompile(`(?m)^(column (\w+)\.(\w+): \w+) (true|false) \S* ?(.*)$`)
	before, after := schemaOf(t, old), schemaOf(t, now)
	var breaks []string
	for _, c := range column.FindAllStringSubmatch(before+after, -1) {
		needed := strings.Contains(before, "column "+c[2]+".") &&
			!strings.Contains(before, c[1]) &&
			c[4] == "true" &&
			c[5] == ""
		if needed || !strings.Contains(after, c[1]) {
			breaks = append(breaks, c[2]+"."+c[3])
		}
	}

	require.Empty(t, breaks)
}

// TestOlderProgramsAreRefused checks that a program that cannot read encrypted files does not start in a cluster.
func TestOlderProgramsAreRefused(t *testing.T) {
	t.Parallel()
	url := pgtest.Schema(t)
	storetest.OpenURL(t, url)
	_, err := db.Open(t.Context(), db.Options{URL: url, Migrations: storetest.Through(t, "0102")})
	storetest.Refused(t, err, db.CodeNewer)
	served, err := db.Open(t.Context(), db.Options{
		URL:         url,
		Migrations:  storetest.Through(t, "0103"),
		AllowUnsafe: true,
	})
	require.NoError(t, err)
	require.NoError(t, served.Close())
}
