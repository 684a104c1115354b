package store_test

import (
	pollstore "gongzhi/internal/polls/store"
	"testing"

	"gongzhi/internal/store"
	"gongzhi/internal/store/storetest"
	"gongzhi/test/pgtest"
)

func TestSQLite(t *testing.T) {
	t.Parallel()
	storetest.SuiteWith(t, storetest.SQLiteCopies(t), newBundle, suite)
}

func TestPostgres(t *testing.T) {
	t.Parallel()
	storetest.SuiteWith(t, pgtest.Copies(t, store.Migrate), newBundle, suite)
}

// TestBothDatabasesKeepTheSame compares every row; the session of one has a zone with a strange offset,
// which changes nothing.
func TestBothDatabasesKeepTheSame(t *testing.T) {
	t.Parallel()
	there := storetest.With(t, pgtest.Schema(t), "timezone", "Pacific/Chatham")
	storetest.Same(t, storetest.SQLite(t), there, pollTables, func(b storetest.Bundle) { savePoll(t, newBundle(b)) })
}

// suite is what votes must do on every database.
var suite = map[string]func(*testing.T, bundle){
	"Correction":      testPollCorrection,
	"Life":            testPollLife,
	"Lists":           testPollLists,
	"Roll":            testPollRoll,
	"Nobody":          testPollNobody,
	"Large":           testPollLarge,
	"Order":           testPollOrder,
	"Voters":          testPollVoters,
	"Buildings":       testPollBuildings,
	"Kept":            testPollKept,
	"Door":            testPollDoor,
	"Certified":       testPollCertified,
	"Window":          testPollWindow,
	"Clock":           testPollClock,
	"Receipt":         testPollReceipt,
	"Again":           testPollAgain,
	"Replace":         testPollReplace,
	"ReplaceByCode":   testPollReplaceByCode,
	"Overruled":       testDoorBallotIsOverruledByCode,
	"OvertakenByCode": testSheetIsOvertakenByCode,
	"Sealed":          testPollSealed,
	"Gaps":            testPollGaps,
	"Witnesses":       testPollWitnesses,
	"Proxy":           testPollProxy,
	"ProxyByName":     testProxyByName,
	"Sheets":          testPollSheets,
	"Scope":           testPollScope,
	"Page":            testPollPage,
	"EntryAfterClose": testEntryAfterClose,
	"WaitingSheets":   testWaitingSheetsHoldTheCount,
	"EndsAtOnce":      testVotingEndsAtOnce,
	"Papers":          testPollPapers,
	"Letters":         testPollLetters,
	"Reissue":         testReissueAndSpotCheck,
	"Cells":           testPollCells,
	"Clients":         testPollClients,
	"Resend":          testPollResend,
	"Lock":            testPollLock,
	"Guards":          testPollGuards,
	"VersionGuard":    testPollVersionGuard,
	"Watched/Lost":    testOpsLost,
	"Watched/Areas":   testOpenVotesHideWithheldAreas,
}

// bundle is the core store with that of the feature.
type bundle struct {
	storetest.Bundle
	*pollStore
}

type pollStore = pollstore.Store

func newBundle(b storetest.Bundle) bundle { return bundle{b, pollstore.New(b.Core)} }
