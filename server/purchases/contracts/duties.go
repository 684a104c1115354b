package contracts

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/contracts"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// This file turns what is still to be done under unfinished contracts, such as a payment, into duties: to-do items
// that no workflow task covers. It reads them from each contract's book, its append-only record.

// runningContract is an unfinished contract with its case, if it has one, and the open tasks of that.
type runningContract struct {
	id    string
	book  *contracts.Book
	kase  record.Case
	tasks []record.Task
}

// loadRunningContracts returns the unfinished contracts of a case, or with "" of all, that f asks for. Its error names
// those that cannot be read, such as one whose terms were altered in the database.
func (s *Service) loadRunningContracts(
	ctx context.Context, number string, f awaited.DutyFilter,
) ([]runningContract, error) {
	unfinished, unread := s.Contracts.UnfinishedContracts(ctx, number)
	if err := each.IgnoreBadItems(unread); err != nil {
		return nil, err
	}

	wanted := slicex.Filter(unfinished, func(c contracts.Summary) bool { return f.Includes(c.Unit) })
	name := func(c contracts.Summary) string { return "合同 " + c.ID }
	running, err := each.Collect(ctx, wanted, name, func(summary contracts.Summary) ([]runningContract, error) {
		book, err := s.loadCachedBook(ctx, summary)
		if err != nil {
			return nil, err
		}

		desk, err := s.Reader.CaseDesk(ctx, access.Everything, book.Case)
		if err != nil && !procedure.IsNotFound(err) {
			return nil, err
		}

		if summary.DependsOnHolds(calendar.DateOf(s.Clock.Now())) {
			if book, err = s.applyHolds(ctx, book, desk.Case); err != nil {
				return nil, err
			}
		}

		c := runningContract{id: summary.ID, book: book, kase: desk.Case}
		if !summary.Annulled { // the tasks are about the contract that replaces it
			c.tasks = slicex.Filter(desk.Tasks, record.Task.Unfinished)
		}
		return []runningContract{c}, nil
	})
	return running, errors.Join(unread, err)
}

// loadCachedBook returns the book of a listed contract, and reads its entries only if there are new ones. The book
// is shared, so the caller must not change it.
func (s *Service) loadCachedBook(ctx context.Context, c contracts.Summary) (*contracts.Book, error) {
	return s.books.Load(ctx, s.Clock.Now(), c.ID, c.Head, func() (*contracts.Book, error) {
		return s.Contracts.Contract(ctx, c.ID)
	})
}

// ListDuties returns the duties under the contracts of a case, or with "" of all, that f asks for.
func (s *Service) ListDuties(
	ctx context.Context, number string, f awaited.DutyFilter,
) ([]awaited.Duty, error) {
	running, unread := s.loadRunningContracts(ctx, number, f)

	reminderDays := map[string]int{} // keyed by buyer
	name := func(c runningContract) string { return "合同 " + c.id }
	duties, err := each.Collect(ctx, running, name, func(c runningContract) ([]awaited.Duty, error) {
		if _, known := reminderDays[c.book.Unit]; !known {
			limits, err := s.loadLimits(ctx, c.book.Unit, "")
			if err != nil {
				return nil, err
			}
			reminderDays[c.book.Unit] = limits.Remind
		}
		return s.listDutiesUnder(ctx, c, reminderDays[c.book.Unit])
	})
	return duties, errors.Join(unread, err)
}

// listDutiesUnder returns the duties under one contract. If the contract was cancelled, or rejected in its review, the
// buyer's only duty is to end its book.
func (s *Service) listDutiesUnder(
	ctx context.Context,
	c runningContract,
	reminderDays int,
) ([]awaited.Duty, error) {
	isCancelled, err := s.isCancelled(ctx, c)
	if err != nil {
		return nil, err
	}
	duties, err := s.listReviewDuties(ctx, c)
	if err != nil {
		return nil, err
	}

	if isCancelled || (c.book.Rejected() && c.book.Termination() == nil) {
		duties = slices.DeleteFunc(
			duties,
			func(d awaited.Duty) bool { return !c.book.ConcernsAlreadyPaid(d.Review.Seq) },
		)
		return append(duties, c.newEndingDuty(isCancelled)), nil
	}

	obligations, err := s.listUnaskedObligations(ctx, c)
	if err != nil {
		return nil, err
	}

	for _, o := range obligations {
		remindOn := o.Day.AddDays(-reminderDays)
		if o.Kind == contracts.ToAccept && o.Ends.Before(remindOn) { // the acceptance can begin when the work ends
			remindOn = o.Ends
		}
		isForLater := o.Kind == contracts.ToAccept || o.Kind == contracts.ToRefund
		if isForLater && calendar.DateOf(s.Clock.Now()).Before(remindOn) {
			continue
		}
		d, err := s.newObligationDuty(ctx, c, o)
		if err != nil {
			return nil, err
		}
		d.RemindOn = remindOn
		d.Announced = d.Announced || isForLater // by that reminder
		isOwed, err := s.applyContractStatus(ctx, c.kase, o, &d)
		if err != nil {
			return nil, err
		}
		if isOwed {
			duties = append(duties, d)
		}
	}

	return duties, nil
}

