// Package storetest holds what every database of the store must do, as one suite, and a ready store for other tests.
package storetest

import (
	"database/sql"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/procedure/catalog"
	"gongzhi/store"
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

// SQLiteCopies returns what [SQLite] is, for databases that are migrated: once, and then copied.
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

// Open returns a migrated store on SQLite for a test.
func Open(tb testing.TB) *store.Store {
	tb.Helper()
	s := empty.Copy(tb, options())
	require.NoError(tb, s.SealWith(tb.Context(), SealKey))
	return s
}

func options() store.Options {
	return store.Options{Now: func() time.Time { return Now }, Kinds: map[procedure.Kind]string{Kind: "社区工作准入"}, Intakes: catalog.Intakes(nil)}
}

// OpenURL migrates and opens a database for a test.
func OpenURL(tb testing.TB, url string) *store.Store {
	tb.Helper()
	require.NoError(tb, store.Migrate(tb.Context(), url))
	o := options()
	o.URL = url
	s, err := store.Open(tb.Context(), o)
	require.NoError(tb, err)
	tb.Cleanup(func() { require.NoError(tb, s.Close()) })
	require.NoError(tb, s.SealWith(tb.Context(), SealKey))
	return s
}

// SealKey is the key for what people entrust to the store.
var SealKey = [32]byte{1, 2, 3}

// Bundle is what one test of a suite works with.
type Bundle struct {
	*store.Store
	URL string
}

// Raw is the database behind the store's back, for tampering and dumps.
func (b Bundle) Raw(tb testing.TB) *sql.DB {
	tb.Helper()
	driver, dsn := "pgx", b.URL
	if path, ok := strings.CutPrefix(b.URL, "sqlite:"); ok {
		driver, dsn = "sqlite", "file:"+strings.NewReplacer("%", "%25", "?", "%3f", "#", "%23").Replace(path)+
			"?_pragma=busy_timeout(10000)"
	}
	db, err := sql.Open(driver, dsn)
	require.NoError(tb, err)
	tb.Cleanup(func() { require.NoError(tb, db.Close()) })
	return db
}

// Postgres tells whether the database is PostgreSQL.
func (b Bundle) Postgres() bool { return !strings.HasPrefix(b.URL, "sqlite:") }

// Run runs the suite of the core store; url gives each test an empty database of its own.
func Run(t *testing.T, url func(testing.TB) string) {
	Suite(t, url, map[string]func(*testing.T, Bundle){
		"Definitions":               testDefinitions,
		"ResidentCodes":             testResidentCodes,
		"Append/Retry":              testAppendRetry,
		"Append/Refusals":           testAppendRefusals,
		"Append/Concurrent":         testAppendConcurrent,
		"Append/Texts":              testAppendTexts,
		"Append/Join":               testAppendJoin,
		"Append/Title":              testAppendTitle,
		"Append/NothingHalf":        testAppendNothingHalf,
		"Chain/Tampering":           testTampering,
		"Fold/EveryEvent":           testFold,
		"Fold/Rebuild":              testRebuild,
		"Fold/RebuildRepairs":       testRebuildRepairs,
		"Fold/OneByOne":             testFoldOneByOne,
		"Fold/Delegate":             testFoldDelegate,
		"Fold/Corrected":            testFoldCorrected,
		"Fold/Cards":                testFoldCards,
		"Fold/Completion":           testFoldCompletion,
		"Family":                    testFamily,
		"People/NamedSeats":         testNamedSeats,
		"People/CustomPosts":        testCustomPosts,
		"People/Preparations":       testPreparations,
		"People/Staffing":           testStaffing,
		"Page/Random":               testRandomLists,
		"Page/RandomCounts":         testRandomCounts,
		"Search/Index":              testFullTextIndex,
		"Notify/Obsolete":           testObsoleteMessages,
		"Page/Overview":             testOverview,
		"Search/Words":              testSearchWords,
		"Search/Defined":            testSearchDefined,
		"Ops/Vacancies":             testOpsVacancies,
		"Page/Standings":            testStandings,
		"TableAnswers":              testTableAnswers,
		"Feed":                      testFeed,
		"Command/Idempotent":        testCommandIdempotent,
		"Command/Concurrent":        testCommandConcurrent,
		"Command/Settle":            testCommandSettle,
		"Command/KeepOpinion":       testKeepOpinion,
		"Start/Numbers":             testStartNumbers,
		"Start/Idempotent":          testStartIdempotent,
		"Start/Counter":             testStartCounter,
		"Start/Reapply":             testStartReapply,
		"Scope/Cases":               testScopeCases,
		"Scope/Boxes":               testScopeBoxes,
		"Scope/Prefix":              testScopePrefix,
		"Scope/Move":                testScopeMove,
		"Units/Names":               testUnitNames,
		"Units/Move":                testUnitMove,
		"Units/MentioningAfterMove": testMentioningAfterMove,
		"Units/Merge":               testUnitMerge,
		"Units/RenameInNotices":     testRenameInNotices,
		"Units/MergedAskedOnce":     testMergedAskedOnce,
		"Units/EntryAfterMerge":     testEntryAfterMerge,
		"Units/RenameInEscalations": testRenameInEscalations,
		"Units/JoinList":            testJoinList,
		"Units/RenameWhileRunning":  testRenameWhileRunning,
		"Units/Join":                testUnitJoin,
		"Scope/Kinds":               testScopeKinds,
		"Copies/ReadAfterTheEnd":    testReadAfterTheEnd,
		"Page/Walk":                 testPageWalk,
		"Page/Cursor":               testPageCursor,
		"Page/Filter":               testPageFilter,
		"Deeds":                     testAuditLog,
		"Deeds/Chain":               testAuditChain,
		"Deeds/Old":                 testOldAuditEntries,
		"People/LastAdmin":          testLastAdmin,
		"People/Found":              testFoundPeople,
		"People/Watched":            testWatched,
		"People/Holders":            testHolders,
		"People/Accounts":           testAccounts,
		"People/Units":              testUnitOnce,
		"People/Many":               testManyAccounts,
		"People/Delegations":        testDelegations,
		"Lists":                     testLists,
		"Lists/Concurrent":          testListsConcurrent,
		"Lists/Brought":             testListsBrought,
		"Lists/Admitted":            testListsAdmitted,
		"Notices":                   testNotices,
		"Calendar":                  testCalendar,
		"Calendar/Upgrade":          testCalendarUpgrade,
		"Calendar/Running":          testRunningDeadlines,
		"Search/Width":              testSearchWidth,
		"Drafts":                    testDrafts,
		"Attachments":               testAttachments,
		"Sessions":                  testSessions,
		"Sessions/Own":              testOwnSessions,
		"Factors":                   testFactors,
		"Passwords":                 testPasswords,
		"Onces":                     testOnces,
		"Lockout":                   testLockout,
		"Settings":                  testSettings,
		"Vitals":                    testVitals,
		"OutboxBacklog":             testOutboxBacklog,
		"NextDue":                   testNextDue,
		"Notify/Outbox":             testOutbox,
		"Notify/District":           testDistrictChannels,
		"Notify/Standby":            testStandby,
		"Notify/Departed":           testDeparted,
		"Notify/Residents":          testResidentTexts,
		"Notify/Rebuild":            testOutboxRebuild,
		"Notify/FanOut":             testFanOut,
		"Notify/FanOutTogether":     testFanOutTogether,
		"Notify/Deputies":           testFanOutDeputies,
		"Notify/Channels":           testFanOutChannels,
		"Notify/Claim":              testClaim,
		"Notify/Lost":               testClaimLost,
		"Notify/Overtaken":          testClaimOvertaken,
		"Notify/Dropped":            testClaimDropped,
		"Notify/Settle":             testSettle,
		"Notify/Read":               testReadMessages,
		"Notify/Undelivered":        testUndelivered,
		"Notify/OtherWay":           testUndeliveredOtherWay,
		"Notify/Templates":          testTemplates,
		"Notify/Choices":            testChoices,
		"Notify/Sealed":             testSealed,
		"Accounts/Whole":            testAccountWhole,
		"Notify/Robots":             testRobots,
		"Notify/SealedLater":        testSealedLater,
		"Notify/SealedMoved":        testSealedMoved,
		"Ops/Fold":                  testOpsFold,
		"Ops/Concurrent":            testOpsConcurrent,
		"Ops/Standing":              testOpsStanding,
		"Ops/Lists":                 testOpsLists,
		"Ops/Acts":                  testOpsActs,
		"Ops/Faults":                testFaults,
		"Ops/Proposals":             testProposals,
		"Ops/Batches":               testBatches,
		"Ops/BatchActs":             testBatchActs,
		"Ops/Refold":                testRefold,
		"Ops/Feed":                  testOpsFeed,
		"Ops/Views":                 testOpsViews,
		"Ops/OverdueExplained":      testOpsOverdueExplained,
		"Ops/Overdue":               testOpsOverdue,
		"Ops/Unmanned":              testOpsUnmanned,
		"Ops/ChildFailed":           testOpsChildFailed,
		"Connections":               testConnections,
		"Service/Accounts":          testServiceAccounts,
		"Service/Pushes":            testPushes,
		"Service/Changes":           testVisibleChanges,
		"Ops/Circling":              testOpsCircling,
		"Ops/Silent":                testOpsSilent,
		"Ops/Clock":                 testOpsClock,
		"Ops/Former":                testOpsFormer,
		"Ops/FormerShort":           testOpsFormerShort,
		"Registers/Rows":            testRegisterRows,
		"Registers/Recorded":        testRegisterRecorded,
		"Registers/Known":           testRegisterKnown,
		"Registers/Imports":         testRegisterImports,
		"Registers/Readers":         testRegisterReaders,
		"Indicators/Cases":          testIndicatorCases,
		"Indicators/Timely":         testIndicatorTimely,
		"Indicators/Answers":        testIndicatorAnswers,
		"Indicators/Rows":           testIndicatorRows,
		"Indicators/Sheet":          testIndicatorSheet,
		"Board":                     testBoard,
		"Spells":                    testSpells,
		"Spells/Old":                testSpellsOld,
		"Spells/Waits":              testSpellsWaits,
		"Migrate/Refusals":          testMigrateRefusals,
		"Reader/CannotWriteTypes":   testReaderMethods,
	})
}

// Suite runs tests side by side; url gives each an empty database of its own.
func Suite(t *testing.T, url func(testing.TB) string, tests map[string]func(*testing.T, Bundle)) {
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			u := url(t)
			test(t, Bundle{Store: OpenURL(t, u), URL: u})
		})
	}
}

