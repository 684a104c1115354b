package checker

import (
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/slicex"
)

// The checker returns example paths (ways) that together cover every answer. A path usually tries one non-default
// answer, which is easy to read. With many answers that would give a thousand paths, and simulating them would take
// minutes. Each path then tries as many non-default answers as it can.

// manyMarks is the number of lines and answers in a list from which each path tries several unusual answers.
const manyMarks = 300

// hasManyMarks reports whether the nodes cover so many lines and answers that each path should try several
// non-default answers.
func hasManyMarks(nodes []*node) bool {
	marks := markSet{}
	for _, n := range nodes {
		for _, edge := range n.edges {
			marks.add(edge.marks)
		}
	}
	return len(marks) >= manyMarks
}

// extendTrail extends a trail that ends at n, preferring lines and answers that are not in passed, and adds those it
// covers to passed. It returns the trail with its new last node.
func extendTrail(t trail, n *node, passed markSet) (trail, *node) {
	for last := t; n.onward != nil && len(t.steps) < flow.MaxLines; {
		passed.add(last.marks)
		next := slicex.Locate(n.edges, func(e edge) bool { return e.to.ends && passed.lacksAny(e.marks) })
		if next == nil {
			next = n.onward
		}
		t = t.followedBy(*next.trail)
		last = *next.trail
		n = next.to
	}
	return t, n
}
