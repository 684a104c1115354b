package store_test

import (
	"testing"

	electionstore "gongzhi/features/elections/store"
	"gongzhi/procedure"
	"gongzhi/procedure/election"
	"gongzhi/procedure/election/electing"
	"gongzhi/store"
	"gongzhi/store/storetest"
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

var withElections = storetest.WithIntakes(map[procedure.Kind]procedure.Intake{election.Kind: election.Intake(nil)})

var suite = map[string]func(*testing.T, bundle){
	"Counts":              testCounts,
	"Incidents":           testIncidents,
	"Names":               testNames,
	"Terms":               testTerms,
	"UnreadableRuling":    testUnreadableRuling,
	"Electorate":          testElectorate,
	"SecretBallot":        testSecretBallot,
	"Electorate/Handouts": testHandouts,
	"Electorate/Struck":   testStruckVoters,
	"Electorate/Former":   testFormerRoll,
}

// bundle is the core store with that of the feature.
type bundle struct {
	storetest.Bundle
	*electionStore
}

type electionStore = electionstore.Store

func newBundle(b storetest.Bundle) bundle {
	return bundle{b, electionstore.New(b.Core, map[procedure.Kind]electing.Hooks{election.Kind: election.Hooks(nil)})}
}
