// Package dump copies the PostgreSQL databases of a cluster as they were at one moment, while it works, and brings them
// back. pg_dump and pg_restore do the copying.
package dump

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net/url"
	"os"
	"os/exec"
	"strings"

	"github.com/jackc/pgx/v5"

	"gongzhi/internal/store/pooler"
)

// Moment holds a snapshot of each of some databases until it is closed.
type Moment struct {
	snapshots map[string]string // by address
	conns     []*pgx.Conn
}

// Take snapshots the databases at the addresses in all. If engine is not empty, it meanwhile locks the shards of
// Temporal's database there. Temporal changes a workflow only under a shared lock on its shard (txExecuteShardLocked),
// so the snapshots equal a crash's state.
func (m *Moment) Take(ctx context.Context, engine string, all []string) error {
	m.snapshots = map[string]string{}
	for _, address := range all {
		conn, err := pgx.Connect(ctx, address)
		if err != nil {
			return err
		}
		m.conns = append(m.conns, conn)
		_, err = conn.Exec(ctx,
			"BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY; SET LOCAL idle_in_transaction_session_timeout = 0")
		if err != nil {
			return err
		}
	}

	if engine != "" {
		conn, err := pgx.Connect(ctx, engine)
		if err != nil {
			return err
		}
		defer conn.Close(ctx)
		_, err = conn.Exec(ctx,
			`BEGIN; SET LOCAL lock_timeout = '3s'; SET LOCAL idle_in_transaction_session_timeout = '3s';
			LOCK TABLE shards IN EXCLUSIVE MODE`)
		if err != nil {
			return fmt.Errorf("无法暂停流程引擎数据库的写入：%w", err)
		}
		return errors.Join(m.exportSnapshots(ctx, all), conn.Ping(ctx)) // the lock has held until now
	}

	return m.exportSnapshots(ctx, all)
}

func (m *Moment) exportSnapshots(ctx context.Context, all []string) error {
	for i, address := range all {
		var id string
		if err := m.conns[i].QueryRow(ctx, "SELECT pg_export_snapshot()").Scan(&id); err != nil {
			return err
		}
		m.snapshots[address] = id
	}
	return nil
}

// Close releases the snapshots.
func (m *Moment) Close() {
	for _, conn := range m.conns {
		_ = conn.Close(context.Background()) // it has only read
	}
}

// Write writes a pg_dump of the snapshot at address to w. It omits Temporal's list of servers, which a
// restored copy would join.
func (m *Moment) Write(ctx context.Context, address string, w io.Writer) error {
	return runTool(ctx, address, nil, w, "pg_dump", "--format=custom", "--exclude-table-data=cluster_membership",
		"--snapshot="+m.snapshots[address])
}

// CheckEmpty refuses a database that has tables.
func CheckEmpty(ctx context.Context, address string) error {
	conn, err := pgx.Connect(ctx, address)
	if err != nil {
		return err
	}
	defer conn.Close(ctx)
	var n int
	if err := conn.QueryRow(ctx, "SELECT count(*) FROM pg_stat_user_tables").Scan(&n); err != nil || n == 0 {
		return err
	}
	return fmt.Errorf("数据库 %s 中已有 %d 张表。恢复不会覆盖现有数据，请使用新建的空库", conn.Config().Database, n)
}

// Restore loads the dump r into the database at address in one transaction; the connecting role owns the tables. It
// then sets the database name in Temporal's schema version, if there is one, and runs ANALYZE.
func Restore(ctx context.Context, address string, r io.Reader) error {
	if err := runTool(
		ctx, address, r, nil, "pg_restore", "--single-transaction", "--no-owner", "--no-privileges", "--no-comments",
	); err != nil {
		return err
	}
	conn, err := pgx.Connect(ctx, address)
	if err != nil {
		return err
	}
	defer conn.Close(ctx)
	// Temporal keeps the version of its schema under the name of the database, and does not start without it.
	_, err = conn.Exec(ctx, `DO $$ BEGIN IF to_regclass('schema_version') IS NOT NULL THEN
		UPDATE schema_version SET db_name = current_database(); END IF; END $$; ANALYZE`)
	return err
}

// runTool runs program (pg_dump or pg_restore) on the database at address. It passes the password in the environment,
// and removes the parameters that only pgx knows from the address. It refuses a pooler in transaction mode.
func runTool(ctx context.Context, address string, in io.Reader, out io.Writer, program string, args ...string) error {
	config, err := pgx.ParseConfig(address)
	u, wrong := url.Parse(address)
	if err != nil || wrong != nil || u.Scheme == "" {
		return errors.New("数据库的地址应写作 postgres://…")
	}

	switch p, err := pooler.Probe(ctx, address); {
	case err != nil:
		return err
	case p.Shared: // both programs empty the session's search_path, for whoever gets that session next
		return errors.New(
			"备份和恢复不能经过事务模式的连接池（如 PgBouncer）。请在这条命令的环境变量里给出直连 PostgreSQL 的地址",
		)
	}

	q := url.Values{}
	for name, values := range u.Query() {
		_, setting := config.RuntimeParams[name]
		if !setting && name != "password" && name != "default_query_exec_mode" &&
			!strings.HasSuffix(name, "_capacity") {
			q[name] = values
		}
	}

	u.User, u.RawQuery = url.User(config.User), q.Encode()
	var said bytes.Buffer
	cmd := exec.CommandContext(ctx, program, append(args, "--no-password", "--dbname="+u.String())...)
	cmd.Stdin = in
	cmd.Stdout = out
	cmd.Stderr = &said
	cmd.Env = append(os.Environ(), "PGPASSWORD="+config.Password)
	switch err := cmd.Run(); {
	case errors.Is(err, exec.ErrNotFound):
		return fmt.Errorf("未找到 %s，请安装与数据库同一版本的 postgresql-client", program)
	case err != nil:
		return fmt.Errorf("%s：%w：%s", program, err, &said)
	}

	return nil
}
