package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/admissions/refusal"
	"gongzhi/internal/app/demo"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/notify"
	"gongzhi/internal/polls/consent"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/internal/record"
	"gongzhi/internal/store/stores"
	"gongzhi/server/auth"
)

// The shape of a real district.
const (
	districtDepartments = 25
	districtStreets     = 5
	streetCommunities   = 26
	districtAccounts    = 500
	districtYears       = 5
)

// districtKinds is the mix of cases: applications, refusals, and three in twenty votes, elections and purchases.
var districtKinds = slices.Concat(
	slices.Repeat([]procedure.Kind{admission.Kind}, 9),
	slices.Repeat([]procedure.Kind{refusal.Kind}, 8),
	[]procedure.Kind{consent.Kind, election.Kind, purchase.Kind},
)

// districtLoader creates the district's units and accounts, and returns a loader for its cases.
func districtLoader(ctx context.Context, s *stores.Store, raw *rawDB) (*loader, error) {
	a, err := realDistrict(ctx, s)
	if err != nil {
		return nil, err
	}
	cal, err := s.Calendar(ctx, "")
	if err != nil {
		return nil, err
	}
	m, err := newMaker(time.Now(), cal)
	return &loader{maker: m, store: s, raw: raw, areas: []*area{a}, last: map[series]int{}}, err
}

// loadDistrict adds n open or closed cases with their in-app messages. Nobody reads a message or a copy.
func (p *place) loadDistrict(ctx context.Context, l *loader, n int, open bool) error {
	began := time.Now()
	done, err := l.loadEach(ctx, n, func(int, int) invented {
		return invented{
			seed:  p.seed,
			index: l.n,
			area:  l.areas[0],
			kind:  districtKinds[l.n%len(districtKinds)],
			open:  open,
			years: districtYears,
		}
	})

	messages := 0
	for more := true; more && err == nil; {
		var fanned notify.Fanned
		fanned, err = l.store.FanOut(ctx, notify.Tick{Engine: l.now, Case: l.now})
		messages, more = messages+fanned.Deliveries, fanned.More
	}

	fmt.Fprintf(p.out, "loaded %d %s cases with %d events and %d messages in %s\n",
		n, map[bool]string{true: "open", false: "closed"}[open], done.events, messages,
		time.Since(began).Round(time.Second))
	return errors.Join(err, p.vacuum(ctx, l.raw))
}

// vacuum does for PostgreSQL what a server in use does by itself; the one of the tests has that switched off.
func (p *place) vacuum(ctx context.Context, raw *rawDB) error {
	if !p.split {
		return nil
	}
	_, err := raw.ExecContext(ctx, "VACUUM ANALYZE")
	return err
}

// growTenfold copies each closed case nine times under new numbers, in the tables that lists read. Recording the events
// of so many cases would take a quarter of an hour on each database.
func (p *place) growTenfold(ctx context.Context, l *loader) error {
	began := time.Now()
	if err := p.copyClosedCases(ctx, l); err != nil {
		return err
	}

	copied := time.Now()
	err := l.store.IndexForms(ctx)
	fmt.Fprintf(p.out, "copied the closed cases nine times in %s, and indexed the copies in %s\n",
		copied.Sub(began).Round(time.Second), time.Since(copied).Round(time.Second))
	return errors.Join(err, p.vacuum(ctx, l.raw))
}

// copyClosedCases is growTenfold without the full-text index.
func (p *place) copyClosedCases(ctx context.Context, l *loader) error {
	statements := []string{
		`CREATE TABLE twins AS SELECT number AS original, number || '-' || k.column1 AS twin, CAST(k.column1 AS BIGINT) AS k
		FROM (VALUES ('1'), ('2'), ('3'), ('4'), ('5'), ('6'), ('7'), ('8'), ('9')) AS k CROSS JOIN cases WHERE open = FALSE ORDER BY 2`,
	}

	for _, table := range []string{
		"case_holders", "case_areas", "case_words", "case_form_units", "tasks", "copies", "deliveries", "cases",
	} {
		statement, err := l.raw.copyRows(ctx, table)
		if err != nil {
			return err
		}
		statements = append(statements, statement)
	}

	statements = append(statements, "UPDATE desk_counts SET n = 10 * n",
		"UPDATE outbox_head SET last = (SELECT coalesce(max(n), 0) FROM deliveries)")
	if !p.split {
		statements = slices.Insert(statements, 0, "PRAGMA cache_size = -500000")
	}

	for _, statement := range statements {
		if _, err := l.raw.ExecContext(ctx, statement); err != nil {
			return fmt.Errorf("%s: %w", statement, err)
		}
	}

	return l.raw.copyTables(ctx, "chains", "events", "commands", "filings", "private_keys")
}

