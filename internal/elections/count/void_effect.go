package count

import (
	"fmt"
	"slices"

	"gongzhi/internal/elections"
	"gongzhi/rules"
)

// A polling station's ballot box can be declared void, and its votes then do not count. This file works out whether
// that could change the result of the election.

// IfVoided returns what voiding some boxes would do to the result. previous are the ballots before this one. takePart
// is whether the voters of these boxes still count towards the turnout.
func (b Ballot) IfVoided(
	previous []Ballot, sheets []Sheet, boxes []elections.BallotBox, takePart bool,
) elections.VoidEffect {
	void := elections.Decision{Measure: elections.VoidBox, Issued: map[string]int64{}, TakePart: takePart}
	for _, box := range boxes {
		void.Stations, void.Issued[box.Name] = append(void.Stations, box.Name), box.Issued
	}
	return b.withDecision(void).voidEffect(previous, sheets, void.Stations)
}

func (b Ballot) withDecision(d elections.Decision) Ballot {
	b.Incidents = append(slices.Clone(b.Incidents), elections.Incident{Decision: d})
	return b
}

// voidEffect returns whether voiding the stations in void changes, may change or cannot change the result, or leaves
// too few voters. It tries their uncounted ballots as all spoilt and as all for each person in turn. The ballots of
// a mobile box are always tried so, because the answer is published. It returns VoidUnknown if b cannot be counted.
func (b Ballot) voidEffect(previous []Ballot, sheets []Sheet, void []string) elections.VoidEffect {
	without, err := b.Count(previous, sheets, b.Election.Barred)
	if err != nil {
		return elections.VoidUnknown
	}

	counting := b.withDecision(elections.Decision{Measure: elections.Resume, Stations: void})
	counting.Stations = slices.Clone(b.Stations)
	for i, s := range counting.Stations {
		if slices.Contains(void, s.Name) { // an over-full mobile box would be left out of these trials too
			counting.Stations[i].Mobile = 0
		}
	}

	try := func(uncounted bool, office rules.Office, name string) (rules.ElectionResult, error) {
		all := slices.DeleteFunc(slices.Clone(sheets), func(s Sheet) bool { return slices.Contains(void, s.Station) })
		unseen := b.Election.Voters - without.Sheet.Issued // the most that boxes without a known number can hold
		for _, station := range void {
			unseen -= b.LatestDecision(station).Issued[station]
		}

		for _, station := range void {
			e := Entry{Count: rules.CountSheet{Issued: b.LatestDecision(station).Issued[station]}}
			switch s := SheetAt(sheets, station); {
			case b.mayUseVotes(sheets, station):
				e = *s.First
				e.Count = s.Count()
			case s.Agreed():
				e.Count.Issued = max(s.First.Count.Issued, s.First.Count.Returned)
			case e.Count.Issued == 0:
				e.Count.Issued, unseen = max(unseen, 0), 0
			}
			var more int64
			if uncounted {
				more = max(e.Count.Issued-e.Count.Returned, 0)
			}
			e.Count = e.Count.Plus(b.uniformSheet(more, office, name))
			all = append(all, Sheet{Station: station, First: &e, Second: &e})
		}

		r, err := counting.Count(previous, all, b.Election.Barred)
		return r.Result, err
	}

	most, err := try(true, "", "")
	if without.Result.State == rules.ElectionTooFew && (err != nil || most.State != rules.ElectionTooFew) {
		return elections.VoidTooFew
	}
	if !slices.ContainsFunc(void, func(station string) bool { return !b.mayUseVotes(sheets, station) }) {
		if r, err := try(false, "", ""); err == nil && outcomeKey(r) != outcomeKey(without.Result) {
			return elections.VoidChanges
		}
	}

	for _, c := range b.Contests() {
		for _, name := range append(candidatesAndWriteIns(c, without.Sheet), "") {
			if r, err := try(true, c.Office, name); err != nil || outcomeKey(r) != outcomeKey(without.Result) {
				return elections.VoidMayChange
			}
		}
	}

	return elections.VoidHarmless
}

// uniformSheet makes up a count sheet whose ballots all vote for name in office and are spoilt for every other office.
// If name is empty, they are spoilt for all offices.
func (b Ballot) uniformSheet(ballots int64, office rules.Office, name string) rules.CountSheet {
	s := rules.CountSheet{Returned: ballots}
	for _, c := range b.Contests() {
		o := rules.OfficeCount{Office: c.Office, Void: ballots}
		if c.Office == office && name != "" {
			o.Void, o.Votes = 0, []rules.Votes{{Name: name, For: ballots}}
		}
		s.Offices = append(s.Offices, o)
	}
	return s
}

func candidatesAndWriteIns(c rules.Contest, s rules.CountSheet) []string {
	names := slices.Clone(c.Candidates)
	for _, o := range s.Offices {
		for _, v := range o.Votes {
			if o.Office == c.Office && !slices.Contains(names, v.Name) {
				names = append(names, v.Name)
			}
		}
	}
	return names
}

// outcomeKey returns a text that is equal for two results with the same state, the same next step and the same winners.
func outcomeKey(r rules.ElectionResult) string {
	text := fmt.Sprint(r.State, r.Next)
	for _, o := range r.Offices {
		text += fmt.Sprint(o.Office, slices.Sorted(slices.Values(o.Elected)))
	}
	return text
}

// voidBoxTurnout makes up a sheet with one spoilt ballot for each voter of a void box who still counts towards the
// turnout. If signs is set, these voters also count as signed in.
func (b Ballot) voidBoxTurnout(signs bool) rules.CountSheet {
	var voters int64
	for _, station := range b.VoidStations() {
		if void := b.LatestDecision(station); void.TakePart {
			voters += void.Issued[station]
		}
	}

	if voters == 0 {
		return rules.CountSheet{}
	}
	s := b.uniformSheet(voters, "", "")
	s.Issued = voters
	if signs {
		s.SignedIn = voters
	}

	return s
}

// incidentNotes returns a Chinese sentence for each station with a decision in force and for each unused or dropped
// mobile box. It also returns the effect of the void and dropped boxes on the result.
func (b Ballot) incidentNotes(previous []Ballot, sheets []Sheet) (notes []string, effect elections.VoidEffect) {
	for _, s := range b.Stations {
		if note := b.BoxNote(s.Name); note != "" {
			notes = append(notes, elections.JoinBoxName(s.Name, note))
		}
		if note := b.mobileBoxNote(SheetAt(sheets, s.Name)); note != "" {
			notes = append(notes, note)
		}
	}
	if void := append(b.VoidStations(), b.droppedBoxes(sheets)...); len(void) > 0 {
		effect = b.voidEffect(previous, sheets, void)
		notes = append(notes, effect.Text()+"。")
	}
	return notes, effect
}
