package departure

import "gongzhi/internal/procedure/schedule"

// Suppose returns the answer that a forecast, which runs a case ahead to predict its dates, assumes at a stage. It
// assumes that the residents' meeting accepts the resignation.
func (intake) Suppose(s schedule.Supposing) (schedule.Supposed, error) {
	if s.Stage == Adopt.Name {
		return schedule.SupposeAdopted(), nil
	}
	return schedule.Supposed{}, nil
}
