// Package sqlitepool opens SQLite connection pools that cache prepared statements, for the store and the embedded
// engine. Their commits can share one fsync (sync.go).
//
// Without a cache SQLite compiles a statement, in this process, on every use: a tenth of the time of a decision.
// GORM's own cache does not help: a statement first used in a transaction is closed with it, and is compiled again by
// every later one. (pgx has its own cache for PostgreSQL.)
package sqlitepool

import (
	"context"
	"database/sql"
	"database/sql/driver"
	"errors"
	"strings"

	_ "modernc.org/sqlite" // the driver «sqlite»
)

// maxCachedStatements bounds the cache of one connection: lists that filter by several values have many forms.
const maxCachedStatements = 500

type connector struct {
	dsn    string
	driver driver.Driver
	log    *Log
}

// Open is sql.Open for SQLite, with a statement cache per connection.
func Open(dsn string) (*sql.DB, error) {
	plain, err := sql.Open("sqlite", dsn) // opens nothing; names the driver
	if err != nil {
		return nil, err
	}
	return sql.OpenDB(connector{dsn: dsn, driver: plain.Driver(), log: newLog()}), plain.Close()
}

// CachesStatements reports whether a pool was created by Open.
func CachesStatements(pool *sql.DB) bool {
	_, ours := pool.Driver().(connector)
	return ours
}

func (k connector) Driver() driver.Driver { return k }

func (k connector) Open(dsn string) (driver.Conn, error) { return k.driver.Open(dsn) }

func (k connector) Connect(context.Context) (driver.Conn, error) {
	c, err := k.driver.Open(k.dsn)
	if err != nil {
		return nil, err
	}
	inner, ok := c.(connection)
	if !ok {
		return nil, errors.Join(errors.New("the driver of SQLite lacks a method"), c.Close())
	}
	return &cachingConn{connection: inner, cache: map[string]*statement{}, log: k.log}, nil
}

// Close closes the descriptor of the write-ahead log. The pool calls it when it closes.
func (k connector) Close() error { return k.log.file.close() }

type connection interface {
	driver.Conn
	driver.ConnPrepareContext
	driver.ConnBeginTx
	driver.ExecerContext
	driver.Pinger
	driver.SessionResetter
	driver.Validator
}

// cachingConn is a connection with its statement cache. Like every connection, it is used by one goroutine at a time.
type cachingConn struct {
	connection
	cache   map[string]*statement
	unsafe  bool // fsync could not be turned back on
	log     *Log
	logOpen bool // the Log has a descriptor of the file that this connection writes
}

// IsValid reports whether the pool may reuse the connection. It may not if fsync could not be turned back on.
func (k *cachingConn) IsValid() bool { return !k.unsafe && k.connection.IsValid() }

// ExecContext runs a query without arguments, such as a script, directly. For any other it returns driver.ErrSkip, so
// that database/sql prepares it through the cache.
func (k *cachingConn) ExecContext(ctx context.Context, query string, args []driver.NamedValue) (driver.Result, error) {
	if len(args) == 0 {
		return k.connection.ExecContext(ctx, query, args)
	}
	return nil, driver.ErrSkip
}

// PrepareContext returns the cached statement of a query if it is idle. Otherwise it prepares one, and caches
// it if none is cached.
func (k *cachingConn) PrepareContext(ctx context.Context, query string) (driver.Stmt, error) {
	if s := k.cache[query]; s != nil && !s.busy {
		s.busy = true
		return s, nil
	}

	// SQLite plans by the value of a bound LIMIT, and so recompiles the statement each time. With an expression it
	// does not.
	inner, err := k.connection.PrepareContext(ctx, strings.ReplaceAll(query, "LIMIT ?", "LIMIT 0+?"))
	if err != nil {
		return nil, err
	}
	ready, ok := inner.(prepared)
	if !ok || k.cache[query] != nil { // the cached statement is in use, so this one is not cached
		return inner, nil
	}

	if len(k.cache) >= maxCachedStatements {
		for text, s := range k.cache { // evict any idle statement
			if !s.busy {
				delete(k.cache, text)
				if err := s.prepared.Close(); err != nil {
					return nil, errors.Join(err, inner.Close())
				}
				break
			}
		}
	}

	s := &statement{prepared: ready, on: k, busy: true}
	k.cache[query] = s
	return s, nil
}

func (k *cachingConn) Close() error {
	var errs []error
	for _, s := range k.cache {
		errs = append(errs, s.prepared.Close())
	}
	k.cache = nil
	return errors.Join(append(errs, k.connection.Close())...)
}

type prepared interface {
	driver.Stmt
	driver.StmtExecContext
	driver.StmtQueryContext
}

// statement is a cached prepared statement. Close returns it to its connection's cache.
type statement struct {
	prepared
	on   *cachingConn
	busy bool
}

// Close marks the statement as idle. It stays prepared in the cache.
func (s *statement) Close() error {
	s.busy = false
	return nil
}
