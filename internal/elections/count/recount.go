package count

import (
	"slices"
	"time"

	"gongzhi/internal/procedure"
)

// Recount is a witness's choice of the stations to count again. It takes effect when the witness objects to the
// result of its round.
type Recount struct {
	Round    int       `json:"round"`
	Stations []string  `json:"stations,omitempty"` // empty: all
	By       string    `json:"by"`
	Name     string    `json:"name"`
	At       time.Time `json:"at"`
}

// ChooseRecount adds to b the witness's choice of stations to recount; the latest applies. It refuses a ballot
// without a result.
func (b *Ballot) ChooseRecount(r Recount) error {
	if b.Result == nil {
		return procedure.Errorf(procedure.Conflict, CodeBallot, "第 %d 次投票尚未计票，无需重新清点。", b.N)
	}
	for _, station := range r.Stations {
		if err := b.checkStationExists(station); err != nil {
			return err
		}
	}
	r.Round = b.Round
	b.Recounts = append(b.Recounts, r)
	return nil
}

// RecountOf returns the witness's latest choice of stations to recount in a counting round (Ballot.Round),
// or the zero value.
func (b Ballot) RecountOf(round int) Recount {
	for _, r := range slices.Backward(b.Recounts) {
		if r.Round == round {
			return r
		}
	}
	return Recount{}
}
