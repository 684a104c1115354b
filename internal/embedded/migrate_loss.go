package embedded

import (
	"context"
	"database/sql"
	"fmt"
	"strings"
)

// lostData names the tables and columns that have data and no place in the new schema.
type lostData []string

func (l lostData) Error() string { return "the new schema lacks " + strings.Join(l, ", ") }

// requireNoLoss returns lostData if an old table or column has data and is absent from the new schema,
// where it may merely have another name. It ignores virtual tables and generated columns, which are
// computed anew. It writes nothing.
func requireNoLoss(ctx context.Context, conn *sql.Conn) error {
	tables, err := queryStrings(ctx, conn, `SELECT name FROM pragma_table_list
		WHERE schema = 'old' AND type = 'table' AND name NOT LIKE 'sqlite\_%' ESCAPE '\' ORDER BY name`)
	if err != nil {
		return fmt.Errorf("list the old tables: %w", err)
	}

	var lost lostData
	for _, table := range tables {
		names, err := findLostData(ctx, conn, table)
		if err != nil {
			return fmt.Errorf("table %s: %w", table, err)
		}
		lost = append(lost, names...)
	}

	if lost != nil {
		return lost
	}
	return nil
}

// findLostData returns Chinese labels for the old table, or else for its columns, if they have data and are absent
// from the new schema.
func findLostData(ctx context.Context, conn *sql.Conn, table string) (lost []string, _ error) {
	note := func(name, condition string) error {
		found, err := queryStrings(ctx, conn,
			fmt.Sprintf("SELECT ? FROM old.%s WHERE %s LIMIT 1", quoteIdentifier(table), condition), name)
		lost = append(lost, found...)
		return err
	}

	kept, err := queryStrings(ctx, conn,
		"SELECT name FROM pragma_table_list WHERE schema = 'main' AND type = 'table' AND name = ?", table)
	if err != nil {
		return nil, err
	}
	if len(kept) == 0 {
		err = note("表 "+table, "TRUE")
		return lost, err
	}

	dropped, err := queryStrings(ctx, conn, `SELECT name FROM pragma_table_xinfo(?1, 'old') WHERE hidden = 0
		AND name NOT IN (SELECT name FROM pragma_table_xinfo(?1, 'main') WHERE hidden = 0) ORDER BY cid`, table)
	if err != nil {
		return nil, err
	}

	for _, column := range dropped {
		if err := note("列 "+table+"."+column, quoteIdentifier(column)+" IS NOT NULL"); err != nil {
			return nil, err
		}
	}

	return lost, nil
}
