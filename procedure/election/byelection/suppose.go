package byelection

import (
	"gongzhi/procedure"
	"gongzhi/procedure/election"
)

// Suppose implements procedure.Supposer.
func (intake) Suppose(s procedure.Supposing) (procedure.Supposed, error) {
	return procedure.Supposed{Unknown: s.Stage == Scheme.Name || s.Stage == election.NewDay.Name || s.Stage == election.Arrange.Name}, nil
}
