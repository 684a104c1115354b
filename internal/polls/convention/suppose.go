package convention

import "gongzhi/internal/procedure"

// Suppose returns the answer that a forecast, which runs a case ahead to predict its dates, assumes at a stage. It
// assumes that the residents' meeting adopts the convention.
func (intake) Suppose(s procedure.Supposing) (procedure.Supposed, error) {
	if s.Stage == Assembly.Name {
		return procedure.SupposeAdopted(), nil
	}
	return procedure.Supposed{}, nil
}
