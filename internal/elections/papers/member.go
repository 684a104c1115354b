package papers

import (
	"gongzhi/internal/elections"
	"gongzhi/rules/identity"
)

// Member is the row of an elected member of a residents' committee, with all that is known, whoever the reader is. The
// filing form (备案表) and the roster list these rows, and the statistics count them.
type Member struct {
	elections.Resident
	Entered   elections.Profile // what the nomination and the count have stated
	PartyName string            // the member of the Party committee who is, or may be, the same person
	PartyPost string            // in Chinese; empty if none is known
}

// DescribeMember returns the row of a member. isWoman says that the count has recorded the member as a woman. party is
// nil if the community has no approved Party result.
func DescribeMember(
	name string, entered elections.Profile, isWoman bool, roll elections.RollIndex, party *elections.PartyRecord,
) Member {
	if isWoman {
		entered.Sex = "female"
	}
	m := Member{Resident: elections.DescribeResident(name, entered, roll, party), Entered: entered}
	if m.Party == "secretary" { // without a Party result, the nomination says so
		m.PartyPost = "书记"
	}
	if m.Match == elections.NoMatch {
		return m
	}

	for _, candidate := range party.Members {
		alone := *party
		alone.Members = []string{candidate}
		if elections.DescribeResident(name, entered, roll, &alone).Match == m.Match {
			m.PartyName = candidate
			break
		}
	}
	if m.Match.IsFound() {
		m.PartyPost = PartyPost(*party, m.PartyName)
	}
	return m
}

// PartyPost returns the Chinese title of the post that a member has on a Party committee.
func PartyPost(party elections.PartyRecord, name string) string {
	switch {
	case identity.SameName(name, party.Secretary):
		return "书记"
	case elections.HasName(party.Deputies, name):
		return "副书记"
	}
	return "委员"
}
