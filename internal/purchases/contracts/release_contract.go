package contracts

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/purchases"
	"gongzhi/rules"
)

// This file converts contracts to the Open Contracting Data Standard (OCDS). The data comes from the contract's book
// if it is registered, and otherwise from its public notice.

// termPeriod returns a term from its first to its last second, or zero if it is not known.
func termPeriod(t rules.Term) ocdsPeriod {
	from, err := calendar.ParseDate(t.From)
	until, err2 := calendar.ParseDate(t.Until)
	if err != nil || err2 != nil {
		return ocdsPeriod{}
	}
	return ocdsPeriod{from.Start(), until.End().Add(-time.Second)}
}

// announcedContract returns the OCDS contract of an award that has a contract notice but no book.
func announcedContract(a award) ocdsContract {
	c := ocdsContract{
		AwardID:    a.ID,
		Title:      a.contract.Title,
		Status:     "active",
		Period:     termPeriod(a.contract.Term),
		Value:      ocdsValueOfFen(a.Fen),
		DateSigned: a.contract.Signed.Start(),
	}
	c.Implementation.Transactions, c.Implementation.Milestones = []ocdsTransaction{}, []ocdsMilestone{}
	return c
}

// applyContractNotice attaches n's contract to the award that n names, and returns the release's tags. It returns nil
// if n has no contract or the award is unknown. The contract's number becomes its OCDS id; if the number is unknown or
// already used, the award's id does.
func (p *process) applyContractNotice(n purchases.Notice) (tags []string) {
	a := p.findAward(n.Award)
	if a == nil || n.Contract == nil {
		return nil
	}
	a.contract = n.Contract
	a.contractID = n.Contract.Number
	a.contractNotices = p.noticeDocuments(n, "contractNotice")
	if a.contractID == "" ||
		slices.ContainsFunc(p.awards, func(o award) bool { return o.ID != a.ID && o.contractID == a.contractID }) {
		a.contractID = a.ID
	}
	return []string{"contract"}
}

// contractOf returns an award's OCDS contract, built from its book or else from its contract notice. found is false
// if it has neither.
func (p *process) contractOf(a award) (c ocdsContract, found bool) {
	switch {
	case a.book != nil:
		c = a.book.toOCDSContract(a.ID, p.buyer, a.suppliers[0])
	case a.contract != nil:
		c = announcedContract(a)
	default:
		return c, false
	}

	c.ID = cmp.Or(a.contractID, c.ID)
	c.Documents = a.contractNotices
	c.Related = a.renewals
	if c.number != "" && c.number != c.ID {
		c.Description = "合同编号：" + c.number
	}
	if a.cancelled {
		c.Status = "terminated"
	}

	return c, true
}

// ocdsTransactions lists payments and returns. A reversed one stays, and a transaction with the negative
// amount offsets it.
func (b *Book) ocdsTransactions(buyer, supplier ocdsRef) []ocdsTransaction {
	all := []ocdsTransaction{}
	for _, e := range b.Entries {
		var t ocdsTransaction
		s := b.findAffected(e)
		switch {
		case s.Payment != nil:
			t = ocdsTransaction{
				ID:    fmt.Sprint(s.Seq),
				Date:  s.Payment.Day.Start(),
				Value: ocdsValueOfFen(s.Payment.Fen),
				Payer: buyer,
				Payee: supplier,
			}
		case s.Return != nil:
			t = ocdsTransaction{
				ID:    fmt.Sprint(s.Seq),
				Date:  s.Return.Day.Start(),
				Value: ocdsValueOfFen(s.Return.Fen),
				Payer: supplier,
				Payee: buyer,
			}
		default:
			continue
		}

		if s.Seq != e.Seq {
			t.ID = t.ID + "-reversal"
			t.Date = releaseTime(e.At)
			t.Value.Amount = -t.Value.Amount
		}
		all = append(all, t)
	}
	return all
}

