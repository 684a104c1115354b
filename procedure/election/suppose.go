package election

import "gongzhi/procedure"

// Suppose implements procedure.Supposer.
func (intake) Suppose(s procedure.Supposing) (procedure.Supposed, error) {
	return procedure.Supposed{Unknown: s.Stage == NewDay.Name || s.Stage == Arrange.Name}, nil
}
