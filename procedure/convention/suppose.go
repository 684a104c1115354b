package convention

import "gongzhi/procedure"

// Suppose is part of procedure.Intake.
func (intake) Suppose(s procedure.Supposing) (procedure.Supposed, error) {
	if s.Stage == Assembly.Name {
		return procedure.SupposeAdopted(), nil
	}
	return procedure.Supposed{}, nil
}
