package store_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/record"
	"gongzhi/internal/store/storetest"
)

func readingOf(number string) record.AuditEntry {
	return record.AuditEntry{Kind: record.AuditReading, What: "查看保密字段", Thing: number}
}

// testDailyAudits: the database decides which entries are the day's first, and the chain covers those of one batch.
func testDailyAudits(t *testing.T, b storetest.Bundle) {
	ctx := storetest.Administers(t, storetest.Now)
	for _, number := range []string{"A-0", "B-0"} {
		require.NoError(t, b.WriteAudit(ctx, readingOf(number)), "as another server has written it")
	}

	const cases = 600
	var list []record.AuditEntry
	for i := range 2 * cases {
		list = append(list, readingOf(fmt.Sprintf("A-%d", i%cases)))
	}
	storetest.RunConcurrently(t, 3, func(int) error { return b.WriteDailyAudits(ctx, list) })
	require.Len(t, storetest.AuditLines(t, b, record.AuditFilter{Kind: record.AuditReading}), cases+1)

	checked, err := b.VerifyAuditLog(t.Context())
	require.NoError(t, err)
	require.Empty(t, checked.Broken)

	storetest.Exec(t, b, "UPDATE deeds SET thing = 'gone' WHERE thing = 'A-1'")
	require.NoError(t, b.WriteDailyAudit(ctx, readingOf("A-1")))
	require.Empty(t, storetest.AuditLines(t, b, record.AuditFilter{Case: "A-1"}), "a repetition asks no database")

	ctx = storetest.Administers(t, storetest.Now.Add(time.Minute))
	require.NoError(t, b.WriteDailyAudit(ctx, readingOf("A-1")))
	require.Len(t, storetest.AuditLines(t, b, record.AuditFilter{Case: "A-1"}), 1, "a lost entry is written again")

	storetest.RefuseWrites(t, b.Store)
	require.NoError(t, b.WriteDailyAudit(ctx, readingOf("B-0")), "another server has recorded it")
	require.Error(t, b.WriteDailyAudit(ctx, readingOf("C-0")))
	require.Error(t, b.WriteDailyAudit(ctx, readingOf("C-0")), "a failure is not remembered as an entry")

	b.OnDailyAuditTransaction(func() { t.Error("a later repetition waits for the lock of the audit log") })
	require.NoError(t, b.WriteDailyAudit(storetest.Administers(t, storetest.Now.Add(time.Hour)), readingOf("A-1")))
}

// testAuditEntriesOfCase: a case's entries include the exports that held it, and none of a case with a longer number.
func testAuditEntriesOfCase(t *testing.T, b storetest.Bundle) {
	ctx := storetest.Administers(t, storetest.Now)
	export := func(what string, numbers ...string) {
		request := record.WithReadings(ctx, b)
		record.NoteExport(request, record.AuditEntry{What: what}, numbers)
		require.NoError(t, record.WriteReadings(request))
	}

	var many []string
	for i := range 20_000 {
		many = append(many, fmt.Sprintf("XW-%d", i))
	}
	export("alone", "XW-1")
	export("first", "XW-1", "XW-2")
	export("last", "XW-0", "XW-1")
	export("others", "XW-10", "AXW-1", "XW_1")
	export("many", many...)
	require.NoError(t, b.WriteDailyAudits(ctx, []record.AuditEntry{readingOf("XW-1"), readingOf("XW-10")}))

	find := func(f record.AuditFilter) (found []string) {
		page, err := b.AuditEntries(t.Context(), f)
		require.NoError(t, err)
		for _, entry := range page.Items {
			found = append(found, entry.What)
		}
		return found
	}
	require.Equal(t, []string{"查看保密字段", "many", "last", "first", "alone"}, find(record.AuditFilter{Case: "XW-1"}))
	require.Equal(t, []string{"others"}, find(record.AuditFilter{Case: "XW_1"}))
	require.Equal(t, []string{"many"}, find(record.AuditFilter{Case: "XW-19999"}))
	require.NotContains(t, find(record.AuditFilter{WithoutReadings: true}), "查看保密字段")
}
