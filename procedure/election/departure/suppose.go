package departure

import "gongzhi/procedure"

// Suppose implements procedure.Supposer.
func (intake) Suppose(s procedure.Supposing) (procedure.Supposed, error) {
	if s.Stage == Adopt.Name {
		return procedure.Adopting(), nil
	}
	return procedure.Supposed{}, nil
}
