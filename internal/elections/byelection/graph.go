package byelection

import (
	"encoding/json"

	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/graph"
)

func hasOwnRoll(f procedure.Filing) bool {
	var facts Facts
	_ = json.Unmarshal(f.Facts, &facts) // facts that cannot be read name no mode
	return facts.HasOwnRoll(f.Figures)
}

// newFlowchart returns the flowchart that pages show for a by-election. shared is the version of the regular election
// whose stages it uses.
func newFlowchart(shared procedure.Procedure) *procedure.Graph {
	g := graph.New(graph.Step(Scheme), election.SharedSteps(shared, hasOwnRoll), graph.End())
	graph.Remove(g, func(s procedure.GraphStep) bool {
		isPartyWait := s.ID == graph.WaitID(procedure.WaitChild) // a by-election follows no Party election
		return isPartyWait || election.IsFormerStep(shared)(s)
	})
	return g
}
