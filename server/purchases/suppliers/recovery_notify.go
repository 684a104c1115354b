package suppliers

import (
	"context"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/notify"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/bidding"
	"gongzhi/internal/record"
)

// When an official asks to reset a supplier's password, a second official must confirm it. This file chooses who that
// is and notifies them.

// notifyResetDeciders asks the resetDeciders to review a stored request. The deduplication key is the street's first
// request for the supplier that is neither decided nor expired, so repeating a request sends no second message.
func (s *Service) notifyResetDeciders(
	ctx context.Context,
	r bidding.Recovery,
	district string,
	known bool,
) error {
	all, err := s.Bidding.Store.Recoveries(ctx, r.Code)
	if err != nil {
		return err
	}

	first := r
	for _, e := range slices.Backward(all) {
		if e.By.Unit != r.By.Unit {
			continue
		}
		if !e.Decided.IsZero() || !s.Clock.Engine().Before(e.Until) {
			break
		}
		first = e
	}

	deciders, err := s.resetDeciders(ctx, r.By, district, known)
	if err != nil || len(deciders) == 0 {
		return err
	}

	const title = "密码重设申请"
	var asks []notify.Message
	for _, to := range deciders {
		asks = append(asks, notify.Message{
			Source:    "reset." + first.ID,
			Kind:      notify.Mandate,
			At:        r.At,
			Title:     title,
			TaskTitle: title,
			To:        to,
		})
	}

	return s.Outbox.QueueMessages(ctx, asks)
}

// resetDeciders returns who is asked to decide a reset whose requester is by. That is the street's head if the street
// deals with the supplier (known), the post is filled and the requester does not hold it. Otherwise it is the
// district's confirmers in any of its units.
func (s *Service) resetDeciders(
	ctx context.Context, by procedure.Actor, district string, known bool,
) (all []procedure.Holder, err error) {
	head := procedure.Holder{Unit: by.Unit, Role: procedure.StreetHead}
	manned, err := s.Reader.Manned(ctx, head, s.Clock.Today())
	if err != nil {
		return nil, err
	}

	posts, err := s.Reader.PostsOf(ctx, by.User, s.Clock.Today())
	if err != nil {
		return nil, err
	}
	isHead := func(p record.Post) bool { return p.Unit == head.Unit && p.Role == head.Role }
	if known && manned && !slices.ContainsFunc(posts, isHead) {
		return []procedure.Holder{head}, nil
	}

	for _, role := range access.Confirmers {
		holders, err := s.Reader.Holders(ctx, record.HolderQuery{
			Seat:     procedure.Seat{Role: role, Where: procedure.AtDistrict},
			District: district,
			Day:      s.Clock.Today(),
		})
		if err != nil {
			return nil, err
		}
		all = append(all, holders...)
	}

	return all, nil
}

// ListResetDuties returns a duty for each request to reset a supplier's password. It is expected on the day of the
// request, which soon expires.
func (s *Service) ListResetDuties(ctx context.Context, f awaited.DutyFilter) ([]awaited.Duty, error) {
	all, err := s.Bidding.Store.RecoveriesSince(ctx, s.Clock.Now().Add(-givenCodeLifetime))
	if err != nil {
		return nil, err
	}

	units, err := s.Access.Units(ctx)
	if err != nil {
		return nil, err
	}

	name := func(r bidding.Recovery) string { return "重设供应商密码的申请 " + r.ID }
	return each.Collect(ctx, all, name, func(r bidding.Recovery) ([]awaited.Duty, error) {
		if r.By.User == "" || r.State(s.Clock.Engine()) != bidding.Requested || !f.Includes(r.By.Unit) {
			return nil, nil
		}

		_, known, err := s.resetSubject(ctx, r)
		if err != nil {
			return nil, err
		}
		district := access.DistrictOf(r.By.Unit, units)
		deciders, err := s.resetDeciders(ctx, r.By, district, known)
		if err != nil {
			return nil, err
		}

		if len(deciders) == 0 {
			deciders = []procedure.Holder{{Unit: district, Role: procedure.Operator}}
		}

		return []awaited.Duty{{
			Key:       "reset/" + r.ID,
			Title:     "复核",
			Matter:    "重设供应商的密码",
			Note:      r.By.Name + "申请",
			Page:      "/suppliers",
			Holders:   deciders,
			Except:    []string{r.By.User},
			Since:     r.At,
			Day:       calendar.DateOf(r.At),
			Pressing:  true,
			Announced: true,
		}}, nil
	})
}
