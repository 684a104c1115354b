package casepath

import (
	"slices"

	"gongzhi/internal/procedure"
)

// This file works out which edges of the procedure's graph a case has followed from one step to the next. The search
// starts from exits, each of which is a step that the case has left, with the answer that was given there.

// moveTo marks the edges that lead from the exits to a step as taken, and reports whether there are any or the step
// is repeated. All parallel branches that have ended join there. An exit that has already led elsewhere, and a path
// across finished steps, are used only if nothing else leads there.
func (p *Path) moveTo(step string) bool {
	found := false
	for _, x := range p.exits {
		if !x.isUsed && p.follow(x, step, false) {
			found = true
		}
	}
	for _, overDone := range []bool{false, true} {
		for _, x := range slices.Backward(p.exits) {
			found = found || p.follow(x, step, overDone)
		}
	}
	return found
}

// follow marks the shortest way from an exit to a step as taken, and reports whether there is one. A stage that has
// ended without an answer has taken no edge, except that by which it is skipped.
func (p *Path) follow(x *exit, step string, overDone bool) bool {
	way := p.findWay(x, step, overDone)
	if x.step == step && (len(way) != 1 || x.isCut) {
		way = nil
	} else if way == nil {
		return false
	}

	x.isUsed = true
	if x.isCut && len(way) > 0 && !p.graph.Edges[way[0]].Passes {
		return true
	}

	for _, edge := range way {
		p.taken[edge] = true
		if e := p.graph.Edges[edge]; e.From != x.step && !e.Passes {
			p.restore(p.graph.Step(e.From))
		}
	}

	return true
}

// joinToPath marks the way to a step at which an intervention has put the case, from the nearest step
// whose answer stands.
func (p *Path) joinToPath(step string) {
	for i, e := range p.graph.Edges {
		if p.intervention == nil || (e.To == step && p.taken[i]) {
			return
		}
	}
	for _, s := range slices.Backward(p.graph.Steps[:p.placeOf(step)]) {
		v := p.visits[s.ID]
		if v.stands() && len(v.answers) > 0 &&
			p.follow(&exit{step: s.ID, answer: v.answers[len(v.answers)-1]}, step, false) {
			return
		}
	}
}

// findWay returns the indexes of the edges on the shortest way from an exit to a step, or nil. The way may pass over
// the steps that can be skipped and, with overDone, those that were answered before.
func (p *Path) findWay(x *exit, step string, overDone bool) []int {
	ways := map[string][]int{x.step: nil}
	for queue := []string{x.step}; len(queue) > 0; queue = queue[1:] {
		at := queue[0]
		for i, e := range p.graph.Edges {
			switch {
			case e.From != at:
				continue
			case at == x.step && !p.mayTake(e, x.answer):
				continue
			case at != x.step && !e.Passes && !(overDone && p.wasDoneToward(e)):
				continue
			}
			way := append(slices.Clip(ways[at]), i)
			if e.To == step {
				return way
			}
			if _, seen := ways[e.To]; !seen {
				ways[e.To] = way
				queue = append(queue, e.To)
			}
		}
	}
	return nil
}

// mayTake reports whether an answer may lead along an edge. An answer that no edge of the step names may take any.
func (p *Path) mayTake(e procedure.GraphEdge, answer procedure.Answer) bool {
	names := func(o procedure.GraphEdge) bool { return o.From == e.From && slices.Contains(o.Answers, answer) }
	return e.AnyAnswer || names(e) || !slices.ContainsFunc(p.graph.Edges, names)
}

// wasDoneToward reports whether the step from which an edge leads was done before, with an answer that may
// lead along the edge.
func (p *Path) wasDoneToward(e procedure.GraphEdge) bool {
	v := p.visits[e.From]
	if v == nil {
		return false
	}
	if len(v.answers) == 0 {
		return !v.isCut
	}
	return slices.ContainsFunc(v.answers, func(a procedure.Answer) bool { return p.mayTake(e, a) })
}
