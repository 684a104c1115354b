package elections

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/elections"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/voting"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// A duty is an item on a user's to-do list that is computed from stored data, whereas a task is created by a
// workflow. In elections, duties ask people to enter count sheets, and ask administrators to update a community's
// posts (the roles of user accounts) so that they match who was elected.

func (s *Service) dutySources() []awaited.DutySource {
	return []awaited.DutySource{
		{Roles: []procedure.Role{procedure.Admin}, List: s.listPostDuties},
		{List: s.listSheetDuties}, // a clerk may have any post
		{Roles: []procedure.Role{procedure.StreetOffice}, List: s.listHeldUpDuties, OfCase: s.listHeldUpDutiesOf},
	}
}

// listPostDuties returns a duty of the administrators for each community whose posts do not follow the
// result of an election.
func (s *Service) listPostDuties(ctx context.Context, f awaited.DutyFilter) ([]awaited.Duty, error) {
	cases, unread := s.Cases.Lists.RecentCases(ctx, s.listKindsWithOffices(), f.Units, s.postsWatchedSince())
	if len(cases) == 0 {
		return nil, unread
	}

	disputes, unreadDisputes := s.listRecentDisputes(ctx)
	if err := each.IgnoreBadItems(unreadDisputes); err != nil {
		return nil, err
	}

	casesOf, ungrouped := s.groupByCommunity(ctx, cases)
	duties, err := each.Collect(ctx, slices.Sorted(maps.Keys(casesOf)), each.Named("社区"),
		func(community string) ([]awaited.Duty, error) {
			return s.listPostDutiesIn(ctx, community, casesOf[community], selectDisputes(disputes, community))
		})
	return duties, errors.Join(unread, unreadDisputes, ungrouped, err)
}

// listPostDutiesIn returns the duty about a community's posts, if any. cases are its recent cases, the one that has
// changed last first.
func (s *Service) listPostDutiesIn(
	ctx context.Context, community string, cases, disputes []record.Case,
) ([]awaited.Duty, error) {
	offices, err := s.loadCachedOffices(ctx, community, cases, disputes)
	if err != nil {
		return nil, err
	}

	due, err := s.compareOffices(ctx, community, offices, calendar.DateOf(cases[0].ChangedAt))
	due = slices.DeleteFunc(due, isVacantWitnessPost)
	if err != nil || len(due) == 0 {
		return nil, err
	}
	units, err := s.Access.Units(ctx)
	if err != nil {
		return nil, err
	}

	d := awaited.Duty{Title: "换届后调整岗位", Page: "/admin/users"}
	if d.Holders, err = s.Cases.Duties().FindOfficers(ctx, community, []procedure.Role{procedure.Admin}); err != nil {
		return nil, err
	}
	if d.Since, d.Day, err = s.datePostDuty(ctx, cases); err != nil {
		return nil, err
	}

	newest := slices.MaxFunc(cases, func(a, b record.Case) int { return a.StartedAt.Compare(b.StartedAt) })
	// The key includes the deadline, so that the holders are notified again when a task starts to wait for the change.
	d.Key = "post/" + newest.Number + "/" + d.Day.String()
	d.Matter = units[community].Name + "的" +
		strings.Join(slicex.Map(due, func(p DuePost) string { return p.Role.Title() }), "、")
	return []awaited.Duty{d}, nil
}

// isVacantWitnessPost reports whether a due post only offers the witness's post, which nobody holds. The community has
// done without that account, since the street then witnesses its counts, so no duty asks for one.
func isVacantWitnessPost(post DuePost) bool {
	return post.Role == procedure.Witness && len(post.Leaving) == 0
}

