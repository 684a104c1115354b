package db

import (
	"testing"

	"github.com/stretchr/testify/require"
	"gorm.io/gorm"
)

// TestLimitIsWritten: a limit is part of the statement, and with an offset or none it is as GORM has it.
func TestLimitIsWritten(t *testing.T) {
	t.Parallel()
	dry, err := gorm.Open(sqliteDialect{}, &gorm.Config{DryRun: true})
	require.NoError(t, err)
	for want, q := range map[string]*gorm.DB{
		" LIMIT 7": dry.Limit(7), " LIMIT 0": dry.Limit(0), " ": dry.Limit(-1), " LIMIT ? OFFSET ?": dry.Limit(7).Offset(2),
	} {
		var rows []map[string]any
		require.Equal(t, `SELECT * FROM "t"`+want, q.Table("t").Find(&rows).Statement.SQL.String())
	}
}
