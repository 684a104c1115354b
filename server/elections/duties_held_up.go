package elections

import (
	"context"
	"errors"
	"net/url"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// An election is held up when its polling day has come but voting cannot open. This file puts such an election on the
// to-do list of the street (the subdistrict office). A duty is a to-do item that no workflow has created.

// heldUpPoll caches elections.Record.HeldUp, the polling day of an election that cannot open, with its community.
type heldUpPoll struct {
	day       calendar.Date
	community string
}

// listHeldUpDuties returns a duty of the street for each election whose polling day has come although the
// poll cannot open.
func (s *Service) listHeldUpDuties(ctx context.Context, f awaited.DutyFilter) ([]awaited.Duty, error) {
	cases, unread := s.Cases.Lists.RecentCases(ctx, s.listKindsWithOffices(), f.Units, s.Clock.Now())
	duties, err := each.Collect(ctx, cases, awaited.NameCase, func(c record.Case) ([]awaited.Duty, error) {
		return s.listHeldUpDutiesOf(ctx, c)
	})
	return duties, errors.Join(unread, err)
}

// listHeldUpDutiesOf returns that duty for one case, unless the street has a task that opened since the day, such
// as to set a new one.
func (s *Service) listHeldUpDutiesOf(ctx context.Context, kase record.Case) ([]awaited.Duty, error) {
	if s.Hooks[kase.Kind].Record == nil || !kase.State.Open() {
		return nil, nil
	}

	poll, err := s.heldUp.LoadCase(ctx, s.Clock.Now(), kase, func() (heldUpPoll, error) {
		return s.loadHeldUpPoll(ctx, kase)
	})
	if err != nil || !s.hasCome(poll.day) {
		return nil, err
	}

	desk, err := s.Reader.CaseDesk(ctx, access.Everything, kase.Number)
	if err != nil {
		return nil, err
	}

	asksStreet := func(t record.Task) bool {
		return t.Unfinished() && t.Holder.Role == procedure.StreetOffice && !t.OpenedAt.Before(poll.day.Start())
	}
	if slices.ContainsFunc(desk.Tasks, asksStreet) {
		return nil, nil
	}

	units, err := s.Access.Units(ctx)
	if err != nil {
		return nil, err
	}

	return []awaited.Duty{{
		Key:     "held-up/" + kase.Number + "/" + poll.day.String(),
		Title:   "无法如期投票，请督促筹备或变更投票日",
		Note:    "原定" + poll.day.Long() + "投票，请通知社区和居民",
		Case:    kase,
		Page:    "/cases/" + url.PathEscape(kase.Number),
		Holders: []procedure.Holder{{Unit: units[poll.community].Parent, Role: procedure.StreetOffice}},
		Since:   poll.day.Start(),
		Day:     poll.day,
	}}, nil
}

// hasCome reports whether a day has begun. The zero day never does.
func (s *Service) hasCome(day calendar.Date) bool {
	return !day.IsZero() && !s.Clock.Now().Before(day.Start())
}

func (s *Service) loadHeldUpPoll(ctx context.Context, kase record.Case) (heldUpPoll, error) {
	form, err := s.Reader.CaseForm(ctx, kase.Number)
	if err != nil {
		return heldUpPoll{}, err
	}
	events, err := s.Cases.Reader.Events(ctx, kase.Number, 0, 0)
	if err != nil {
		return heldUpPoll{}, err
	}
	r, err := s.Hooks[kase.Kind].Record(form, events)
	if err != nil {
		return heldUpPoll{}, err
	}
	return heldUpPoll{day: r.HeldUp, community: r.Community}, nil
}
