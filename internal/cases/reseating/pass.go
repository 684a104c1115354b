// Package reseating chooses the cases whose open tasks are compared with today's staff, and passes over them. The case
// service reassigns the tasks of each. A task is unmanned if nobody holds the post (the role in a unit) to which it
// belongs.
//
// Begin with [Service.Reseat].
package reseating

import (
	"context"
	"errors"
	"log/slog"
	"slices"
	"time"

	"gongzhi/internal/access"
	"gongzhi/internal/cases/casecache"
	"gongzhi/internal/cases/sweep"
	"gongzhi/internal/clock"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// Service passes over the cases with open tasks.
type Service struct {
	Access   *access.Directory
	Cases    Cases
	Lists    Lists
	People   procedure.Staffing
	Settings sweep.Settings
	// Budget is the time for one case, and for all that a request waits for.
	Budget time.Duration
	Clock  clock.Clock
	Logger *slog.Logger
}

// Cases is what the package needs of the case service.
type Cases interface {
	CompareWithStaff(ctx context.Context, desk record.Desk, staffing procedure.Staffing) error
	ListKindsThatCanLoseSubject() []procedure.Kind
}

// Lists selects the cases whose tasks are compared with the staff. Each list has up to limit case numbers
// above after, in order.
type Lists interface {
	// CasesOfFilledPosts have a task that is marked unmanned, although its post is held on day.
	CasesOfFilledPosts(ctx context.Context, day, after string, limit int) ([]string, error)
	// CasesOfVacatedPosts have a task that is not marked unmanned, although its post is vacant on day.
	CasesOfVacatedPosts(ctx context.Context, day, after string, limit int) ([]string, error)
	// CasesOfChangedStaff have a task at a post of somebody whose posts or account have changed between since and day.
	CasesOfChangedStaff(ctx context.Context, since time.Time, day, after string, limit int) ([]string, error)
	// CasesWithStandIns have a recusal, or a placeholder for a missing post.
	CasesWithStandIns(ctx context.Context, after string, limit int) ([]string, error)
	CasesChangedSince(ctx context.Context, since time.Time, after string, limit int) ([]string, error)
	CasesWithOpenTasks(ctx context.Context, after string, limit int) ([]string, error)
	OpenCasesOfKinds(ctx context.Context, kinds []procedure.Kind, after string, limit int) ([]string, error)
	// OpenDesks returns some cases, each with its open tasks and with the placeholder tasks for missing posts.
	// It names damaged cases as bad items, and returns the others.
	OpenDesks(ctx context.Context, numbers []string) ([]record.Desk, error)
}

const (
	// fewCases is the number of cases up to which every pass compares them all. It is also the most that a pass
	// takes from one list.
	fewCases = 2000
	// desksPerRead is how many cases are decoded at once.
	desksPerRead = 128
	// listShare is how long a pass over many cases works on a list that is not urgent.
	listShare = time.Second
	// recentChange is how long a case counts as changed. It spans more than one sweep.
	recentChange = 3 * time.Minute
	// recentStaffChange is how long a person counts as changed. A post with thousands of tasks needs many sweeps.
	recentStaffChange = time.Hour
)

// caseList is one selection of the cases to compare.
type caseList struct {
	name  string
	read  func(ctx context.Context, after string, limit int) ([]string, error)
	share time.Duration // after this time no further case is begun; zero means no limit
}

// StaffChanged invalidates the account cache and reassigns tasks for at most Budget: those of filled and vacated
// posts, and all others if cases are few. Call it after every request that changes posts or accounts. A failure is only
// logged; Reseat does the rest.
func (s Service) StaffChanged(ctx context.Context) {
	s.Access.InvalidateCache()
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), s.Budget)
	defer cancel()
	if err := s.reseatUrgent(ctx); err != nil {
		s.Logger.WarnContext(ctx, "open tasks are not reseated yet", "error", err)
	}
}

func (s Service) reseatUrgent(ctx context.Context) error {
	urgent, _, err := s.chooseCaseLists(ctx)
	if err != nil {
		return err
	}
	pass := s.newSeatingPass()
	for _, list := range urgent {
		if _, err := pass.compareList(ctx, list, ""); err != nil {
			return errors.Join(pass.faults.OrNil(), err)
		}
	}
	return pass.faults.OrNil()
}

