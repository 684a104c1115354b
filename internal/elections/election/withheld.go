package election

import (
	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
)

// Withheld declares which data of an election or a by-election is hidden from some of the users who can open the
// case. Proxies, staff and changes of the list of voters are not hidden, because public notices name those people.
// Versions with OpenBirths withhold less.
func Withheld() procedure.Withheld {
	vetters := []string{Vetting.Name, Revetting.Name, WriteInVetting.Name, Disqualify.Name}
	withCommittee := append(withAdditions(Nomination.Name, Renomination.Name), vetters...)
	w := procedure.Withheld{
		Names: []procedure.RollNames{
			{Table: "stations", Column: "voters", Count: "mobile", Codes: []string{codeMobileVoter}},
			{Table: "people", Column: "nominators", Count: "signed"},
			{Table: "people", Column: "hukou", IsChoice: true},
			elections.BirthColumn(),
		},
		Opinions: []procedure.PrivateOpinion{{Stage: Disqualify.Name, Readers: vetters}},
	}

	for _, s := range []procedure.Stage{
		Vetting, Revetting, WriteInVetting, StandDown, EarlyLeave, LateLeave, AddMobileVoters,
	} {
		w.Opinions = append(w.Opinions, procedure.PrivateOpinion{Stage: s.Name, Readers: withCommittee})
	}

	return w
}
