package elections

import (
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// This file gives the result of a ballot as the rulings have left it. The stored tally never changes.

// Amend returns a copy of a tally in which the true winners hold their seats with their recounted votes, the
// seats of those whose election is void are open, and the turnout has the true size of the roll.
func (rs Rulings) Amend(t Tally) Tally {
	announced := t.Result.Offices
	t.Result = rs.Reseat(t.Result)
	t.Result.Seated = slices.DeleteFunc(t.Result.Seated, func(s rules.Seated) bool {
		return !s.Sitting && rs.Unseats(s.Name)
	})

	if turnout, isTested := t.Result.Turnout(); isTested {
		t.Result.Tests = slices.Clone(t.Result.Tests)
		t.Result.Tests[slices.Index(t.Result.Tests, turnout)].Whole = rs.TrueVoters(turnout.Whole)
	}

	t.Sheet.Offices = slices.Clone(t.Sheet.Offices)
	for i := range t.Result.Offices {
		office := &t.Result.Offices[i]
		for _, name := range announced[i].Elected {
			winner := rs.TrueWinner(name)
			if votes, at := rs.Seating(winner); !at.IsZero() {
				t.setVotes(office, winner, votes)
			}
		}
		rs.vacateSeats(office)
	}

	return t
}

// setVotes replaces a person's votes in an office of t, and in t's sheet. It copies the lists that it changes.
func (t *Tally) setVotes(office *rules.OfficeResult, name string, votes int64) {
	office.Tests = slices.Clone(office.Tests)
	for i, test := range office.Tests {
		if test.About == name {
			office.Tests[i].Part, office.Tests[i].Pass = votes, true
		}
	}

	for i, o := range t.Sheet.Offices {
		at := slices.IndexFunc(o.Votes, func(v rules.Votes) bool { return v.Name == name })
		if o.Office == office.Office && at >= 0 {
			t.Sheet.Offices[i].Votes = slices.Clone(o.Votes)
			t.Sheet.Offices[i].Votes[at].For = votes
		}
	}
}

// vacateSeats opens the seats of the winners whose election is void.
func (rs Rulings) vacateSeats(o *rules.OfficeResult) {
	void := slicex.Filter(o.Elected, rs.Unseats)
	if len(void) == 0 {
		return
	}

	o.Elected = slices.DeleteFunc(slices.Clone(o.Elected), rs.Unseats)
	o.WriteIns = slices.DeleteFunc(slices.Clone(o.WriteIns), rs.Unseats)
	o.Voided, o.GaveWay = slices.Concat(o.Voided, void), slices.Concat(o.GaveWay, void)
	o.Open += int64(len(void))
}

// DescribeSeat says in Chinese what the rulings have done to a person's seat, or returns "" if nothing. announced is
// the result of the office before any ruling.
func (rs Rulings) DescribeSeat(announced rules.OfficeResult, name string) string {
	wasElected := HasName(announced.Elected, name)
	isElected := HasName(slicex.Map(announced.Elected, rs.TrueWinner), name)

	var said []string
	if wasElected && !isElected {
		said = append(said, "票数有误，更正后未当选")
	}
	if votes, at := rs.Seating(name); isElected && !at.IsZero() {
		said = append(said, fmt.Sprintf("重新清点得 %d 票，更正后当选", votes))
	}
	if isElected && rs.Unseats(name) {
		said = append(said, "当选无效")
	}
	return strings.Join(said, "，")
}

// DescribeChanges returns the sentence of each ruling that has changed the result, or may have.
func (rs Rulings) DescribeChanges() []string {
	return slicex.FilterMap(rs, func(r Ruling) (string, bool) { return r.Text, r.MarksResult() })
}
