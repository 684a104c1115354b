// Package committee derives the current members of a residents' committee (居民委员会) from the cases that concern it.
// Recalls, departures and by-elections share it.
package committee

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// The procedures that change a committee between two regular elections.
const (
	Recall     procedure.Kind = "recall"
	Departure  procedure.Kind = "departure"
	ByElection procedure.Kind = "by-election"
)

// Committee is the current state of a residents' committee.
type Committee struct {
	Election string // the number of the case that elected the committee; empty if it was not elected on this platform
	Mode     rules.ElectionMode
	Seats    map[rules.Office]int64
	Members  []election.Member
	// Vetted are the members who stood as candidates: their sex is on record. That of a write-in need not be.
	Vetted []string
	// Deceased are those whose office has ended by their death.
	Deceased []string
	// Former are those who were recalled or have left.
	Former []string
	// Elected is the day on which each member was elected, by name.
	Elected map[string]calendar.Date
}

// Known reports whether the committee was elected on this platform.
func (c Committee) Known() bool { return c.Election != "" }

// Size returns the number of seats.
func (c Committee) Size() (n int64) {
	for _, seats := range c.Seats {
		n += seats
	}
	return n
}

// Find returns the member with a name, ignoring spaces, and reports whether there is one.
func (c Committee) Find(name string) (election.Member, bool) {
	return slicex.Find(c.Members, func(m election.Member) bool { return identity.SameName(m.Name, name) })
}

// CountWithout returns the number of members other than the named ones.
func (c Committee) CountWithout(names ...string) (n int64) {
	for _, m := range c.Members {
		if !elections.HasName(names, m.Name) {
			n++
		}
	}
	return n
}

// Names returns the members' names: 甲、乙.
func (c Committee) Names() string {
	return strings.Join(slicex.Map(c.Members, func(m election.Member) string { return m.Name }), "、")
}

// Open returns the number of vacant seats of an office.
func (c Committee) Open(o rules.Office) int64 {
	n := c.Seats[o]
	for _, m := range c.Members {
		if m.Office == o {
			n--
		}
	}
	return n
}

// change is what a case did to the committee.
type change struct {
	at    time.Time
	apply func(*Committee)
}

// ClaimAndListCases returns a community's cases of the given kinds, oldest first, including those that its street
// handled alone. It declares a claims.Claim on the committee, so that the current request is checked again if a
// concurrent one is stored first.
func ClaimAndListCases(
	ctx context.Context, cases procedure.Cases, community string, kinds ...procedure.Kind,
) ([]procedure.Filed, error) {
	if err := election.ClaimCommittee(ctx, community); err != nil {
		return nil, err
	}
	filed, err := cases.Mentioning(ctx, community, kinds...)
	return slices.DeleteFunc(slices.Clone(filed), func(f procedure.Filed) bool {
		var about struct{ Community string }
		return json.Unmarshal(f.Form, &about) == nil && about.Community != community
	}), err
}

// Load computes a community's current committee from its elections, recalls, departures and rulings. It declares a
// claims.Claim on it.
func Load(ctx context.Context, cases elections.RuledCases, community string) (Committee, error) {
	return loadChanges(ctx, cases, community, func(time.Time) bool { return true })
}

// loadChanges is Load with only the changes whose time is accepted by counts.
func loadChanges(
	ctx context.Context, cases elections.RuledCases, community string, counts func(time.Time) bool,
) (Committee, error) {
	filed, err := ClaimAndListCases(ctx, cases, community, election.Kind, Recall, Departure, ByElection)
	if err != nil {
		return Committee{}, err
	}

	rulings, err := cases.RulingsIn(ctx, community)
	if err != nil {
		return Committee{}, err
	}

	var changes []change
	for _, f := range filed {
		more, err := changesOf(ctx, cases, f, rulings.About(f.Number))
		if err != nil {
			return Committee{}, err
		}
		changes = append(changes, more...)
	}

	slices.SortStableFunc(changes, func(a, b change) int { return a.at.Compare(b.at) })
	var c Committee
	for _, ch := range changes {
		if counts(ch.at) {
			ch.apply(&c)
		}
	}

	return c, nil
}