// Reseat sends the commands that reassign open tasks according to today's posts and recusals, and that tell a case that
// its subject has gone. It is idempotent. It continues each list after the case at which the last call stopped, so that
// neither many cases nor one that does not answer keep the others waiting for ever.
func (s Service) Reseat(ctx context.Context) error {
	urgent, others, err := s.chooseCaseLists(ctx)
	if err != nil {
		return err
	}
	pass := s.newSeatingPass()
	for _, list := range slices.Concat(urgent, others) {
		err := sweep.WithPosition(ctx, s.Settings, "reseat."+list.name, func(after string) (string, error) {
			return pass.compareList(ctx, list, after)
		})
		if err != nil {
			return errors.Join(pass.faults.OrNil(), err)
		}
	}
	return pass.faults.OrNil()
}

// chooseCaseLists returns the lists of cases to compare with the staff. A request that changes the staff waits for the
// urgent ones, and the others are left to the periodic sweeps.
func (s Service) chooseCaseLists(ctx context.Context) (urgent, others []caseList, _ error) {
	r := s.Lists
	filled := caseList{
		name: "filled",
		read: func(ctx context.Context, after string, limit int) ([]string, error) {
			return r.CasesOfFilledPosts(ctx, s.Clock.Today(), after, limit)
		},
	}

	subjects := caseList{
		name: "subjects",
		read: func(ctx context.Context, after string, limit int) ([]string, error) {
			return r.OpenCasesOfKinds(ctx, s.Cases.ListKindsThatCanLoseSubject(), after, limit)
		},
	}

	all := caseList{name: "all", read: r.CasesWithOpenTasks}
	numbers, err := all.read(ctx, "", fewCases)
	if err != nil {
		return nil, nil, err
	}
	if len(numbers) < fewCases {
		return []caseList{filled, all, subjects}, nil, nil
	}

	vacated := caseList{
		name:  "vacated",
		share: listShare,
		read: func(ctx context.Context, after string, limit int) ([]string, error) {
			return r.CasesOfVacatedPosts(ctx, s.Clock.Today(), after, limit)
		},
	}

	changed := caseList{
		name:  "changed",
		share: listShare,
		read: func(ctx context.Context, after string, limit int) ([]string, error) {
			return r.CasesChangedSince(ctx, s.Clock.Now().Add(-recentChange), after, limit)
		},
	}

	staff := caseList{
		name:  "staff",
		share: listShare,
		read: func(ctx context.Context, after string, limit int) ([]string, error) {
			return r.CasesOfChangedStaff(ctx, s.Clock.Now().Add(-recentStaffChange), s.Clock.Today(), after, limit)
		},
	}

	standIns := caseList{name: "stand-ins", share: listShare, read: r.CasesWithStandIns}
	subjects.share = listShare
	all.share = listShare
	return []caseList{filled, vacated}, []caseList{staff, standIns, changed, subjects, all}, nil
}

// seatingPass compares cases with the staff, each at most once.
type seatingPass struct {
	service  Service
	staffing procedure.Staffing
	compared map[string]bool
	faults   each.Error // the failures of single cases, which do not end the pass
}

func (s Service) newSeatingPass() *seatingPass {
	return &seatingPass{service: s, staffing: casecache.Staffing(s.People), compared: map[string]bool{}}
}

// compareList compares the cases that follow position. It returns the last case that it began, or "" at
// the end of the list.
func (p *seatingPass) compareList(ctx context.Context, list caseList, position string) (string, error) {
	numbers, err := list.read(ctx, position, fewCases)
	if err != nil {
		return position, err
	}

	var shareOver <-chan time.Time
	if list.share > 0 {
		shareOver = time.After(list.share)
	}

	for some := range slices.Chunk(numbers, desksPerRead) {
		desks, err := p.service.Lists.OpenDesks(ctx, some)
		if each.IgnoreBadItems(err) != nil {
			return position, err
		}
		if err != nil {
			p.faults.Add("无法读取的办件", err)
		}

		for _, desk := range desks {
			position = desk.Case.Number
			if err := p.compareCase(ctx, desk); err != nil {
				return position, err
			}
			select {
			case <-shareOver:
				return position, nil
			default:
			}
		}
	}

	if len(numbers) < fewCases {
		return "", nil
	}
	return position, nil
}

// compareCase brings one case up to date. It returns an error only if time runs out, since the next case may
// not answer either.
func (p *seatingPass) compareCase(ctx context.Context, desk record.Desk) error {
	s := p.service
	number := desk.Case.Number
	if p.compared[number] {
		return nil
	}

	p.compared[number] = true
	ctx, cancel := context.WithTimeout(ctx, s.Budget)
	defer cancel()
	err := s.Cases.CompareWithStaff(ctx, desk, p.staffing)
	if err != nil {
		p.faults.Add("办件 "+number, err)
	}

	return ctx.Err()
}
