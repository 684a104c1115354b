package contracts

import (
	"cmp"
	"fmt"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/slicex"
)

// This file tracks the deadlines of a contract's milestones, and which of them were missed, by comparing them before
// and after each entry. An entry cannot hide a late payment by removing or postponing its deadline. The earlier
// deadline is "kept" until the head of the subdistrict office agrees to a later one.

// KeptDay is a payment's day that an entry has taken away or postponed, and that still holds.
type KeptDay struct {
	Milestone int           `json:"milestone"`
	Day       calendar.Date `json:"day"`
	Fen       int64         `json:"fen" doc:"the day holds until this much is paid for the milestone"`
}

// missedDay is a day that had passed when the entry seq met or moved it.
type missedDay struct {
	milestoneDay
	seq    int
	isWork bool
	paidOn calendar.Date // if the entry is a payment
	// redatedBy is the entry whose day removes the delay if the head approves it, or 0. It is the timely payment that
	// replaces a late one, or the entry seq itself if that is dated back.
	redatedBy int
}

// isDatedBack reports whether the day counts as missed only until the head approves the day of its entry.
func (m missedDay) isDatedBack() bool { return m.redatedBy == m.seq }

// postponement is an entry with the later day that it gives to a payment.
type postponement struct {
	seq int
	day calendar.Date
}

type milestoneDay struct {
	milestone int
	day       calendar.Date
}

// lateness is what a book derives about its days.
type lateness struct {
	kept   []KeptDay
	missed []missedDay
	setBy  map[milestoneDay]Entry // the entry that first gave a payment this day
	// postponedBy is, by milestone, the last entry that has changed the day of its payment to one after the kept day.
	postponedBy map[int]postponement
	acceptBy    map[calendar.Date]calendar.Date // the last day to accept work, by the day on which it is due
	holds       Holds                           // see UnderHolds
	payAgainBy  map[int]calendar.Date           // by milestone, the last day to repeat a timely payment that came back
}

// applyWithLateness applies e, and notes the days that it takes away, postpones or meets late. Stage.PayBy remains the
// day that the entries in force give, until applyKeptDays.
func (b *Book) applyWithLateness(e Entry) {
	before := slices.Clone(b.Stages)
	for i := range before {
		before[i].Items = slices.Clone(before[i].Items)
		if !b.isPayable(i) {
			before[i].PayBy = calendar.Date{}
		}
	}

	if e.Review != nil && e.Review.Approved {
		b.releaseKeptDays(e.Review.Seq)
	}
	b.apply(e)
	b.noteAcceptanceDays(e)
	b.setOffAdvance(e.Seq)
	b.kept = append(b.kept, e.Kept...)
	b.followLateEntries(e)

	for i, s := range b.Stages {
		var was Stage
		if i < len(before) {
			was = before[i]
		}
		b.judgeWorkDay(e, i+1, was)
		b.judgePayDay(e, i+1, was)
		b.judgeDatedBack(e, i+1, was)
		if _, isKnown := b.setBy[milestoneDay{i + 1, s.PayBy}]; !isKnown {
			b.setBy[milestoneDay{i + 1, s.PayBy}] = e
		}
		if s.PayBy != was.PayBy && b.isPayable(i) && b.payDay(i+1, s) != s.PayBy {
			b.postponedBy[i+1] = postponement{e.Seq, s.PayBy}
		}
	}
}

// followLateEntries updates b.missed when e reverses or replaces a late entry. A late payment or acceptance is
// forgotten if it is reversed on the day on which it was entered, or by a confirmed correction. Any other reversed
// payment counts as late until the head of the street approves the timely payment that replaces it. After the
// reversal of an entry that was dated back, its milestone is overdue again.
func (b *Book) followLateEntries(e Entry) {
	switch subject := b.Subject(e); {
	case e.Undo != nil && (subject.Payment != nil || subject.Acceptance != nil):
		isSlip := calendar.DateOf(subject.At) == calendar.DateOf(e.At) || e.By == procedure.SystemEngine
		b.missed = slices.DeleteFunc(b.missed, func(m missedDay) bool {
			return m.seq == subject.Seq && (isSlip || m.isDatedBack())
		})
	case e.Payment != nil:
		for i, m := range b.missed {
			isReplaced := !m.paidOn.IsZero() && b.Undone(m.seq) && m.milestone == e.Payment.Milestone
			if isReplaced && !e.Payment.Day.After(b.afterHolds(m.milestone, m.day)) {
				b.missed[i].redatedBy = e.Seq
			}
		}
	case e.Review != nil && e.Review.Approved:
		b.missed = slices.DeleteFunc(b.missed, func(m missedDay) bool { return m.redatedBy == e.Review.Seq })
	}
}

