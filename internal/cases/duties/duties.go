// Package duties collects the work that somebody owes although no workflow has created a task for it, such as a payment
// that is due under a contract. Duties are never stored: the features provide sources that derive them.
//
// Begin with [Service.All], and with [Service.Own] for a user's desk.
package duties

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/cases/casecache"
	"gongzhi/internal/cases/sweep"
	"gongzhi/internal/clock"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// Service collects and plans duties.
type Service struct {
	Access    *access.Directory
	Sources   []awaited.DutySource
	Planner   Planner
	Calendars Calendars
	People    procedure.Staffing
	Settings  sweep.Settings
	Clock     clock.Clock
	Logger    *slog.Logger
}

// Planner knows the superiors of posts, and the days by which work is expected.
type Planner interface {
	// PlanDuties sets the superiors of duties, and the expected day of those that have no day.
	PlanDuties(ctx context.Context, duties []awaited.Duty, day string) error
}

// Calendars reads the calendar of working days.
type Calendars interface {
	Calendar(ctx context.Context, version string) (*calendar.Calendar, error)
}

// All returns every duty that somebody waits for, the earliest first. With the error of a source it returns
// the other duties.
func (s Service) All(ctx context.Context) ([]awaited.Duty, error) {
	return s.listAwaitedDuties(ctx, awaited.DutyFilter{})
}

func (s Service) listAwaitedDuties(ctx context.Context, f awaited.DutyFilter) ([]awaited.Duty, error) {
	duties, failure := s.collectDuties(ctx, func(source awaited.DutySource) ([]awaited.Duty, error) {
		return source.List(ctx, f)
	})
	duties = slices.DeleteFunc(duties, func(d awaited.Duty) bool { return d.Optional })
	duties, unplanned := s.planDuties(ctx, duties)
	return duties, errors.Join(failure, unplanned)
}

// collectDuties returns what read finds in all sources, also if some fail. A merged unit's duties go to its successor.
func (s Service) collectDuties(
	ctx context.Context, read func(awaited.DutySource) ([]awaited.Duty, error),
) (all []awaited.Duty, failure error) {
	units, err := s.Access.Units(ctx)
	if err != nil {
		return nil, err
	}

	withNames := func(h procedure.Holder) procedure.Holder {
		h.Unit = record.Tree(units).Successor(h.Unit)
		h.UnitName = units[h.Unit].Name
		h.RoleName = h.Role.Title()
		return h
	}

	for _, source := range s.Sources {
		found, err := read(source)
		failure = errors.Join(failure, err)
		for _, d := range found {
			d.Holders = slicex.Map(d.Holders, withNames)
			d.Matter = cmp.Or(d.Matter, d.Case.Title)
			all = append(all, d)
		}
	}

	return all, failure
}

// collectReadableDuties only logs a failing source, which must not hide the others from a page. The sweep reports it.
func (s Service) collectReadableDuties(
	ctx context.Context, read func(awaited.DutySource) ([]awaited.Duty, error),
) []awaited.Duty {
	duties, err := s.collectDuties(ctx, read)
	if err != nil && ctx.Err() == nil {
		s.Logger.WarnContext(ctx, "some duties are not shown", "error", err)
	}
	return duties
}

// planDuties returns the duties with their days, superiors and vacancies, the earliest first. It leaves out those that
// cannot be planned, and names them in its error.
func (s Service) planDuties(ctx context.Context, duties []awaited.Duty) ([]awaited.Duty, error) {
	undated := s.Planner.PlanDuties(ctx, duties, s.Clock.Today())
	if err := each.IgnoreBadItems(undated); err != nil {
		return nil, err
	}
	if undated != nil {
		duties = slices.DeleteFunc(duties, func(d awaited.Duty) bool { return d.Day.IsZero() && !d.Optional })
	}

	staffing := casecache.Staffing(s.People)
	planned := make([]awaited.Duty, 0, len(duties))
	name := func(d awaited.Duty) string { return "「" + d.Matter + "」的「" + d.Title + "」" }
	unstaffed := each.Do(ctx, duties, name, func(d awaited.Duty) error {
		held, err := s.ListHeldPosts(ctx, d, staffing)
		if err != nil {
			return err
		}
		if d.Vacant = len(held) == 0; !d.Vacant {
			d.Holders = held
		}
		planned = append(planned, d)
		return nil
	})

	slices.SortFunc(planned, func(a, b awaited.Duty) int {
		return cmp.Or(a.Day.Compare(b.Day), cmp.Compare(a.Key, b.Key))
	})
	return planned, errors.Join(undated, unstaffed)
}

// planDutiesForPage is planDuties without the error of single duties, which the sweep reports.
func (s Service) planDutiesForPage(ctx context.Context, duties []awaited.Duty) ([]awaited.Duty, error) {
	planned, err := s.planDuties(ctx, duties)
	return planned, each.IgnoreBadItems(err)
}

