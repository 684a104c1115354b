package dump

import (
	"context"
	"database/sql"
	"errors"

	_ "github.com/jackc/pgx/v5/stdlib" // the driver "pgx"
)

// Query calls read with a transaction that sees one of the databases as its dump has it.
func (m *Moment) Query(ctx context.Context, address string, read func(*sql.Tx) error) error {
	db, err := sql.Open("pgx", address)
	if err != nil {
		return err
	}
	defer db.Close()
	tx, err := db.BeginTx(ctx, &sql.TxOptions{Isolation: sql.LevelRepeatableRead, ReadOnly: true})
	if err != nil {
		return err
	}
	if _, err = tx.ExecContext(ctx, "SET TRANSACTION SNAPSHOT '"+m.snapshots[address]+"'"); err == nil {
		err = read(tx)
	}
	return errors.Join(err, tx.Rollback())
}
