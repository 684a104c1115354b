package graph

import (
	"slices"

	"gongzhi/internal/procedure"
)

// SortByFlow orders the steps of g so that only the edges that close a loop lead back, and otherwise keeps their order.
// It puts each end into the phase of the last step that leads to it.
func SortByFlow(g *procedure.Graph) {
	forward := findForwardEdges(g)
	left := g.Steps
	var sorted []procedure.GraphStep
	for len(left) > 0 {
		isNext := func(s procedure.GraphStep) bool {
			return !slices.ContainsFunc(left, func(o procedure.GraphStep) bool {
				return forward[[2]string{o.ID, s.ID}]
			})
		}
		i := slices.IndexFunc(left, isNext) // there is one, because the forward edges have no loop
		next := left[i]
		for _, s := range sorted {
			if next.Kind == procedure.StepEnd && forward[[2]string{s.ID, next.ID}] {
				next.Phase = s.Phase
			}
		}
		sorted = append(sorted, next)
		left = slices.Delete(left, i, i+1)
	}

	g.Steps = sorted
	Complete(g)
}

// findForwardEdges returns the edges, as pairs of ids, that close no loop in a depth-first search from the filing.
func findForwardEdges(g *procedure.Graph) map[[2]string]bool {
	edges, forward := map[[2]string]bool{}, map[[2]string]bool{}
	for _, e := range g.Edges {
		edges[[2]string{e.From, e.To}] = true
	}
	seen, isOnPath := map[string]bool{}, map[string]bool{}
	var search func(from string)

	search = func(from string) {
		seen[from], isOnPath[from] = true, true
		for _, to := range g.Steps {
			edge := [2]string{from, to.ID}
			if !edges[edge] || isOnPath[to.ID] {
				continue
			}
			forward[edge] = true
			if !seen[to.ID] {
				search(to.ID)
			}
		}
		isOnPath[from] = false
	}

	search("")
	return forward
}
