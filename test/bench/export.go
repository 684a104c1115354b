package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"time"

	"github.com/xuri/excelize/v2"

	"gongzhi/internal/apiclient"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/slicex"
)

// The targets of an export with fields.
const (
	maxTimesOfRelease = 3 // whose export has no fields
	maxTimesOfTenth   = 12
	maxExportMB       = 300
)

const exportRounds = 3

// ledger is the export of one procedure's cases.
type ledger struct {
	title, login string
	kind         procedure.Kind
	filers       func(a *area) []procedure.Holder
	invent       func(s *script, filer procedure.Holder) story
	corrected    string // a cell that only a corrected form has
}

// ledgers returns a procedure with a wide form, and a designed one whose private field and replies need its tasks.
func ledgers() []ledger {
	return []ledger{
		{
			title:     "small purchases",
			login:     "audit.dou",
			kind:      purchases.Small,
			filers:    func(a *area) []procedure.Holder { return a.streets },
			invent:    (*script).inventSmallPurchase,
			corrected: "为民服务经费",
		},
		{
			title:     "reports",
			login:     "cy.ye",
			kind:      "xw-report",
			filers:    func(a *area) []procedure.Holder { return a.communities },
			invent:    (*script).inventReport,
			corrected: "其他",
		},
	}
}

// exports measures the export of cases with their fields on the real program gongzhi-server. With -against, a
// release's server exports the same cases without fields.
func exports(ctx context.Context, b *bench) error {
	if b.pg == nil || b.database == "sqlite" {
		return nil
	}
	programs, err := b.comparedPrograms(ctx, "gongzhi-server")
	if err != nil {
		return err
	}

	fmt.Fprintf(b.out, "%d closed cases of each procedure. Medians of %d whole requests, which take turns.\n",
		b.exported, exportRounds)
	databases := b.databases()
	return b.on(ctx, databases[len(databases)-1], "export", func(ctx context.Context, p *place) error {
		// A database takes its engine at the first start, and refuses an empty one once it has cases.
		if err := p.running(ctx, func(*shape) error { return nil }); err != nil {
			return err
		}
		var tenthUnits []string
		err := p.inDistrict(ctx, func(l *loader) (err error) {
			tenthUnits, err = p.loadLedgers(ctx, l)
			return err
		})
		if err != nil {
			return err
		}

		var rows [][]string
		for i, g := range ledgers() { // each on a new server, which holds no memory of the last
			err := p.serving(ctx, programs, func(servers []*program) error {
				measured, err := p.measureLedger(ctx, servers, g, tenthUnits[i])
				rows = append(rows, measured...)
				return err
			})
			if err != nil {
				return fmt.Errorf("%s: %w", g.title, err)
			}
		}
		return p.table("export|seconds|server's CPU s|MB above rest|target", rows)
	})
}

// loadLedgers adds the cases of each ledger, of which nine in ten are copies. It returns for each ledger the unit that
// has filed a tenth of them.
func (p *place) loadLedgers(ctx context.Context, l *loader) (tenthUnits []string, _ error) {
	demo, err := demoArea(ctx, l.store)
	if err = errors.Join(err, l.store.ReloadPublished(ctx)); err != nil {
		return nil, err
	}

	for _, g := range ledgers() {
		kind := slicex.First(l.store.Catalog(), func(k procedure.Procedure) bool { return k.Kind == g.kind })
		first := g.filers(demo)[0]
		others := slicex.Filter(g.filers(demo), func(h procedure.Holder) bool { return h.Unit != first.Unit })
		tenthUnits = append(tenthUnits, first.Unit)

		done, err := l.loadEach(ctx, p.exported/10, func(i, _ int) invented {
			filer := others[i%len(others)]
			if i%10 == 0 {
				filer = first
			}
			c := invented{seed: p.seed, index: l.n, area: demo, kind: g.kind}
			c.story = new(g.invent(l.script(c), filer))
			c.story.kind = kind
			return c
		})
		if err != nil {
			return nil, err
		}
		fmt.Fprintf(p.out, "loaded %d %s in %s\n", len(done.numbers), g.title, done.took.Round(time.Second))
	}

	if err := l.store.EncryptWith(ctx, p.secret); err != nil { // the loader stores private fields as plain text
		return nil, err
	}
	if err := p.copyClosedCases(ctx, l); err != nil {
		return nil, err
	}

	// The server would index the copies at its start, though nothing is searched here.
	_, err = l.raw.ExecContext(ctx, "INSERT INTO fts_cases SELECT twin, '' FROM twins")
	return tenthUnits, errors.Join(err, p.vacuum(ctx, l.raw))
}

