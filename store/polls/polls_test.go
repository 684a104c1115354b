package polls_test

import (
	"testing"

	"gongzhi/store"
	"gongzhi/store/storetest"
	"gongzhi/test/pgtest"
)

func TestSQLite(t *testing.T) {
	t.Parallel()
	storetest.Suite(t, storetest.SQLiteCopies(t), suite)
}

func TestPostgres(t *testing.T) {
	t.Parallel()
	storetest.Suite(t, pgtest.Copies(t, store.Migrate), suite)
}

// TestBothDatabasesKeepTheSame compares every row; the session of one has a zone with a strange offset, which changes nothing.
func TestBothDatabasesKeepTheSame(t *testing.T) {
	t.Parallel()
	there := storetest.With(t, pgtest.Schema(t), "timezone", "Pacific/Chatham")
	storetest.Same(t, storetest.SQLite(t), there, pollTables, func(b storetest.Bundle) { savePoll(t, b) })
}

// suite is what votes must do on every database.
var suite = map[string]func(*testing.T, storetest.Bundle){
	"Life":         testPollLife,
	"Lists":        testPollLists,
	"Roll":         testPollRoll,
	"Nobody":       testPollNobody,
	"Large":        testPollLarge,
	"Order":        testPollOrder,
	"Voters":       testPollVoters,
	"Buildings":    testPollBuildings,
	"Kept":         testPollKept,
	"Door":         testPollDoor,
	"Certified":    testPollCertified,
	"Window":       testPollWindow,
	"Clock":        testPollClock,
	"Receipt":      testPollReceipt,
	"Again":        testPollAgain,
	"Replace":      testPollReplace,
	"Sealed":       testPollSealed,
	"Gaps":         testPollGaps,
	"Witnesses":    testPollWitnesses,
	"Proxy":        testPollProxy,
	"Sheets":       testPollSheets,
	"Page":         testPollPage,
	"Papers":       testPollPapers,
	"Letters":      testPollLetters,
	"Cells":        testPollCells,
	"Clients":      testPollClients,
	"Resend":       testPollResend,
	"Lock":         testPollLock,
	"Guards":       testPollGuards,
	"VersionGuard": testPollVersionGuard,
	"TableAnswers": testTableAnswers,
	"Watched/Lost": testOpsLost,
}
