// Package pooler finds out what a connection pooler such as PgBouncer does to the sessions of a PostgreSQL address.
package pooler

import (
	"context"
	"crypto/rand"
	"errors"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
)

// Pooling is what Probe found. It is zero for a direct connection, and for a pooler in session mode.
type Pooling struct {
	// Shared is set if clients share server sessions (transaction mode), so that SET and session locks
	// reach other clients.
	Shared bool
	// BreaksStatements is set if the address asks for named prepared statements and the pooler does
	// not keep them apart.
	BreaksStatements bool
}

// Probe connects to a PostgreSQL address, and reports whether a pooler there shares sessions and breaks
// prepared statements.
func Probe(ctx context.Context, address string) (p Pooling, _ error) {
	a, err := pgx.Connect(ctx, address)
	if err != nil {
		return p, err
	}
	defer a.Close(ctx)

	first, err := backendPID(ctx, a)
	if err != nil || first == a.PgConn().PID() { // a pooler announces a process number of its own
		return p, err
	}
	b, err := pgx.Connect(ctx, address)
	if err != nil {
		return p, err
	}
	defer b.Close(ctx)

	// A pooler hands out the session that was used last, or each in turn.
	for _, c := range []*pgx.Conn{b, a, a} {
		pid, err := backendPID(ctx, c)
		if err != nil {
			return p, err
		}
		p.Shared = p.Shared || (pid == first) != (c == a)
	}

	if p.Shared && a.Config().DefaultQueryExecMode == pgx.QueryExecModeCacheStatement {
		p.BreaksStatements, err = breaksStatements(ctx, a.PgConn(), b.PgConn())
	}
	return p, err
}

func backendPID(ctx context.Context, c *pgx.Conn) (pid uint32, _ error) {
	err := c.QueryRow(ctx, "SELECT pg_backend_pid()", pgx.QueryExecModeSimpleProtocol).Scan(&pid)
	return pid, err
}

// breaksStatements reports whether a prepared statement of one name fails when two connections use it, as
// two programs would.
func breaksStatements(ctx context.Context, conns ...*pgconn.PgConn) (bool, error) {
	const duplicate, unknown = "42P05", "26000"
	name := "gongzhi_probe_" + rand.Text()
	for _, c := range conns {
		_, err := c.Prepare(ctx, name, "SELECT 1", nil)
		defer func() { _ = c.Deallocate(ctx, name) }() // it may reach another session
		for i := 0; i < 2 && err == nil; i++ {
			err = c.ExecPrepared(ctx, name, nil, nil, nil).Read().Err
		}
		refused, ok := errors.AsType[*pgconn.PgError](err)
		if ok && (refused.Code == duplicate || refused.Code == unknown) {
			return true, nil
		}
		if err != nil {
			return false, err
		}
	}

	return false, nil
}
