package project

import (
	"encoding/json"

	"gongzhi/internal/procedure/schedule"
)

// Suppose returns the outcome of a stage that is assumed in a forecast, which runs a case ahead to predict its dates.
func (intake) Suppose(s schedule.Supposing) (schedule.Supposed, error) {
	switch s.Stage {
	case Acceptance.Name:
		return schedule.Supposed{Facts: map[string]any{"refused": 0}, Text: "验收合格"}, nil
	case Settlement.Name:
		var f Facts
		err := json.Unmarshal(s.Facts, &f)
		return schedule.Supposed{
			Facts: map[string]any{"spent": f.First + f.Second + 1},
			Text:  "无结余，尚须支付尾款",
		}, err
	}
	return schedule.Supposed{Unknown: s.Stage == Agreement.Name}, nil
}
