package embedded

import (
	"context"
	"database/sql"
	"errors"
	"net/url"
	"reflect"
	"sync"

	"github.com/jmoiron/sqlx"
	"go.temporal.io/server/common/config"
	"go.temporal.io/server/common/persistence/sql/sqlplugin"

	"gongzhi/internal/sqlitepool"
)

// Everything that the engine does passes through one connection: what is saved there is what it can do more.

// exchanging guards the pool that all parts of an engine share.
var exchanging sync.Mutex

// keepStatements gives the engine's plugin, before it has asked anything, a pool whose connection keeps what it has compiled. The plugin names
// its driver itself and has no setting for that, so its field is found by name; with another version of the engine the tests say so.
func keepStatements(db sqlplugin.DB, cfg *config.SQL) (*sqlitepool.Log, error) {
	field := reflect.ValueOf(db).Elem().FieldByName("db")
	if !field.IsValid() || field.Type() != reflect.TypeFor[*sqlx.DB]() {
		return nil, errors.New("the engine's SQLite plugin keeps its pool elsewhere")
	}
	theirs := (*sqlx.DB)(field.UnsafePointer())
	exchanging.Lock()
	defer exchanging.Unlock()
	if sqlitepool.Keeps(theirs.DB) {
		return sqlitepool.LogOf(theirs.DB)
	}
	ours, err := sqlitepool.Open(writerURI(cfg))
	if err != nil {
		return nil, err
	}
	ours.SetMaxOpenConns(cfg.MaxConns)
	ours.SetMaxIdleConns(cfg.MaxIdleConns)
	former := theirs.DB
	theirs.DB = ours
	log, err := sqlitepool.LogOf(ours)
	return log, errors.Join(err, former.Close())
}

// writerURI opens the file as the engine's plugin does.
func writerURI(cfg *config.SQL) string {
	v := url.Values{"mode": {cfg.ConnectAttributes["mode"]}, "_time_format": {"sqlite"}}
	for name, value := range cfg.ConnectAttributes {
		if name != "mode" && name != "setup" {
			v.Add("_pragma", name+"="+value)
		}
	}
	return "file:" + cfg.DatabaseName + "?" + v.Encode()
}

// sparingDB does not keep the connection while it waits for the disk, and does not wait at all after a write that counts only with a later
// one, which takes it along.
type sparingDB struct {
	engineDB
	log *sqlitepool.Log
}

// BeginTx begins a transaction that shares its way to the disk with others. They can read what it wrote a moment before it is there; but
// the engine keeps a workflow locked until its commit has returned, and whatever they commit lies behind it in the log.
//
// After a failed sync none begins. The engine tries again at once, would meet what it has written, and confirm that. Refused, it gives up
// its shard, and answers for no workflow until it can write again.
func (d sparingDB) BeginTx(ctx context.Context) (sqlplugin.Tx, error) {
	if err := d.log.Err(); err != nil {
		return nil, err
	}
	tx, err := d.engineDB.BeginTx(sqlitepool.Unsynced(ctx))
	if err != nil {
		return nil, err
	}
	return sharingTx{tx, d.log}, nil
}

type sharingTx struct {
	sqlplugin.Tx
	log *sqlitepool.Log
}

// Commit returns when the transaction is on the disk.
func (t sharingTx) Commit() error {
	if err := t.Tx.Commit(); err != nil {
		return err
	}
	return t.log.Sync()
}

// InsertIntoHistoryNode adds events. They belong to a workflow once its state names them, which is written next.
func (d sparingDB) InsertIntoHistoryNode(ctx context.Context, row *sqlplugin.HistoryNodeRow) (sql.Result, error) {
	return d.engineDB.InsertIntoHistoryNode(sqlitepool.Unsynced(ctx), row)
}

// InsertIntoVisibility lists a workflow. The engine repeats that until it has written down that it is done.
func (d sparingDB) InsertIntoVisibility(ctx context.Context, row *sqlplugin.VisibilityRow) (sql.Result, error) {
	return d.engineDB.InsertIntoVisibility(sqlitepool.Unsynced(ctx), row)
}

// ReplaceIntoVisibility is repeated in the same way.
func (d sparingDB) ReplaceIntoVisibility(ctx context.Context, row *sqlplugin.VisibilityRow) (sql.Result, error) {
	return d.engineDB.ReplaceIntoVisibility(sqlitepool.Unsynced(ctx), row)
}
