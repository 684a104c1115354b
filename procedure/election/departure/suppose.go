package departure

import "gongzhi/procedure"

// Suppose returns what a forecast assumes at a stage: that the meeting accepts the resignation.
func (intake) Suppose(s procedure.Supposing) (procedure.Supposed, error) {
	if s.Stage == Adopt.Name {
		return procedure.SupposeAdopted(), nil
	}
	return procedure.Supposed{}, nil
}
