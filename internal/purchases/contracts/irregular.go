package contracts

import (
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// The book accepts the true day of what has happened, also if that broke a rule. This file finds those irregularities.
// An entry that has one is reported to the head and listed for auditors: see Book.WarnedPayment.

// findIrregularities returns the rules that a valid entry, which is about to be added, has broken by its day.
func (ch checker) findIrregularities(e Entry) procedure.Findings {
	switch {
	case e.Acceptance != nil:
		return ch.findAcceptanceBeforeStart(*e.Acceptance)
	case e.Payment != nil:
		return ch.findEarlyPayment(e)
	case e.Supplement != nil:
		return ch.findLateSupplement(*e.Supplement)
	case e.Settlement != nil:
		return ch.findSettlementBeforeAcceptance(*e.Settlement)
	case e.Termination != nil:
		return ch.findWorkAfterTermination(e.Termination.Day)
	case e.Return != nil:
		return ch.findEarlyReturn(*e.Return)
	}
	return nil
}

// FindEarlyStart returns the irregularity of a service that begins before its contract is signed.
func (t Terms) FindEarlyStart() (found procedure.Findings) {
	if from, _ := t.termDays(); from.Valid() && from.Before(t.Signed) {
		found.Irregular(purchases.CodeBegunUnsigned, "term", "服务自%s开始，合同于%s签订，属于先服务、后补合同",
			from.Long(), t.Signed.Long())
	}
	return found
}

// FindLaterEnd returns the irregularity of a term that ends later than the approved one.
func (t Terms) FindLaterEnd(approved purchases.ApprovedTerms) procedure.Findings {
	from, until := t.termDays()
	return approved.FindLaterEnd(t.Signed, from, until)
}

// BrokeLimit reports whether the contract was registered with a method that the year's total did not allow.
func (b *Book) BrokeLimit() bool {
	return slices.ContainsFunc(b.Entries[0].Warnings, func(f procedure.Finding) bool {
		return f.Irregular && (f.Code == rules.CodePurchaseSplit || f.Code == rules.CodePurchaseChannel)
	})
}

// findAcceptanceBeforeStart finds an acceptance before the term, or before the signing of its supplement.
func (ch checker) findAcceptanceBeforeStart(a Acceptance) (found procedure.Findings) {
	if from, _ := ch.termDays(); a.Day.Before(from) {
		found.Irregular(CodeDay, "day", "验收日期%s早于合同约定的服务开始日期%s", a.Day.Long(), from.Long())
	}

	added := ch.Entries[ch.Stages[a.Milestone-1].seq-1].Supplement
	if added != nil && a.Day.Before(added.Signed) {
		found.Irregular(CodeDay, "day", "验收日期%s早于补充合同签订日期%s", a.Day.Long(), added.Signed.Long())
	}
	return found
}

// findEarlyPayment finds a payment before the signing, before a grant's settlement, or before the acceptance.
func (ch checker) findEarlyPayment(e Entry) (found procedure.Findings) {
	p := *e.Payment
	if p.Day.Before(ch.Signed) {
		found.Irregular(CodeDay, "day", "支付日期%s早于合同签订日期%s", p.Day.Long(), ch.Signed.Long())
	}

	s := ch.Stages[p.Milestone-1]
	switch {
	case ch.Channel == rules.Grant && ch.closing != nil:
		if p.Day.Before(ch.closing.day) {
			found.Irregular(CodeDay, "day", "支付日期%s早于结算日期%s", p.Day.Long(), ch.closing.day.Long())
		}
	case s.Advance || p.Fen > s.Accepted-s.Paid: // an entry of money already paid names its excess itself
	default:
		if day, isEarly := ch.findDayPaidUnaccepted(p); isEarly {
			found.Irregular(CodeDay, "day", "支付早于验收：截至%s，“%s”仅验收 %s 元%s", day.Long(), s.Name,
				rules.Yuan(ch.acceptedBy(p.Milestone, day)), ch.cite("政府采购法实施条例第四十五条、第五十一条"))
		}
	}
	return found
}

// findDayPaidUnaccepted returns a day by which, with p, more was paid for its milestone than accepted.
func (ch checker) findDayPaidUnaccepted(p Payment) (calendar.Date, bool) {
	days := []calendar.Date{p.Day}
	for _, e := range ch.EntriesInForce() {
		if e.Payment != nil && e.Payment.Milestone == p.Milestone && e.Payment.Day.After(p.Day) {
			days = append(days, e.Payment.Day)
		}
	}

	return slicex.Find(days, func(day calendar.Date) bool {
		return ch.paidBy(p.Milestone, day)+p.Fen > ch.acceptedBy(p.Milestone, day)
	})
}

// findLateSupplement finds a supplement that was signed after the contract's end, or after its own work.
func (ch checker) findLateSupplement(s Supplement) (found procedure.Findings) {
	switch _, until := ch.termDays(); {
	case s.Signed.After(until):
		found.Irregular(CodeDay, "signed", "补充合同于%s签订，原合同已于%s到期%s",
			s.Signed.Long(), until.Long(), ch.cite("政府采购法第四十九条：在合同履行中"))
	case s.Milestone.Due.Before(s.Signed):
		found.Irregular(CodeDay, "signed", "补充服务于%s完成，补充合同于%s签订，属于先服务、后补合同",
			s.Milestone.Due.Long(), s.Signed.Long())
	}
	return found
}

func (ch checker) findSettlementBeforeAcceptance(s Settlement) (found procedure.Findings) {
	for _, e := range ch.EntriesInForce() {
		if e.Acceptance != nil && s.Day.Before(e.Acceptance.Day) {
			found.Irregular(CodeDay, "day", "结算日期%s早于第 %d 笔验收的日期", s.Day.Long(), e.Seq)
		}
	}
	return found
}

// findWorkAfterTermination finds accepted work that began after the day of a termination, or that was accepted in full
// although it was due later. The acceptance itself may come later.
func (ch checker) findWorkAfterTermination(day calendar.Date) (found procedure.Findings) {
	for i, s := range ch.Stages {
		if s.Advance || !slices.ContainsFunc(s.Items, func(item ItemState) bool { return item.statedValue() > 0 }) {
			continue
		}

		taken := s.sumTaken()
		switch start := ch.findFirstDay(s); {
		case day.Before(s.Due) && taken == s.Sum() && ch.acceptedBy(i+1, day) < taken:
			found.Irregular(CodeDay, "day", "合同于%s解除，%s期满的“%s”仍全额验收，请核实解除后是否继续提供了服务",
				day.Long(), s.Due.Long(), s.Name)
		case day.Before(start):
			found.Irregular(CodeDay, "day", "合同于%s解除，已验收的“%s”自%s起才提供服务", day.Long(), s.Name, start.Long())
		}
	}
	return found
}

// findFirstDay returns the day on which the work of a milestone begins by the present schedule. That of a supplement
// begins when the supplement is signed.
func (b *Book) findFirstDay(s Stage) calendar.Date {
	start, _ := b.termDays()
	if added := b.Entries[s.seq-1].Supplement; added != nil {
		return calendar.Later(start, added.Signed)
	}

	for _, other := range b.Stages {
		if other.Supplement == "" && !other.Advance && other.Due.Before(s.Due) {
			start = calendar.Later(start, other.Due)
		}
	}
	return start
}

// findEarlyReturn finds a repayment before the termination. The surplus of a grant may come back before it is settled.
func (ch checker) findEarlyReturn(r Return) (found procedure.Findings) {
	if t := ch.Termination(); t != nil && r.Day.Before(t.Day) {
		found.Irregular(CodeDay, "day", "退回日期%s早于合同解除日期%s", r.Day.Long(), t.Day.Long())
	}
	return found
}

// DescribeIrregular joins the irregular ones among some findings into Chinese sentences.
func DescribeIrregular(found []procedure.Finding) (text string) {
	for _, f := range found {
		if f.Irregular {
			text += procedure.FullStop(f.Message)
		}
	}
	return text
}
