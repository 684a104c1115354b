package elections

import (
	"cmp"
	"fmt"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// This file computes when the term of office of a community's committee ends, and so when its next election is due.

// TermRules hold the length of a term, and how long before its end reminders begin.
type TermRules struct {
	Years  int
	Remind int // months: the street is reminded
	Listed int // months: the community is listed among those that have to elect
}

// TermRulesOf reads the TermRules from a rule pack.
func TermRulesOf(pack rules.Pack) (r TermRules, err error) {
	for _, f := range []struct {
		key, unit string
		into      *int
	}{
		{key: "term", unit: rules.UnitYear, into: &r.Years},
		{key: "term_reminder", unit: rules.UnitMonth, into: &r.Remind},
		{key: "term_listed", unit: rules.UnitMonth, into: &r.Listed},
	} {
		figure, err := pack.Figure(f.key)
		if err == nil && figure.Unit != f.unit {
			err = fmt.Errorf("figure %q counts %s, not %s", f.key, figure.Unit, f.unit)
		}
		if err != nil {
			return r, fmt.Errorf("terms of committees: %w", err)
		}
		*f.into = int(figure.Value)
	}
	return r, nil
}

// Term is the present term of a community's committee.
type Term struct {
	Community string // unit code
	Name      string
	Street    string // unit above it
	Path      string
	Kind      procedure.Kind // the procedure that elects the next committee
	Case      string         // the election that is under way; empty: none
	Elected   calendar.Date  // when people voted last; zero: never here
	Ends      calendar.Date  // zero: nobody knows
	Entry     TermEntry
	Postponed Ruling        // the approval that Ends follows; zero: none
	Rules     TermRules     // the rules of the community's district
	Told      calendar.Date // when the street was reminded last; zero: never
}

// TermEntry is an end of term that a user entered. It applies until the community's next election.
type TermEntry struct {
	Ends calendar.Date // the end of the term; zero if none was entered, or the entry was removed
	On   calendar.Date // the day of the entry
	By   string        // name
}

// ComputeEnd sets t.Ends to the end that was most recently approved or entered since the last election, or else to
// r.Years after that election. It clears t.Entry and t.Postponed if they no longer apply, and t.Told if that reminder
// predates the postponement.
func (t *Term) ComputeEnd(r TermRules) {
	if t.Elected.After(t.Entry.On) {
		t.Entry = TermEntry{}
	}
	t.Ends = t.Entry.Ends
	if t.Ends.IsZero() && !t.Elected.IsZero() {
		t.Ends = t.Elected.AddMonths(12 * r.Years)
	}

	approved := calendar.DateOf(t.Postponed.At)
	if t.Postponed.Until.IsZero() || t.Elected.After(approved) ||
		(!t.Entry.Ends.IsZero() && t.Entry.On.After(approved)) {
		t.Postponed = Ruling{}
		return
	}

	t.Ends, t.Entry = t.Postponed.Until, (TermEntry{})
	if t.Told.Before(approved) { // the new end is announced once too
		t.Told = calendar.Date{}
	}
}

// endsWithin reports whether the term ends within the months or has ended, and no election is under way.
func (t Term) endsWithin(months int, today calendar.Date) bool {
	return t.Case == "" && !t.Ends.IsZero() && !today.Before(t.Ends.AddMonths(-months))
}

// Listed reports whether the term ends within r.Listed months, or has ended, while no election is under way.
func (t Term) Listed(r TermRules, today calendar.Date) bool { return t.endsWithin(r.Listed, today) }

// NeedsReminder reports whether the term ends within r.Remind months or has ended, no election is under way, and the
// street has not been reminded. Any reminder since 2·r.Remind months before the end counts, so that correcting the day
// causes no second reminder.
func (t Term) NeedsReminder(r TermRules, today calendar.Date) bool {
	return t.endsWithin(r.Remind, today) && (t.Told.IsZero() || t.Told.Before(t.Ends.AddMonths(-2*r.Remind)))
}

// SortByEnd sorts terms by their end, earliest first and unknown ends last.
func SortByEnd(all []Term) {
	slices.SortStableFunc(all, func(a, b Term) int {
		if a.Ends.IsZero() != b.Ends.IsZero() {
			return b.Ends.Compare(a.Ends)
		}
		return cmp.Or(a.Ends.Compare(b.Ends), cmp.Compare(a.Community, b.Community))
	})
}
