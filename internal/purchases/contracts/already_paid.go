package contracts

import (
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// Finance sometimes pays money that the book would refuse as a payment, for example before the acceptance. It is then
// entered as "already paid" (已付款补登): a Payment with Entry.AlreadyPaid. It counts as paid, and makes nothing more
// payable. The head reviews the entry and also its reversal, and no ordinary payment is accepted until then.

// AlreadyPaidHint ends the refusal of a payment that can be entered as already paid.
const AlreadyPaidHint = "财务确已支付的，请点击「已付款补登」，按凭证如实登记。"

// isOrReversesAlreadyPaid reports whether e is an entry of money that was already paid, or the reversal of one.
func (b *Book) isOrReversesAlreadyPaid(e Entry) bool { return b.Subject(e).AlreadyPaid }

// ConcernsAlreadyPaid is isOrReversesAlreadyPaid for the entry with a number.
func (b *Book) ConcernsAlreadyPaid(seq int) bool {
	return b.HasEntry(seq) && b.isOrReversesAlreadyPaid(b.Entries[seq-1])
}

func isAlreadyPaid(e Entry) bool { return e.AlreadyPaid }

func isAcceptance(e Entry) bool { return e.Acceptance != nil }

// findPaymentBar returns the entry about money already paid that bars further payments. It either awaits its review,
// or was rejected while the head has approved no later such entry.
func (b *Book) findPaymentBar() (bar Entry, isBarred bool) {
	for _, e := range b.EntriesInForce() {
		switch {
		case !b.isOrReversesAlreadyPaid(e):
		case b.AwaitsReview(e.Seq):
			return e, true
		default:
			bar, isBarred = e, b.isRefused(e.Seq)
		}
	}
	return bar, isBarred
}

// checkPaymentBar refuses a payment, or the voiding of the book, while findPaymentBar finds an entry.
func (b *Book) checkPaymentBar() error {
	bar, isBarred := b.findPaymentBar()
	switch {
	case !isBarred:
		return nil
	case b.AwaitsReview(bar.Seq):
		return conflictf(CodeSecond, "第 %d 笔%s复核同意前，不得继续支付或作废登记（系统默认）：%s。",
			bar.Seq, bar.What(), Confirmers)
	}
	return conflictf(CodeSecond, "第 %d 笔%s复核未通过，不得继续支付或作废登记。请按复核意见冲销或重新补登，再次提请复核。",
		bar.Seq, bar.What())
}

// awaitsReviewOfPaid reports whether money has gone out past the book's checks, and a review is still outstanding.
func (b *Book) awaitsReviewOfPaid() bool {
	isAwaited := func(e Entry) bool { return e.Pending && b.AwaitsReview(e.Seq) }
	return slices.ContainsFunc(b.Entries, isAlreadyPaid) && slices.ContainsFunc(b.Entries, isAwaited)
}

// withAlreadyPaidHint adds AlreadyPaidHint to a refusal.
func withAlreadyPaidHint(err error) error {
	if no := procedure.AsError(err); no != nil {
		return conflictf(no.Code, "%s%s", no.Message, AlreadyPaidHint)
	}
	return err
}

// markAlreadyPaid marks an entry of money already paid, or its reversal, for the head's review, and says why.
func (b *Book) markAlreadyPaid(e *Entry) {
	var text string
	if e.Undo != nil {
		former := b.Subject(*e)
		text = fmt.Sprintf("第 %d 笔补登的已付款 %s 元被冲销，请向财务核实该款项是否确未支付",
			former.Seq, rules.Yuan(former.Payment.Fen))
	} else {
		paid := "款项已由财务先行支付，支付日期为" + e.Payment.Day.Long()
		text = strings.Join(append([]string{paid}, b.listBrokenLimits(*e.Payment)...), "，")
	}

	e.Pending, e.Demands = true, text+"。"
	e.Warnings.Irregular(CodeAlreadyPaid, "", "%s", text)
}

// listBrokenLimits says in Chinese why the book would refuse p as an ordinary payment.
func (b *Book) listBrokenLimits(p Payment) (broken []string) {
	s := b.Stages[p.Milestone-1]
	switch due := s.Accepted - s.Paid; {
	case p.Fen <= due:
	case !s.Advance && !slices.ContainsFunc(b.listGrounds(p.Milestone), isAcceptance):
		broken = append(broken, fmt.Sprintf("“%s”尚未登记验收，属先付款、后验收", s.Name))
	default:
		broken = append(broken, fmt.Sprintf("超过“%s”已验收未付的 %s 元", s.Name, rules.Yuan(due)))
	}
	if left := max(b.availableFunds(p.Day.Year), 0); p.Fen > left {
		broken = append(broken, fmt.Sprintf("超过 %d 年可用预算 %s 元", p.Day.Year, rules.Yuan(left)))
	}
	if b.checkClearedToPay(p.Milestone) != nil {
		broken = append(broken, "登记时尚有未经复核同意的事项")
	}
	return broken
}

// sumPaidAhead returns what was paid for work that still awaits its acceptance, up to the price of that work. It is set
// off when that work is accepted, and not against other milestones before then.
func (b *Book) sumPaidAhead() (fen int64) {
	for _, s := range b.Stages {
		open := slicex.Filter(s.Items, ItemState.awaitsAcceptance)
		price := slicex.Sum(open, func(item ItemState) int64 { return item.Fen })
		fen += min(max(s.Paid-s.sumTaken(), 0), price)
	}
	return fen
}
