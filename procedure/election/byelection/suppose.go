package byelection

import (
	"gongzhi/procedure"
	"gongzhi/procedure/election"
)

// Suppose is part of procedure.Intake.
func (intake) Suppose(s procedure.Supposing) (procedure.Supposed, error) {
	if s.Stage == Scheme.Name {
		return procedure.Supposed{Unknown: true}, nil
	}
	return election.Suppose(s)
}