// markDatedBack sets DatedBack or Backfilled in an entry that is timely only by its day. A payment that replaces a
// reversed late one always needs the head's approval.
func (b *Book) markDatedBack(e *Entry, isDatedBack bool) {
	replacesLate := slices.ContainsFunc(b.missed, func(m missedDay) bool {
		return e.Payment != nil && !m.paidOn.IsZero() && b.Undone(m.seq) && m.milestone == e.Payment.Milestone
	})
	e.Backfilled = isDatedBack && !replacesLate
	e.DatedBack = isDatedBack && replacesLate
}

// judgeDatedBack notes the deadline of a milestone as missed if e is dated back to meet it, unless e replaces a late
// payment, whose delay is on record already.
func (b *Book) judgeDatedBack(e Entry, milestone int, was Stage) {
	replacesLate := slices.ContainsFunc(b.missed, func(m missedDay) bool { return m.redatedBy == e.Seq })
	if !e.DatedBack || replacesLate {
		return
	}

	missed := missedDay{seq: e.Seq, redatedBy: e.Seq, isWork: e.Acceptance != nil}
	switch {
	case e.Acceptance != nil && e.Acceptance.Milestone == milestone:
		missed.milestoneDay = milestoneDay{milestone, b.lastDayToAccept(was)}
	case e.Payment != nil && e.Payment.Milestone == milestone:
		missed.milestoneDay = milestoneDay{milestone, b.payDay(milestone, was)}
	default:
		return
	}
	b.missed = append(b.missed, missed)
}

// judgesAcceptances reports whether the book itself tracks the deadlines of acceptances. It does for a small purchase
// and for a contract without a case. Other cases have a task with that deadline.
func (t Terms) judgesAcceptances() bool { return t.Case == "" || purchases.IsSmallNumber(t.Case) }

// isAwaited reports whether a milestone with a due day still awaits acceptance. It is false for one that was entered
// after the last day for that, because that was never shown as due.
func (b *Book) isAwaited(s Stage) bool {
	return !s.Due.IsZero() && !s.Settled() && !calendar.DateOf(b.Entries[s.seq-1].At).After(b.lastDayToAccept(s))
}

// judgeWorkDay notes a milestone that gets a later day after its own has passed, or that is voided or accepted after
// the last day for its acceptance.
func (b *Book) judgeWorkDay(e Entry, milestone int, was Stage) {
	today := calendar.DateOf(e.At)
	if was.Due.IsZero() || !b.holds.postpone(was.Due, was.Due).Before(today) {
		return
	}

	last := b.lastDayToAccept(was)
	isVoidedLate := e.Void != nil && e.By != procedure.SystemEngine && today.After(last)
	isAcceptedLate := b.judgesAcceptances() &&
		e.Acceptance != nil &&
		e.Acceptance.Milestone == milestone &&
		e.Acceptance.Day.After(last)
	miss := func(day calendar.Date) {
		b.missed = append(b.missed, missedDay{milestoneDay: milestoneDay{milestone, day}, seq: e.Seq, isWork: true})
	}

	switch {
	case b.Stages[milestone-1].Due.After(was.Due):
		miss(was.Due)
	case b.isAwaited(was) && (isVoidedLate || isAcceptedLate):
		miss(last)
	}
}

// earlierAcceptanceDoubts warns of work that is timely only by the day of its acceptance e.
func (ch checker) earlierAcceptanceDoubts(e Entry) (found procedure.Findings) {
	a := e.Acceptance
	s := ch.Stages[a.Milestone-1]
	stated := slicex.First(e.AcceptBy, func(day AcceptanceDay) bool { return day.Due == s.Due })
	last := cmp.Or(ch.acceptBy[s.Due], stated.Last, s.Due)
	wasEnteredInTime := func(o Entry) bool {
		return o.Acceptance != nil &&
			o.Acceptance.Milestone == a.Milestone &&
			ch.Undone(o.Seq) &&
			!calendar.DateOf(o.At).After(last)
	}
	isDatedBack := calendar.DateOf(e.At).After(last) && !a.Day.After(last)
	if isDatedBack && ch.judgesAcceptances() && !slices.ContainsFunc(ch.Entries, wasEnteredInTime) {
		found.Doubt(CodeDay, "day", "验收期限%s届满后补登，所填验收日期为%s，请对照验收书核对",
			last.Long(), a.Day.Long())
	}
	return found
}