// toOCDSContract returns the book as the OCDS contract of the award with that id. Of reversed entries it shows
// only transactions.
func (b *Book) toOCDSContract(award string, buyer, supplier ocdsRef) ocdsContract {
	contract := ocdsContract{
		ID:         b.registeredNumber(),
		AwardID:    award,
		Title:      b.Title,
		Status:     "active",
		Period:     termPeriod(b.Term),
		Value:      ocdsValueOfFen(b.Total()),
		DateSigned: b.Signed.Start(),
		number:     b.Number,
	}

	if b.closing != nil {
		contract.Value = ocdsValueOfFen(b.closing.total)
	}
	t := b.Termination()
	if t != nil || (b.Finished() && !b.Unsettled()) {
		contract.Status = "terminated" // the standard's word for a contract that has been fulfilled, too
	}
	if t != nil && t.Day.String() < b.Term.From {
		contract.Period = ocdsPeriod{} // the service never began
	} else if t != nil && t.Day.String() < b.Term.Until {
		contract.Period.End = t.Day.End().Add(-time.Second)
	}

	contract.Implementation.Transactions, contract.Implementation.Milestones =
		b.ocdsTransactions(buyer, supplier), []ocdsMilestone{}
	for i, s := range b.Stages {
		if !s.Reversed {
			contract.Implementation.Milestones = append(contract.Implementation.Milestones, b.toOCDSMilestone(i+1, s))
		}
	}

	for _, e := range b.EntriesInForce() {
		id := fmt.Sprint(e.Seq)
		amend := func(at time.Time, rationale, format string, args ...any) {
			contract.Amendments = append(contract.Amendments, ocdsAmendment{
				ID:          id,
				Date:        at,
				Rationale:   rationale,
				Description: fmt.Sprintf(format, args...),
			})
		}
		switch {
		case e.Supplement != nil:
			amend(e.Supplement.Signed.Start(), "追加相同的服务", "签订补充合同 %s，增加 %s 元。",
				e.Supplement.Number, rules.Yuan(e.Supplement.Milestone.Sum()))
		case e.Reduction != nil:
			amend(e.Reduction.Signed.Start(), "协议核减", "合同金额核减 %s 元。", rules.Yuan(e.Reduction.Sum()))
		case e.Change != nil:
			amend(releaseTime(e.At), "变更完成日期", "“%s”改为%s完成。",
				b.Stages[e.Change.Milestone-1].Name, e.Change.Due.Long())
		case e.Settlement != nil:
			amend(e.Settlement.Day.Start(), "资助结算", "认定支出 %s 元。", rules.Yuan(e.Settlement.Spent))
		case e.Termination != nil:
			amend(e.Termination.Day.Start(), e.Termination.Ground.Title(), "%s", b.describeTermination(*e.Termination))
		}
	}

	return contract
}

// toOCDSMilestone converts a milestone. The status of an advance follows what was paid, and that of work
// what was accepted.
func (b *Book) toOCDSMilestone(place int, s Stage) ocdsMilestone {
	m := ocdsMilestone{ID: fmt.Sprint(place), Title: s.Name, Type: "delivery", DueDate: s.Due.Start()}
	var done int64
	var last time.Time
	for _, e := range b.EntriesInForce() {
		switch {
		case e.milestoneNumber() != place:
		case s.Advance && e.Payment != nil:
			done += e.Payment.Fen
			if e.Payment.Day.Start().After(last) {
				last = e.Payment.Day.Start()
			}
		case e.Acceptance != nil:
			done, last = done+b.acceptedValue(e), e.Acceptance.Day.Start()
		}
	}

	reviewed := slices.ContainsFunc(s.Items, func(i ItemState) bool { return i.Verdict != "" })
	if s.Advance {
		m.Type, reviewed = "payment", b.closing != nil && s.Accepted == 0
	}

	switch {
	case done == s.Sum() && !last.IsZero():
		m.Status, m.DateMet = "met", &last
	case done > 0 ||
		(!s.Advance && slices.ContainsFunc(s.Items, func(i ItemState) bool { return i.statedValue() > 0 })):
		m.Status = "partiallyMet"
	case reviewed:
		m.Status = "notMet"
	default:
		m.Status = "scheduled"
	}

	return m
}

// releaseTag returns the OCDS tag of an entry, or "" if the entry does not change the open data.
func (b *Book) releaseTag(e Entry) string {
	switch subject := b.Subject(e); {
	case b.findConfirmedReturn(e) != nil:
		return "implementationUpdate"
	case subject.Work != nil || subject.Fund != nil || subject.Review != nil || subject.IsReviewedByName():
		return ""
	case e.Agreed != nil:
		return "contract"
	case e.Termination != nil:
		return "contractTermination"
	case e.IsAmendment() || e.Settlement != nil:
		return "contractAmendment"
	case subject.Acceptance == nil && !subject.isPaymentOrReturn():
		return "contractUpdate"
	case e.Undo != nil:
		return "implementationUpdate"
	}
	return "implementation"
}
