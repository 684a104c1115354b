package purchases

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"net/url"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/placement"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// A duty is an item on a user's to-do list that is computed from stored data, whereas a task is created by a
// workflow. This file lists the duties of buyers, such as recording where a notice was published (its placement).

// placementsWatchedDays is how long after the end of a case the publication of its notices is asked for.
const placementsWatchedDays = 30

func (s *Service) dutySources() []awaited.DutySource {
	underContracts := awaited.DutySource{
		Roles: []procedure.Role{
			procedure.StreetOffice, procedure.StreetCashier, procedure.StreetHead, procedure.GovernmentOffice,
		},
		List: func(ctx context.Context, f awaited.DutyFilter) ([]awaited.Duty, error) {
			return s.Ledger.ListDuties(ctx, "", f)
		},
		OfCase: func(ctx context.Context, kase record.Case) ([]awaited.Duty, error) {
			if s.Hooks[kase.Kind].SignedContract == nil {
				return nil, nil
			}
			return s.Ledger.ListDuties(ctx, kase.Number, awaited.DutyFilter{})
		},
	}
	return []awaited.DutySource{
		underContracts,
		{Roles: access.Buyers, List: s.listRegistrationDuties},
		{
			Roles: append([]procedure.Role{procedure.StreetHead}, access.Confirmers...),
			List:  s.Suppliers.ListResetDuties,
		},
	}
}

// listRegistrationDuties returns what buyers have yet to register in their cases: contracts, letters, and where
// notices have appeared.
func (s *Service) listRegistrationDuties(ctx context.Context, f awaited.DutyFilter) ([]awaited.Duty, error) {
	since := s.Clock.Now().AddDate(0, 0, -placementsWatchedDays)
	recent, unread := s.Cases.Lists.RecentCases(ctx, slices.Sorted(maps.Keys(s.Hooks)), f.Units, since)
	if len(recent) == 0 {
		return nil, unread
	}

	unfinished, err := s.Contracts.UnfinishedContracts(ctx, "")
	if err := each.IgnoreBadItems(err); err != nil { // ListDuties reports them
		return nil, err
	}
	hasBook := map[string]bool{}
	for _, k := range unfinished {
		hasBook[k.Case] = hasBook[k.Case] || k.IsInForceFor(k.Case)
	}

	numbers := slicex.Map(recent, func(c record.Case) string { return c.Number })
	placements, err := s.Placements.PlacementsByCase(ctx, numbers)
	if err != nil {
		return nil, err
	}

	hasLetters, err := s.Bidding.Store.HaveLetters(ctx, numbers)
	if err != nil {
		return nil, err
	}

	duties, err := each.Collect(ctx, recent, awaited.NameCase, func(c record.Case) ([]awaited.Duty, error) {
		notices, noticesErr := s.listPlacementDuties(ctx, c, placements[c.Number])
		letters, lettersErr := s.listLetterDuties(ctx, c, hasLetters[c.Number])
		contract, contractErr := s.listUnregisteredContract(ctx, c, hasBook[c.Number])
		return slices.Concat(notices, letters, contract), errors.Join(noticesErr, lettersErr, contractErr)
	})
	return duties, errors.Join(unread, err)
}

// newBuyerDuty returns a duty of the office that buys in a case. The page of the case offers it, so it
// needs no first message.
func (s *Service) newBuyerDuty(ctx context.Context, c record.Case, key, title string) (awaited.Duty, error) {
	units, err := s.Access.Units(ctx)
	buyer := procedure.Holder{Unit: record.Tree(units).Successor(c.Unit), Role: procedure.StreetOffice}
	if u := units[buyer.Unit]; u.Level == procedure.Community {
		buyer.Unit = u.Parent
	}
	return awaited.Duty{
		Key:       "purchase/" + c.Number + "/" + key,
		Title:     title,
		Case:      c,
		Page:      "/cases/" + url.PathEscape(c.Number),
		Holders:   []procedure.Holder{buyer},
		Announced: true,
	}, err
}