// form holds the fields that the applications of elections, by-elections, recalls and departures share.
type form struct {
	Mode    rules.ElectionMode `json:"mode"`
	Chairs  int64              `json:"chairs"`
	Vices   int64              `json:"vices"`
	Members int64              `json:"members"`
	Day     calendar.Date      `json:"day"`
	Name    string             `json:"name"`
	Cause   string             `json:"cause"`
	People  []election.Person  `json:"people"`
}

// changesOf returns the changes that a case and the rulings on it have made to the committee; none before
// its result is final.
func changesOf(
	ctx context.Context, cases procedure.Cases, f procedure.Filed, rulings elections.Rulings,
) ([]change, error) {
	var asked form
	if err := json.Unmarshal(f.Form, &asked); err != nil {
		return nil, fmt.Errorf("the form of %s: %w", f.Number, err)
	}

	s, err := procedure.ReadState(ctx, cases, f.Number, Fold)
	if err != nil {
		return nil, err
	}

	// The result of an election may be set aside until the street has put it on file.
	final := (f.Kind != election.Kind && f.Kind != ByElection) || f.State == procedure.Completed
	if s.Reviewed {
		final = s.Certified
	}

	var last change
	switch {
	case len(s.Valid) > 0:
		// The election counts from the day of its first valid ballot. A later day was only for the seats left open.
		if first := s.Valid[0].VotedOn(); first.Before(asked.Day) {
			asked.Day = first
		}
		count := s.Valid[len(s.Valid)-1]
		tally := *count.Tally
		tally.Result = rulings.Reseat(tally.Result)
		last = change{count.At, func(c *Committee) { c.applyResult(f, asked, &tally) }}
	case f.Kind == Departure && !s.ChangePublished.IsZero():
		last = change{s.ChangePublished, func(c *Committee) { c.applyDeparture(asked) }}
	}

	return changesWithRulings(f, last, final, rulings), nil
}

// applyResult updates the committee from the tally b of the case f, whose form is the argument asked. A recall removes
// members, an election replaces all of them, and a by-election adds some.
func (c *Committee) applyResult(f procedure.Filed, asked form, b *elections.Tally) {
	if f.Kind == Recall {
		for _, o := range b.Result.Offices {
			c.removeMembers(o.Elected...)
			c.Former = slices.Concat(c.Former, o.Elected)
		}
		return
	}

	if f.Kind == election.Kind {
		*c = Committee{
			Election: f.Number,
			Mode:     asked.Mode,
			Seats: map[rules.Office]int64{
				rules.Chair:     asked.Chairs,
				rules.ViceChair: asked.Vices,
				rules.Member:    asked.Members,
			},
		}
	}

	if c.Elected == nil {
		c.Elected = map[string]calendar.Date{}
	}
	if !c.Known() { // the by-election's own list is all that is known
		c.Members = nil
	}

	for _, s := range b.Result.Seated {
		if s.Sitting && c.Known() { // the member may have left since the by-election began
			continue
		}
		c.removeMembers(s.Name) // the winner's former office
		c.Members = append(c.Members, election.SeatedMember(b, s))
		if !s.Sitting {
			c.Elected[s.Name] = asked.Day
		}
		if slices.ContainsFunc(asked.People, func(p election.Person) bool {
			return elections.HasName([]string{p.Name, elections.WithRollNumber(p.Name, p.No)}, s.Name)
		}) {
			c.Vetted = append(c.Vetted, s.Name)
		}
	}

	slices.SortStableFunc(c.Members, func(a, b election.Member) int {
		return cmp.Compare(officeRank(a.Office), officeRank(b.Office))
	})
}

// officeRank returns the position of an office in lists of members; the chair comes first.
func officeRank(o rules.Office) int { return slices.Index(rules.CommitteeOffices(), o) }

func (c *Committee) removeMembers(names ...string) {
	c.Members = slices.DeleteFunc(c.Members, func(m election.Member) bool { return elections.HasName(names, m.Name) })
}

// Death is the cause of a departure after which a person cannot stand again.
const Death = "death"

// applyDeparture removes the member whom a departure's form names, and adds the name to Deceased if the cause is death.
func (c *Committee) applyDeparture(asked form) {
	c.removeMembers(asked.Name)
	c.Former = slices.Concat(c.Former, []string{asked.Name})
	if asked.Cause == Death {
		c.Deceased = append(c.Deceased, asked.Name)
	}
}
