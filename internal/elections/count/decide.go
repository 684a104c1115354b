package count

import (
	"context"
	"slices"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
)

// This file stores a decision about polling stations, such as to suspend voting or to declare a ballot box void, as
// an incident of the ballot. boxes.go derives each station's state from the incidents.

// Deciding is the input of DecideStations.
type Deciding struct {
	Number   string             `json:"number"`
	N        int                `json:"n"`
	Decision elections.Decision `json:"decision"`
	Figures  map[string]int64   `json:"figures,omitempty"`
	AsOf     procedure.AsOf     `json:"as_of"` // its command identifies the decision
}

// DecideStations stores a decision about polling stations on ballot d.N, and drops the ballot's unannounced result.
// It is idempotent.
func (a *Activities) DecideStations(ctx context.Context, d Deciding) error {
	ctx = d.AsOf.Context(ctx)
	_, stations, err := a.loadElection(ctx, d.Number, d.Figures)
	if err != nil {
		return err
	}
	return a.Store.AddIncident(ctx, d.Number, d.N, elections.Incident{
		Decision: d.Decision,
		ID:       d.AsOf.Command,
		At:       a.Now(),
	}, stations)
}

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
