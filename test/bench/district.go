package main

import (
	"context"
	"fmt"
	"net/url"
	"slices"
	"strconv"
	"time"

	"gongzhi/internal/polls/consent"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/store/stores"
)

// The targets, at the 95th percentile.
const (
	maxGrowth = 1.5 // the growth of a list's time, when the closed cases grow tenfold
	maxReport = 200 * time.Millisecond
)

func searching(prefix string, texts ...string) (paths []string) {
	for _, text := range texts {
		paths = append(paths, prefix+"text="+url.QueryEscape(text))
	}
	return paths
}

// The lists, which must not grow with the closed cases; everybody's totals and search; the pages of leaders.
var (
	districtLists = []page{
		{"desk: counts", []string{"/tasks/counts"}},
		{"desk: 已办", []string{"/tasks?box=done"}},
		{
			"desk: other boxes",
			[]string{
				"/tasks?box=todo",
				"/tasks?box=overdue",
				"/duties",
				"/duties?box=overdue",
				"/cases?mine=true&open=true&sort=started",
				"/copies",
				"/copies?unread=true",
				"/me/messages",
			},
		},
		{"cases", []string{"/cases", "/cases?sort=started", "/cases?sort=changed", "/cases?open=true"}},
		{
			"cases: filters",
			[]string{
				"/cases?kind=admission", "/cases?kind=refusal&sort=changed", "/cases?state=completed",
				"/cases?state=withdrawn", "/cases?card=red", "/cases?unit=DJ-01", "/cases?mine=true&sort=started",
			},
		},
		{"case", []string{"/cases/{case}"}},
	}
	districtTotal = page{
		"cases: with total",
		[]string{"/cases?total=true", "/cases?total=true&open=true", "/cases?total=true&kind=purchase"},
	}
	districtSearch = page{
		"search",
		slices.Concat(
			searching("/cases?", "防汛", "清点 防汛", "社区 登记 协助", "2026-177", "没有这样的", "协助 没有这样的", "龘"),
			searching("/tasks?box=done&", "防汛", "2026-177", "没有这样的")),
	}
	leaderPages = []page{
		{"overview", []string{"/briefing?period=month", "/briefing?period=year", "/briefing?area=DJ-01"}},
		{
			"overview: lists",
			[]string{
				"/cases?focus=late",
				"/cases?focus=stuck",
				"/cases?focus=soon&area=DJ-01",
				"/cases?focus=ended&kind=" + string(consent.Kind),
			},
		},
	}
	monitoringTable = page{"monitoring", []string{"/ops/rows", "/ops/rows?unit=DJ-01"}}
)

// district measures the desk, the lists, the search and the overview before and after the closed cases grow tenfold.
func district(ctx context.Context, b *bench) error {
	fmt.Fprintf(
		b.out,
		`%d streets, %d communities, %d accounts. Closed cases are spread over %d years. Whole requests over the loopback, one after the
other, for six people who see much or little; every list also one page further. First requests count.
`,
		districtStreets,
		districtStreets*streetCommunities,
		districtAccounts,
		districtYears,
	)
	return b.onEach(ctx, "district", func(ctx context.Context, p *place) error {
		return p.inDistrict(ctx, func(l *loader) error {
			if err := p.loadDistrict(ctx, l, p.open, true); err != nil {
				return err
			}
			if err := p.loadDistrict(ctx, l, p.closed/10, false); err != nil {
				return err
			}

			few, err := p.readDistrict(ctx, l.store)
			if err != nil {
				return err
			}
			if err := p.growTenfoldWithSpells(ctx, l); err != nil {
				return err
			}

			many, err := p.readDistrict(ctx, l.store)
			if err != nil {
				return err
			}
			return p.printGrowth(few, many)
		})
	})
}

// findOpenCases returns the open cases that a person sees. The copies of closed cases have no record to show.
func findOpenCases(ctx context.Context, u *user) (things, error) {
	var list record.Page[record.Case]
	err := u.Get(ctx, "/cases?limit=200&open=true", &list)
	numbers := slicex.Map(list.Items, func(c record.Case) string { return url.PathEscape(c.Number) })
	return things{"{case}": numbers}, err
}

// readDistrict starts the product and has six people look at their pages.
func (p *place) readDistrict(ctx context.Context, st *stores.Store) (measured []look, err error) {
	staff := append(slices.Clone(districtLists), districtTotal, districtSearch)
	leaders := slices.Concat(staff, leaderPages)
	began := time.Now()

	err = p.running(ctx, func(s *shape) error {
		if _, err := firstSweep(ctx, st, began); err != nil {
			return err
		}
		for _, reader := range []struct {
			login string
			pages []page
		}{
			{"dj-b1.admission-office", leaders}, {"dj-01.street-head", leaders}, {"dj-01.street-office", leaders},
			{"dj-0101.community-director", staff}, {"dj-b9.department-clerk", staff},
			{"dj-b3.supervision", []page{monitoringTable}},
		} {
			seen, err := p.read(ctx, s.base, reader.login, reader.pages, findOpenCases)
			if err != nil {
				return err
			}
			measured = append(measured, seen...)
		}
		return nil
	})

	return measured, err
}

// printGrowth prints a line for each kind of page, from the requests with few and with many closed cases.
func (b *bench) printGrowth(few, many []look) error {
	var rows [][]string
	others := []page{districtTotal, districtSearch, monitoringTable}
	for i, p := range slices.Concat(districtLists, others, leaderPages) {
		before, _ := timesOf(p, few)
		after, queries := timesOf(p, many)
		ratio := after.at(95).Seconds() / before.at(95).Seconds()

		target := fmt.Sprintf("< %s: %s", maxReport, verdict(after.at(95) < maxReport))
		if i < len(districtLists) {
			target = fmt.Sprintf("≤ %.1f times, < %s: %s",
				maxGrowth, maxPage, verdict(ratio <= maxGrowth && after.at(95) < maxPage))
		}
		if len(after) == 0 {
			target = "not measured"
		}

		which, median := slowest(queries)
		rows = append(rows, []string{
			p.name,
			strconv.Itoa(len(after)),
			ms(before.at(95)),
			ms(after.at(95)),
			fmt.Sprintf("%.2f", ratio),
			target,
			ms(median),
			which,
		})
	}

	err := b.table(
		fmt.Sprintf(
			"page|requests|p95 ms: %d closed|%d closed|ratio|target|slowest query ms|which (person, address, pages on)",
			b.closed/10, b.closed,
		),
		rows,
	)

	b.printRefused(many)
	return err
}
