package caserun

import (
	"fmt"
	"slices"
	"strconv"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// Lane is one parallel branch of a case. Together and Each open more. Each lane remembers its own sequence of approval
// stages (chain) and its own last answer that can be taken back, so parallel branches are independent.
type Lane struct {
	name        string // numbered as an outline: 1, and below it 1.1 and 1.2
	parent      *Lane  // the lane that opened it
	children    int    // how many lanes it has opened
	busy        bool   // it has work to do before it waits again
	isAmendment bool   // it runs an amendment

	chain    []string // the stages passed so far, to which a case can be returned (退回)
	previous *Round   // the previous stage's round, whose answer can be taken back (撤回)

	section *section  // the repeatable part of the workflow that it is in, or nil
	past    time.Time // its time while it catches up with an earlier pass of that section; zero otherwise
	ended   bool      // the group of parallel lanes to which it belongs has ended

	reached calendar.Date // the earlier day on which its last step happened; zero: none, or it has waited since
	endedOn calendar.Date

	wait *procedure.Waiting // the wait in which it is blocked; nil: none
}

func (l *Lane) newChild() *Lane {
	l.children++
	return &Lane{
		name:    fmt.Sprintf("%s.%d", l.name, l.children),
		parent:  l,
		section: l.section,
		past:    l.past,
		reached: l.reached,
	}
}

// rejoin marks the lanes that l has opened as ended. l is catching up only if all of them are, and then has the
// time of the last.
func (l *Lane) rejoin(children []*Lane) {
	if len(children) > 0 {
		l.past = children[0].past
	}
	for _, child := range children {
		child.ended = true
		if child.past.IsZero() || (!l.past.IsZero() && child.past.After(l.past)) {
			l.past = child.past
		}
	}
}

// newDetachedLane returns a new lane without a parent, for work beside the case's main flow, such as an
// amendment or a Watch.
func (state *caseState) newDetachedLane() *Lane {
	state.detachedLanes++
	return &Lane{name: strconv.Itoa(1 + state.detachedLanes)}
}

// chainOwner returns the nearest of l and its ancestors that runs a chain of stages (Case.Chain), or l if none does.
func (l *Lane) chainOwner() *Lane {
	for o := l; o != nil; o = o.parent {
		if len(o.chain) > 0 {
			return o
		}
	}
	return l
}

// returnTargets returns the stages before stage in the running chain, to which the case can be returned.
func (l *Lane) returnTargets(stage string) []string {
	chain := l.chainOwner().chain
	return append([]string{}, chain[:max(0, slices.Index(chain, stage))]...)
}

func (l *Lane) isSelfOrDescendantOf(top *Lane) bool {
	for ; l != nil; l = l.parent {
		if l == top {
			return true
		}
	}
	return false
}

// openTasksOn returns the open and blocked tasks of a lane and its descendants.
func (state *caseState) openTasksOn(l *Lane) []*task {
	return slices.DeleteFunc(state.liveTasks(), func(t *task) bool { return !t.round.lane.isSelfOrDescendantOf(l) })
}

// markBusy marks a lane as having work to do. A command's reply waits until no lane is busy.
func (state *caseState) markBusy(l *Lane) {
	if !l.busy {
		l.busy = true
		state.busyLanes++
	}
}

func (state *caseState) markIdle(l *Lane) {
	if l.busy {
		l.busy = false
		state.busyLanes--
	}
}
