package count

import (
	"slices"

	"gongzhi/internal/elections"
	"gongzhi/rules"
)

// A result may be computed again after it was announced, for example because a winner has left or was disqualified.
// This file decides which of the announced winners keep their seats in the new count.

// announcement returns the first announcement of a published result, which a revised result carries along.
func (r Result) announcement() *elections.Announcement {
	if r.Announced != nil {
		return r.Announced
	}
	a := &elections.Announcement{Barred: r.Barred}
	for _, o := range r.Result.Offices {
		a.Retired = append(a.Retired, o.Retired...)
		for _, name := range o.Elected {
			a.Elected = append(a.Elected, rules.Seated{Name: name, Office: o.Office})
		}
	}
	return a
}

// findAnnouncement returns the announced result whose winners a count of b must keep, or nil if there is none. previous
// are the earlier ballots, from which a tie-break takes it. revised is true if the result in b.Result has been
// announced.
func (b Ballot) findAnnouncement(previous []Ballot, sheets []Sheet, revised bool) *elections.Announcement {
	switch {
	case b.Result != nil && (revised || b.Result.Announced != nil):
		return b.Result.announcement()
	case b.Reopened != nil && b.confirms(b.Reopened.Announced, previous, sheets):
		return b.Reopened.Announced
	case b.Tie != nil && len(previous) > 0 && previous[len(previous)-1].Result != nil:
		return previous[len(previous)-1].Result.Announced
	}
	return nil
}

// confirms reports whether sheets elect the same winners as the announcement a, which may be nil. It excludes only
// the people who were barred or had retired at the time of a.
func (b Ballot) confirms(a *elections.Announcement, previous []Ballot, sheets []Sheet) bool {
	if a == nil {
		return false
	}
	b.Election.Retired, b.Election.Announced = a.Retired, nil
	r, err := b.Count(previous, sheets, a.Barred)
	if err != nil { // the count itself reports it
		return false
	}
	elected := r.announcement().Elected
	isNew := func(s rules.Seated) bool { return !slices.Contains(a.Elected, s) }
	return len(elected) == len(a.Elected) && !slices.ContainsFunc(elected, isNew)
}

// listKeptWinners returns the winners of the announcement a, which may be nil, who keep their seats. now says who is
// barred and retired today. It returns nobody if a relied on a removal that has since been taken back, or if a
// woman's election is void, so that a never met the quota of women (art. 8). The election of a disqualified winner is
// void too.
func listKeptWinners(a *elections.Announcement, now rules.Election, women, disqualified []string) []rules.Seated {
	if a == nil {
		return nil
	}
	isBack := func(name string) bool { return !elections.HasName(slices.Concat(now.Barred, now.Retired), name) }
	isVoidWoman := func(name string) bool {
		return elections.HasName(women, name) && !elections.HasName(a.Barred, name)
	}
	isUnfitWoman := func(s rules.Seated) bool { return elections.HasName(disqualified, s.Name) && isVoidWoman(s.Name) }
	if slices.ContainsFunc(slices.Concat(a.Barred, a.Retired), isBack) ||
		slices.ContainsFunc(now.Barred, isVoidWoman) || slices.ContainsFunc(a.Elected, isUnfitWoman) {
		return nil
	}
	return a.Elected
}

// keepAnnouncedWinners prepares b for a count that leaves the announced winners their seats, and returns their
// announcement, if any.
func (b *Ballot) keepAnnouncedWinners(
	previous []Ballot, sheets []Sheet, now rules.Election, disqualified []string, revised bool,
) *elections.Announcement {
	women := b.Election.Women
	if b.Result != nil {
		// A newly barred person implies that the result was announced, because only an announced winner can be barred.
		women, revised = b.Result.Women, revised || len(now.Barred) > len(b.Result.Barred)
	}
	a := b.findAnnouncement(previous, sheets, revised)
	b.Election.Announced = listKeptWinners(a, now, women, disqualified)
	return a
}