// copyRows returns the statement that copies a table's rows for each twin. Times differ by seconds.
func (r *rawDB) copyRows(ctx context.Context, table string) (string, error) {
	rows, err := r.QueryContext(ctx, "SELECT * FROM "+table+" LIMIT 0")
	if err != nil {
		return "", err
	}

	columns, err := rows.Columns()
	key := "case_number"
	for i, name := range columns {
		switch name {
		case "number":
			key = name
			fallthrough
		case "case_number", "task", "source", "search", "body":
			columns[i] = "replace(" + name + ", original, twin)"
		case "id": // that of a delivery is a hash
			columns[i] = "CASE WHEN id LIKE original || '%' THEN replace(id, original, twin) ELSE id || k END"
		case "started_at", "changed_at", "closed_at", "at":
			columns[i] += " - k * 1000000"
		case "n":
			columns[i] += " + k * (SELECT last FROM outbox_head)"
		}
	}

	return fmt.Sprintf("INSERT INTO %s SELECT %s FROM twins CROSS JOIN %[1]s WHERE %[3]s = original",
			table, strings.Join(columns, ", "), key),
		errors.Join(err, rows.Err(), rows.Close())
}

// inDistrict does work with a loader for a new district of real size.
func (p *place) inDistrict(ctx context.Context, work func(l *loader) error) error {
	return p.stored(ctx, func(s *stores.Store) (err error) {
		raw, err := openRaw(p.address, 4)
		if err != nil {
			return err
		}
		defer func() { err = errors.Join(err, raw.Close()) }()
		l, err := districtLoader(ctx, s, raw)
		if err != nil {
			return err
		}
		return work(l)
	})
}

// realDistrict makes the units and accounts. Every community's director is also its Party secretary (一肩挑).
func realDistrict(ctx context.Context, s *stores.Store) (currentArea *area, err error) {
	currentArea = &area{code: "DJ", actors: map[procedure.Holder]procedure.Actor{}}
	hash, err := auth.HashPublished(demo.Password)
	unit := func(code, name string, level procedure.Level, above record.Unit) record.Unit {
		u := record.Unit{
			Code:     code,
			Name:     name,
			Level:    level,
			District: currentArea.code,
			Parent:   above.Code,
			Path:     above.Path + code + "/",
		}
		if err == nil {
			err = s.SaveUnit(ctx, u)
		}
		return u
	}

	accounts := 0
	hire := func(u record.Unit, roles ...procedure.Role) {
		if accounts == districtAccounts {
			return
		}

		user := record.User{
			ID:   strings.ToLower(u.Code) + "." + strings.ReplaceAll(string(roles[0]), ".", "-"),
			Name: fmt.Sprint("示例-", accounts),
		}
		if err == nil {
			err = s.CreateUser(ctx, user, hash)
		}

		for i, role := range roles {
			currentArea.put(seatOf(u.Code, u.Name, role), user.ID, user.Name)
			if err == nil {
				err = s.SavePost(ctx, record.Post{
					ID:       fmt.Sprint(user.ID, i),
					User:     user.ID,
					Unit:     u.Code,
					Role:     role,
					RoleName: role.Title(),
					From:     "2026-01-01",
				})
			}
		}

		accounts++
	}

	top := unit(currentArea.code, "东江区", procedure.District, record.Unit{Code: "YT", Path: "/YT/"})
	offices := append([]procedure.Role{
		procedure.AdmissionOffice, procedure.JointMeeting, procedure.Supervision,
	}, slices.Repeat([]procedure.Role{procedure.AdmissionMember}, 6)...)
	for i := range districtDepartments {
		u := unit(fmt.Sprint("DJ-B", i+1), fmt.Sprintf("东江区第%d局", i+1), procedure.Department, top)
		hire(u, procedure.DepartmentClerk)
		hire(u, procedure.DepartmentHead)
		if i < len(offices) {
			hire(u, offices[i])
		}
	}

	var communities []record.Unit
	for i := range districtStreets {
		street := unit(fmt.Sprintf("DJ-%02d", i+1), fmt.Sprintf("第%d街道", i+1), procedure.Street, top)
		hire(street, procedure.StreetHead)
		hire(street, procedure.StreetOffice, procedure.StreetParty)
		for n := range streetCommunities {
			communities = append(communities,
				unit(fmt.Sprintf("%s%02d", street.Code, n+1), fmt.Sprintf("第%d社区", n+1), procedure.Community, street))
		}
	}

	for _, roles := range [][]procedure.Role{
		{procedure.CommunityDirector, procedure.PartySecretary},
		{procedure.Witness},
		{procedure.GridWorker},
		{procedure.OwnersCommittee},
	} {
		for _, u := range communities {
			hire(u, roles...)
		}
	}

	return currentArea, err
}
