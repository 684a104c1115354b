// Package stores holds the store tests that span all features: encryption, erasure and the register of personal data.
package stores

import (
	electionstore "gongzhi/internal/elections/store"
	pollstore "gongzhi/internal/polls/store"
	purchasestore "gongzhi/internal/purchases/store"
	"gongzhi/internal/store"
	"gongzhi/internal/store/storetest"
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
	"Rolls/MissingFeature": testMissingFeature,
	"Rolls/Sealed":         testRollsSealed,
	"Private/Sealed":       testPrivateSealedAndErased,
	"Private/Retained":     testPrivateRetained,
	"Private/Persons":      testPersons,
	"Private/Former":       testPrivateFormer,
	"Private/Interrupted":  testPrivateInterrupted,
	"Private/Migrated":     testPrivateAfterMigration,
	"Migration/Orders":     testMigrationOrders,
	"Search/Amounts":       testCaseAmounts,
	"Search/Words":         testSearchWords,
	"Feedback":             testFeedback,
	"Schema/Grows":         testSchemaGrows,
	"Rolls/Erased":         testErasure,
	"Rolls/Held":           testErasureWaits,
	"Rolls/SecretChanges":  testSecretChanges,
	"Rolls/Renewed":        testRenewed,
	"Rolls/RenewalYields":  testRenewalYields,
}

// bundle is the core store with those of all features.
type bundle struct {
	storetest.Bundle
	*pollStore
	*electionStore
	*purchaseStore
}

type pollStore = pollstore.Store
type electionStore = electionstore.Store
type purchaseStore = purchasestore.Store

func newBundle(b storetest.Bundle) bundle {
	return bundle{b, pollstore.New(b.Core), electionstore.New(b.Core, nil), purchasestore.New(b.Core)}
}
