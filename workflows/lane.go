package workflows

import (
	"fmt"
	"slices"
	"strconv"

	"gongzhi/procedure"
)

// lane is one concurrent branch of a case; Together and Each open more of them. What a chain has passed, and what can be taken back,
// belongs to its lane: chains side by side know nothing of each other.
type lane struct {
	name   string // numbered as an outline: 1, and below it 1.1 and 1.2
	above  *lane  // that opened it
	opened int    // how many it has opened
	moving bool   // it has work to do before it waits again
	amends bool   // it is that of an amendment

	chain []string // stages of its chain so far, for 退回
	led   *round   // the settled step that led to the running one, for 撤回

	wait *procedure.Waiting // in which it is blocked; nil: none
}

// branch opens a lane below another.
func (l *lane) branch() *lane {
	l.opened++
	return &lane{name: fmt.Sprintf("%s.%d", l.name, l.opened), above: l}
}

// apart opens a lane that belongs to none of the others.
func (f *caseState) apart() *lane {
	f.aside++
	return &lane{name: strconv.Itoa(1 + f.aside)}
}

// line is the lane with the chain to which the work on a lane belongs: what runs side by side in one step is part of that step.
func (l *lane) line() *lane {
	for o := l; o != nil; o = o.above {
		if len(o.chain) > 0 {
			return o
		}
	}
	return l
}

// returns lists the stages to which the matter can be sent back from one: those before it in the chain that is running.
func (l *lane) returns(stage string) []string {
	chain := l.line().chain
	return append([]string{}, chain[:max(0, slices.Index(chain, stage))]...)
}

// under reports whether a lane is another, or lies below it.
func (l *lane) under(top *lane) bool {
	for ; l != nil; l = l.above {
		if l == top {
			return true
		}
	}
	return false
}

// on lists the open tasks of a lane and of those below it.
func (f *caseState) on(l *lane) []*task {
	return slices.DeleteFunc(f.open(), func(t *task) bool { return !t.round.lane.under(l) })
}

// move marks a lane as busy, so that whoever caused that can wait until the case is idle again.
func (f *caseState) move(l *lane) {
	if !l.moving {
		l.moving = true
		f.moving++
	}
}

func (f *caseState) rest(l *lane) {
	if l.moving {
		l.moving = false
		f.moving--
	}
}
