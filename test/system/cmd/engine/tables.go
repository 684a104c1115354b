package main

import (
	"io/fs"

	"go.temporal.io/server/common/config"
	"go.temporal.io/server/common/log"
	"go.temporal.io/server/common/metrics"
	"go.temporal.io/server/common/persistence/sql"
	"go.temporal.io/server/common/persistence/sql/sqlplugin"
	_ "go.temporal.io/server/common/persistence/sql/sqlplugin/postgresql" // the plugin postgres12
	"go.temporal.io/server/common/resolver"
	"go.temporal.io/server/schema"
)

// createTables creates the tables of both of Temporal's stores in one database, if that is empty.
func createTables(c *config.SQL, version string) error {
	db, err := sql.NewSQLAdminDB(sqlplugin.DbKindUnknown, c, resolver.NewNoopResolver(), log.NewNoopLogger(),
		metrics.NoopMetricsHandler)
	if err != nil {
		return err
	}
	defer db.Close()

	if has, err := db.ListTables(c.DatabaseName); err != nil || len(has) > 0 {
		return err
	}

	for _, name := range []string{"temporal", "visibility"} {
		text, err := fs.ReadFile(schema.Assets(), "postgresql/v12/"+name+"/schema.sql")
		if err == nil {
			err = db.Exec(string(text))
		}
		if err != nil {
			return err
		}
	}

	if err := db.CreateSchemaVersionTables(); err != nil {
		return err
	}
	return db.UpdateSchemaVersion(c.DatabaseName, version, version)
}