// SuiteWith is Suite for tests that need more than a Bundle, such as the store of a feature.
func SuiteWith[B any](t *testing.T, url func(testing.TB) string, wrap func(Bundle) B, tests map[string]func(*testing.T, B)) {
	wrapped := map[string]func(*testing.T, Bundle){}
	for name, test := range tests {
		wrapped[name] = func(t *testing.T, b Bundle) { test(t, wrap(b)) }
	}
	Suite(t, url, wrapped)
}

// Refused asks for a refusal with a stable code.
func Refused(tb testing.TB, err error, want string) {
	tb.Helper()
	var refusal *procedure.Error
	require.ErrorAs(tb, err, &refusal)
	require.Equal(tb, want, refusal.Code)
}

// SameRows writes cases to two databases and compares every row.
func SameRows(t *testing.T, a, b string) {
	t.Helper()
	Same(t, a, b, everyTable, func(s Bundle) {
		SaveCases(t, s)
		AppendAll(t, s, Full("XW-ZR-2026-009"))
		_, _, err := s.SubmitCommand(t.Context(), command("c1"))
		require.NoError(t, err)
		_, _, err = s.StartCase(t.Context(), Filing("c2"))
		require.NoError(t, err)
		_, err = s.Rebuild(t.Context())
		require.NoError(t, err)
	})
}

var sealed = regexp.MustCompile(`=v1\.\S+`)

// Same has the same written to two databases and compares every row of some tables, column by column.
func Same(t *testing.T, a, b string, tables []string, write func(Bundle)) {
	t.Helper()
	var rows [][]string
	for _, url := range []string{a, b} {
		s := Bundle{Store: OpenURL(t, url), URL: url}
		write(s)
		dump := Dump(t, s, tables...)
		for i, row := range dump { // what is sealed is another text each time, of the same length
			dump[i] = sealed.ReplaceAllStringFunc(row, func(text string) string { return fmt.Sprint("sealed ", len(text)) })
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
