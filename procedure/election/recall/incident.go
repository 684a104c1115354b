package recall

import (
	"slices"

	"gongzhi/procedure"
	"gongzhi/procedure/election"
	"gongzhi/procedure/election/committee"
)

// incidentStages returns an election's incident stages with the members concerned recused, and without WaitNextBallot.
func incidentStages() []procedure.Stage {
	stages := election.IncidentStages()
	for i, s := range stages {
		if s.Amends != nil {
			amends := *s.Amends
			amends.During = slices.DeleteFunc(slices.Clone(amends.During), func(name string) bool { return name == election.WaitNextBallot })
			s.Amends = &amends
		}
		stages[i] = committee.WithRecusal(s)
	}
	return stages
}

func (f Form) polling() election.Polling {
	return election.Polling{Incidents: f.Incidents, Mode: f.Mode, Voters: f.Voters, Hours: f.Hours, Stations: f.Stations}
}
