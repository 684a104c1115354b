package election

import (
	"encoding/json"
	"slices"

	"gongzhi/internal/procedure/schedule"
)

// A forecast runs a case ahead with assumed answers, to predict its dates. This file supplies the assumptions for an
// election.

// suppose returns what a forecast assumes at a stage of an election or a by-election. At Nomination it assumes one
// nominee if there is none yet. The answer is unknown at SchemeStage, NewDay, Arrange, Renomination and PollRuling.
func suppose(s schedule.Supposing) (schedule.Supposed, error) {
	if s.Stage != Nomination.Name {
		unknown := []string{SchemeStage, NewDay.Name, Arrange.Name, Renomination.Name, PollRuling.Name}
		return schedule.Supposed{Unknown: slices.Contains(unknown, s.Stage)}, nil
	}
	var f Facts
	if err := json.Unmarshal(s.Facts, &f); err != nil {
		return schedule.Supposed{}, err
	}
	if f.Nominated > 0 {
		return schedule.Supposed{Unused: !s.Day.After(f.Due(s.Stage))}, nil
	}
	return schedule.Supposed{Facts: map[string]any{"nominated": 1}}, nil
}
