package election

import "gongzhi/procedure"

// Withheld returns what not every reader of an election or a by-election reads. Proxies, staff and the changes of the
// roll are not among it, because notices publish their names.
func Withheld() procedure.Withheld {
	vetters := []string{Vetting.Name, Revetting.Name, WriteInVetting.Name, Disqualify.Name}
	withCommittee := append([]string{Nomination.Name, Renomination.Name}, vetters...)
	w := procedure.Withheld{
		Names: []procedure.RollNames{
			{Table: "stations", Column: "voters", Count: "mobile", Codes: []string{codeMobileVoter}},
			{Table: "people", Column: "nominators", Count: "signed"},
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
