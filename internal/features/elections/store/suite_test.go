package store_test

import (
	electionstore "gongzhi/internal/features/elections/store"
	"gongzhi/store"
	"gongzhi/store/storetest"
	"gongzhi/test/pgtest"
	"testing"
)

func TestSQLite(t *testing.T) {
	t.Parallel()
	storetest.SuiteWith(t, storetest.SQLiteCopies(t), newBundle, suite)
}

func TestPostgres(t *testing.T) {
	t.Parallel()
	storetest.SuiteWith(t, pgtest.Copies(t, store.Migrate), newBundle, suite)
}

var suite = map[string]func(*testing.T, bundle){
	"Counts":              testCounts,
	"Incidents":           testIncidents,
	"Names":               testNames,
	"Terms":               testTerms,
	"Electorate":          testElectorate,
	"SecretBallot":        testSecretBallot,
	"Electorate/Handouts": testHandouts,
	"Electorate/Former":   testFormerRoll,
}

// bundle is the core store with that of the feature.
type bundle struct {
	storetest.Bundle
	*electionStore
}

type electionStore = electionstore.Store

func newBundle(b storetest.Bundle) bundle { return bundle{b, electionstore.New(b.Store)} }
