package interpreter

import (
	"slices"

	"gongzhi/internal/procedure/flow"
	"gongzhi/workflows/caserun"
)

// This file runs lists of steps (lines) in parallel, for the `side` and `each` steps of a definition. Each parallel
// branch is called a lane.

// laneGroup is a group of parallel lanes. When one of them jumps to a line outside the group, the others end.
type laneGroup struct {
	outer *laneGroup
	lanes []*caserun.Lane // the running lanes, including nested ones
	left  *flow.Walk      // the walk that has jumped out; nil: none
}

// isLaneCancelled reports whether a lane of an enclosing group has jumped out, which ends this lane, or a correction
// sends its list back.
func (c flowCase) isLaneCancelled() bool {
	for b := c.group; b != nil; b = b.outer {
		if b.left != nil {
			return true
		}
	}
	return c.frame.isRewinding()
}

// branch is one of the lists that are walked side by side.
type branch struct {
	list     []flow.Line
	began    flow.Values
	ofUnit   bool // it runs for one unit, and its values are not passed on
	standing []flow.Standing
	restored *frame // nil: it has not begun
}

// runInParallel runs each lists[i] on its own lane, with the values known plus own[i], or resumes the restored lanes.
// It returns the line that one jumped to, if any, and the values that they set; a lane with own values passes them on
// only if it jumps.
func (c flowCase) runInParallel(lists [][]flow.Line, own []flow.Values, known flow.Values) flow.Result {
	f := c.frame
	var branches []branch
	var lanes []*caserun.Lane
	if f.takeRestored() {
		for _, inner := range c.framesWithin(f) {
			branches = append(branches, branch{
				began:    f.Walk.Known.With(inner.Own...),
				ofUnit:   f.line().Each != nil,
				restored: inner,
			})
			lanes = append(lanes, inner.lane)
		}
		return c.walkBranches(branches, lanes)
	}

	if c.IsOver() {
		return flow.Result{}
	}

	for i, list := range lists {
		branches = append(branches, branch{
			list:     list,
			began:    known.With(own[i]...),
			ofUnit:   len(own[i]) > 0,
			standing: f.standing.OfLane(i, own[i]),
		})
		lanes = append(lanes, c.NewLane())
	}

	return c.walkBranches(branches, lanes)
}

// walkBranches walks branches[i] on lanes[i], all concurrently, and returns the values that they set. If one jumps out
// of its list, the others end, and the result names the line that it jumped to.
func (c flowCase) walkBranches(branches []branch, lanes []*caserun.Lane) flow.Result {
	f := c.frame
	b := &laneGroup{outer: c.group}
	work := make([]func(caserun.Case), len(branches))
	for i, branch := range branches {
		work[i] = func(lane caserun.Case) {
			one := c.onLane(lane)
			one.group = b
			b.addLane(one.Lane())

			inner := branch.restored
			if inner == nil {
				inner = one.pushFrame(branch.list, branch.began)
				inner.Standing = branch.standing
			}

			w := one.walk(inner)
			b.removeLane(one.Lane())
			switch {
			case b.left != nil || f.isRewinding():
			case w.Out != "":
				b.left = &w
				f.learnt = w.Known.Since(branch.began)
				for _, l := range b.lanes { // the command's reply waits until they have ended too
					c.Wake(l)
				}
			case !branch.ofUnit:
				f.learnt = f.learnt.With(w.Known.Since(branch.began)...)
			}
		}
	}

	c.RunLanes(lanes, work)
	result := flow.Result{Learnt: f.learnt}
	f.learnt = nil
	if b.left != nil {
		result.Go = b.left.Out
	}

	return result
}

func (b *laneGroup) addLane(l *caserun.Lane) {
	for ; b != nil; b = b.outer {
		b.lanes = append(b.lanes, l)
	}
}

func (b *laneGroup) removeLane(l *caserun.Lane) {
	for ; b != nil; b = b.outer {
		b.lanes = slices.DeleteFunc(b.lanes, func(o *caserun.Lane) bool { return o == l })
	}
}
