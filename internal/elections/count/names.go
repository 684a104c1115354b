package count

import (
	"slices"
	"strings"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// The people who enter count sheets may type one name in different ways. This file maps these to one spelling, so
// that a person's votes are added up.

// spellings maps folded names to the spelling under which an election counts a person. The first spelling seen is kept.
type spellings map[string]string

// knownSpellings returns the spellings of all names that the ballot already has.
func (b Ballot) knownSpellings() spellings {
	known := spellings{}
	for _, c := range slices.Concat(b.Contests(), b.Election.Contests) {
		known.respellAll(c.Candidates)
	}
	for _, s := range b.Election.Seated {
		known.respell(s.Name)
	}

	known.respellAll(b.Election.Women)
	for _, pair := range b.Election.Relatives {
		known.respellAll(pair[:])
	}
	for wrong, right := range b.Spellings {
		if key := identity.FoldName(wrong); known[key] == "" {
			known[key] = right
		}
	}

	return known
}

// respell returns the known spelling of a name, and records the name if it is new.
func (known spellings) respell(name string) string {
	key := identity.FoldName(name)
	if _, seen := known[key]; !seen {
		known[key] = name
	}
	return known[key]
}

// respellAll returns the names in their known spellings, without duplicates. It records the names that are new.
func (known spellings) respellAll(names []string) (out []string) {
	for _, name := range names {
		if name = known.respell(name); !slices.Contains(out, name) {
			out = append(out, name)
		}
	}
	return out
}

// respellSheet returns a copy of s with names in their known spellings and one person's lines added up. It
// records new names.
func (known spellings) respellSheet(s rules.CountSheet) rules.CountSheet {
	s.Offices = slices.Clone(s.Offices)
	for i, o := range s.Offices {
		s.Offices[i].Votes = slices.Clone(o.Votes)
		for j, v := range o.Votes {
			s.Offices[i].Votes[j].Name = known.respell(v.Name)
		}
	}
	return rules.CountSheet{}.Plus(s)
}

// checkWriteIns refuses an ambiguous write-in: a bare name that equals the name of a candidate who is listed with a
// remark in brackets.
func (b Ballot) checkWriteIns(s rules.CountSheet) error {
	candidates := slicex.FlatMap(b.Contests(), func(c rules.Contest) []string { return c.Candidates })
	for _, o := range s.Offices {
		for _, v := range o.Votes {
			if _, note := identity.SplitRemark(v.Name); note != "" || elections.HasName(candidates, v.Name) {
				continue
			}
			namesakes := slices.DeleteFunc(slices.Clone(candidates), func(c string) bool {
				return identity.BareName(c) != identity.FoldName(v.Name)
			})
			if len(namesakes) > 0 {
				return procedure.Errorf(procedure.Invalid, CodeOthers,
					"请核实“%.30s”是否为候选人%s。如是，请计入该候选人的得票；如为同名居民，请在姓名后用括号注明名单编号或住址。",
					v.Name, strings.Join(namesakes, "或"))
			}
		}
	}
	return nil
}

// RemarkedWriteIns returns the names on a sheet that are not on the ballot paper and have a remark in brackets.
func (b Ballot) RemarkedWriteIns(s rules.CountSheet) (names []string) {
	for _, o := range s.Offices {
		for _, v := range o.Votes {
			if _, note := identity.SplitRemark(v.Name); note != "" && !b.isCandidate(v.Name) {
				names = append(names, v.Name)
			}
		}
	}
	return names
}

// VotedWriteIns returns the names on a sheet that are not on the ballot paper and have votes.
func (b Ballot) VotedWriteIns(s rules.CountSheet) (names []string) {
	for _, o := range s.Offices {
		for _, v := range o.Votes {
			if v.For > 0 && !b.isCandidate(v.Name) {
				names = append(names, v.Name)
			}
		}
	}
	return names
}

// Renamed returns the entry with each name that is a key of names replaced by its value. One person's lines
// are then added up.
func (e Entry) Renamed(names map[string]string) Entry {
	if len(names) == 0 {
		return e
	}
	known := spellings{}
	for from, to := range names {
		known[identity.FoldName(from)] = to
	}
	e.Count, e.Women = known.respellSheet(e.Count), known.respellAll(e.Women)
	return e
}

// isCandidate reports whether a name is on the ballot paper.
func (b Ballot) isCandidate(name string) bool {
	return slices.ContainsFunc(
		b.Contests(),
		func(c rules.Contest) bool { return elections.HasName(c.Candidates, name) },
	)
}
