package graph

import (
	"cmp"
	"slices"

	"gongzhi/internal/procedure"
)

// Clone returns a copy of g whose phases, steps and edges can be changed. A nil graph gives an empty one.
func Clone(g *procedure.Graph) *procedure.Graph {
	if g == nil {
		return &procedure.Graph{}
	}
	return &procedure.Graph{
		Phases:     slices.Clone(g.Phases),
		Steps:      slices.Clone(g.Steps),
		Edges:      slices.Clone(g.Edges),
		Background: g.Background,
	}
}

// Remove takes the steps for which hidden is true out of g. An edge to a step that can be skipped goes on to what
// follows that step.
func Remove(g *procedure.Graph, hidden func(procedure.GraphStep) bool) {
	var kept, gone []procedure.GraphStep
	for _, s := range g.Steps {
		if hidden(s) {
			gone = append(gone, s)
		} else {
			kept = append(kept, s)
		}
	}

	for _, s := range gone {
		sibling := slices.IndexFunc(kept, func(o procedure.GraphStep) bool {
			return s.Group != "" && o.Group == s.Group
		})
		into, onward := cutEdges(g, s.ID)
		if sibling >= 0 { // the group is still on the way
			for _, e := range onward {
				e.From = kept[sibling].ID
				AddEdge(g, e)
			}
			continue
		}
		for _, in := range into {
			for _, out := range onward {
				AddEdge(g, joinEdges(in, out))
			}
		}
	}

	g.Steps = kept
	Complete(g)
}

// cutEdges removes the edges of a step from g. It returns those that led to it, and those by which it was skipped.
func cutEdges(g *procedure.Graph, id string) (into, onward []procedure.GraphEdge) {
	var rest []procedure.GraphEdge
	for _, e := range g.Edges {
		switch {
		case e.From != id && e.To != id:
			rest = append(rest, e)
		case e.From != id:
			into = append(into, e)
		case e.To != id && e.Passes:
			onward = append(onward, e)
		}
	}
	g.Edges = rest
	return into, onward
}

// joinEdges returns the edge that replaces two edges around a removed step.
func joinEdges(in, out procedure.GraphEdge) procedure.GraphEdge {
	in.To = out.To
	in.Label = cmp.Or(in.Label, out.Label)
	in.Taken = in.Taken && out.Taken
	in.Applies = Both(in.Applies, out.Applies)
	return in
}

// ForPage returns a copy of g as a page draws it: without the edges from the filing, unlabelled loops and groups of one
// step. An end that is alone in its phase, and an optional step whose phase is missing, move to the phase before them.
func ForPage(g *procedure.Graph) *procedure.Graph {
	g = Clone(g)
	g.Edges = slices.DeleteFunc(g.Edges, func(e procedure.GraphEdge) bool {
		return e.From == "" || (e.From == e.To && e.Label == "")
	})

	members, work := map[string]int{}, map[string]int{}
	for _, s := range g.Steps {
		members[s.Group]++
		if isWork(s) {
			work[s.Phase]++
		}
	}

	previous := ""
	for i, s := range g.Steps {
		if members[s.Group] < 2 {
			g.Steps[i].Group = ""
		}
		if isWork(s) {
			previous = s.Phase
		}
		if work[s.Phase] == 0 {
			g.Steps[i].Phase = cmp.Or(previous, s.Phase)
		}
	}

	Complete(g)
	return g
}

func isWork(s procedure.GraphStep) bool { return !s.Optional && s.Kind != procedure.StepEnd }
