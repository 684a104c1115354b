package count

import (
	"slices"

	"gongzhi/internal/elections"
)

// This file stores a decision about polling stations, such as to suspend voting or to declare a ballot box void, as
// an incident of the ballot. boxes.go derives each station's state from the incidents.

// AddIncident appends decision i to b and drops b's result. If i adds a station, stations (those of the case's form)
// replace b.Stations. It returns false, and changes nothing, if b has the incident already.
func (b *Ballot) AddIncident(i elections.Incident, stations []elections.Station) bool {
	if slices.ContainsFunc(b.Incidents, func(o elections.Incident) bool { return o.ID == i.ID }) {
		return false
	}
	i.Round = b.Round
	b.Incidents, b.Result = append(b.Incidents, i), nil
	if i.Measure == elections.AddStation {
		b.Stations = stations
	}
	return true
}