// listPlacementDuties returns one duty for all notices of a case that must appear in the designated medium, and are
// not known to have.
func (s *Service) listPlacementDuties(
	ctx context.Context, c record.Case, records []placement.Placement,
) ([]awaited.Duty, error) {
	required, err := s.requiredNotices.LoadCase(ctx, s.Clock.Now(), c, func() ([]record.Notice, error) {
		return s.loadRequiredNotices(ctx, c)
	})
	if err != nil || len(required) == 0 {
		return nil, err
	}

	placed := placement.Current(records)
	lacking := slicex.Filter(required, func(n record.Notice) bool { return placed[n.ID].Day.IsZero() })
	if len(lacking) == 0 {
		return nil, nil
	}

	d, err := s.newBuyerDuty(ctx, c, "placements", "登记公告的发布情况")
	d.Page += "?tab=notices"
	d.Note = fmt.Sprintf("%d 份公告尚未登记", len(lacking))
	d.Since = lacking[0].From
	d.Unreported = true // no step of the case waits for it
	return []awaited.Duty{d}, err
}

// loadRequiredNotices returns the ids and times of a case's standing notices that must appear in the designated medium.
func (s *Service) loadRequiredNotices(ctx context.Context, c record.Case) ([]record.Notice, error) {
	if s.Hooks[c.Kind].NoticeDuties == nil {
		return nil, nil
	}
	all, err := s.Tenders.LoadNotices(ctx, c)
	if err != nil {
		return nil, err
	}
	required := slicex.FilterMap(all.Notices, func(n record.Notice) (record.Notice, bool) {
		return record.Notice{ID: n.ID, From: n.From}, all.Duties[n.ID].Required && !n.State.IsOver()
	})
	return required, nil
}

// listLetterDuties returns a duty for each supplier's letter that has not become a case. The time for its
// answer is running already.
func (s *Service) listLetterDuties(
	ctx context.Context, c record.Case, hasLetters bool,
) (duties []awaited.Duty, _ error) {
	if !hasLetters || s.Hooks[c.Kind].Registration == nil || !c.State.Open() {
		return nil, nil
	}

	letters, err := s.Bidding.Store.Letters(ctx, c.Number)
	if err != nil {
		return nil, err
	}

	for _, l := range letters {
		filing, err := s.Reader.Command(ctx, l.Key())
		if err != nil && !procedure.IsNotFound(err) {
			return nil, err
		}
		if filing.State == record.CommandDone {
			continue
		}
		d, err := s.newBuyerDuty(ctx, c, l.Key(), "登记供应商的来函")
		if err != nil {
			return nil, err
		}
		d.Since = l.At
		d.Day = calendar.DateOf(l.At).AddDays(1)
		d.Pressing = true
		duties = append(duties, d)
	}

	return duties, nil
}

// listUnregisteredContract returns the duty to register the contract that an open case has signed, if it has no book.
func (s *Service) listUnregisteredContract(ctx context.Context, c record.Case, hasBook bool) ([]awaited.Duty, error) {
	if hasBook || !c.State.Open() || s.Hooks[c.Kind].SignedContract == nil {
		return nil, nil
	}

	signed, err := s.Ledger.LoadSignedContract(ctx, c)
	if err != nil || signed == nil {
		return nil, err
	}
	desk, err := s.Reader.CaseDesk(ctx, access.Everything, c.Number)
	if err != nil {
		return nil, err
	}
	if err := s.Cases.Lists.FillExpected(ctx, desk.Tasks); err != nil {
		return nil, err
	}

	// While the case has a mandatory task, no duty is needed. Either the book is already finished, or the later tasks
	// lead to its registration.
	if slices.ContainsFunc(desk.Tasks, func(t record.Task) bool { return t.Unfinished() && !t.Optional }) {
		return nil, nil
	}
	if id, err := s.Ledger.FindContractID(ctx, c.Number); err != nil || id != "" {
		return nil, err
	}

	d, err := s.newBuyerDuty(ctx, c, "contract", "登记合同")
	d.Page = "/contracts/new?case=" + url.QueryEscape(c.Number)
	d.Since = signed.Signed.Start()
	return []awaited.Duty{d}, err
}
