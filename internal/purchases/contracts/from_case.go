package contracts

import (
	"cmp"
	"fmt"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
)

// When a user answers certain tasks in a contract's case (its workflow), such as the acceptance of the work, the same
// fact is entered in the contract's book automatically. This file builds those entries.

// CaseKey identifies the answer of c and its day. It is "" if there is no answer. The key of the answer's entry adds
// "#" and the entry's position, because a corrected day can be corrected back.
func CaseKey(c purchases.CaseEntry) string {
	if c.Answer == nil {
		return ""
	}
	return "case." + purchases.Digest(c.Answer.Task, c.Milestone, calendar.DateOf(c.Answer.At).String())
}

// EntryFromCase returns the entry that the answer of c makes, without its payment deadline. It returns false if there
// is no answer, if the book has the fact already, if an acceptance by hand is in force, or if the fact has been entered
// or reversed by hand since the answer. A settlement is dated no earlier than the last acceptance.
func (b *Book) EntryFromCase(c purchases.CaseEntry) (Entry, bool) {
	if c.Answer == nil {
		return Entry{}, false
	}

	e := Entry{Key: fmt.Sprint(CaseKey(c), "#", len(b.Entries)+1), FromCase: true}
	day := calendar.DateOf(c.Answer.At)
	place := 1 + slices.IndexFunc(b.Stages, func(s Stage) bool { return s.Name == c.Milestone && !s.Reversed })
	switch {
	case c.Milestone == "" && b.Unsettled():
		for i := range b.Stages {
			day = calendar.Later(day, b.BookedMilestone(i+1).Day)
		}
		e.Settlement = &Settlement{Spent: c.Spent, Day: day, Text: cmp.Or(c.Answer.Note, "票据附在办件的「结算」中。")}
	case place > 0 && !b.Stages[place-1].Settled():
		e.Acceptance = &Acceptance{Milestone: place, Day: day}
		for i, item := range b.Stages[place-1].Items {
			if item.awaitsAcceptance() {
				e.Acceptance.Items = append(e.Acceptance.Items, Judged{Item: i + 1, Verdict: Passed})
			}
		}
	default:
		return Entry{}, false
	}

	return e, !slices.ContainsFunc(b.Entries, func(o Entry) bool {
		fact := b.Subject(o)
		isSameFact := fact.What() == e.What() && fact.milestoneNumber() == e.milestoneNumber()
		isByHand := !o.FromCase && o.By != procedure.SystemEngine
		return isSameFact && isByHand && ((o.Acceptance != nil && !b.Undone(o.Seq)) || !o.At.Before(c.Answer.Typed))
	})
}

// ReplacedBy returns the reversal that must precede e, if e is an acceptance of a milestone that the case has
// accepted by its answer.
func (b *Book) ReplacedBy(e Entry) (Entry, bool) {
	for _, o := range b.EntriesInForce() {
		if o.FromCase && o.Acceptance != nil && e.Acceptance != nil &&
			o.Acceptance.Milestone == e.Acceptance.Milestone {
			return Entry{Key: e.Key + ".undo", Undo: &Undo{Seq: o.Seq, Why: "改为逐项登记的验收。"}}, true
		}
	}
	return Entry{}, false
}
