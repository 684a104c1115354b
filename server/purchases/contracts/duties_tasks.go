package contracts

import (
	"context"
	"slices"

	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/contracts"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// An obligation is something that the buyer still has to do under a contract, such as to pay. This file finds out
// which obligations a task of the contract's case already asks for. The others are shown as duties, the to-do items
// that no workflow has created.

func (s *Service) settlesAll(t record.Task) bool {
	return slices.Contains(s.Hooks[t.Kind].SettlingStages, t.Stage)
}

// listUnaskedObligations returns the obligations that can be met now, and that no task asks for in time. A payment is
// also unasked if the street has a cashier and only others have a task for it.
func (s *Service) listUnaskedObligations(
	ctx context.Context,
	c runningContract,
) ([]contracts.Obligation, error) {
	all := c.book.Obligations()
	var cashier *procedure.Holder
	if slices.ContainsFunc(all, func(o contracts.Obligation) bool { return o.Kind == contracts.ToPay }) {
		var err error
		if cashier, err = s.findCashier(ctx, c); err != nil {
			return nil, err
		}
	}

	stages := s.Hooks[c.kase.Kind].AcceptanceStages
	willAsk := len(stages) > 0 && c.kase.State.Open() // for the acceptance, when the milestone has ended
	isAccepting := slices.ContainsFunc(c.tasks, func(t record.Task) bool { return slices.Contains(stages, t.Stage) })
	if willAsk && !isAccepting {
		waits, err := s.Cases.Lists.OpenWaits(ctx, []string{c.kase.Number})
		if err != nil {
			return nil, err
		}
		isAboutToEnd := func(w record.Wait) bool { return w.Outside && w.Until != nil && !w.Until.After(s.Clock.Now()) }
		isAccepting = slices.ContainsFunc(waits, isAboutToEnd)
	}

	isSettling := false
	isOverdueWork := func(o contracts.Obligation) bool {
		return o.Kind == contracts.ToAccept && !s.Clock.Now().Before(o.Day.End())
	}
	if c.book.Unsettled() && slices.ContainsFunc(all, isOverdueWork) {
		var err error
		if isSettling, err = s.isBeingSettled(ctx, c.book.Case); err != nil {
			return nil, err
		}
	}

	return slices.DeleteFunc(all, func(o contracts.Obligation) bool {
		if o.Kind == contracts.ToAccept {
			return isAccepting || isSettling || (willAsk && s.Clock.Now().Before(o.Day.End()))
		}
		remindsPayer := func(t record.Task) bool {
			isWithPayer := cashier == nil ||
				o.Kind != contracts.ToPay ||
				t.WasOpenedFor(*cashier) ||
				t.Holder.Role == cashier.Role
			return isWithPayer && remindsOf(t, o)
		}
		return o.Review != 0 || slices.ContainsFunc(s.listTasksAskingFor(c, o), remindsPayer)
	}), nil
}

// findCashier returns the post of the buyer's cashier, or nil if nobody holds it.
func (s *Service) findCashier(ctx context.Context, c runningContract) (*procedure.Holder, error) {
	units, err := s.Access.Units(ctx)
	if err != nil {
		return nil, err
	}
	cashier := procedure.Holder{Unit: record.Tree(units).Successor(c.book.Unit), Role: procedure.StreetCashier}
	if manned, err := s.Reader.Manned(ctx, cashier, s.Clock.Today()); err != nil || !manned {
		return nil, err
	}
	return &cashier, nil
}

// listTasksAskingFor returns the open tasks that ask for a payment or a recovery, whatever their days.
func (s *Service) listTasksAskingFor(c runningContract, o contracts.Obligation) []record.Task {
	isSame := func(asked contracts.Obligation) bool { return asked.Kind == o.Kind && asked.Of == o.Of }
	return slicex.Filter(c.tasks, func(t record.Task) bool {
		return slices.ContainsFunc(s.listMoneyAskedBy(t, c.book.Obligations()), isSame)
	})
}

// remindsOf reports whether the deadline of the task t, which asks for money, also serves as the deadline of o. It does
// not if the task has no deadline, is paused, or is due later than o.
func remindsOf(t record.Task, o contracts.Obligation) bool {
	isTimed := t.Day != "" && !t.Paused
	return isTimed && (o.Day.IsZero() || t.AsOwed().Day <= o.Day.String())
}

// listMoneyAskedBy returns the obligations to pay or recover money that the task t asks for. A payment task asks for
// those that are due on its own day or, if there are none, for those that are due first. In that choice, a payment that
// is owed again after a reversal or a return comes last, because its own task has ended.
func (s *Service) listMoneyAskedBy(t record.Task, all []contracts.Obligation) []contracts.Obligation {
	money := slicex.Filter(all, func(o contracts.Obligation) bool {
		return o.Kind == contracts.ToPay || o.Kind == contracts.ToRecover
	})
	if s.settlesAll(t) {
		return money
	}

	if s.Hooks[t.Kind].PaysAcceptedWorkOnly {
		money = slices.DeleteFunc(money, func(o contracts.Obligation) bool {
			return o.Advance || o.Kind == contracts.ToRecover
		})
	}

	if !t.CanPay() || (t.Day == "" && !t.Paused) || len(money) == 0 {
		return nil
	}

	dueOn := func(day string) []contracts.Obligation {
		return slicex.Filter(money, func(o contracts.Obligation) bool { return o.Day.String() == day })
	}
	if own := dueOn(t.AsOwed().Day); len(own) > 0 {
		return own
	}

	unreversed := slicex.Filter(money, func(o contracts.Obligation) bool {
		return o.Cause.Undo == nil && o.Cause.Review == nil
	})
	if len(unreversed) > 0 {
		money = unreversed
	}
	first := slices.MinFunc(money, func(a, b contracts.Obligation) int { return a.Day.Compare(b.Day) })
	return dueOn(first.Day.String())
}

// FindTaskPayment implements cases.Extension.Payment. Only those who may read the contract get its sum
// and its provider.
func (s *Service) FindTaskPayment(
	ctx context.Context,
	t record.Task,
) (_ *awaited.Payment, isBooked bool, _ error) {
	if !t.CanPay() && !s.settlesAll(t) {
		return nil, false, nil
	}

	running, err := s.loadRunningContracts(ctx, t.Case, awaited.DutyFilter{})
	if isAltered := procedure.AsError(err) != nil; isAltered { // the task stays readable, and the sweep reports it
		err = nil
	}

	// This drops an annulled contract, which has no tasks.
	running = slices.DeleteFunc(running, func(c runningContract) bool { return len(c.tasks) == 0 })
	if err != nil || len(running) == 0 {
		return nil, false, err
	}

	b := running[0].book
	units, err := s.Access.Units(ctx)
	if err != nil || !s.canSeeContract(ctx, b, units) {
		return nil, true, err
	}

	asked := s.listMoneyAskedBy(t, b.Obligations())
	if len(asked) == 0 {
		return nil, true, nil
	}

	var payment awaited.Payment
	for _, o := range asked {
		if o.Kind == asked[0].Kind {
			payment.Fen += o.Fen
		}
	}

	if asked[0].Kind == contracts.ToPay {
		payment.Payee = b.Provider.Label()
	}
	return &payment, true, nil
}
