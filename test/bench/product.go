package main

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"log/slog"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"

	"gongzhi/internal/app"
	"gongzhi/internal/app/demo"
	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/embedded"
	"gongzhi/internal/store"
	"gongzhi/internal/store/stores"
	"gongzhi/server/auth"
	"gongzhi/test/pgtest"
)

// shape is a running product with its engine.
type shape struct {
	base   string // http://…
	engine *embedded.Server
	apps   []*app.App
}

// start runs the product on a migrated database. Split makes the API and the worker two programs, as in a cluster; they
// share this process, but not a connection. Dir holds the engine's file and the attachments.
func (b *bench) start(ctx context.Context, dir, database string, split bool) (_ *shape, err error) {
	log := slog.New(b.log)
	s := &shape{}
	defer func() {
		if err != nil {
			err = errors.Join(err, s.close())
		}
	}()

	if s.engine, err = b.startEngine(ctx, dir); err != nil {
		return nil, err
	}
	files := filepath.Join(dir, "files")
	if err := os.MkdirAll(files, 0o700); err != nil {
		return nil, err
	}

	cfg := config.Config{
		DatabaseURL:       database,
		TemporalAddress:   s.engine.HostPort(),
		TemporalNamespace: s.engine.Namespace(),
		TemporalAccess:    config.SharedCredential(s.engine.Credential()),
		Listen:            "127.0.0.1:0",
		BlobURL:           "file://" + files + "?no_tmp_dir=true",
		BallotKeyFile:     filepath.Join(dir, "ballot.key"),
		PayloadKey:        payloadKey,
	}

	parts := []app.Parts{{Server: true, Worker: true, Logger: log}}
	if split {
		parts = []app.Parts{{Server: true, Logger: log}, {Worker: true, Logger: log}}
	}

	for _, p := range parts {
		a, err := app.New(ctx, cfg, p)
		if err != nil {
			return nil, err
		}
		s.apps = append(s.apps, a)
		if p.Server {
			s.base = "http://" + a.Addr
		}
	}

	return s, nil
}

func (b *bench) startEngine(ctx context.Context, dir string) (*embedded.Server, error) {
	return embedded.Start(ctx, embedded.Options{
		Dir:    dir,
		Logger: slog.New(b.log),
		Beside: map[string]time.Duration{
			config.SweepsNamespace(embedded.DefaultNamespace): 24 * time.Hour,
		},
	})
}

func (s *shape) close() error {
	var errs []error
	for i := len(s.apps) - 1; i >= 0; i-- {
		errs = append(errs, s.apps[i].Close())
	}
	if s.engine != nil {
		errs = append(errs, s.engine.Stop())
	}
	return errors.Join(errs...)
}

// prepare makes a database with the units, people and lists of 星梧区. It is not a demonstration: time is real.
func prepare(ctx context.Context, database string) (*stores.Store, error) {
	if err := store.Migrate(ctx, database); err != nil {
		return nil, err
	}
	s, err := stores.Open(ctx, store.Options{URL: database})
	if err != nil {
		return nil, err
	}
	if err := demo.Seed(ctx, s, auth.HashPublished); err != nil {
		return nil, errors.Join(err, s.Close())
	}
	return s, nil
}

// database is one kind of database.
type database struct {
	name  string
	title string // the title of the shape that runs on it
	split bool
	make  func(ctx context.Context, dir string) (url string, drop func() error, err error)
}

// databases lists the chosen kinds, with the shape of the product that runs on each.
func (b *bench) databases() []database {
	all := []database{{
		name:  "SQLite",
		title: "gongzhi up: embedded engine and SQLite",
		split: false,
		make: func(_ context.Context, dir string) (string, func() error, error) {
			return "sqlite:" + filepath.Join(dir, "gongzhi.db"), func() error { return nil }, nil
		},
	}}
	if b.pg != nil {
		all = append(all, database{
			name:  "PostgreSQL",
			title: "server + worker: engine over TCP and PostgreSQL",
			split: true,
			make:  func(ctx context.Context, _ string) (string, func() error, error) { return b.pg.create(ctx) },
		})
	} else if b.database != "sqlite" {
		fmt.Fprintln(b.out, "PostgreSQL is missing on this machine: its half is not measured")
	}
	return slices.DeleteFunc(all, func(d database) bool {
		return b.database != "" && b.database != strings.ToLower(d.name)
	})
}

// postgres is a server: one that the caller started, or our own.
type postgres struct {
	admin string
	own   *pgtest.Instance
}

// openPostgres finds or starts a server. Where PostgreSQL is not installed it returns nil and says so.
func openPostgres(ctx context.Context) (*postgres, string, error) {
	if admin := os.Getenv(pgtest.EnvDSN); admin != "" {
		return &postgres{admin: admin}, "", nil
	}
	// Without autovacuum, PostgreSQL keeps the plans that it made for empty tables. It looks more often than its
	// default of a minute, because a benchmark writes the rows of months in that time.
	own, err := pgtest.Open(ctx, "autovacuum = on", "autovacuum_naptime = 10s")
	if pgtest.IsMissing(err) {
		return nil, err.Error(), nil
	}
	if err != nil {
		return nil, "", err
	}
	return &postgres{admin: own.Admin(), own: own}, "", nil
}

func (p *postgres) close() error {
	if p.own == nil {
		return nil
	}
	return p.own.Close()
}

// create makes an empty database and returns its address and how to drop it.
func (p *postgres) create(ctx context.Context) (string, func() error, error) {
	name := "bench_" + strings.ToLower(rand.Text())
	if err := execOn(ctx, p.admin, "CREATE DATABASE "+name+" TEMPLATE template0"); err != nil {
		return "", nil, err
	}

	u, err := url.Parse(p.admin)
	if err != nil {
		return "", nil, errors.New(pgtest.EnvDSN + " is not a URL")
	}
	u.Path = "/" + name

	return u.String(), func() error {
		ctx, cancel := context.WithTimeout(context.Background(), time.Minute) // also after an interrupt
		defer cancel()
		// WITH (FORCE) would fail on a worker of autovacuum, which only a superuser may terminate. A
		// plain drop stops it.
		disconnect := "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = current_user AND datname = '" +
			name + "'"
		if err := execOn(ctx, p.admin, disconnect); err != nil {
			return err
		}
		return execOn(ctx, p.admin, "DROP DATABASE IF EXISTS "+name)
	}, nil
}

func (p *postgres) version(ctx context.Context, missing string) string {
	if p == nil {
		return "none: " + missing
	}
	conn, err := pgx.Connect(ctx, p.admin)
	if err != nil {
		return "unknown: " + err.Error()
	}
	defer conn.Close(ctx)
	var version string
	const query = "SELECT current_setting('server_version') || ', autovacuum ' || current_setting('autovacuum')"
	if err := conn.QueryRow(ctx, query).Scan(&version); err != nil {
		return "unknown: " + err.Error()
	}
	return version
}

// payloadKey is the key of the engine's payloads, which the program shares with the benchmarks' own clients.
const payloadKey = "0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c"
