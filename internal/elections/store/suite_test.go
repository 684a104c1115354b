package store_test

import (
	"testing"

	"gongzhi/internal/elections"
	"gongzhi/internal/elections/election"
	electionstore "gongzhi/internal/elections/store"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/store"
	"gongzhi/internal/store/storetest"
	"gongzhi/test/pgtest"
)

func TestSQLite(t *testing.T) {
	t.Parallel()
	storetest.SuiteWith(t, storetest.SQLiteCopies(t), newBundle, suite, withElections)
}

func TestPostgres(t *testing.T) {
	t.Parallel()
	storetest.SuiteWith(t, pgtest.Copies(t, store.Migrate), newBundle, suite, withElections)
}

func withElections(o *store.Options) {
	o.Intakes = map[procedure.Kind]hook.Intake{election.Kind: election.Intake(nil)}
	o.Catalog = []procedure.Procedure{election.Procedure()}
}

var suite = map[string]func(*testing.T, bundle){
	"Counts":              testCounts,
	"Incidents":           testIncidents,
	"Names":               testNames,
	"Terms":               testTerms,
	"Terms/NoFiling":      testElectionWithoutFiling,
	"Ruling/FilingLost":   testUnreadableRuling("DELETE FROM filings WHERE case_number"),
	"Ruling/EventsCut":    testUnreadableRuling("UPDATE events SET data = '{' WHERE case_number"),
	"Ruling/EventLost":    testUnreadableRuling("DELETE FROM events WHERE seq = 2 AND case_number"),
	"Ruling/BodyCut":      testUnreadableRuling("UPDATE cases SET body = '{' WHERE number"),
	"Ruling/Harmless":     testRulingThatChangedNothing,
	"Ruling/Unlinked":     testRulingOfUnknownElection,
	"Electorate":          testElectorate,
	"SecretBallot":        testSecretBallot,
	"Electorate/Handouts": testHandouts,
	"Electorate/Struck":   testStruckVoters,
	"Electorate/Former":   testFormerRoll,
	"Electorate/Deferred": testDeferredVoters,
	"Electorate/Reimport": testParticulars,
}

// bundle is the core store with that of the feature.
type bundle struct {
	storetest.Bundle
	*electionStore
}

type electionStore = electionstore.Store

func newBundle(b storetest.Bundle) bundle {
	return bundle{b, electionstore.New(b.Core, map[procedure.Kind]elections.Hooks{election.Kind: election.Hooks(nil)})}
}
