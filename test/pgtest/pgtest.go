// Package pgtest gives tests a real PostgreSQL in a temporary folder.
//
// A test asks for a database of its own:
//
//	dsn := pgtest.Schema(t)
//
// One server is shared by all tests of a binary, and by all binaries when the command pgstart started it for them.
// A test that kills the server takes one of its own with [Private].
package pgtest

import (
	"context"
	"crypto/rand"
	"fmt"
	"net/url"
	"os"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"gongzhi/test/need"
)

// EnvDSN names the server that tests share: the DSN of a role that may create databases.
const EnvDSN = "GONGZHI_TEST_POSTGRES"

// startTimeout bounds one start of the server, recovery after a kill included.
const startTimeout = 60 * time.Second

// sharedDSN is read before the tests begin. Go reuses a test's result only while the variables that the test has read
// are unchanged, and this one has a new port and password in every run. To try another server, pass -count=1.
var sharedDSN = os.Getenv(EnvDSN)

// shared is the server of this test binary. It is process-wide because a start takes seconds and tests only borrow it.
var shared = sync.OnceValues(func() (*Instance, error) {
	if sharedDSN != "" {
		return &Instance{admin: sharedDSN}, nil
	}
	return Open(context.Background())
})

// Server returns the server that the tests of this binary share. It must not be killed: see [Private].
// With -short the test is skipped. Without PostgreSQL it ends as [need.Missing] says.
func Server(tb testing.TB) *Instance {
	tb.Helper()
	need.Time(tb)
	instance, err := shared()
	settle(tb, err)
	return instance
}

// Private returns a server that only this test uses, stopped at its end: it may be killed and started again.
// With -short or without PostgreSQL it does what [Server] does.
func Private(tb testing.TB) *Instance {
	tb.Helper()
	need.Time(tb)
	instance, err := Open(context.Background())
	settle(tb, err)
	tb.Cleanup(func() {
		if err := instance.Close(); err != nil {
			tb.Errorf("pgtest: close: %v", err)
		}
	})
	return instance
}

// Schema returns the DSN of an empty database that only this test uses, on the shared server. It is dropped at the
// test's end. The role owns the database and is no superuser, as in production.
func Schema(tb testing.TB) string {
	tb.Helper()
	return Server(tb).Schema(tb)
}

// Copies fills one database and returns what [Schema] is: each test gets a copy of it, in a tenth of the time
// that filling takes.
func Copies(tb testing.TB, fill func(ctx context.Context, dsn string) error) func(testing.TB) string {
	tb.Helper()
	p := Server(tb)
	dsn := p.Schema(tb)
	if err := fill(tb.Context(), dsn); err != nil {
		tb.Fatalf("pgtest: fill the database: %v", err)
	}
	u, err := url.Parse(dsn)
	if err != nil {
		tb.Fatalf("pgtest: %v", err)
	}
	return func(tb testing.TB) string {
		tb.Helper()
		return p.copied(tb, strings.TrimPrefix(u.Path, "/"))
	}
}

// Schema returns the DSN of an empty database that only this test uses. It is dropped at the test's end.
func (p *Instance) Schema(tb testing.TB) string {
	tb.Helper()
	return p.copied(tb, "template0")
}

func (p *Instance) copied(tb testing.TB, from string) string {
	tb.Helper()
	name := "t_" + strings.ToLower(rand.Text())
	if err := p.exec(tb.Context(), "CREATE DATABASE "+name+" TEMPLATE "+from); err != nil {
		tb.Fatalf("pgtest: create database: %v", err)
	}

	tb.Cleanup(func() {
		// The test's context is over by now.
		ctx, cancel := context.WithTimeout(context.Background(), startTimeout)
		defer cancel()
		if err := p.exec(ctx, "DROP DATABASE IF EXISTS "+name+" WITH (FORCE)"); err != nil {
			tb.Errorf("pgtest: drop database: %v", err)
		}
	})

	dsn, err := p.DSN(name)
	if err != nil {
		tb.Fatalf("pgtest: %v", err)
	}
	return dsn
}

// DSN returns the address of a database on this server.
func (p *Instance) DSN(database string) (string, error) {
	u, err := url.Parse(p.admin)
	if err != nil || u.Scheme == "" {
		return "", fmt.Errorf("%s must be a URL such as postgres://user:password@host:5432/postgres", EnvDSN)
	}
	u.Path = "/" + database
	return u.String(), nil
}

func (p *Instance) exec(ctx context.Context, statement string) error {
	conn, err := pgx.Connect(ctx, p.admin)
	if err != nil {
		return err
	}
	_, err = conn.Exec(ctx, statement)
	closeErr := conn.Close(ctx)
	if err == nil {
		err = closeErr
	}
	return err
}

// Binaries returns the folder of PostgreSQL's programs. With -short or without PostgreSQL it does what [Server] does.
func Binaries(tb testing.TB) string {
	tb.Helper()
	need.Time(tb)
	dir, err := FindBinaries()
	settle(tb, err)
	return dir
}

// settle ends a test that got no server. A PostgreSQL that is installed but does not start is always a failure.
func settle(tb testing.TB, err error) {
	tb.Helper()
	if IsMissing(err) {
		need.Missing(tb, err.Error())
	} else if err != nil {
		tb.Fatalf("pgtest: %v", err)
	}
}
