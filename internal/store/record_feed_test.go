package store_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/sync/errgroup"

	"gongzhi/internal/store/storetest"
	"gongzhi/test/pgtest"
)

// appendCase records a new case with one task, and returns the number of its events.
func appendCase(t *testing.T, b storetest.Bundle, n int) (int, error) {
	s := storetest.NewScript(fmt.Sprintf("XW-ZR-2026-%03d", n))
	s.Task(storetest.Office, 1)
	_, err := b.Append(t.Context(), s.Number, s.Events)
	return len(s.Events), err
}

func TestAnAppendDoesNotWaitForTheFeed(t *testing.T) {
	t.Parallel()
	b := openPostgres(t)
	tx, err := b.Raw(t).BeginTx(t.Context(), nil)
	require.NoError(t, err)
	_, err = tx.Exec("UPDATE feed SET last = last")
	require.NoError(t, err)
	events, err := appendCase(t, b, 1)
	require.NoError(t, tx.Rollback())
	require.NoError(t, err)
	last, err := b.LastChange(t.Context())
	require.NoError(t, err)
	require.EqualValues(t, events, last)
}

func TestTheFeedIsReadWhileItCannotBeWritten(t *testing.T) {
	t.Parallel()
	b := openPostgres(t)
	numbered, err := appendCase(t, b, 1)
	require.NoError(t, err)
	require.NoError(t, b.UpdateFeed(t.Context()))
	_, err = appendCase(t, b, 2)
	require.NoError(t, err)
	storetest.RefuseWrites(t, b.Store)
	require.Error(t, b.UpdateFeed(t.Context()))

	last, err := b.LastChange(t.Context())
	require.NoError(t, err)
	require.EqualValues(t, numbered, last)
	changes, err := b.Changes(t.Context(), 0, 100)
	require.NoError(t, err)
	require.Len(t, changes, numbered)
}

func TestUpdateFeedLeavesNoChangeWaiting(t *testing.T) {
	t.Parallel()
	b := openPostgres(t)
	events, err := appendCase(t, b, 1)
	require.NoError(t, err)
	require.NoError(t, b.UpdateFeed(t.Context()))
	var waiting, numbered int
	require.NoError(t, b.Raw(t).QueryRow("SELECT (SELECT count(*) FROM new_changes), (SELECT count(*) FROM changes)").
		Scan(&waiting, &numbered))
	require.Zero(t, waiting)
	require.Equal(t, events, numbered)
}

// A change that was written first and committed last must not get a position that a reader has passed.
func TestALateCommitComesLaterInTheFeed(t *testing.T) {
	t.Parallel()
	b := openPostgres(t)
	late, err := b.Raw(t).BeginTx(t.Context(), nil)
	require.NoError(t, err)
	_, err = late.Exec(
		"INSERT INTO new_changes (case_number, seq, type, at, tag) VALUES ('late', 1, 'case.started', 0, 'a')",
	)
	require.NoError(t, err)
	_, err = appendCase(t, b, 1)
	require.NoError(t, err)

	cursor, err := b.LastChange(t.Context())
	require.NoError(t, err)
	require.NoError(t, late.Commit())
	changes, err := b.Changes(t.Context(), cursor, 10)
	require.NoError(t, err)
	require.Len(t, changes, 1)
	require.Equal(t, "late", changes[0].Case)
}

func TestSeveralServersShareOneFeed(t *testing.T) {
	t.Parallel()
	const servers, casesEach = 3, 15
	first := openPostgres(t)
	var g errgroup.Group
	for i := range servers {
		server := first.Reopen(t)
		g.Go(func() error {
			for n := range casesEach {
				if _, err := appendCase(t, server, 1+i*casesEach+n); err != nil {
					return err
				}
				if _, err := server.LastChange(t.Context()); err != nil {
					return err
				}
			}
			return nil
		})
	}

	require.NoError(t, g.Wait())
	events, err := appendCase(t, first, 999)
	require.NoError(t, err)
	changes, err := first.Changes(t.Context(), 0, 1000)
	require.NoError(t, err)
	require.Len(t, changes, (servers*casesEach+1)*events)

	lastSeq := map[string]int64{}
	for i, c := range changes {
		require.EqualValues(t, i+1, c.ID, "positions have no gaps")
		require.Equal(t, lastSeq[c.Case]+1, c.Seq, "each event comes once, in the order of its case")
		lastSeq[c.Case] = c.Seq
	}
}

func openPostgres(t *testing.T) storetest.Bundle {
	url := pgtest.Schema(t)
	return storetest.Bundle{Store: storetest.OpenURL(t, url), URL: url}
}
