package resultcheck

import (
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/rules/identity"
)

// This file checks the stored result of a committee election, for example that no more people were elected than there
// are seats.

// checkSeats adds a finding if an election has filled more seats than there are.
func (c *checker) checkSeats() {
	last := c.entries[len(c.entries)-1]
	m := last.Outcome.Mandates
	if m == nil {
		m = formerMandates(last.Outcome.Result)
	}
	if m != nil && m.Filled > m.Seats {
		c.addFinding("election.seats", last, "应选 %d 人，当选 %d 人：当选人数超过应选名额", m.Seats, m.Filled)
	}
}

type electionForm struct {
	People []struct{ Name string }
	Barred []string
}

type ballotResult struct {
	Sheet struct {
		Offices []struct{ Votes []struct{ Name string } }
	}
	Result struct {
		Offices []struct {
			Elected  []string
			WriteIns []string `json:"write_ins"`
		}
		Seated []struct {
			Name    string
			Sitting bool
		}
	}
}

// writeInNames returns the names on the count sheet that are not on the list of candidates.
func (b ballotResult) writeInNames(f electionForm) (all []string) {
	listed := nameSet{}
	for _, p := range f.People {
		listed.add(p.Name)
	}
	for _, o := range b.Sheet.Offices {
		for _, v := range o.Votes {
			if !listed.has(v.Name) {
				all = append(all, v.Name)
			}
		}
	}
	return all
}

// nameSet is a set of people's names, compared by identity.FoldName.
type nameSet map[string]bool

func (n nameSet) add(all ...string) {
	for _, name := range all {
		n[identity.FoldName(name)] = true
	}
}

func (n nameSet) has(name string) bool { return n[identity.FoldName(name)] }

// checkElected adds a finding for each newly elected member, once approved, who was neither vetted nor written in, or
// was declared void.
func (c *checker) checkElected() {
	eligible := nameSet{}
	voided := nameSet{}
	ballot := 0
	var last ballotResult
	for _, e := range c.entries {
		switch {
		case e.isAnswer("vetting", procedure.Agree), e.isAnswer("revetting", procedure.Agree):
			for _, p := range formAt[electionForm](c, e).People {
				eligible.add(p.Name)
			}
		case e.Type == procedure.TaskAnswered && e.Stage == "bar":
			voided.add(formAt[electionForm](c, e).Barred...)
		case e.Type == procedure.BallotCounted:
			last = ballotResult{}
			c.decode(e.Event, e.Fields, &last)
			// they can stand in a second ballot by their votes
			eligible.add(last.writeInNames(formAt[electionForm](c, e))...)
			for _, o := range last.Result.Offices {
				eligible.add(o.WriteIns...)
				for _, name := range o.Elected {
					if e.Ballot > ballot { // elected anew, not counted again
						delete(voided, identity.FoldName(name))
					}
				}
			}
			ballot = e.Ballot
		case e.isAnswer("review", procedure.Agree):
			for _, s := range last.Result.Seated {
				switch {
				case s.Sitting:
				case voided.has(s.Name):
					c.addFinding("election.voided", e, "%s的当选已被宣布无效，却仍作为当选人备案", s.Name)
				case !eligible.has(s.Name):
					c.addFinding("election.unvetted", e,
						"当选人%s未经提名和资格审查，也不属于另选他人（城市居民委员会组织法第十八条）", s.Name)
				}
			}
		}
	}
}

type partyVote struct {
	Name string
	For  int64
}

type partyForm struct {
	Due                int64
	Votes, Again, More []partyVote
	Secretary          string
	Deputies           []string
}

// checkPartyLeaders reports an approved Party secretary or deputy who lacked a majority of the members due to attend,
// if the street has ruled that this majority is required.
func (c *checker) checkPartyLeaders() {
	strict := false
	for _, e := range c.entries {
		if e.Type == procedure.TaskAnswered && e.Stage == "base" {
			strict = e.Answer == procedure.Object
		}
		if !strict || !e.isAnswer("approval", procedure.Agree) {
			continue
		}
		f := formAt[partyForm](c, e)
		for _, name := range append([]string{f.Secretary}, f.Deputies...) {
			if !c.hadMajority(name) {
				c.addFinding("party.leader", e,
					"%s得票未超过应到会人数的半数，经街道认定未当选，却被批准为书记或副书记", name)
			}
		}
	}
}

// hadMajority reports whether a person won a majority of the members due to attend. Any meeting counts, because a later
// one votes only on open seats.
func (c *checker) hadMajority(name string) bool {
	return slices.ContainsFunc(c.entries, func(e entry) bool {
		if e.Type != procedure.TaskAnswered {
			return false
		}
		f := formAt[partyForm](c, e)
		return slices.ContainsFunc(slices.Concat(f.Votes, f.Again, f.More), func(v partyVote) bool {
			return identity.SameName(v.Name, name) && 2*v.For > f.Due
		})
	})
}
