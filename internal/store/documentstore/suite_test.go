package documentstore_test

import (
	"testing"

	"gongzhi/internal/store"
	"gongzhi/internal/store/storetest"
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

var suite = map[string]func(*testing.T, storetest.Bundle){
	"Numbers": testDocumentNumbers,
}
