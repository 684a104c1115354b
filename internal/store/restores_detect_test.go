package store_test

import (
	"database/sql"
	"strconv"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/platform/dberror"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/stores"
	"gongzhi/internal/store/storetest"
	"gongzhi/test/pgtest"
)

// openDetecting opens a store that detects restores on its connections, and counts those that it records.
func openDetecting(t *testing.T, url string, restores *atomic.Int64) *stores.Store {
	t.Helper()
	s, err := stores.Open(t.Context(), store.Options{URL: url})
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, s.Close()) })
	s.DetectRestoresOnConnect(func(record.Restore) { restores.Add(1) })
	require.NoError(t, s.Ping(t.Context()))
	return s
}

func TestNothingIsWrittenToAPromotedStandbyBeforeTheRestoreIsRecorded(t *testing.T) {
	t.Parallel()
	ctx := t.Context()
	primary := pgtest.Private(t)
	primaryURL := primary.Database(t, "gongzhi")
	require.NoError(t, store.Migrate(ctx, primaryURL))

	var restores atomic.Int64
	live := openDetecting(t, primaryURL, &restores)
	require.Equal(t, "XW-ZR-2026-001", fileWithPrefix(t, live, "kept", "ZR", 2026))
	raw, err := sql.Open("pgx", primaryURL)
	require.NoError(t, err)
	defer raw.Close()
	_, err = raw.ExecContext(ctx,
		"INSERT INTO new_changes (case_number, seq, type, at, tag) VALUES ('kept', 1, 'case.started', $1, 'a')",
		storetest.Now.UnixMicro())
	require.NoError(t, err)

	standby := primary.Standby(t)
	standby.CutOff(t)
	require.Equal(t, "XW-ZR-2026-002", fileWithPrefix(t, live, "lost", "ZR", 2026))

	standbyURL, err := standby.DSN("gongzhi")
	require.NoError(t, err)
	_, err = stores.Open(ctx, store.Options{URL: storetest.With(t, standbyURL, "target_session_attrs", "read-write")})
	require.True(t, dberror.IsReadOnly(err), "%v", err)

	// Each program reads from the standby, and keeps that connection through the promotion.
	programs := []*stores.Store{openDetecting(t, standbyURL, &restores), openDetecting(t, standbyURL, &restores)}
	require.Zero(t, restores.Load())
	standby.Promote(t)

	numbers := make([]string, 8)
	storetest.RunConcurrently(t, len(numbers), func(i int) error {
		filing := storetest.Filing("after " + strconv.Itoa(i))
		filing.Prefix = "ZR"
		stored, _, err := programs[i%2].StartCase(ctx, filing)
		numbers[i] = stored.Case
		return err
	})
	for _, number := range numbers {
		require.Regexp(t, `^XW-ZR-2026-\d{4,}$`, number)
	}
	require.EqualValues(t, 1, restores.Load())

	restore, err := programs[0].NextRestore(ctx, 0)
	require.NoError(t, err)
	require.WithinDuration(t, storetest.Now.Add(-time.Minute), restore.KeptUntil, 0,
		"an event that is a little older than the last one may be lost too")
}

// failIdentification returns a URL on whose connections the query for the database instance fails with an SQLSTATE.
func failIdentification(t *testing.T, b storetest.Bundle, code string) (url string) {
	t.Helper()
	storetest.Exec(t, b, `CREATE FUNCTION pg_walfile_name(pg_lsn) RETURNS text LANGUAGE plpgsql
		AS 'BEGIN RAISE SQLSTATE ''`+code+`''; END'`)
	return storetest.With(t, b.URL, "search_path", "public,pg_catalog")
}

func TestAPostgresThatDoesNotIdentifyItselfStaysUsable(t *testing.T) {
	t.Parallel()
	for _, code := range []string{"42501", "42883", "0A000"} {
		var restores atomic.Int64
		s := openDetecting(t, failIdentification(t, openPostgres(t), code), &restores)
		_, err := s.DetectRestore(t.Context(), time.Now())
		require.ErrorContains(t, err, code)
		require.NoError(t, s.SaveSetting(t.Context(), "name", "value"))
	}
}

func TestAPassingFailureDoesNotSkipTheCheckForARestore(t *testing.T) {
	t.Parallel()
	const queryCancelled = "57014"
	ctx := t.Context()
	b := openPostgres(t)
	require.NoError(t, b.Store.SaveSetting(ctx, "database.instance", "another"))

	s, err := stores.Open(ctx, store.Options{URL: failIdentification(t, b, queryCancelled)})
	require.NoError(t, err)
	defer s.Close()
	var restores atomic.Int64
	s.DetectRestoresOnConnect(func(record.Restore) { restores.Add(1) })
	require.ErrorContains(t, s.SaveSetting(ctx, "name", "value"), queryCancelled)

	storetest.Exec(t, b, "DROP FUNCTION public.pg_walfile_name")
	require.NoError(t, s.SaveSetting(ctx, "name", "value"))
	require.EqualValues(t, 1, restores.Load())
}
