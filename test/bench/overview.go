package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"os/exec"
	"path/filepath"
	"time"

	"gongzhi/internal/apiclient"
	"gongzhi/internal/embedded"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store/stores"
)

// requestsInRound is how often each server answers each page in a round.
const requestsInRound = 20

// leaderView is a page of the figure overview, with its reader. formerPath is what the same page asks of a release, if
// that differs.
type leaderView struct{ title, login, path, formerPath string }

func leaderViews() []leaderView {
	const district, street = "dj-b3.supervision", "dj-01.street-head"
	return []leaderView{
		{title: "总览, district", login: district, path: "/briefing?period=month", formerPath: "/overview"},
		{title: "总览, street", login: street, path: "/briefing?period=month", formerPath: "/overview"},
		{title: "总览 of the year, district", login: district, path: "/briefing?period=year", formerPath: "/overview"},
		{title: "总览 of the year, street", login: street, path: "/briefing?period=year", formerPath: "/overview"},
		{title: "效能报表, district", login: district, path: "/reports/performance"},
		{title: "效能报表, street", login: street, path: "/reports/performance"},
	}
}

// overview measures 总览 and 效能报表 on the real program gongzhi-server. With -against, a release's server runs beside
// it on the same database, and the two take turns.
func overview(ctx context.Context, b *bench) error {
	if b.pg == nil || b.database == "sqlite" {
		return nil
	}

	programs, err := b.comparedPrograms(ctx, "gongzhi-server")
	if err != nil {
		return err
	}

	fmt.Fprintf(b.out, "%d open and %d closed cases in %d streets. Whole requests, one after the other; the report is "+
		"that of this quarter.\n", b.open, b.closed, districtStreets)
	databases := b.databases()
	return b.on(ctx, databases[len(databases)-1], "overview", func(ctx context.Context, p *place) error {
		if err := p.loadSweptDistrict(ctx); err != nil {
			return err
		}
		return p.serving(ctx, programs, func(servers []*program) error {
			return p.compareServers(ctx, slicex.Map(servers, func(s *program) string { return s.base }))
		})
	})
}

// loadSweptDistrict loads the district's cases, and lets one sweep find what is stuck among them.
func (p *place) loadSweptDistrict(ctx context.Context) error {
	// A database takes its engine at the first start, and refuses an empty one once it has cases.
	if err := p.running(ctx, func(*shape) error { return nil }); err != nil {
		return err
	}

	return p.inDistrict(ctx, func(l *loader) error {
		if err := p.loadDistrict(ctx, l, p.open, true); err != nil {
			return err
		}
		if err := p.loadDistrict(ctx, l, p.closed/10, false); err != nil {
			return err
		}
		if err := p.growTenfoldWithSpells(ctx, l); err != nil {
			return err
		}

		began := time.Now()
		err := p.running(ctx, func(*shape) error {
			_, err := firstSweep(ctx, l.store, began)
			return err
		})
		return errors.Join(err, p.vacuum(ctx, l.raw))
	})
}

// serving does work while some programs run on the place's database and engine. Unless a worker is among them, the
// data stands still.
func (p *place) serving(ctx context.Context, programs []string, work func(running []*program) error) (err error) {
	// The release may use today's schema, since it reads no file and no payload that today's code has encrypted.
	if p.against != "" {
		admit := func(s *stores.Store) error { return s.SaveSetting(ctx, "schema.oldest", "0") }
		if err := p.stored(ctx, admit); err != nil {
			return err
		}
	}

	engine, err := p.startEngine(ctx, p.dir)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, engine.Stop()) }()

	var running []*program
	for _, path := range programs {
		cmd := exec.CommandContext(ctx, path)
		cmd.Env = p.serverSettings(engine)
		started, _, failure := launch(ctx, cmd)
		if failure != nil {
			return fmt.Errorf("%s: %w", path, failure)
		}
		defer func() { err = errors.Join(err, started.stop()) }()
		running = append(running, started)
	}

	return work(running)
}

// comparedPrograms returns the path of today's program of a name and, with -against, that of the release's.
func (b *bench) comparedPrograms(ctx context.Context, name string) ([]string, error) {
	today, err := b.program(ctx, name)
	if err != nil || b.against == "" {
		return []string{today}, err
	}
	return []string{today, filepath.Join(b.against, name)}, nil
}

func (p *place) serverSettings(engine *embedded.Server) []string {
	return []string{
		"GONGZHI_DATABASE_URL=" + p.address,
		"GONGZHI_TEMPORAL_ADDRESS=" + engine.HostPort(),
		"GONGZHI_TEMPORAL_CA=" + engine.Credential(),
		"GONGZHI_TEMPORAL_CERT=" + engine.Credential(),
		"GONGZHI_TEMPORAL_KEY=" + engine.Credential(),
		"GONGZHI_LISTEN=127.0.0.1:0",
		"GONGZHI_BLOB_URL=file://" + filepath.Join(p.dir, "files"),
		"GONGZHI_ENV_FILE=/dev/null",
		"GONGZHI_BALLOT_KEY_FILE=" + filepath.Join(p.dir, "ballot.key"),
		"GONGZHI_PAYLOAD_KEY=" + payloadKey,
	}
}

// compareServers prints the median time of each page on today's server and, if bases has a second, on the release's.
func (b *bench) compareServers(ctx context.Context, bases []string) error {
	head := "page|today ms"
	if len(bases) > 1 {
		head += "|release ms|today's speed by round, as a multiple of the release's"
	}

	var rows [][]string
	for _, view := range leaderViews() {
		done, ratios, err := view.readInTurns(ctx, bases)
		if err != nil {
			return fmt.Errorf("%s: %w", view.title, err)
		}

		row := []string{view.title}
		for _, side := range done {
			row = append(row, ms(side.took.at(50)))
		}
		if len(bases) > 1 {
			row = append(row, ratios)
		}
		rows = append(rows, row)
	}

	return b.table(head, rows)
}

// readInTurns asks the servers for the page in turn, one request at a time.
func (v leaderView) readInTurns(ctx context.Context, bases []string) (done []pace, ratios string, err error) {
	var sides []func(first, n int) (pace, error)
	paths := []string{v.path, cmp.Or(v.formerPath, v.path)}
	for i, base := range bases {
		u, err := signIn(ctx, base, v.login)
		if err != nil {
			return nil, "", err
		}
		defer u.close()

		sides = append(sides, func(_, n int) (pace, error) {
			return timed(ctx, 1, n, func(ctx context.Context, _, _ int) error {
				r, err := u.Send(ctx, apiclient.Request{Method: http.MethodGet, Path: paths[i]})
				if err != nil {
					return err
				}
				return r.Err()
			})
		})
	}

	return inTurns(requestsInRound, 1, sides...)
}
