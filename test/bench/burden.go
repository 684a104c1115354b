package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/procedure"
	"gongzhi/server/admissions"
)

// burdenLedger measures the burden ledger (减负台账) of a full year beside the performance report (效能报表).
func burdenLedger(ctx context.Context, b *bench) error {
	year := calendar.DateOf(time.Now()).Year - 1
	fmt.Fprintf(b.out, "%d communities, %d admissions in %d, and %d other closed cases over %d years. Whole requests, "+
		"one after the other.\n", districtStreets*streetCommunities, b.admissions, year, b.closed, districtYears)

	return b.onEach(ctx, "burden", func(ctx context.Context, p *place) error {
		return p.inDistrict(ctx, func(l *loader) error {
			if err := p.loadOtherCases(ctx, l); err != nil {
				return err
			}
			admitted, err := p.loadAdmissions(ctx, l, year)
			if err != nil {
				return err
			}

			began := time.Now()
			return p.running(ctx, func(s *shape) error {
				if _, err := firstSweep(ctx, l.store, began); err != nil {
					return err
				}
				return p.compareWithReport(ctx, s.base, year, admitted)
			})
		})
	})
}

// loadOtherCases adds the closed cases that are no admissions. Nine in ten are copies, with the rows that the
// performance report reads.
func (p *place) loadOtherCases(ctx context.Context, l *loader) error {
	kinds := slices.DeleteFunc(slices.Clone(districtKinds), func(k procedure.Kind) bool { return k == admission.Kind })
	_, err := l.loadEach(ctx, p.closed/10, func(i, _ int) invented {
		return invented{seed: p.seed, index: l.n, area: l.areas[0], kind: kinds[i%len(kinds)], years: districtYears}
	})
	if err != nil {
		return err
	}
	return p.growTenfoldWithSpells(ctx, l)
}

// growTenfoldWithSpells is growTenfold, and also copies the rows that the performance report reads.
func (p *place) growTenfoldWithSpells(ctx context.Context, l *loader) error {
	if err := p.growTenfold(ctx, l); err != nil {
		return err
	}

	statement, err := l.raw.copyRows(ctx, "spells")
	if err != nil {
		return err
	}
	_, err = l.raw.ExecContext(ctx, statement)
	return err
}

// loadAdmissions adds the admissions of a year, and returns how many of them are admitted. It drops all messages, which
// the program would otherwise deliver during the measurement.
func (p *place) loadAdmissions(ctx context.Context, l *loader, year int) (admitted int, _ error) {
	done, err := l.loadEach(ctx, p.admissions, func(i, _ int) invented {
		c := invented{seed: p.seed, index: l.n, area: l.areas[0], kind: admission.Kind, year: year, open: i%10 == 0}
		if !c.isTurnedDown() {
			admitted++
		}
		return c
	})
	if err != nil {
		return 0, err
	}
	fmt.Fprintf(p.out, "loaded %d admissions with %d events in %s\n", p.admissions, done.events,
		done.took.Round(time.Second))

	_, err = l.raw.ExecContext(ctx, "DELETE FROM outbox")
	return admitted, errors.Join(err, p.vacuum(ctx, l.raw))
}

// compareWithReport prints the times of the ledger and of the report for readers who see much or little.
func (p *place) compareWithReport(ctx context.Context, base string, year, admitted int) error {
	const office = "dj-b1.admission-office"
	ledger := page{"减负台账", []string{fmt.Sprint("/reports/burden?year=", year)}}
	quarter := page{"效能报表: this quarter", []string{"/reports/performance"}}
	sameYear := page{"效能报表: the year", []string{fmt.Sprintf("/reports/performance?from=%d-01-01&to=%[1]d-12-31", year)}}
	pages := []page{ledger, quarter, sameYear}

	if err := p.readFirstLedger(ctx, base, office, ledger.paths[0], admitted); err != nil {
		return err
	}

	var rows [][]string
	for _, login := range []string{office, "dj-01.street-head", "dj-b9.department-head", "dj-0101.community-director"} {
		looks, err := p.read(ctx, base, login, pages, func(context.Context, *user) (things, error) { return nil, nil })
		if err != nil {
			return err
		}
		p.printRefused(looks)

		own, _ := timesOf(ledger, looks)
		for _, shown := range pages {
			times, _ := timesOf(shown, looks)
			target := ""
			if shown.name != ledger.name {
				target = "the ledger's median is no greater: " + verdict(own.at(50) <= times.at(50))
			}
			rows = append(rows, []string{login, shown.name, ms(times.at(50)), ms(times.at(100)), target})
		}
	}

	return p.table("reader|page|median ms|slowest ms|target", rows)
}

// readFirstLedger prints the time of the first request after the start, and checks its total.
func (p *place) readFirstLedger(ctx context.Context, base, login, path string, admitted int) error {
	u, err := signIn(ctx, base, login)
	if err != nil {
		return err
	}
	defer u.close()

	var view admissions.BurdenView
	began := time.Now()
	if err := u.Get(ctx, path, &view); err != nil {
		return err
	}
	fmt.Fprintf(p.out, "the first ledger after the start, with %d communities: %s ms\n", len(view.Communities),
		ms(time.Since(began)))

	if view.Total.Admitted != admitted || view.Total.Refused != p.admissions-admitted {
		return fmt.Errorf("of %d admissions %d were admitted, but the ledger has %+v", p.admissions, admitted, view.Total)
	}
	return nil
}