// earlierDayDoubts warns of a payment that is timely only by the day which its entry names.
func (ch checker) earlierDayDoubts(e Entry) []procedure.Finding {
	p := e.Payment
	day := ch.Stages[p.Milestone-1].PayBy
	wasEnteredInTime := func(o Entry) bool {
		return o.Payment != nil && o.Payment.Day == p.Day && !calendar.DateOf(o.At).After(day)
	}
	isDatedBack := calendar.DateOf(e.At).After(day) && !p.Day.After(day)
	if !isDatedBack || slices.ContainsFunc(ch.Entries, wasEnteredInTime) {
		return nil
	}
	text := fmt.Sprintf("付款期限%s届满后补登，所填支付日期为%s，请对照付款凭证核对", day.Long(), p.Day.Long())
	return []procedure.Finding{{Level: procedure.Warn, Code: CodeDay, Message: text, Doubt: true}}
}

// judgePayDay records a missed deadline if e is a late payment for the milestone. If e removes or postpones the
// milestone's payment deadline, it may keep the old one in force (see KeptDay). was is the milestone before e.
func (b *Book) judgePayDay(e Entry, milestone int, was Stage) {
	if was.PayBy.IsZero() {
		return
	}

	day, today := b.payDay(milestone, was), calendar.DateOf(e.At)
	last := b.afterHolds(milestone, day)
	missed := missedDay{milestoneDay: milestoneDay{milestone, day}, seq: e.Seq}
	if p := e.Payment; p != nil {
		if p.Milestone == milestone && p.Day.After(last) {
			missed.paidOn = p.Day
			b.missed = append(b.missed, missed)
		}
		return
	}

	next := b.Stages[milestone-1].PayBy
	isPostponed := next.IsZero() || next.After(was.PayBy)
	isFreshSlip := calendar.DateOf(b.setBy[milestoneDay{milestone, was.PayBy}].At) == today
	followsCase := e.By == procedure.SystemEngine // the case has had its correction confirmed
	followsRefusal := e.Undo != nil && b.isRefusedInTime(b.Subject(e), day)
	if !isPostponed || isFreshSlip || followsCase || followsRefusal {
		return
	}

	wasRejected := b.wasRefusedBy(Registration, day) || b.wasRefusedBy(was.seq, day)
	if last.Before(today) && !wasRejected {
		b.missed = append(b.missed, missed)
	}

	// A deadline that has not passed is kept only after a reversal or a voiding. A final sum, for example, starts a new
	// period for whatever is not yet overdue.
	if last.Before(today) || e.Undo != nil || e.Void != nil {
		b.kept = append(b.kept, KeptDay{Milestone: milestone, Day: day, Fen: was.Accepted})
	}
}

// wasRefusedBy reports whether a reviewer had rejected the entry seq by the end of a day.
func (b *Book) wasRefusedBy(seq int, day calendar.Date) bool {
	return b.isRefused(seq) && !calendar.DateOf(b.findReview(seq).At).After(day)
}

// isRefusedInTime reports whether e is an acceptance or a settlement that the reviewer had rejected by the end of a
// day. Nothing was payable under it, so its reversal takes no deadline away.
func (b *Book) isRefusedInTime(e Entry, day calendar.Date) bool {
	return e.Pending && (e.Acceptance != nil || e.Settlement != nil) && b.wasRefusedBy(e.Seq, day)
}

// payDay returns the day by which the milestone s must be paid: s.PayBy, or an earlier day that is kept.
func (b *Book) payDay(milestone int, s Stage) calendar.Date {
	day := s.PayBy
	for _, k := range b.kept {
		if !day.IsZero() && k.Milestone == milestone && s.Paid < k.Fen && k.Day.Before(day) {
			day = k.Day
		}
	}
	return day
}

// isMissedKeptDay reports whether the missed deadline m is one that the entry seq would postpone, and that
// is still kept in force.
func (b *Book) isMissedKeptDay(m missedDay, seq int) bool {
	isSame := func(k KeptDay) bool { return m.milestoneDay == milestoneDay{k.Milestone, k.Day} }
	return b.postponedBy[m.milestone].seq == seq && slices.ContainsFunc(b.kept, isSame)
}

// releaseKeptDays applies the later deadlines of the entry seq, once it is approved. The kept deadlines that it
// postpones no longer count as missed, unless the payment was also after the new deadline.
func (b *Book) releaseKeptDays(seq int) {
	var staying []missedDay
	for _, m := range b.missed {
		if b.isMissedKeptDay(m, seq) {
			m.day = b.postponedBy[m.milestone].day
			if !m.paidOn.After(b.afterHolds(m.milestone, m.day)) {
				continue
			}
		}
		staying = append(staying, m)
	}
	b.missed = staying
	b.kept = slices.DeleteFunc(b.kept, func(k KeptDay) bool { return b.postponedBy[k.Milestone].seq == seq })
}

