package procedure

import (
	"encoding/json"
	"slices"
)

// SecondSteps is what differs in the cases of a built-in procedure whose facts have "version": 2. The server and the workflow read
// it through Procedure.ForFiling. Lists and reminders read only the first declaration, so a stage keeps its Optional and EscalateTo.
type SecondSteps struct {
	// Stages replace the stages of the same names.
	Stages []Stage
	// Graph replaces the flowchart; nil: it stays. The procedure's own graph must have the paths of both versions.
	Graph *Graph
	// PrivateFields are the private fields that only version 2 stores. They hide nothing in other cases, whose hashes stay readable.
	PrivateFields []string
	// NoAddedSigners: see Procedure.NoAddedSigners.
	NoAddedSigners bool
}

// HasSecondSteps reports whether the filing's facts ask for version 2 of the procedure's steps.
func (f Filing) HasSecondSteps() bool {
	var facts struct {
		Version int `json:"version"`
	}
	return json.Unmarshal(f.Facts, &facts) == nil && facts.Version >= 2
}

// ForFiling returns the procedure with the steps that a filing has asked for.
func (p Procedure) ForFiling(f Filing) Procedure {
	if p.Second == nil {
		return p.InVersion(f.StepsVersion())
	}
	if !f.HasSecondSteps() {
		p.UnusedFields = p.Second.PrivateFields
		return p
	}
	p.Stages, p.NoAddedSigners = slices.Clone(p.Stages), p.Second.NoAddedSigners
	for i, first := range p.Stages {
		if at := slices.IndexFunc(p.Second.Stages, func(s Stage) bool { return s.Name == first.Name }); at >= 0 {
			p.Stages[i] = p.Second.Stages[at]
		}
	}
	if p.Second.Graph != nil {
		p.Graph = p.Second.Graph
	}
	return p
}
