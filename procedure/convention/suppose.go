package convention

import "gongzhi/procedure"

// Suppose returns what a forecast assumes at a stage: that the meeting adopts the convention.
func (intake) Suppose(s procedure.Supposing) (procedure.Supposed, error) {
	if s.Stage == Assembly.Name {
		return procedure.SupposeAdopted(), nil
	}
	return procedure.Supposed{}, nil
}