// applyKeptDays gives each milestone the day by which it must be paid. It follows the last entry of a fold.
func (b *Book) applyKeptDays() {
	for i := range b.Stages {
		s := &b.Stages[i]
		if day := b.payDay(i+1, *s); day != s.PayBy {
			s.PayBy, s.laterDay = day, s.PayBy
		}
	}
}

// DayKeptAgainst returns the day of an unpaid milestone that the entry seq would postpone, or zero.
func (b *Book) DayKeptAgainst(seq int) calendar.Date {
	for i, s := range b.Stages {
		if !s.laterDay.IsZero() && b.postponedBy[i+1].seq == seq {
			return s.PayBy
		}
	}
	return calendar.Date{}
}

// DescribePostponement says in Chinese which days the entry seq would postpone or meet if the head
// agreed, or returns "".
func (b *Book) DescribePostponement(seq int) (text string) {
	for i, s := range b.Stages {
		later := b.postponedBy[i+1]
		if later.seq != seq {
			continue
		}
		missed := slicex.Filter(b.missed, func(m missedDay) bool {
			return m.milestone == i+1 && b.isMissedKeptDay(m, seq)
		})
		isLateAnyway := slices.ContainsFunc(missed, func(m missedDay) bool {
			return m.paidOn.After(b.afterHolds(i+1, later.day))
		})
		switch {
		case !s.laterDay.IsZero():
			text += fmt.Sprintf("“%s”的付款期限仍为%s，复核同意后改为%s。",
				s.Name, s.PayBy.Long(), s.laterDay.Long())
		case s.Paid > 0 && len(missed) > 0 && !isLateAnyway:
			text += fmt.Sprintf("“%s”按原付款期限%s计为逾期；复核同意后期限改为%s，不再计为逾期。",
				s.Name, missed[0].day.Long(), later.day.Long())
		}
	}
	for _, m := range b.missed {
		switch {
		case m.redatedBy != seq || !b.HasEntry(seq):
		case m.isDatedBack():
			text += fmt.Sprintf("“%s”的%s在期限%s届满后补登，所填日期在期限内，经复核同意方可不计为逾期。",
				b.Stages[m.milestone-1].Name, b.Entries[seq-1].What(), m.day.Long())
		default:
			text += fmt.Sprintf("“%s”的支付日期由%s改为%s，经复核同意方可不计为逾期。",
				b.Stages[m.milestone-1].Name, m.paidOn.Long(), b.Entries[seq-1].Payment.Day.Long())
		}
	}
	return text
}

// Postpones reports whether the entry seq would give more time for a payment if the head of the street approved it.
func (b *Book) Postpones(seq int) bool { return b.DescribePostponement(seq) != "" }

// isReviewOfDay reports whether e reviews the postponement of a deadline. It can tell because every other entry that
// gets a review was stored as pending.
func (b *Book) isReviewOfDay(e Entry) bool {
	return e.Review != nil && b.HasEntry(e.Review.Seq) && !b.Entries[e.Review.Seq-1].Pending
}

// DescribeMissed returns a Chinese sentence for each day that had passed when it was met or moved.
func (b *Book) DescribeMissed() (list []string) {
	var told []milestoneDay
	for _, m := range b.missed {
		e := b.Entries[m.seq-1]
		if slices.Contains(told, m.milestoneDay) {
			continue
		}
		told = append(told, m.milestoneDay)
		duty, last := "支付", b.afterHolds(m.milestone, m.day)
		if m.isWork {
			duty, last = "完成并验收", b.holds.postpone(m.day, m.day)
		}
		act := e.What()
		if m.isDatedBack() {
			act += "登记"
		}
		list = append(list, fmt.Sprintf("“%s”应在%s以前%s，第 %d 笔%s时已逾期。",
			b.Stages[m.milestone-1].Name, last.Long(), duty, m.seq, act))
	}
	return list
}

// KeptDaysFor returns the days of accepted work in a void book, for the terms with which its contract is registered
// again. A day goes to the milestone of the same name, or else to the first that is no advance.
func (b *Book) KeptDaysFor(t Terms) (days []KeptDay) {
	for _, k := range b.kept {
		s := b.Stages[k.Milestone-1]
		i := slices.IndexFunc(t.Milestones, func(m Milestone) bool { return !m.Advance && m.Name == s.Name })
		if i < 0 {
			i = slices.IndexFunc(t.Milestones, func(m Milestone) bool { return !m.Advance })
		}
		if !s.Advance && i >= 0 {
			k.Milestone = i + 1
			days = append(days, k)
		}
	}
	return days
}
