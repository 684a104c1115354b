package checker

import (
	"maps"

	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/slicex"
)

// A clock is a deadline that spans several stages. This part of the checker finds loops that bring a case back to a
// stage after its clock has been stopped or paused, although it ran the first time.

// stageClocks holds the states of the clocks when a stage is asked.
type stageClocks struct {
	stage  string
	clocks map[string]clockState
}

// clockAt is the state of one clock at a stage.
type clockAt struct {
	stage, clock string
	is           clockState
}

// findLostClocks records in e.lost each stage that is asked while a clock runs, and asked again later in the same case
// while that clock is stopped or paused. Branches that merely meet at a stage may differ in their clocks.
func (e *explorer) findLostClocks(nodes []*node) {
	after := map[clockAt][]*node{}
	for _, n := range nodes {
		for _, edge := range n.edges {
			for _, a := range edge.asked {
				for clock, is := range a.clocks {
					at := clockAt{stage: a.stage, clock: clock, is: is}
					after[at] = append(after[at], edge.to)
				}
			}
		}
	}
	for at, queue := range after {
		if at.is != clockRunning ||
			(after[clockAt{stage: at.stage, clock: at.clock, is: clockStopped}] == nil &&
				after[clockAt{stage: at.stage, clock: at.clock, is: clockPaused}] == nil) {
			continue
		}
		for seen := map[*node]bool{}; len(queue) > 0; queue = queue[1:] {
			if seen[queue[0]] {
				continue
			}
			seen[queue[0]] = true
			for _, edge := range queue[0].edges {
				queue = append(queue, edge.to)
				if a := slicex.Locate(edge.asked, func(a stageClocks) bool { return a.stage == at.stage }); a != nil {
					e.lost[clockAt{stage: at.stage, clock: at.clock, is: a.clocks[at.clock]}] = true
				}
			}
		}
	}
}

// reportLostClocks adds a flaw for each stage to which a case can come back with a stopped or paused clock that
// ran there before.
func (e *explorer) reportLostClocks() {
	for _, l := range e.d.Lines() {
		for _, clock := range e.d.Clocks {
			e.locateAtLine(*l)
			switch {
			case e.lost[clockAt{stage: l.Name, clock: clock.Name, is: clockStopped}]:
				e.at.Clock = clock.Name
				e.addFlaw("clock.lost", "返回本步骤时「%s」已停止计时，须在返回前重新起算", clock.Title)
			case e.lost[clockAt{stage: l.Name, clock: clock.Name, is: clockPaused}]:
				e.at.Clock = clock.Name
				e.addFlaw("clock.held", "返回本步骤时「%s」仍处于暂停状态，须在返回前恢复", clock.Title)
			}
		}
	}
}

// applyClockActs returns the state after some clock operations, and reports those that the clock's
// state does not allow.
func (e *explorer) applyClockActs(s state, acts ...flow.Act) state {
	for _, a := range acts {
		was, is := s.clocks[a.Clock], clockRunning
		switch {
		case a.Do == flow.Stop && was == 0:
			continue
		case a.Do == flow.Stop:
			is = clockStopped
		case was == clockPaused && (a.Do == flow.Start || a.Do == flow.Extend):
			e.addFlaw("clock.held", "%s仍处于暂停状态，须先恢复", e.d.ClockDisplayName(a.Clock))
		case a.Do != flow.Start && was != clockRunning && was != clockPaused:
			e.addFlaw("clock.lost", "到达本步骤时，%s可能尚未起算或已结束", e.d.ClockDisplayName(a.Clock))
		case a.Do == flow.Pause:
			is = clockPaused
		}
		if is == was {
			continue
		}

		clocks := map[string]clockState{}
		maps.Copy(clocks, s.clocks)
		clocks[a.Clock] = is
		if is == clockStopped && e.d.Clock(a.Clock) == nil { // a stage's own clock restarts anyway
			delete(clocks, a.Clock)
		}

		s.clocks = clocks
	}
	return s
}