// exportSide is one of the requests that take turns.
type exportSide struct {
	title, query string
	rows         int
	wanted       string  // the text of a cell
	limit        float64 // how many times as long the first side may take; 0: there is no target
	server       *program

	took, cpu sample
	file      []byte
}

// exportSides returns the whole export with fields, and then those with which it is compared.
func (b *bench) exportSides(servers []*program, g ledger, tenthUnit string) []*exportSide {
	const closed = "已办结"
	today := servers[0]
	sides := []*exportSide{
		{title: "with fields", query: "&fields=true", rows: b.exported, wanted: g.corrected, server: today},
		{
			title:  "with fields",
			query:  "&fields=true&unit=" + tenthUnit,
			rows:   b.exported / 10,
			wanted: closed,
			limit:  maxTimesOfTenth,
			server: today,
		},
		{title: "without fields", rows: b.exported, wanted: closed, server: today},
	}

	for _, release := range servers[1:] {
		sides = append(sides, &exportSide{
			title:  "without fields, on the release",
			rows:   b.exported,
			wanted: closed,
			limit:  maxTimesOfRelease,
			server: release,
		})
	}
	return sides
}

// measureLedger returns the table's rows for one ledger. The first of the servers is today's.
func (b *bench) measureLedger(ctx context.Context, servers []*program, g ledger, tenthUnit string) ([][]string, error) {
	users := map[*program]*user{}
	for _, server := range servers {
		u, err := signIn(ctx, server.base, g.login)
		if err != nil {
			return nil, err
		}
		defer u.close()
		u.HTTP.Timeout = 0
		users[server] = u
	}

	rest, err := servers[0].memory()
	if err = errors.Join(err, servers[0].resetPeak()); err != nil {
		return nil, err
	}

	sides := b.exportSides(servers, g, tenthUnit)
	for range exportRounds {
		for _, side := range sides {
			if err := side.download(ctx, users[side.server], g.kind); err != nil {
				return nil, err
			}
		}
	}

	after, err := servers[0].memory()
	for _, side := range sides {
		err = errors.Join(err, side.check())
	}
	if err != nil {
		return nil, err
	}

	all, above := sides[0], (after.peak-rest.rss)<<20/1e6
	memoryTarget := fmt.Sprintf("≤ %d MB: %s", maxExportMB, verdict(above <= maxExportMB))
	rows := [][]string{all.row(g, fmt.Sprint(above), memoryTarget)}
	for _, side := range sides[1:] {
		ratio := all.took.at(50).Seconds() / side.took.at(50).Seconds()
		target := fmt.Sprintf("the first takes %.1f times as long", ratio)
		if side.limit > 0 {
			target += ", " + atMost(side.limit)(ratio)
		}
		rows = append(rows, side.row(g, "", target))
	}
	return rows, nil
}

func (e *exportSide) row(g ledger, memory, target string) []string {
	return []string{
		fmt.Sprintf("%s: %d %s", g.title, e.rows, e.title),
		fmt.Sprintf("%.2f", e.took.at(50).Seconds()),
		fmt.Sprintf("%.2f", e.cpu.at(50).Seconds()),
		memory,
		target,
	}
}

func (e *exportSide) download(ctx context.Context, u *user, kind procedure.Kind) error {
	const tick = 10 * time.Millisecond
	began, ticks := time.Now(), e.server.ticks()
	r, err := u.Send(ctx, apiclient.Request{Method: http.MethodGet, Path: "/cases.xlsx?kind=" + string(kind) + e.query})
	if err != nil {
		return err
	}

	e.took = append(e.took, time.Since(began))
	e.cpu = append(e.cpu, time.Duration(e.server.ticks()-ticks)*tick)
	e.file = r.Body
	return r.Err()
}

// check returns an error unless the last file has a row for each case, and the wanted cell.
func (e *exportSide) check() error {
	book, err := excelize.OpenReader(bytes.NewReader(e.file))
	if err != nil {
		return err
	}
	defer book.Close()
	rows, err := book.Rows("办件")
	if err != nil {
		return err
	}
	defer rows.Close()

	count, isFound := -1, false // the first row has the headings
	for ; rows.Next(); count++ {
		if !isFound {
			cells, _ := rows.Columns() // an unreadable row lacks the text
			isFound = slices.Contains(cells, e.wanted)
		}
	}
	if count != e.rows || !isFound {
		return fmt.Errorf("the export %s has %d of %d rows; %s is found: %t", e.title, count, e.rows, e.wanted, isFound)
	}
	return nil
}