// datePostDuty returns the times of the duty to change a community's posts. If a task with a deadline waits for
// the change, they are that task's opening and its last day. Otherwise since is the latest step or end of the
// cases, and day is zero.
func (s *Service) datePostDuty(ctx context.Context, cases []record.Case) (since time.Time, day calendar.Date, _ error) {
	moments := []time.Time{cases[len(cases)-1].StartedAt}
	for _, c := range cases {
		if c.ClosedAt != nil {
			moments = append(moments, *c.ClosedAt)
			continue
		}
		desk, err := s.Reader.CaseDesk(ctx, access.Everything, c.Number)
		if err != nil {
			return since, day, err
		}
		for _, t := range desk.Tasks {
			if t.Stage == elections.AppointmentStage && t.Unfinished() && t.Due != nil {
				return t.OpenedAt, calendar.DateOf(voting.LastMoment(*t.Due)), nil
			}
			moments = append(moments, t.OpenedAt)
		}
	}
	return slices.MaxFunc(moments, time.Time.Compare), day, nil
}

// listSheetDuties returns a duty for each count sheet that has been entered once, or twice with different figures.
func (s *Service) listSheetDuties(ctx context.Context, f awaited.DutyFilter) ([]awaited.Duty, error) {
	cases, unread := s.Cases.Lists.RecentCases(ctx, s.listKindsWithOffices(), f.Units, s.Clock.Now())
	if len(cases) == 0 {
		return nil, unread
	}

	last, err := s.Counting.LastBallots(ctx, caseNumbers(cases))
	if err != nil {
		return nil, err
	}

	duties, err := each.Collect(ctx, cases, awaited.NameCase, func(c record.Case) ([]awaited.Duty, error) {
		held, hasBallot := last[c.Number]
		if !hasBallot || held.Ballot.Result != nil || !c.State.Open() {
			return nil, nil
		}
		return s.listSheetDutiesOf(ctx, c, held.Ballot.N)
	})
	return duties, errors.Join(unread, err)
}

// listSheetDutiesOf returns the duties of one ballot. Each is expected on the day of the first entry, while the
// tellers are together.
func (s *Service) listSheetDutiesOf(
	ctx context.Context, kase record.Case, ballot int,
) (duties []awaited.Duty, _ error) {
	sheets, err := s.Counting.CountSheets(ctx, kase.Number, ballot)
	if err != nil {
		return nil, err
	}

	for _, sheet := range sheets {
		if sheet.First == nil || sheet.Agreed() || sheet.EnteredOn != "" {
			continue
		}

		d := awaited.Duty{
			Key:       fmt.Sprintf("sheet/%s/%d/%s", kase.Number, ballot, sheet.Station),
			Title:     "核对“" + sheet.Station + "”两次录入不一致的计票单",
			Case:      kase,
			Page:      "/elections/" + url.PathEscape(kase.Number),
			Since:     sheet.First.At,
			Day:       calendar.DateOf(sheet.First.At),
			Announced: true,
		}
		if d.Holders, d.Except, err = s.findTypists(ctx, kase); err != nil {
			return nil, err
		}

		if sheet.Second == nil {
			d.Title = "第二人录入“" + sheet.Station + "”的计票单"
			d.Except = append(d.Except, sheet.First.By)
		}
		duties = append(duties, d)
	}

	return duties, nil
}

// findTypists returns the posts and the clerks that enter the count sheets of a case, and the users who are recused
// from its open tasks.
func (s *Service) findTypists(
	ctx context.Context, kase record.Case,
) (posts []procedure.Holder, recused []string, _ error) {
	filed, err := s.Cases.Filed(ctx, kase.Number)
	if err != nil {
		return nil, nil, err
	}

	units, err := s.Access.Units(ctx)
	if err != nil {
		return nil, nil, err
	}

	of, _ := s.Cases.Procedure(kase.Kind)
	for _, role := range access.Enterers(of) {
		post := procedure.Holder{Unit: elections.CommunityOf(filed.Facts), Role: role}
		if role == procedure.StreetOffice {
			post.Unit = units[post.Unit].Parent
		}
		posts = record.AppendOnce(posts, post)
	}

	clerks, err := s.Cases.Clerks(ctx, kase)
	if err != nil {
		return nil, nil, err
	}
	for _, clerk := range clerks {
		if clerk.Active {
			posts = append(posts, procedure.Holder{Unit: elections.CommunityOf(filed.Facts), User: clerk.User})
		}
	}

	byTask, err := s.Cases.RecusedUsers(ctx, []string{kase.Number})
	for _, users := range byTask {
		recused = append(recused, users...)
	}
	return posts, recused, err
}
