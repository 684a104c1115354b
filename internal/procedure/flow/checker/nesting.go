package checker

import (
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/slicex"
)

func childKinds(d *flow.Definition) (kinds []procedure.Kind) {
	for _, l := range d.Lines() {
		if l.Open != nil && !slices.Contains(kinds, l.Open.Kind) {
			kinds = append(kinds, l.Open.Kind)
		}
	}
	return kinds
}

// CheckNesting returns a flaw for each line of a definition that would close a cycle of linked cases, or make a chain
// longer than MaxNesting. all are the district's definitions, with this one under its kind.
func CheckNesting(kind procedure.Kind, all map[procedure.Kind]*flow.Definition) []flow.Flaw {
	opens, openedBy := map[procedure.Kind][]procedure.Kind{}, map[procedure.Kind][]procedure.Kind{}
	for parent, d := range all {
		opens[parent] = childKinds(d)
		for _, child := range opens[parent] {
			openedBy[child] = append(openedBy[child], parent)
		}
	}

	c := &checker{d: all[kind]}
	above := chainDepth(openedBy, kind)
	for _, l := range c.d.Lines() {
		if l.Open == nil {
			continue
		}
		c.locateAtLine(*l)
		if cycle := findChain(opens, l.Open.Kind, kind, map[procedure.Kind]bool{}); cycle != nil {
			names := []string{c.d.Name}
			for _, k := range cycle {
				names = append(names, all[k].Name)
			}
			c.addFlaw("order.cycle", "事项之间循环发起，无法办结：「%s」。请删除其中一处发起步骤",
				strings.Join(names, "」→「"))
		} else if above+1+chainDepth(opens, l.Open.Kind) > flow.MaxNesting {
			c.addFlaw("order.deep", "子办件最多嵌套 %d 层（本事项的各级主办件和子办件均计入）。请将其中一层子办件改为办理环节", flow.MaxNesting)
		}
	}

	// A cycle makes every chain too long, so only the cycle is reported.
	if slices.ContainsFunc(c.flaws, func(f flow.Flaw) bool { return f.Code == "order.cycle" }) {
		return slices.DeleteFunc(c.flaws, func(f flow.Flaw) bool { return f.Code == "order.deep" })
	}
	return c.flaws
}

// findChain returns a path of procedures along edges that begins with from and ends with to, or nil. It adds
// those visited to seen.
func findChain(
	edges map[procedure.Kind][]procedure.Kind, from, to procedure.Kind, seen map[procedure.Kind]bool,
) []procedure.Kind {
	if from == to {
		return []procedure.Kind{to}
	}
	if seen[from] {
		return nil
	}
	seen[from] = true
	for _, next := range edges[from] {
		if rest := findChain(edges, next, to, seen); rest != nil {
			return append([]procedure.Kind{from}, rest...)
		}
	}
	return nil
}

// chainDepth is the length of the longest chain from a kind, up to MaxNesting.
func chainDepth(edges map[procedure.Kind][]procedure.Kind, from procedure.Kind) (n int) {
	for level := edges[from]; len(level) > 0 && n < flow.MaxNesting; n++ {
		next := slicex.FlatMap(level, func(k procedure.Kind) []procedure.Kind { return edges[k] })
		slices.Sort(next)
		level = slices.Compact(next)
	}
	return n
}
