package contracts

import (
	"cmp"
	"fmt"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// FromPurchase returns the terms that a purchase has established. The user who registers the contract adds the rest.
func FromPurchase(number string, c purchases.SignedContract) Terms {
	t := Terms{
		Number:      c.Number,
		Title:       c.Title,
		Item:        c.Item,
		Communities: c.Communities,
		Case:        number,
		Channel:     c.Channel,
		Provider:    Provider{Name: c.Provider, Code: c.ProviderCode, Members: c.Members},
		Budget:      c.Budget,
		Signed:      c.Signed,
		Term:        c.Term,
		PayWithin:   c.PayWithin,
		Funds:       []Fund{},
		Milestones:  []Milestone{},
	}

	if c.Bond > 0 {
		t.Bonds = []Bond{{Kind: PerformanceBond, Fen: c.Bond}}
	}
	if c.BudgetLine != "" {
		t.Funds = append(t.Funds, Fund{Year: firstYear(c), Fen: c.Budget, Basis: c.BudgetLine})
	}

	for i, p := range c.Parts {
		t.Price += p.Fen
		name := cmp.Or(p.Name, fmt.Sprintf("第 %d 期", i+1))
		t.Milestones = append(t.Milestones, Milestone{
			Name:    name,
			Due:     p.Due,
			Advance: p.Advance,
			SetOff:  p.SetOff,
			Items:   []Item{{Name: cmp.Or(p.What, c.Item), Standard: p.Standard, Fen: p.Fen}},
		})
	}

	return t
}

// FromSigning returns the complete terms of a contract that its signing registers. What the case leaves open has its
// usual value: the case's number, the legal payment period, and the return of a performance bond within that period
// after the service.
func FromSigning(number, buyer string, c purchases.SignedContract, l Limits) Terms {
	t := FromPurchase(number, c)
	t.Unit = buyer
	t.Number = cmp.Or(t.Number, number)
	t.PayWithin = cmp.Or(t.PayWithin, l.PayWithin)
	t.Provider = t.Provider.Normalized()
	until, _ := calendar.ParseDate(t.Term.Until) // Check refuses a bad one
	for i := range t.Bonds {
		t.Bonds[i].Due = calendar.Later(until, t.Signed).AddDays(t.PayWithin)
	}
	return t
}

// firstYear returns the first year in which a contract needs money: that in which its service begins, or an
// advance falls due.
func firstYear(c purchases.SignedContract) int {
	from, _ := calendar.ParseDate(c.Term.From)
	year := from.Year
	for _, p := range c.Parts {
		year = min(year, p.Due.Year)
	}
	return max(year, c.Signed.Year)
}

// BookedMilestone returns the milestone at a position, from 1, as the contract's case reads it. It is zero if there is
// no such milestone.
func (b *Book) BookedMilestone(place int) purchases.BookedMilestone {
	if place < 1 || place > len(b.Stages) {
		return purchases.BookedMilestone{}
	}

	s := b.Stages[place-1]
	m := purchases.BookedMilestone{
		Name:    s.Name,
		Due:     s.agreedDue,
		Advance: s.Advance,
		Stopped: s.hasStoppedItem(),
		Owed:    s.Accepted - s.Paid,
		PayBy:   s.PayBy,
	}

	for _, e := range b.EntriesInForce() { // a part that is paid already keeps its deadline
		if a := e.Acceptance; a != nil && a.Milestone == place && s.PayBy.IsZero() && s.Accepted > 0 {
			m.PayBy = a.PayBy
		}
	}

	for _, item := range s.Items {
		switch {
		case s.Advance || item.Verdict == Stopped:
		case item.Verdict == "":
			m.Unjudged = true
		default:
			m.Items = append(m.Items, item.asAccepted())
		}
	}

	for _, e := range b.EntriesInForce() {
		switch {
		case e.Acceptance != nil && e.Acceptance.Milestone == place:
			m.Judged = e.At
			m.Asked = e.Acceptance.Asked
			m.Satisfied = e.Acceptance.Satisfied
			m.Day = e.Acceptance.Day
			m.Group = e.Acceptance.Group
			m.Opinion = e.Acceptance.Opinion
			m.Said = e.Said
		case e.Payment != nil && e.Payment.Milestone == place:
			m.Payments = append(m.Payments, b.DescribeEntry(e, nil))
			m.PaidOn = calendar.Later(m.PaidOn, e.Payment.Day)
		}
	}

	lacksApproval := func(d missedDay) bool { return d.milestone == place && !d.isWork && d.redatedBy != 0 }
	if slices.ContainsFunc(b.missed, lacksApproval) {
		m.PaidOn = calendar.Date{}
	}

	return m
}

// asAccepted returns a judged item as the contract's case reads it, with the amounts that its acceptance states.
func (i ItemState) asAccepted() purchases.AcceptedItem {
	item := purchases.AcceptedItem{
		Name:     i.Name,
		Passed:   i.Verdict != Rework,
		Note:     i.Why,
		Standard: i.Standard,
		Fen:      i.statedPrice(),
		Taken:    i.statedValue(),
	}
	switch i.Verdict {
	case Reduced:
		item.Note = purchases.ReducedNote +
			fmt.Sprintf("，%s 元减为 %s 元：%s", rules.Yuan(item.Fen), rules.Yuan(item.Taken), i.Why)
	case Dropped:
		item.Note, item.Dropped = purchases.DroppedNote, true
	}
	return item
}

// FollowsCase reports whether the book has nothing but the terms that the signing has registered, and their review.
func (b *Book) FollowsCase() bool {
	hasOnlyTerms := len(b.Entries) == 1 || (len(b.Entries) == 2 && b.findReview(Registration) != nil)
	return hasOnlyTerms && b.Entries[0].FromSigning
}

// LastAuthor returns the user who has made the last acceptance or, unless ofAcceptance, the last entry that
// can settle money.
func (b *Book) LastAuthor(ofAcceptance bool) string {
	for _, e := range slices.Backward(b.EntriesInForce()) {
		judges := e.Acceptance != nil || e.Reduction != nil
		settles := e.Work == nil && e.Change == nil && e.Fund == nil && e.Renumbering == nil
		if judges || (settles && !ofAcceptance) {
			return e.By.User
		}
	}
	return ""
}

// FindDayAtOnce returns the day on which the milestone of the last acceptance was accepted or, unless ofAcceptance,
// that of the last payment was paid. It is zero if that entry lacks Entry.AtOnce, if a later entry has completed the
// step instead, or if the day awaits the head's approval.
func (b *Book) FindDayAtOnce(ofAcceptance bool) calendar.Date {
	for _, e := range slices.Backward(b.EntriesInForce()) {
		isCause := e.Acceptance != nil || e.Reduction != nil || (!ofAcceptance && e.Work == nil && e.Renumbering == nil)
		switch {
		case !isCause:
			continue
		case e.AtOnce && e.Payment != nil:
			return b.MilestoneOf(e).PaidOn
		case e.AtOnce && e.Acceptance != nil && ofAcceptance:
			return e.Acceptance.Day
		}
		break
	}
	return calendar.Date{}
}

// DescribeLastEntry says in Chinese what was entered last, without its details.
func (b *Book) DescribeLastEntry() string {
	e := b.Entries[len(b.Entries)-1]
	text := fmt.Sprintf("合同台账第 %d 笔：%s", e.Seq, b.EntryTitle(e))
	if e.Undo != nil {
		text += b.EntryTitle(b.Subject(e))
	}
	if name := b.MilestoneOf(e).Name; name != "" {
		text += "（“" + name + "”）"
	}
	return text + "。"
}

// ForCase returns the state of the book as the contract's purchase case reads it.
func (b *Book) ForCase() *purchases.ContractBook {
	told := &purchases.ContractBook{
		Number:      b.Number,
		Signed:      b.Signed,
		FollowsCase: b.FollowsCase(),
		Reduced:     b.Price - b.entitlement() - b.Balances[Open],
	}

	for i, s := range b.Stages {
		if !s.Reversed {
			told.Milestones = append(told.Milestones, b.BookedMilestone(i+1))
		}
	}

	if t := b.Termination(); t != nil {
		told.Termination, told.TerminatedOn = b.describeTermination(*t), t.Day
	}
	if b.closing != nil {
		told.Spent = &b.closing.total
	}

	told.Back = b.Overpayment()
	told.Owed = b.Balances[Owed]
	told.WrittenOff = b.WrittenOff() > 0
	told.SettleBy, told.SettleStep = b.nextSettlement()
	for _, e := range b.Entries {
		if e.Payment != nil && !b.Undone(e.Seq) && (b.closing == nil || b.isInFinalSum(e)) {
			told.PaidBefore += e.Payment.Fen
		}
		if e.IsAmendment() && !b.Undone(e.Seq) {
			told.Changes = append(told.Changes, b.changeOf(e, false))
		}

		subject := b.Subject(e)
		if e.Undo != nil && subject.IsAmendment() {
			told.Changes = append(told.Changes, b.changeOf(subject, true))
		}

		if e.Restates {
			reference := fmt.Sprintf("合同 %s 第 %d 笔：", b.Number, e.Seq)
			told.Restatements = append(told.Restatements, purchases.BookRestatement{
				Key:        purchases.Digest(e.Key, e.Seq),
				Milestone:  b.BookedMilestone(subject.milestoneNumber()).Name,
				Acceptance: subject.Acceptance != nil,
				Text:       reference + procedure.FullStop(b.DescribeEntry(e, nil)),
				Reference:  reference,
				At:         e.At,
			})
		}

		if e.Return != nil && !b.Undone(e.Seq) {
			told.Returns = append(told.Returns, b.DescribeEntry(e, nil))
		}
	}

	for _, e := range b.approvedWriteOffs() {
		told.Returns = append(told.Returns, b.describeWriteOff(*e.WriteOff))
	}

	told.Left = slicex.Map(b.Dues(calendar.Date{}, Limits{}), func(d Due) string { return d.What })
	for _, s := range b.Stages {
		if s.Refused && s.Accepted > s.Paid {
			told.Left = append(told.Left, "“"+s.Name+"”复核未通过，不得支付")
		}
	}

	return told
}

// nextSettlement returns the first day by which money must be paid, or else come back, and what must be done for that.
func (b *Book) nextSettlement() (calendar.Date, purchases.SettleStep) {
	day := b.Summary("").PayBy
	awaitsHead := func(o Obligation) bool { return o.Day == day && b.IsAgreement(o.Review) }
	switch {
	case day.IsZero() && b.Overpayment() > 0:
		return b.repaymentDeadline(), purchases.StepRecover
	case !day.IsZero() && slices.ContainsFunc(b.Obligations(), awaitsHead):
		return day, purchases.StepReview
	}
	return day, ""
}

// changeOf returns the amendment e, or its reversal, as a change. Its key is that of the first entry with e's content.
func (b *Book) changeOf(e Entry, revokes bool) purchases.BookChange {
	first := b.Entries[slices.IndexFunc(b.Entries, func(o Entry) bool {
		o.Key = e.Key
		return o.repeats(e)
	})]
	return purchases.BookChange{
		Key:     purchases.Digest(first.Key, first.Seq),
		Revokes: revokes,
		Text:    b.DescribeEntry(e, nil),
	}
}

// MilestoneOf returns the milestone that an entry, or the entry that it reverses, is about.
func (b *Book) MilestoneOf(e Entry) purchases.BookedMilestone {
	return b.BookedMilestone(b.Subject(e).milestoneNumber())
}

// Restates reports whether e adds or reverses an acceptance, settlement, payment or repayment after the purchase's case
// has recorded that step. taken says which steps the case has recorded. It refuses to reverse a termination or a
// settlement on which the case has acted.
func (b *Book) Restates(e Entry, taken purchases.Taken) (bool, error) {
	switch subject := b.Subject(e); {
	case e.Undo != nil && (subject.Termination != nil || subject.Settlement != nil) && taken.FinalSum:
		return false, conflictf(CodeEntry,
			"办件 %s 已确认本次%s并据此继续办理，不得再冲销。其中的事实有误的，请在办件后续环节中写明，随档案保存。",
			b.Case, subject.What())
	case subject.Settlement != nil:
		return taken.Settled, nil
	case subject.Acceptance != nil:
		return taken.Accepted || (taken.Assessed && e.Undo != nil), nil
	case subject.Payment != nil:
		return taken.Paid, nil
	case subject.Return != nil || subject.WriteOff != nil:
		return taken.Returned, nil
	}
	return false, nil
}