// newEndingDuty returns the duty to end the book of a contract that was cancelled or rejected. One under which money
// has moved, or that counts towards a limit which it has broken, is terminated instead of voided.
func (c runningContract) newEndingDuty(isCancelled bool) awaited.Duty {
	d := c.newDuty("void", "作废登记", c.book.Entries[len(c.book.Entries)-1])
	d.Note = "复核未通过，不得支付"
	switch {
	case isCancelled:
		d.Note = cancelledText(c.book)
	case c.book.Terminable() && (c.book.Balances[contracts.Paid] > 0 || c.book.BrokeLimit()):
		d.Title = "解除合同"
	}
	return d
}

// isCancelled reports whether the case has cancelled a contract whose book does not say so yet.
func (s *Service) isCancelled(ctx context.Context, c runningContract) (bool, error) {
	if s.Hooks[c.kase.Kind].SignedContract == nil || c.book.Channel == rules.Grant || c.book.Termination() != nil {
		return false, nil
	}
	signed, err := s.LoadSignedContract(ctx, c.kase)
	return signed == nil || c.book.Signed.Before(signed.Earliest), err
}

// newDuty returns a duty of the buyer's office that an entry has caused.
func (c runningContract) newDuty(key, title string, cause contracts.Entry) awaited.Duty {
	return awaited.Duty{
		Key:      fmt.Sprintf("contract/%s/%s/%d", c.id, key, cause.Seq),
		Title:    title,
		Matter:   c.book.Title,
		Page:     "/contracts/" + url.PathEscape(c.id),
		Case:     c.kase,
		Contract: c.id,
		Holders:  []procedure.Holder{{Unit: c.book.Unit, Role: procedure.StreetOffice}},
		Author:   cause.By.User,
		Since:    cause.At,
	}
}

// newObligationDuty returns the duty for an obligation. Money is paid out by the cashier, if the street has one.
func (s *Service) newObligationDuty(
	ctx context.Context, c runningContract, o contracts.Obligation,
) (awaited.Duty, error) {
	d := c.newDuty(string(o.Kind)+o.Of, o.Title, o.Cause)
	d.Day = o.Day
	d.HasDeadline = !o.Day.IsZero()
	switch o.Kind {
	case contracts.ToPay:
		d.Since = c.book.PayableSince(o)
	case contracts.ToAccept:
		d.Title = "验收“" + o.Milestone + "”"
	}

	if o.Fen > 0 {
		d.Payment = &awaited.Payment{Fen: o.Fen}
	}

	if o.Kind == contracts.ToPay || o.Kind == contracts.ToRefund {
		d.Payment = &awaited.Payment{Fen: o.Fen, Payee: c.book.Provider.Label()}
		d.Pressing = c.book.Channel != rules.Grant // the law sets no day for a grant
		cashier, err := s.findCashier(ctx, c)
		if err != nil {
			return d, err
		}
		if cashier != nil {
			d.Holders = []procedure.Holder{*cashier}
		}
	}

	asking := s.listTasksAskingFor(c, o)
	// If a task's deadline covers this obligation, that task is escalated and shown to operators instead of the duty.
	d.Unreported = slices.ContainsFunc(asking, func(t record.Task) bool { return remindsOf(t, o) })
	d.Announced = slices.ContainsFunc(asking, func(t record.Task) bool { return t.Holder.IsSame(d.Holders[0]) })

	includesIt := func(t record.Task) bool {
		asksForIt := !s.settlesAll(t) && slices.ContainsFunc(asking, func(a record.Task) bool { return a.ID == t.ID })
		isUndated := t.CanPay() && t.Day == "" && !t.Paused
		return (asksForIt || isUndated) && t.Holder.IsSame(d.Holders[0])
	}

	d.Task = slicex.First(c.tasks, includesIt).ID
	return d, nil
}

// listReviewDuties returns a duty for each entry that waits for a second person. It has the deadline of a payment
// that waits for it.
func (s *Service) listReviewDuties(ctx context.Context, c runningContract) (duties []awaited.Duty, err error) {
	for _, e := range c.book.Entries {
		if !c.book.AwaitsReview(e.Seq) {
			continue
		}

		d := c.newDuty("review", "复核"+describeReviewed(c.book, e), e)
		d.Note = c.book.Provider.Label() + " · 合同金额 " + rules.Yuan(c.book.Total()) + " 元"
		d.Except = []string{e.By.User}
		d.Review = &awaited.Review{Seq: e.Seq, What: describeReviewed(c.book, e), By: e.By.Title()}
		if c.book.ConcernsAlreadyPaid(e.Seq) {
			d.Review.Meanwhile = "台账已如实记录，复核同意前本合同暂停支付"
		}
		d.Announced = e.DoubtedInCase
		d.Pressing = e.Pending // false for a postponement, which blocks no payment
		if d.Holders, err = s.listReviewers(ctx, c.book, e.Seq); err != nil {
			return nil, err
		}

		for _, o := range c.book.Obligations() {
			if o.Review == e.Seq && (d.Day.IsZero() || o.Day.Before(d.Day)) {
				d.Day = o.Day
			}
		}

		d.HasDeadline = !d.Day.IsZero()
		if kept := c.book.DayKeptAgainst(e.Seq); !d.HasDeadline && !kept.Before(calendar.DateOf(e.At)) {
			d.Day = kept
		}
		asksReviewer := func(t record.Task) bool { return t.CanPay() && t.Day != "" && t.Post().IsSame(d.Holders[0]) }
		if !c.book.IsAgreement(e.Seq) || !slices.ContainsFunc(c.tasks, asksReviewer) {
			duties = append(duties, d)
		}
	}
	return duties, nil
}
