package app

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/store"
	"gongzhi/test/pgtest"
)

// A dry run opens the database like every other command, so opening it may not skip numbers.
func TestOpeningARestoredDatabaseRecordsNoRestore(t *testing.T) {
	t.Parallel()
	ctx := t.Context()
	cfg := config.Config{DatabaseURL: pgtest.Schema(t)}
	require.NoError(t, store.Migrate(ctx, cfg.DatabaseURL))

	before, err := openWithFeatures(ctx, cfg)
	require.NoError(t, err)
	require.NoError(t, before.SaveSetting(ctx, "database.instance", "another"))
	require.NoError(t, before.Close())

	restored, err := openWithFeatures(ctx, cfg)
	require.NoError(t, err)
	defer restored.Close()
	restore, err := restored.DetectRestore(ctx, time.Now())
	require.NoError(t, err)
	require.NotNil(t, restore, "the restore is left to the next start")
}
