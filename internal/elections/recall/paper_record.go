package recall

import (
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// documentRecord returns the facts that the documents of a recall state.
func documentRecord(raw []byte, events []procedure.Event) (r elections.Record, err error) {
	f, err := Parse(raw)
	if err != nil {
		return r, err
	}

	s, err := Fold(events)
	if err != nil {
		return r, err
	}

	r = elections.Record{
		Community: f.Community,
		Subject:   "居民委员会成员罢免",
		Figures:   s.Pinned.Figures,
		Day:       f.Day,
		Hours:     f.Hours,
		Places:    election.PlacesOf(f.Stations),
		Counts:    s.Confirmed(Call.Name, Again.Name),
		Arranged:  s.Fact(Call.Name, procedure.Submit, "公布投票的日期后"),
	}

	r.Representatives = f.Representatives
	r.People = slicex.Map(f.People, func(p Person) elections.Person {
		return elections.Person{Name: p.Name, Office: p.Office}
	})
	switch n := len(r.Counts); {
	case n == 0:
		r.Coming = elections.Coming{Fact: r.Arranged, Day: f.Day}
	case r.Counts[n-1].Next == rules.NextAnew:
		r.Coming = elections.Coming{
			Fact: s.SinceCount().Fact(Again.Name, procedure.Submit, "公布重新投票的日期后"),
			Day:  f.Next,
		}
	}

	r.Election, _, err = readElection(raw, r.Figures)
	return r, err
}