// ListHeldPosts returns the holders of a duty as which somebody may act today.
func (s Service) ListHeldPosts(
	ctx context.Context, d awaited.Duty, staffing procedure.Staffing,
) (held []procedure.Holder, _ error) {
	mayAct := func(p procedure.Person) bool { return !slices.Contains(d.Except, p.User) }
	for _, h := range d.Holders {
		people, err := staffing.Incumbents(ctx, h, s.Clock.Today())
		if err != nil {
			return nil, err
		}
		if h.User != "" || slices.ContainsFunc(people, mayAct) { // a source names only persons who can act
			held = append(held, h)
		}
	}
	return held, nil
}

// Delegated returns, by delegator, the numbers of the cases in which a deputy may do a duty.
func (s Service) Delegated(ctx context.Context, deputy *access.Principal) map[string][]string {
	numbers := map[string][]string{}
	for _, d := range s.listOwnDuties(ctx, deputy) {
		actor, _ := deputy.ActorFor(d.Holders[findOwnHolder(deputy, d)], d.Case.Kind)
		if actor.For != "" && d.Case.Number != "" {
			numbers[actor.For] = append(numbers[actor.For], d.Case.Number)
		}
	}
	return numbers
}

// listOwnDuties returns the duties that a user may do, without planning them.
func (s Service) listOwnDuties(ctx context.Context, who *access.Principal) []awaited.Duty {
	posts := who.AllPosts()
	duties := s.collectReadableDuties(ctx, func(source awaited.DutySource) ([]awaited.Duty, error) {
		concerned := slicex.Filter(posts, func(p record.Post) bool {
			return len(source.Roles) == 0 || slices.Contains(source.Roles, p.Role)
		})
		if len(concerned) == 0 {
			return nil, nil
		}
		return source.List(ctx, awaited.DutyFilter{Units: listUnitsAround(concerned, who.Units()), User: who.User.ID})
	})
	return slices.DeleteFunc(duties, func(d awaited.Duty) bool { return findOwnHolder(who, d) < 0 })
}

// listUnitsAround returns the units in which duties of some posts can arise: those below and above the posts' units,
// and all of the area for a post that serves a whole district.
func listUnitsAround(posts []record.Post, units record.Tree) []string {
	codes := []string{}
	paths := slicex.Map(posts, func(p record.Post) string {
		if slices.Contains(access.DistrictRoles, p.Role) {
			return record.AreaOf(units[p.Unit])
		}
		return units[p.Unit].Path
	})
	for code, u := range units {
		isInLine := func(path string) bool { return strings.HasPrefix(u.Path, path) || strings.HasPrefix(path, u.Path) }
		if slices.ContainsFunc(paths, isInLine) {
			codes = append(codes, code)
		}
	}
	return codes
}

// findOwnHolder returns the index of the holder as which a user may do a duty, or -1. A deputy acts for a post, but not
// for a named person, and in a contract's duty only if the delegation covers all procedures.
func findOwnHolder(who *access.Principal, d awaited.Duty) int {
	if slices.Contains(d.Except, who.User.ID) {
		return -1
	}
	kind := cmp.Or(d.Case.Kind, d.Kind)
	if d.Contract != "" {
		kind = ""
	}
	return slices.IndexFunc(d.Holders, func(h procedure.Holder) bool {
		if h.User != "" {
			return h.User == who.User.ID
		}
		_, holds := who.ActorFor(h, kind)
		return holds
	})
}

// FindOfficers returns, as named holders, the people who have one of the roles in an area that includes the unit,
// except the users in except. District officers come before those of the city. If there is nobody, it returns the
// vacant post of the first role.
func (s Service) FindOfficers(
	ctx context.Context, unit string, roles []procedure.Role, except ...string,
) ([]procedure.Holder, error) {
	units, err := s.Access.Units(ctx)
	if err != nil {
		return nil, err
	}

	posts, err := s.Access.Reader.Officers(ctx, s.Clock.Today(), roles...)
	if err != nil {
		return nil, err
	}
	areaOf := func(p record.Post) string { return record.AreaOf(units[p.Unit]) }
	posts = slices.DeleteFunc(posts, func(p record.Post) bool {
		return slices.Contains(except, p.User) || !access.InArea(units[unit], areaOf(p))
	})
	slices.SortStableFunc(posts, func(a, b record.Post) int { return len(areaOf(b)) - len(areaOf(a)) })

	var holders []procedure.Holder
	for _, p := range posts {
		if slices.ContainsFunc(holders, func(h procedure.Holder) bool { return h.User == p.User }) {
			continue
		}
		named, err := s.NameIncumbents(ctx, procedure.Holder{Unit: p.Unit, Role: p.Role, User: p.User})
		if err != nil {
			return nil, err
		}
		holders = append(holders, named...)
	}

	if len(holders) == 0 {
		return []procedure.Holder{{Unit: cmp.Or(access.DistrictOf(unit, units), unit), Role: roles[0]}}, nil
	}
	return holders, nil
}

// NameIncumbents returns those who hold a post today, each as a holder by name.
func (s Service) NameIncumbents(ctx context.Context, post procedure.Holder) ([]procedure.Holder, error) {
	people, err := s.People.Incumbents(ctx, post, s.Clock.Today())
	return slicex.Map(people, func(p procedure.Person) procedure.Holder {
		return procedure.Holder{Unit: post.Unit, Role: post.Role, User: p.User, UserName: p.Name}
	}), err
}
