package workflows

import (
	"fmt"
	"slices"
	"strconv"

	"gongzhi/procedure"
)

// lane is one parallel branch of a case; Together and Each open more. Each lane has its own chain and its own answer that can be
// taken back, so parallel chains are independent.
type lane struct {
	name   string // numbered as an outline: 1, and below it 1.1 and 1.2
	above  *lane  // the lane that opened it
	opened int    // how many lanes it has opened
	moving bool   // it has work to do before it waits again
	amends bool   // it runs an amendment

	chain []string // stages of its chain so far, for 退回
	led   *round   // the round that led to the current one, for 撤回

	wait *procedure.Waiting // the wait in which it is blocked; nil: none
}

func (l *lane) branch() *lane {
	l.opened++
	return &lane{name: fmt.Sprintf("%s.%d", l.name, l.opened), above: l}
}

func (f *caseState) apart() *lane {
	f.aside++
	return &lane{name: strconv.Itoa(1 + f.aside)}
}

// chainOwner returns the nearest lane, from l upwards, that runs a chain, or else l. Parallel work in a step belongs to that
// step.
func (l *lane) line() *lane {
	for o := l; o != nil; o = o.above {
		if len(o.chain) > 0 {
			return o
		}
	}
	return l
}

// returnTargets returns the stages before stage in the running chain, to which the case can be returned.
func (l *lane) returns(stage string) []string {
	chain := l.line().chain
	return append([]string{}, chain[:max(0, slices.Index(chain, stage))]...)
}

func (l *lane) under(top *lane) bool {
	for ; l != nil; l = l.above {
		if l == top {
			return true
		}
	}
	return false
}

// openTasksOn returns the open tasks of a lane and its descendants.
func (f *caseState) on(l *lane) []*task {
	return slices.DeleteFunc(f.open(), func(t *task) bool { return !t.round.lane.under(l) })
}

// markBusy marks a lane as having work to do. A command's reply waits until no lane is busy.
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
