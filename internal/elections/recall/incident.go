package recall

import (
	"slices"

	"gongzhi/internal/elections/committee"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
)

// incidentStages adapts to a recall the stages with which an election handles incidents at polling stations, such as
// a suspended vote. It bars the members to be recalled from deciding them. From the times at which they are allowed,
// it removes the waiting periods that only an election has.
func incidentStages() []procedure.Stage {
	electionWaits := []string{election.WaitNextBallot, election.WaitPlace, election.WaitProxies}
	stages := election.IncidentStages()
	for i, s := range stages {
		if s.Amends != nil {
			amends := *s.Amends
			amends.During = slices.DeleteFunc(slices.Clone(amends.During), func(name string) bool {
				return slices.Contains(electionWaits, name)
			})
			s.Amends = &amends
			s.Shows = nil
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
