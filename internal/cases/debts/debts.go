// Package debts follows the money that a withdrawn or terminated case still owes, although it has no tasks any more.
// Such a debt is a duty (a to-do item that no workflow has created) until its settlement is recorded. A unit that is
// owed the money hears of that, and can dispute it, after which the debt is open again.
//
// Begin with [Service.Source] and [Service.Settle].
package debts

import (
	"context"
	"errors"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/cases/casecache"
	"gongzhi/internal/clock"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// Service derives and settles debts.
type Service struct {
	Access  *access.Directory
	Reader  Reader
	Lists   Lists
	Writer  Writer
	Intakes map[procedure.Kind]hook.Intake
	Clock   clock.Clock
	// HasDebt holds whether the end of a case has left a debt.
	HasDebt *casecache.Cache[bool]
}

// Reader reads single cases.
type Reader interface {
	Calendar(ctx context.Context, version string) (*calendar.Calendar, error)
	CaseDesk(ctx context.Context, scope record.Scope, number string) (record.Desk, error)
	// CaseSettlement returns the settlement of a case's debt, or nil.
	CaseSettlement(ctx context.Context, number string) (*record.Settlement, error)
}

// Lists finds the cases that may owe money.
type Lists interface {
	// UnsettledCases returns the withdrawn and terminated cases of some kinds and units (nil: all) that have no
	// settlement and are not marked as debtless.
	UnsettledCases(ctx context.Context, kinds []procedure.Kind, units []string) ([]record.Case, error)
}

// Writer stores settlements.
type Writer interface {
	// AddSettlement stores and audits the settlement of a closed case's debt, and tells the creditors. It replaces only
	// one that has been disputed.
	AddSettlement(ctx context.Context, c record.Case, settled record.Settlement, creditors []procedure.Holder) error
	// DisputeSettlement stores and audits settled.Dispute. It refuses a second one.
	DisputeSettlement(ctx context.Context, number string, settled record.Settlement) error
	// MarkDebtless records that some cases owe nothing. The mark of each holds until its next event.
	MarkDebtless(ctx context.Context, cases []record.Case) error
}

// Source derives the debts of all procedures.
func (s Service) Source() awaited.DutySource {
	return awaited.DutySource{List: s.listDebts, OfCase: s.listUnsettledDebt}
}

// listDebts returns the unsettled debts of any age. Unless it reads for a user's desk, it marks the cases that owe
// nothing, so that they are not read again.
func (s Service) listDebts(ctx context.Context, f awaited.DutyFilter) ([]awaited.Duty, error) {
	var kinds []procedure.Kind
	for kind, intake := range s.Intakes {
		if intake.FindDebt != nil {
			kinds = append(kinds, kind)
		}
	}

	unsettled, unread := s.Lists.UnsettledCases(ctx, kinds, f.Units)
	if err := each.IgnoreBadItems(unread); err != nil {
		return nil, err
	}

	var debtless []record.Case
	debts, failure := each.Collect(ctx, unsettled, awaited.NameCase, func(c record.Case) ([]awaited.Duty, error) {
		hasDebt, err := s.HasLeftDebt(ctx, c)
		if err != nil {
			return nil, err
		}
		if !hasDebt {
			debtless = append(debtless, c)
			return nil, nil
		}
		return s.listUnsettledDebt(ctx, c) // its day follows the calendar, which can change without an event
	})
	failure = errors.Join(unread, failure)

	if f.User != "" || len(debtless) == 0 {
		return debts, failure
	}
	return debts, errors.Join(failure, s.Writer.MarkDebtless(ctx, debtless))
}

// HasLeftDebt reports whether the end of a case has left a debt, whether or not it has been settled since.
func (s Service) HasLeftDebt(ctx context.Context, c record.Case) (bool, error) {
	return s.HasDebt.LoadCase(ctx, s.Clock.Now(), c, func() (bool, error) {
		debt, _, err := s.findDebt(ctx, c)
		return debt != nil, err
	})
}

func (s Service) canLeaveDebt(c record.Case) bool {
	return c.WasInterrupted() && s.Intakes[c.Kind].FindDebt != nil
}

// Settlement returns the settlement of a case's debt, or nil.
func (s Service) Settlement(ctx context.Context, c record.Case) (*record.Settlement, error) {
	if !s.canLeaveDebt(c) {
		return nil, nil
	}
	return s.Reader.CaseSettlement(ctx, c.Number)
}

// findDebt returns the debt that the end of a case has left, or nil, whether or not it has been settled since. It also
// returns the tasks that the end has closed.
func (s Service) findDebt(ctx context.Context, c record.Case) (_ *hook.Debt, dropped []record.Task, _ error) {
	if !s.canLeaveDebt(c) {
		return nil, nil, nil
	}

	desk, err := s.Reader.CaseDesk(ctx, access.Everything, c.Number)
	if err != nil {
		return nil, nil, err
	}
	dropped = slicex.Filter(desk.Tasks, func(t record.Task) bool { return t.ClosedFor() == procedure.DropCaseEnded })

	end := hook.Interruption{
		Case:    c.Number,
		Day:     calendar.DateOf(*c.ClosedAt),
		Dropped: slicex.Map(dropped, func(t record.Task) string { return t.Stage }),
		Cause:   c.EndCause,
	}

	debt, err := s.Intakes[c.Kind].FindDebt(ctx, end)
	return debt, dropped, err
}

// listUnsettledDebt returns the duty that the end of a case has left, unless it is settled.
func (s Service) listUnsettledDebt(ctx context.Context, c record.Case) ([]awaited.Duty, error) {
	settled, err := s.Settlement(ctx, c)
	if err != nil || settled.Stands() {
		return nil, err
	}
	debt, dropped, err := s.findDebt(ctx, c)
	if err != nil || debt == nil {
		return nil, err
	}
	cal, err := s.Reader.Calendar(ctx, "")
	if err != nil {
		return nil, err
	}

	day, _ := cal.AddWorkdays(calendar.DateOf(*c.ClosedAt), debt.Workdays)
	for _, t := range dropped {
		due := t.FirstDue()
		if t.Overdue != nil {
			due = &t.Overdue.Due
		}
		if slices.Contains(debt.Stages, t.Stage) && due != nil && due.Before(day.End()) {
			day = calendar.DateOf(due.Add(-1))
		}
	}

	duty := awaited.Duty{
		Key:         awaited.DebtKeyPrefix + c.Number,
		Title:       debt.Title,
		Note:        debt.Note,
		Case:        c,
		Page:        "/cases/" + url.PathEscape(c.Number),
		Holders:     []procedure.Holder{{Unit: c.Unit, Role: debt.Role}},
		Since:       *c.ClosedAt,
		Day:         day,
		HasDeadline: true,
		Pressing:    debt.IsLegal,
		Announced:   debt.IsAnnounced,
	}
	if settled != nil { // a new key has its holders told again; the money stays due on its first day
		duty.Key += "/" + strconv.FormatInt(settled.Dispute.At.Unix(), 10)
		duty.Since = settled.Dispute.At
		duty.Announced = false
	}
	return []awaited.Duty{duty}, nil
}

// Settle records that what a case owed at its end is settled. Only the holder of that duty may, or his deputy.
func (s Service) Settle(ctx context.Context, number, note string) (settled record.Settlement, _ error) {
	c, err := s.Access.VisibleCase(ctx, number)
	if err != nil {
		return settled, err
	}

	debt, _, err := s.findDebt(ctx, c)
	if err != nil {
		return settled, err
	}
	if debt == nil {
		return settled, procedure.Conflictf("settlement.nothing_owed", "本办件不存在须另行结清的款项。")
	}

	who := access.From(ctx)
	holder := procedure.Holder{Unit: record.Tree(who.Units()).Successor(c.Unit), Role: debt.Role}
	by, holds := who.ActorFor(holder, c.Kind)
	if !holds {
		return settled, procedure.Errorf(procedure.Forbidden, "settlement.forbidden", "请由%s的%s登记。",
			c.UnitName, holder.Role.Title())
	}

	note = strings.TrimSpace(note)
	if note == "" {
		return settled, procedure.Invalidf("settlement.note", "请写明付款的日期和凭证号；无需付款的，写明原因。")
	}
	settled = record.Settlement{Title: debt.Title, Note: note, By: by, At: s.Clock.Now()}
	return settled, s.Writer.AddSettlement(record.ActingAs(ctx, by), c, settled, listCreditors(who, debt))
}

// listCreditors returns the posts to which a debt is owed. A merged unit's claim has passed to its successor.
func listCreditors(who *access.Principal, debt *hook.Debt) []procedure.Holder {
	return slicex.Map(debt.Creditors, func(h procedure.Holder) procedure.Holder {
		h.Unit = record.Tree(who.Units()).Successor(h.Unit)
		return h
	})
}

// FindCreditor returns the actor as which the user may dispute the settlement of a case, and whether he may.
func (s Service) FindCreditor(ctx context.Context, c record.Case) (procedure.Actor, bool, error) {
	debt, _, err := s.findDebt(ctx, c)
	if err != nil || debt == nil {
		return procedure.Actor{}, false, err
	}

	who := access.From(ctx)
	for _, post := range listCreditors(who, debt) {
		if by, holds := who.ActorFor(post, c.Kind); holds {
			return by, true, nil
		}
	}
	return procedure.Actor{}, false, nil
}

// Dispute records that a unit has not got what a case's settlement says. The debt is then open again.
func (s Service) Dispute(ctx context.Context, number, note string) (record.Settlement, error) {
	c, err := s.Access.VisibleCase(ctx, number)
	if err != nil {
		return record.Settlement{}, err
	}
	by, may, err := s.FindCreditor(ctx, c)
	if err != nil {
		return record.Settlement{}, err
	}
	settled, err := s.Settlement(ctx, c)
	if err != nil {
		return record.Settlement{}, err
	}

	note = strings.TrimSpace(note)
	switch {
	case !may:
		return record.Settlement{}, procedure.Errorf(procedure.Forbidden, "settlement.forbidden", "仅应收款的单位可提出。")
	case !settled.Stands():
		return record.Settlement{}, procedure.Conflictf("settlement.open", "该款项尚未登记结清，无需提出。")
	case note == "":
		return record.Settlement{}, procedure.Invalidf("settlement.note", "请写明尚未收到的款项。")
	}

	settled.Dispute = &record.SettlementDispute{Note: note, By: by, At: s.Clock.Now()}
	return *settled, s.Writer.DisputeSettlement(record.ActingAs(ctx, by), number, *settled)
}
