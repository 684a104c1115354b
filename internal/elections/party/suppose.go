package party

import "gongzhi/internal/procedure/schedule"

// A forecast runs a case ahead with assumed answers, to predict its dates. This file supplies the assumptions for a
// Party election.

// Suppose returns what a forecast assumes at a stage: that one department vets, and that the first
// members' meeting elects.
func (intake) Suppose(s schedule.Supposing) (schedule.Supposed, error) {
	switch s.Stage {
	case Reply.Name:
		// One department stands for all, because they are asked in parallel.
		return schedule.Supposed{Facts: map[string]any{"departments": []string{s.District}}}, nil
	case Assembly.Name:
		return schedule.Supposed{Facts: map[string]any{"valid": true}, Text: "党员大会到会人数符合规定，且经一次投票选出委员"}, nil
	}
	return schedule.Supposed{}, nil
}
