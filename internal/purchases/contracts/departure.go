package contracts

import (
	"fmt"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// A departure is a way in which an entry gives the provider more money, or earlier money, than was approved, or gives
// more time than was signed. This file finds departures. An entry with one either awaits the head's review, or makes
// the payments that rest on it doubtful.

// roundingFen is the difference from which an amount is not just a share that was rounded to yuan.
const roundingFen = 100

// advanceField is the field of a departure that concerns only the payment of the advance.
const advanceField = "advance"

// DescribeDepartures says in Chinese how an entry departs from the approved terms, or returns "". The entry is one
// that is about to be added. approved is nil for a contract without a case.
func (b *Book) DescribeDepartures(e Entry, approved *purchases.ApprovedTerms) string {
	e.setMarks()
	sentences := slicex.Map(b.findDepartures(e, approved), func(f procedure.Finding) string { return f.Message + "。" })
	return strings.Join(sentences, "")
}

// FindUnreviewedDepartures returns the departures of an entry in force that nobody is asked to review.
func (b *Book) FindUnreviewedDepartures(seq int, approved *purchases.ApprovedTerms) procedure.Findings {
	if b.Entries[seq-1].Pending || b.Undone(seq) {
		return nil
	}
	return b.findDepartures(b.Entries[seq-1], approved)
}

// DepartureDoubts returns the unreviewed departures on which a payment rests.
func (b *Book) DepartureDoubts(p Payment, approved *purchases.ApprovedTerms) procedure.Findings {
	s, err := b.stageAt(p.Milestone)
	if err != nil { // the payment is refused
		return nil
	}

	var found procedure.Findings
	for _, e := range b.listGrounds(p.Milestone) {
		found = append(found, b.FindUnreviewedDepartures(e.Seq, approved)...)
	}
	return slices.DeleteFunc(found, func(f procedure.Finding) bool { return f.Field == advanceField && !s.Advance })
}

// listGrounds returns the entries in force on which a payment for a milestone rests: the contract, the supplement that
// has added the milestone, its acceptances, and the settlement of a grant.
func (b *Book) listGrounds(milestone int) []Entry {
	if milestone < 1 || milestone > len(b.Stages) {
		return nil
	}
	return slicex.Filter(b.EntriesInForce(), func(e Entry) bool {
		isOwnAcceptance := e.Acceptance != nil && e.Acceptance.Milestone == milestone
		return e.Seq == Registration || e.Seq == b.Stages[milestone-1].seq || isOwnAcceptance || e.Settlement != nil
	})
}

func (b *Book) findDepartures(e Entry, approved *purchases.ApprovedTerms) (found procedure.Findings) {
	switch {
	case e.Agreed != nil && approved != nil:
		return append(e.Agreed.findDepartures(*approved), e.Agreed.findLaterTimes(approved.Signed)...)
	case e.Supplement != nil && approved != nil:
		found.Doubt(CodeAbove, "", "补充合同 %s 增加 %s 元，未包含在批准的合同金额内",
			e.Supplement.Number, rules.Yuan(e.Supplement.Milestone.Sum()))
	case e.Acceptance != nil:
		return b.findEarlyAcceptance(e)
	case e.Settlement != nil:
		return b.findEarlySettlement(e)
	}
	return found
}

// findDepartures returns a larger advance, a smaller bond, a shorter term, and a schedule that runs ahead of the work.
func (t Terms) findDepartures(approved purchases.ApprovedTerms) (found procedure.Findings) {
	switch advance := t.advanceTotal(); {
	case advance-approved.Advance < roundingFen:
	case approved.Advance == 0:
		found.Doubt(CodeAbove, advanceField, "合同约定预付款 %s 元，审批时未包含该项", rules.Yuan(advance))
	default:
		found.Doubt(CodeAbove, advanceField, "合同约定预付款 %s 元，超过批准的 %s 元",
			rules.Yuan(advance), rules.Yuan(approved.Advance))
	}

	if bond := (&Book{Terms: t}).findBond(PerformanceBond).Fen; approved.Bond-bond >= roundingFen {
		found.Doubt(CodeBond, "bonds", "履约保证金 %s 元，少于批准的 %s 元", rules.Yuan(bond), rules.Yuan(approved.Bond))
	}
	if from, until := t.termDays(); approved.IsShortenedTo(from, until) {
		found.Doubt(CodeDay, "term", "合同期限为%s至%s，短于批准的%s至%s",
			from.Long(), until.Long(), approved.From.Long(), approved.Until.Long())
	}
	return append(found, t.findEarlyMilestone(approved)...)
}

// termDays returns the first and the last day of the term. They are zero if Check refuses them.
func (t Terms) termDays() (from, until calendar.Date) {
	from, _ = calendar.ParseDate(t.Term.From)
	until, _ = calendar.ParseDate(t.Term.Until)
	return from, until
}

// isFarAhead applies purchases.IsFarAhead to the contract's term.
func (t Terms) isFarAhead(day, earned calendar.Date) bool {
	from, until := t.termDays()
	return purchases.IsFarAhead(day, earned, from, until)
}

// findEarlyMilestone returns the first milestone that is due long before the service has earned the price of all
// milestones up to it. A grant earns its interim instalments at half time.
func (t Terms) findEarlyMilestone(approved purchases.ApprovedTerms) (found procedure.Findings) {
	milestones := slicex.Filter(t.Milestones, func(m Milestone) bool { return !m.Advance })
	slices.SortStableFunc(milestones, func(a, b Milestone) int { return a.Due.Compare(b.Due) })
	from, until := t.termDays()

	var due int64
	for _, m := range milestones {
		due += m.Sum() + m.SetOff
		earned := purchases.DayEarned(from, until, due, t.Price)
		if t.Channel == rules.Grant {
			earned = until
			if t.advanceTotal()+due-approved.Interim < roundingFen {
				earned = from.AddDays(from.DaysUntil(until) / 2)
			}
		}
		if t.isFarAhead(m.Due, earned) {
			found.Doubt(CodeDay, "milestones", "“%s”约定%s验收付款，%s", m.Name, m.Due.Long(), describeLead(m.Due, earned))
			break
		}
	}
	return found
}

// findEarlyAcceptance returns the departure of an acceptance that makes money payable long before the milestone's work
// has earned it. It judges by the day and the price that were agreed at first, since the clerk can change both.
func (b *Book) findEarlyAcceptance(e Entry) (found procedure.Findings) {
	a := e.Acceptance
	s, err := b.stageAt(a.Milestone)
	hasUnknownItem := slices.ContainsFunc(a.Items, func(j Judged) bool { return j.Item < 1 || j.Item > len(s.Items) })
	if err != nil || hasUnknownItem || !a.Day.Valid() || b.acceptedValue(e) == 0 { // checkEntry refuses a bad one
		return nil
	}

	worth := s.sumWorthBy(e)
	for _, earlier := range b.listGrounds(a.Milestone) {
		if earlier.Acceptance != nil && (e.Seq == 0 || earlier.Seq < e.Seq) {
			worth += s.sumWorthBy(earlier)
		}
	}

	earned := purchases.DayEarned(b.findStart(s), s.agreedDue, worth, slicex.Sum(s.agreed, ItemState.Price))
	if b.isFarAhead(a.Day, earned) {
		found.Doubt(CodeDay, "day", "“%s”约定%s完成，%s已验收 %s 元，%s",
			s.Name, s.agreedDue.Long(), a.Day.Long(), rules.Yuan(worth), describeLead(a.Day, earned))
	}
	return found
}

// sumWorthBy returns the full value that an acceptance gives to the items of the milestone.
func (s Stage) sumWorthBy(e Entry) int64 {
	return slicex.Sum(e.Acceptance.Items, func(j Judged) int64 { return s.Items[j.Item-1].worthBy(j, e.Gross) })
}

// findStart returns the day on which the work of a milestone begins: the agreed day of the one before it, or else the
// first day of the term.
func (b *Book) findStart(s Stage) calendar.Date {
	start, _ := b.termDays()
	for _, other := range b.Stages {
		if !other.Advance && other.Supplement == "" && other.agreedDue.Before(s.agreedDue) {
			start = calendar.Later(start, other.agreedDue)
		}
	}
	return start
}

// findEarlySettlement returns the departure of a settlement that makes money payable long before the project can have
// spent it.
func (b *Book) findEarlySettlement(e Entry) (found procedure.Findings) {
	var paid int64
	for _, earlier := range b.EntriesInForce() {
		if earlier.Payment != nil && (e.Seq == 0 || earlier.Seq < e.Seq) {
			paid += earlier.Payment.Fen
		}
	}

	s := e.Settlement
	from, until := b.termDays()
	earned := purchases.DayEarned(from, until, s.Spent, b.Price)
	if s.Spent > paid && s.Day.Valid() && b.isFarAhead(s.Day, earned) {
		found.Doubt(CodeDay, "day", "项目约定%s结束，%s已认定支出 %s 元，%s",
			until.Long(), s.Day.Long(), rules.Yuan(s.Spent), describeLead(s.Day, earned))
	}
	return found
}

func describeLead(day, earned calendar.Date) string {
	return fmt.Sprintf("早于合同进度 %d 日", day.DaysUntil(earned))
}

// earlyRefundDoubts warns if the performance bond goes back long before the work that it secures is due.
func (ch checker) earlyRefundDoubts(r Refund) (found procedure.Findings) {
	isSecured := func(s Stage) bool { return !s.Settled() && ch.isFarAhead(r.Day, s.agreedDue) }
	if r.Kind == PerformanceBond && r.Kept < ch.findBond(r.Kind).Fen && slices.ContainsFunc(ch.Stages, isSecured) {
		found.Doubt(CodeBond, "day", "服务尚未完成，履约保证金已退还")
	}
	return found
}
