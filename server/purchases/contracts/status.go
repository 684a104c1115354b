package contracts

import (
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/contracts"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// A supplier's challenge (质疑) or complaint (投诉) can hold a contract that is already signed. This file applies the
// purchases.ContractStatus of a contract to its payments, its duties and its page.

// loadContractStatus returns the status of the contract of a case. It is zero if there is no case, or if its procedure
// knows no challenges.
func (s *Service) loadContractStatus(ctx context.Context, kase record.Case) (purchases.ContractStatus, error) {
	read := s.Hooks[kase.Kind].ContractStatus
	if read == nil {
		return purchases.ContractStatus{}, nil
	}
	return read(ctx, kase.Number)
}

// applyHolds returns a book under the holds of its case: see contracts.Book.UnderHolds.
func (s *Service) applyHolds(
	ctx context.Context,
	b *contracts.Book,
	kase record.Case,
) (*contracts.Book, error) {
	status, err := s.loadContractStatus(ctx, kase)
	if err != nil || len(status.Holds) == 0 {
		return b, err
	}
	cal, err := s.Reader.Calendar(ctx, "")
	if err != nil {
		return nil, err
	}
	return b.UnderHolds(contracts.Holds{All: status.Holds, Calendar: cal, Today: calendar.DateOf(s.Clock.Now())}), nil
}

// applyHoldsToSummary returns a contract's summary under the holds of its case.
func (s *Service) applyHoldsToSummary(ctx context.Context, c contracts.Summary) (contracts.Summary, error) {
	if c.Case == "" || !c.DependsOnHolds(calendar.DateOf(s.Clock.Now())) {
		return c, nil
	}
	book, err := s.loadCachedBook(ctx, c)
	if err != nil || book.Broken > 0 { // the contract's own page reports the damage
		return c, ctx.Err()
	}
	kase, err := s.loadContractCase(ctx, book)
	if err != nil {
		return c, err
	}
	if book, err = s.applyHolds(ctx, book, kase); err != nil {
		return c, err
	}

	held := book.Summary(c.ID)
	held.Head = c.Head
	return held, nil
}

// holdsWatched is how long after its end a case is examined. It covers a server that was off for a long holiday.
const holdsWatched = 10 * 24 * time.Hour

// ListPaymentsOnHold lists for auditors each payment that turns out to lie inside a hold which was entered after it. It
// examines a purchase again only after a new event.
func (s *Service) ListPaymentsOnHold(ctx context.Context) error {
	now := s.Clock.Now()
	kinds := slicex.Filter(s.listBuyingKinds(), func(k procedure.Kind) bool { return s.Hooks[k].ContractStatus != nil })
	recent, unread := s.Cases.Lists.RecentCases(ctx, kinds, nil, now.Add(-holdsWatched))
	return errors.Join(unread, each.Do(ctx, recent, awaited.NameCase, func(c record.Case) error {
		_, err := s.examinedHolds.LoadCase(ctx, now, c, func() (bool, error) { return true, s.listPaidOnHold(ctx, c) })
		return err
	}))
}

func (s *Service) listPaidOnHold(ctx context.Context, kase record.Case) error {
	id, err := s.FindContractID(ctx, kase.Number)
	if err != nil || id == "" {
		return err
	}
	book, err := s.Contracts.Contract(ctx, id)
	if err != nil {
		return err
	}
	if book, err = s.applyHolds(ctx, book, kase); err != nil {
		return err
	}

	paid := book.ListPaidOnHold(id)
	if len(paid) == 0 {
		return nil
	}
	return s.Contracts.SaveWarnedPayments(ctx, paid)
}

// checkPaymentAgainstHolds refuses a payment whose day falls into a hold. An earlier one that is entered during a hold
// gets a doubt, so that an untrue day does not pass unseen. So does one with the first day of an ended hold.
func (s *Service) checkPaymentAgainstHolds(
	ctx context.Context, contract VisibleContract, request ContractEntry, entry *contracts.Entry,
) error {
	if request.Payment == nil || isRepeatedEntry(contract.Book, *entry) {
		return nil
	}
	status, err := s.loadContractStatus(ctx, contract.kase)
	if err != nil {
		return err
	}

	if status.Holds.StopPaymentOn(request.Payment.Day) {
		return procedure.Conflictf(purchases.CodeHeld,
			"因质疑、投诉暂停履行期间不得支付（政府采购法实施条例第五十四条），请待处理完毕后支付。暂停前已付出的，请填写实际支付日期；暂停期间已付出的，请使用「已付款补登」，由街道负责人复核。")
	}

	switch {
	case status.Holds.Take(request.Payment.Day):
		entry.Warnings.Doubt(purchases.CodeHeld, "day", "所填支付日期为因质疑、投诉暂停履行的当日，请核实是否在暂停之前付出")
	case status.Holds.Last():
		entry.Warnings.Doubt(purchases.CodeHeld, "day", "本笔在因质疑、投诉暂停期间补登，所填支付日期在暂停之前")
	}
	return nil
}

// isRepeatedEntry reports whether an earlier attempt of the same request has written the entry.
func isRepeatedEntry(book *contracts.Book, entry contracts.Entry) bool {
	return slices.ContainsFunc(book.Entries, func(e contracts.Entry) bool { return e.Key == entry.Key })
}

// applyContractStatus adds the warnings of a contract's status to the duty d for a payment or an acceptance, and lets d
// begin when the last hold has ended. It returns false while a hold lasts, since nobody owes that work then.
func (s *Service) applyContractStatus(
	ctx context.Context, kase record.Case, o contracts.Obligation, d *awaited.Duty,
) (isOwed bool, err error) {
	if o.Kind != contracts.ToPay && o.Kind != contracts.ToAccept {
		return true, nil
	}
	status, err := s.loadContractStatus(ctx, kase)
	if err != nil {
		return false, err
	}

	for _, hold := range status.Holds {
		if end := hold.Until.Start(); !hold.Lasts() && end.After(d.Since) {
			d.Since = end
		}
	}
	d.Note += strings.Join(listSentences(status.Warnings), "")
	return !status.Holds.Last(), nil
}

// listCautions returns the warnings of a contract's status, for its page.
func (s *Service) listCautions(ctx context.Context, contract VisibleContract) ([]string, error) {
	isReplaced := contract.Book.Termination() != nil && contract.Book.Termination().Ground == contracts.Annulled
	if contract.Book.Void || isReplaced { // the status is that of the case's next contract
		return nil, nil
	}
	status, err := s.loadContractStatus(ctx, contract.kase)
	return listSentences(status.Warnings), err
}

func listSentences(found procedure.Findings) []string {
	return slicex.Map(found, func(f procedure.Finding) string { return procedure.FullStop(f.Message) })
}
