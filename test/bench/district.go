package main

import (
	"context"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"time"

	"gongzhi/internal/demo"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/procedure/admission"
	"gongzhi/procedure/catalog"
	"gongzhi/procedure/consent"
	"gongzhi/procedure/election"
	"gongzhi/procedure/purchase"
	"gongzhi/procedure/refusal"
	"gongzhi/server/auth"
	"gongzhi/store"
)

// The shape of a real district, and what its pages may take at the 95th percentile.
const (
	districtDepartments = 25
	districtStreets     = 5
	streetCommunities   = 26
	districtAccounts    = 474
	maxDistrictPage     = 200 * time.Millisecond
)

func searching(texts ...string) (paths []string) {
	for _, text := range texts {
		paths = append(paths, "/cases?text="+url.QueryEscape(text))
	}
	return paths
}

// The pages of everybody, and those of leaders.
var (
	districtPages = []page{
		{"desk", []string{"/tasks?box=todo", "/tasks?box=done", "/tasks?box=overdue", "/tasks/counts", "/session"}},
		{"search", searching("防汛", "清点 防汛", "社区 登记 协助", "2026-077", "没有这样的", "协助 没有这样的")},
	}
	leaderPages = []page{
		{"overview", []string{"/overview", "/overview?area=DJ-01"}},
		{"overview: lists", []string{"/cases?focus=late", "/cases?focus=stuck", "/cases?focus=soon&area=DJ-01", "/cases?focus=ended&kind=" + string(consent.Kind)}},
	}
)

// district measures the desk, the overview and the search in a district of real size.
func district(ctx context.Context, b *bench) error {
	fmt.Fprintln(b.out, "Whole requests over the loopback, one after the other; every list also one page further. First requests count.")
	return b.onEach(ctx, "district", func(ctx context.Context, p *place) error {
		if err := p.stored(ctx, func(s *store.Store) error { return p.seedDistrict(ctx, s) }); err != nil {
			return err
		}
		if err := analyse(ctx, p.address); err != nil {
			return err
		}
		all := slices.Concat(districtPages, leaderPages)
		var measured []look
		err := p.running(ctx, func(s *shape) error {
			for _, reader := range []struct {
				login string
				pages []page
			}{
				{"dj-b1.admission-office", all}, {"dj-01.street-head", all}, {"dj-01.street-office", all},
				{"dj-0101.community-director", districtPages}, {"dj-b9.department-clerk", districtPages},
			} {
				seen, err := p.read(ctx, s.base, reader.login, reader.pages, func(context.Context, *user) (things, error) { return nil, nil })
				if err != nil {
					return err
				}
				measured = append(measured, seen...)
			}
			return nil
		})
		if err != nil {
			return err
		}
		return p.printPages(all, measured, judge{"p95 < 200 ms", maxDistrictPage, func(all sample, _ time.Duration) time.Duration { return all.at(95) }})
	})
}

// seedDistrict fills the district with a year of cases, one of seven open: applications, refusals, and three in twenty votes, elections
// and purchases.
func (b *bench) seedDistrict(ctx context.Context, s *store.Store) error {
	began := time.Now()
	a, posts, err := realDistrict(ctx, s)
	if err != nil {
		return err
	}
	cal, err := s.Calendar(ctx, "")
	if err != nil {
		return err
	}
	m, err := newMaker(time.Now(), cal)
	if err != nil {
		return err
	}
	kinds := slices.Concat(slices.Repeat([]procedure.Kind{admission.Kind}, 9), slices.Repeat([]procedure.Kind{refusal.Kind}, 8),
		[]procedure.Kind{consent.Kind, election.Kind, purchase.Kind})
	plan := make([]invented, b.cases)
	for i := range plan {
		plan[i] = invented{seed: b.seed, index: i, area: a, kind: kinds[i%len(kinds)], open: i%7 == 0}
	}
	if err := m.writeAll(ctx, s, plan); err != nil {
		return err
	}
	events, err := s.LastChange(ctx)
	fmt.Fprintf(b.out, "%d streets, %d communities, %d accounts with %d posts; %d cases with %d events, written in %s\n",
		len(a.streets), len(a.communities), districtAccounts, posts, len(plan), events, time.Since(began).Round(100*time.Millisecond))
	return err
}

// atCommunity is a case of any procedure, reduced to one of its stages at a community.
func (s *script) atCommunity() {
	p, _ := catalog.Find(s.kind)
	stages := slices.DeleteFunc(slices.Clone(p.Stages), func(stage procedure.Stage) bool { return len(stage.Options) == 0 })
	if !s.stepOn(nil, stages[s.random.IntN(len(stages))], s.open, s.area.community(s.random)) {
		s.add(procedure.CaseClosed, procedure.SystemEngine, "", procedure.Closed{Outcome: procedure.Outcome{State: procedure.Completed}})
	}
}

// realDistrict makes the units and accounts. Every community's director is also its Party secretary (一肩挑).
func realDistrict(ctx context.Context, s *store.Store) (a *area, posts int, err error) {
	a = &area{code: "DJ", actors: map[procedure.Holder]procedure.Actor{}}
	hash, err := auth.HashPublished(demo.Password)
	unit := func(code, name string, level procedure.Level, above record.Unit) record.Unit {
		u := record.Unit{Code: code, Name: name, Level: level, District: a.code, Parent: above.Code, Path: above.Path + code + "/"}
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
		user := record.User{ID: strings.ToLower(u.Code) + "." + strings.ReplaceAll(string(roles[0]), ".", "-"), Name: fmt.Sprint("示例-", accounts)}
		if err == nil {
			err = s.CreateUser(ctx, user, hash)
		}
		for i, role := range roles {
			a.put(seatOf(u.Code, u.Name, role), user.ID, user.Name)
			if posts++; err == nil {
				err = s.SavePost(ctx, record.Post{ID: fmt.Sprint(user.ID, i), User: user.ID, Unit: u.Code, Role: role, RoleName: role.Title(), From: "2026-01-01"})
			}
		}
		accounts++
	}
	top := unit(a.code, "东江区", procedure.District, record.Unit{Code: "YT", Path: "/YT/"})
	offices := append([]procedure.Role{procedure.AdmissionOffice, procedure.JointMeeting, procedure.Supervision}, slices.Repeat([]procedure.Role{procedure.AdmissionMember}, 6)...)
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
			communities = append(communities, unit(fmt.Sprintf("%s%02d", street.Code, n+1), fmt.Sprintf("第%d社区", n+1), procedure.Community, street))
		}
	}
	for _, roles := range [][]procedure.Role{{procedure.CommunityDirector, procedure.PartySecretary}, {procedure.Witness}, {procedure.GridWorker}, {procedure.OwnersCommittee}} {
		for _, u := range communities {
			hire(u, roles...)
		}
	}
	return a, posts, err
}
