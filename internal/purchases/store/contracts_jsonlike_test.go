package store

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/purchases/contracts"
	"gongzhi/internal/store"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/storetest"
	"gongzhi/test/pgtest"
)

func TestSummaryPatternsOnSQLite(t *testing.T) {
	t.Parallel()
	storetest.Suite(t, storetest.SQLiteCopies(t), patternSuite)
}

func TestSummaryPatternsOnPostgres(t *testing.T) {
	t.Parallel()
	storetest.Suite(t, pgtest.Copies(t, store.Migrate), patternSuite)
}

var patternSuite = map[string]func(*testing.T, storetest.Bundle){
	"Patterns": testSummaryPatterns,
	"Indexes":  testSummaryIndexes,
}

func testSummaryPatterns(t *testing.T, b storetest.Bundle) {
	encode := func(s contracts.Summary) string {
		text, err := db.Encode(s)
		require.NoError(t, err)
		return text
	}
	running := encode(contracts.Summary{Case: "XW-CG-2026-001"})

	require.True(t, storetest.Like(t, b, running, summaryUnfinished))
	require.False(t, storetest.Like(t, b, encode(contracts.Summary{Finished: true}), summaryUnfinished))

	require.True(t, storetest.Like(t, b, encode(contracts.Summary{Void: true}), summaryVoid))
	require.False(t, storetest.Like(t, b, running, summaryVoid))

	former := strings.Replace(running, `,"was_late":false`, "", 1)
	require.True(t, storetest.Like(t, b, running, summaryWithLateness))
	require.True(t, storetest.Like(t, b, encode(contracts.Summary{WasLate: true}), summaryWithLateness))
	require.False(t, storetest.Like(t, b, former, summaryWithLateness))

	ofCase := summaryOfCase("XW-CG-2026-001")
	require.True(t, storetest.Like(t, b, running, "$2", ofCase))
	require.False(t, storetest.Like(t, b, encode(contracts.Summary{Case: "XW-CG-2026-001-1"}), "$2", ofCase))
}

func testSummaryIndexes(t *testing.T, b storetest.Bundle) {
	unfinished := storetest.IndexDefinition(t, b, "contracts_unfinished")
	require.Contains(t, unfinished, summaryUnfinished)
	require.Contains(t, unfinished, summaryVoid)
	require.Contains(t, storetest.IndexDefinition(t, b, "contracts_without_lateness"), summaryWithLateness)
}
