package main

import (
	"context"
	"crypto/rand"
	"encoding/hex"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/jackc/pgx/v5"

	"gongzhi/internal/procedure/catalog"
	"gongzhi/internal/store"
	"gongzhi/internal/store/stores"
)

// place is a fresh database with the units and people of 星梧区, and a folder beside it.
type place struct {
	*bench
	database
	dir, address string
	secret       [32]byte // the secret of the installation
}

// onEach does work in a place of each kind, one after the other.
func (b *bench) onEach(ctx context.Context, purpose string, work func(ctx context.Context, p *place) error) error {
	for _, d := range b.databases() {
		fmt.Fprintf(b.out, "\n%s\n", d.title)
		err := b.on(ctx, d, purpose, func(ctx context.Context, p *place) error {
			// A database takes its engine at the first start, and refuses an empty one once it has cases.
			if err := p.running(ctx, func(*shape) error { return nil }); err != nil {
				return err
			}
			return work(ctx, p)
		})
		if err != nil {
			return fmt.Errorf("%s: %w", d.name, err)
		}
	}
	return nil
}

func (b *bench) on(
	ctx context.Context, d database, purpose string, work func(ctx context.Context, p *place) error,
) (err error) {
	p := &place{bench: b, database: d}
	if p.dir, err = b.folder(purpose + "-" + d.name); err != nil {
		return err
	}

	_, _ = rand.Read(p.secret[:]) // never fails
	err = os.WriteFile(filepath.Join(p.dir, "ballot.key"), []byte(hex.EncodeToString(p.secret[:])), 0o600)
	if err != nil {
		return err
	}

	var drop func() error
	if p.address, drop, err = d.make(ctx, p.dir); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, drop()) }()

	st, err := prepare(ctx, p.address)
	if err == nil {
		err = st.Close()
	}
	if err != nil {
		return err
	}

	return work(ctx, p)
}

// running does work while the product runs.
func (p *place) running(ctx context.Context, work func(s *shape) error) (err error) {
	s, err := p.start(ctx, p.dir, p.address, p.split)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, s.close()) }()
	return work(s)
}

// runningAs is like running, for work that one user does.
func (p *place) runningAs(ctx context.Context, login string, work func(u *user) error) error {
	return p.running(ctx, func(s *shape) error {
		u, err := signIn(ctx, s.base, login)
		if err != nil {
			return err
		}
		defer u.close()
		return work(u)
	})
}

// stored does work with the store alone.
func (p *place) stored(ctx context.Context, work func(s *stores.Store) error) (err error) {
	s, err := stores.Open(ctx, store.Options{URL: p.address, Catalog: catalog.All()})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, s.Close()) }()
	if err := s.EncryptWith(ctx, p.secret); err != nil {
		return err
	}
	return work(s)
}

// analyse tells PostgreSQL what was loaded. Autovacuum would find out only after the measurement has begun.
func analyse(ctx context.Context, address string) error {
	if !strings.HasPrefix(address, "postgres") {
		return nil
	}
	return execOn(ctx, address, "ANALYZE")
}

// execOn runs a statement on PostgreSQL, over a connection of its own.
func execOn(ctx context.Context, address, statement string) error {
	conn, err := pgx.Connect(ctx, address)
	if err != nil {
		return err
	}
	_, err = conn.Exec(ctx, statement)
	return errors.Join(err, conn.Close(ctx))
}
