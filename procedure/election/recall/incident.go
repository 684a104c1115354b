package recall

import (
	"slices"

	"gongzhi/procedure"
	"gongzhi/procedure/election"
	"gongzhi/procedure/election/committee"
)

// incidentStages adapts an election's station incident stages to a recall: it recuses the members to be recalled, and
// removes the waits that only an election has from the stages during which an incident can be decided.
func incidentStages() []procedure.Stage {
	stages := election.IncidentStages()
	for i, s := range stages {
		if s.Amends != nil {
			amends := *s.Amends
			amends.During = slices.DeleteFunc(slices.Clone(amends.During), func(name string) bool {
				return name == election.WaitNextBallot || name == election.WaitPlace
			})
			s.Amends = &amends
		}
		stages[i] = committee.WithRecusal(s)
	}
	return stages
}

// polling returns the part of the form that decisions about polling stations read.
func (f Form) polling() election.Polling {
	return election.Polling{
		Incidents: f.Incidents,
		Mode:      f.Mode,
		Voters:    f.Voters,
		Hours:     f.Hours,
		Stations:  f.Stations,
	}
}
