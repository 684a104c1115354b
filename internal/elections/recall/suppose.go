package recall

import (
	"encoding/json"

	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure/schedule"
)

// Suppose returns the answer that a forecast, which runs a case ahead to predict its dates, assumes at a stage. It
// assumes that the vote is called for the last lawful day. The answers on a repeated or suspended vote are unknown.
func (intake) Suppose(s schedule.Supposing) (schedule.Supposed, error) {
	if s.Stage != Call.Name {
		return schedule.Supposed{Unknown: s.Stage == Again.Name || s.Stage == election.PollRuling.Name}, nil
	}
	var f Facts
	err := json.Unmarshal(s.Facts, &f)
	return schedule.Supposed{Facts: map[string]any{"day": f.Latest}, Text: "在期限届满当日投票"}, err
}
