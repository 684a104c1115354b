package grant

import (
	"encoding/json"

	"gongzhi/internal/procedure/schedule"
)

// Suppose returns the outcome of a stage that is assumed in a forecast, which runs a case ahead to predict its dates.
func (intake) Suppose(s schedule.Supposing) (schedule.Supposed, error) {
	var f Facts
	err := json.Unmarshal(s.Facts, &f)
	switch s.Stage {
	case Screening.Name:
		return schedule.Supposed{Facts: map[string]any{"passed": max(f.Expected, 1)}, Text: "合格申报达到预计数量"}, err
	case Selection.Name:
		return schedule.Supposed{
			Facts: map[string]any{"ranking": []Ranked{{Asked: f.Budget, Fen: f.Budget}}},
			Text:  "有项目获得资助",
		}, err
	}
	return schedule.Supposed{Unused: s.Stage == Change.Name, Unknown: s.Stage == Notice.Name}, err
}
