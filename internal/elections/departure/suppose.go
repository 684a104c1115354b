package departure

import "gongzhi/internal/procedure"

// Suppose returns the answer that a forecast, which runs a case ahead to predict its dates, assumes at a stage. It
// assumes that the residents' meeting accepts the resignation.
func (intake) Suppose(s procedure.Supposing) (procedure.Supposed, error) {
	if s.Stage == Adopt.Name {
		return procedure.SupposeAdopted(), nil
	}
	return procedure.Supposed{}, nil
}
