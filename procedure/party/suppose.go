package party

import "gongzhi/procedure"

// Suppose returns what a forecast assumes at a stage: that one department vets, and that the first
// members' meeting elects.
func (intake) Suppose(s procedure.Supposing) (procedure.Supposed, error) {
	switch s.Stage {
	case Reply.Name:
		// it stands for all: they are asked side by side
		return procedure.Supposed{Facts: map[string]any{"departments": []string{s.District}}}, nil
	case Assembly.Name:
		return procedure.Supposed{Facts: map[string]any{"valid": true}, Text: "党员大会人数够，一次选出"}, nil
	}
	return procedure.Supposed{}, nil
}
