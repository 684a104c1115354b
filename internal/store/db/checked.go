package db

import (
	"context"
	"database/sql"
	"database/sql/driver"
	"fmt"
	"sync/atomic"

	"github.com/jackc/pgx/v5/stdlib"
	"gorm.io/gorm"
)

// ConnectionCheck examines a PostgreSQL connection before anything else may use it. conn is a session on that
// connection alone. An error closes the connection. If done is false, the connection is used, and is checked again
// before its next use.
type ConnectionCheck func(conn *gorm.DB) (done bool, err error)

// CheckConnections makes every connection to PostgreSQL pass check before its next use, both the open ones and those
// that are opened later. It has no effect on SQLite.
func (d *DB) CheckConnections(check ConnectionCheck) {
	if d.Postgres() {
		d.check.Store(&check)
	}
}

// checkingConnector opens connections that run a ConnectionCheck.
type checkingConnector struct {
	driver.Connector
	check *atomic.Pointer[ConnectionCheck]
}

func (c checkingConnector) Connect(ctx context.Context) (driver.Conn, error) {
	opened, err := c.Connector.Connect(ctx)
	if err != nil {
		return nil, err
	}

	conn := &checkedConn{driverConn: opened.(*driverConn), check: c.check}
	if err := conn.runCheck(ctx); err != nil {
		_ = conn.Close() // the error of the check says more
		return nil, fmt.Errorf("check the connection: %w", err)
	}
	return conn, nil
}

// driverConn is an alias, because an embedded field called Conn would hide the method Conn.
type driverConn = stdlib.Conn

type checkedConn struct {
	*driverConn
	check  *atomic.Pointer[ConnectionCheck]
	isDone bool
}

// ResetSession is called by database/sql before it uses a connection again.
func (c *checkedConn) ResetSession(ctx context.Context) error {
	if err := c.driverConn.ResetSession(ctx); err != nil {
		return err
	}
	if c.runCheck(ctx) != nil {
		return driver.ErrBadConn // the pool ignores any other error; a new connection reports the cause
	}
	return nil
}

// runCheck runs the check, unless there is none yet or it is done. After an error the connection must be closed.
func (c *checkedConn) runCheck(ctx context.Context) error {
	check := c.check.Load()
	if check == nil || c.isDone {
		return nil
	}

	// If ctx ends, the socket is closed. The statements do not get ctx, because database/sql would then roll back in
	// the background, while the caller closes the connection.
	socket := c.Conn().PgConn().Conn()
	stop := context.AfterFunc(ctx, func() { _ = socket.Close() })
	pool := sql.OpenDB(lentConn{c.driverConn})
	defer pool.Close()

	session, err := database{kind: postgresKind}.openGORM(pool)
	if err == nil {
		c.isDone, err = (*check)(session.WithContext(context.WithoutCancel(ctx)))
	}
	if !stop() {
		return ctx.Err()
	}
	return err
}

// lentConn is the connector of a pool that consists of one connection, and leaves that connection open.
type lentConn struct{ *driverConn }

func (c lentConn) Connect(context.Context) (driver.Conn, error) { return c, nil }
func (lentConn) Driver() driver.Driver                          { return stdlib.GetDefaultDriver() }
func (lentConn) Close() error                                   { return nil }
