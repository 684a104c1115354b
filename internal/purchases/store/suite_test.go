package store_test

import (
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
	"Offers/Former":      testWithdrawnOffers,
	"Suppliers/Password": testSupplierPassword,
	"Suppliers/Mandate":  testMandate,
	"Contracts":          testContracts,
	"Contracts/Damaged":  testDamagedContracts,
	"Suppliers":          testSuppliers,
	"Offers/Sealed":      testSealedOffers,
	"Offers/Late":        testLateOffers,
	"Committee":          testCommittee,
	"Placements":         testPlacements,
	"Letters":            testLetters,
}

// bundle is the core store with that of the feature.
type bundle struct {
	storetest.Bundle
	*purchaseStore
}

type purchaseStore = purchasestore.Store

func newBundle(b storetest.Bundle) bundle { return bundle{b, purchasestore.New(b.Core)} }
