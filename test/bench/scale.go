package main

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"

	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/embedded"
)

// size is how many a cluster has of each.
type size struct{ servers, workers, shards int }

// scale measures clusters of real programs.
func scale(ctx context.Context, b *bench) error {
	if b.pg == nil || b.database == "sqlite" {
		return nil
	}

	fmt.Fprintf(
		b.out,
		`Each server and worker is a process, and Temporal keeps its data in PostgreSQL. %d decisions as in the figure «decisions», by %d clients.
CPU is in ms a decision; «the rest» is all else on the machine: PostgreSQL and the clients. The first size comes again last, to show the noise.
`,
		b.decisions,
		b.clients,
	)

	var rows [][]string
	databases := b.databases()
	sizes := []size{{1, 1, 1}, {2, 1, 1}, {3, 1, 1}, {1, 2, 1}, {1, 3, 1}, {1, 1, 2}, {1, 1, 3}, {1, 1, 1}}
	if b.quick {
		sizes = []size{{2, 2, 2}}
	}

	for i, s := range sizes {
		err := b.on(ctx, databases[len(databases)-1], "scale", func(ctx context.Context, p *place) (err error) {
			engineDSN, drop, err := b.pg.create(ctx)
			if err != nil {
				return err
			}
			c := &cluster{place: p}
			defer func() { err = errors.Join(err, c.stop(), drop()) }()
			if err = c.start(ctx, s, engineDSN); err == nil && i == 0 {
				err = c.idle(ctx)
			}
			if err != nil {
				return err
			}
			row, err := c.measure(ctx)
			rows = append(rows, append([]string{fmt.Sprintf("%d, %d, %d", s.servers, s.workers, s.shards)}, row...))
			return err
		})
		if err != nil {
			return err
		}
	}

	return b.table("servers, workers, shards|per second|p95 ms|CPU: Temporal|workers|servers|the rest|connections|MiB: Temporal, a worker, a server",
		rows)
}

// cluster is Temporal, the workers and the servers, in this order.
type cluster struct {
	*place
	programs [3][]*program
}

func (c *cluster) start(ctx context.Context, s size, engineDSN string) error {
	root, err := checkout(ctx)
	if err != nil {
		return err
	}

	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return err
	}
	engine := l.Addr().String()
	_ = l.Close() // it was only to find a port

	commands := [][]string{
		{"engine", engineDSN, engine, config.SweepsNamespace(embedded.DefaultNamespace)},
		{"gongzhi-worker"},
		{"gongzhi-server"},
	}

	for kind, n := range []int{1, s.workers, s.servers} {
		path, err := c.program(ctx, commands[kind][0])
		if err != nil {
			return err
		}
		for range n {
			cmd := exec.CommandContext(ctx, path, commands[kind][1:]...)
			cmd.Env = []string{
				"DYNAMIC_CONFIG_FILE_PATH=" + root + "/deploy/temporal/dynamicconfig.yaml",
				"NUM_HISTORY_SHARDS=" + strconv.Itoa(s.shards),
				"GONGZHI_DATABASE_URL=" + c.address,
				"GONGZHI_TEMPORAL_ADDRESS=" + engine,
				"GONGZHI_LISTEN=127.0.0.1:0",
				"GONGZHI_BLOB_URL=file://" + c.dir,
				"GONGZHI_ENV_FILE=/dev/null",
				"GONGZHI_BALLOT_KEY_FILE=" + filepath.Join(c.dir, "ballot.key"),
			}
			p, _, err := launch(ctx, cmd)
			if err != nil {
				return err
			}
			c.programs[kind] = append(c.programs[kind], p)
		}
	}

	return nil
}

func (c *cluster) stop() (err error) {
	for _, p := range slices.Backward(slices.Concat(c.programs[:]...)) {
		err = errors.Join(err, p.stop())
	}
	return err
}

func (c *cluster) ask(ctx context.Context, query string) (n int64, err error) {
	conn, err := pgx.Connect(ctx, c.address)
	if err != nil {
		return 0, err
	}
	defer conn.Close(ctx)
	err = conn.QueryRow(ctx, query).Scan(&n)
	return n, err
}

// idle says how much a cluster writes in which nobody works, once its start is over.
func (c *cluster) idle(ctx context.Context) (err error) {
	var at [2]int64
	for i, wait := range []time.Duration{c.rest / 3, c.rest} {
		select {
		case <-time.After(wait):
		case <-ctx.Done():
		}
		if at[i], err = c.ask(ctx, "SELECT (pg_current_wal_lsn() - '0/0')::bigint"); err != nil {
			return err
		}
	}
	fmt.Fprintf(c.out, "idle for %s: %d kB of WAL\n", c.rest, (at[1]-at[0])/1000)
	return nil
}

func (c *cluster) measure(ctx context.Context) ([]string, error) {
	servers := c.programs[2]
	tasks, err := c.fileRevisions(ctx, servers[0].base, c.decisions)
	if err != nil {
		return nil, err
	}

	street := make([]*user, c.clients)
	for i := range street {
		if street[i], err = signIn(ctx, servers[i%len(servers)].base, deciderLogin); err != nil {
			return nil, err
		}
		defer street[i].close()
	}

	before := c.ticks()
	done, err := c.stretch(ctx, 0, len(tasks), func(ctx context.Context, client, i int) (bool, error) {
		return street[client].decide(ctx, tasks[i])
	})
	if err != nil {
		return nil, err
	}

	row := []string{fmt.Sprintf("%.0f", done.rate()), ms(done.took.at(95))}
	for i, after := range c.ticks() {
		row = append(row, ms(time.Duration(after-before[i])*10*time.Millisecond/time.Duration(done.done)))
	}

	var held []int
	for _, of := range c.programs {
		m, err := of[0].rested(ctx, 0)
		if err != nil {
			return nil, err
		}
		held = append(held, m.rss)
	}

	connections, err := c.ask(ctx, "SELECT count(*) FROM pg_stat_activity WHERE datname LIKE 'bench%'")
	return append(row, fmt.Sprint(connections), fmt.Sprint(held)), err
}

// ticks are the hundredths of a second that each kind of program has worked, and all else.
func (c *cluster) ticks() (of [4]int) {
	for kind, all := range c.programs {
		for _, p := range all {
			of[kind] += p.ticks()
		}
	}
	of[3] = sumTicks("/proc/stat", 1, 2, 3, 6, 7) - of[0] - of[1] - of[2]
	return of
}

// sumTicks adds up fields of a stat file of the kernel.
func sumTicks(path string, columns ...int) (n int) {
	for i, field := range strings.Fields(firstLine(path)) {
		if v, err := strconv.Atoi(field); err == nil && slices.Contains(columns, i) {
			n += v
		}
	}
	return n
}

// ticks are the hundredths of a second that a program has worked.
func (p *program) ticks() int {
	return sumTicks(fmt.Sprintf("/proc/%d/stat", p.cmd.Process.Pid), 13, 14)
}
