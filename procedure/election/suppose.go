package election

import (
	"encoding/json"

	"gongzhi/procedure"
)

// Suppose is part of procedure.Intake.
func (intake) Suppose(s procedure.Supposing) (procedure.Supposed, error) { return Suppose(s) }

// Suppose returns the happy-path results of the stages that an election shares with a by-election: the nominees are entered once.
func Suppose(s procedure.Supposing) (procedure.Supposed, error) {
	if s.Stage != Nomination.Name {
		return procedure.Supposed{Unknown: s.Stage == NewDay.Name || s.Stage == Arrange.Name || s.Stage == Renomination.Name || s.Stage == PollRuling.Name}, nil
	}
	var f Facts
	if err := json.Unmarshal(s.Facts, &f); err != nil {
		return procedure.Supposed{}, err
	}
	if f.Nominated > 0 {
		return procedure.Supposed{Unused: !s.Day.After(f.Due(s.Stage))}, nil
	}
	return procedure.Supposed{Facts: map[string]any{"nominated": 1}}, nil
}
