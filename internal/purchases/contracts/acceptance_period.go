package contracts

import (
	"cmp"

	"gongzhi/calendar"
)

// The buyer has some working days to accept a milestone after its work has ended. A purchase or a grant gives them in
// a task of its case. For the other contracts the book keeps them.

// AcceptanceDay records the last day for accepting work that is due on a day. It is stored because a book is folded
// without a calendar.
type AcceptanceDay struct {
	Due  calendar.Date `json:"due"`
	Last calendar.Date `json:"last"`
}

// FindAcceptanceDays returns the last days for accepting the work that e makes due under the terms t. An acceptance
// states that of its own milestone, which a registration by an earlier release lacks.
func (e Entry) FindAcceptanceDays(t Terms, l Limits, cal *calendar.Calendar) (list []AcceptanceDay) {
	if !t.judgesAcceptances() {
		return nil
	}

	note := func(m Milestone) {
		if m.Due.Valid() && !m.Advance {
			last, _ := cal.AddWorkdays(m.Due, l.AcceptWithin)
			list = append(list, AcceptanceDay{Due: m.Due, Last: last})
		}
	}
	switch {
	case e.Agreed != nil:
		for _, m := range e.Agreed.Milestones {
			note(m)
		}
	case e.Supplement != nil:
		note(e.Supplement.Milestone)
	case e.Change != nil:
		note(Milestone{Due: e.Change.Due})
	case e.Acceptance != nil && e.Acceptance.Milestone >= 1 && e.Acceptance.Milestone <= len(t.Milestones):
		note(t.Milestones[e.Acceptance.Milestone-1])
	}
	return list
}

// lastDayToAccept returns the last day for accepting a milestone. It is the milestone's own day if the book has none.
func (b *Book) lastDayToAccept(s Stage) calendar.Date { return cmp.Or(b.acceptBy[s.Due], s.Due) }

// noteAcceptanceDays stores the days that e states. The first that was stated for a due day holds.
func (b *Book) noteAcceptanceDays(e Entry) {
	for _, day := range e.AcceptBy {
		b.acceptBy[day.Due] = cmp.Or(b.acceptBy[day.Due], day.Last)
	}
}
