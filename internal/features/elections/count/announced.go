package count

import (
	"slices"

	"gongzhi/procedure/election/electing"
	"gongzhi/rules"
)

// findAnnouncement returns the announced result whose winners a count of b must keep, or nil if b is counted for the first time. former
// are the earlier ballots, from which a tie-break takes it. revised is true if the result in b.Result has been announced.
func (b Ballot) findAnnouncement(former []Ballot, revised bool) *electing.Announcement {
	switch {
	case b.Result != nil && b.Result.Announced != nil:
		return b.Result.Announced
	case b.Result != nil && revised:
		a := &electing.Announcement{Barred: b.Result.Barred}
		for _, o := range b.Result.Result.Offices {
			a.Retired = append(a.Retired, o.Retired...)
			for _, name := range o.Elected {
				a.Elected = append(a.Elected, rules.Seated{Name: name, Office: o.Office})
			}
		}
		return a
	case b.Tie != nil && len(former) > 0 && former[len(former)-1].Result != nil:
		return former[len(former)-1].Result.Announced
	}
	return nil
}

// listKeptWinners returns the winners of a, which may be nil, whom nobody may displace. now says who is barred and retired today. None is
// kept if a has rested on a removal that was taken back, or if a woman's election is void, so that it has never met the quota (art. 8).
func listKeptWinners(a *electing.Announcement, now rules.Election, women []string) []rules.Seated {
	if a == nil {
		return nil
	}
	isBack := func(name string) bool { return !electing.HasName(slices.Concat(now.Barred, now.Retired), name) }
	isVoidWoman := func(name string) bool { return electing.HasName(women, name) && !electing.HasName(a.Barred, name) }
	if slices.ContainsFunc(slices.Concat(a.Barred, a.Retired), isBack) || slices.ContainsFunc(now.Barred, isVoidWoman) {
		return nil
	}
	return a.Elected
}

// keepAnnouncedWinners prepares b for a count that leaves the announced winners their seats, and returns their announcement, if any.
func (b *Ballot) keepAnnouncedWinners(former []Ballot, now rules.Election, revised bool) *electing.Announcement {
	women := b.Election.Women
	if b.Result != nil {
		women, revised = b.Result.Women, revised || len(now.Barred) > len(b.Result.Barred) // only an announced winner is barred
	}
	a := b.findAnnouncement(former, revised)
	b.Election.Announced = listKeptWinners(a, now, women)
	return a
}
