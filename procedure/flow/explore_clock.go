package flow

import "maps"

// stageClocks holds the states of the clocks when a stage is asked.
type asking struct {
	stage  string
	clocks map[string]clockState
}

// clockAt is the state of one clock at a stage.
type clockAt struct {
	stage, clock string
	is           clockState
}

// findLostClocks notes the stages that are asked under a running clock, and later in the same case without it. Branches that merely meet
// at a stage may differ in their clocks.
func (e *explorer) findLostClocks(nodes []*node) {
	after := map[clockAt][]*node{}
	for _, n := range nodes {
		for _, edge := range n.edges {
			for _, a := range edge.asked {
				for clock, is := range a.clocks {
					at := clockAt{a.stage, clock, is}
					after[at] = append(after[at], edge.to)
				}
			}
		}
	}
	for at, queue := range after {
		if at.is != runs || after[clockAt{at.stage, at.clock, stopped}] == nil && after[clockAt{at.stage, at.clock, paused}] == nil {
			continue
		}
		for seen := map[*node]bool{}; len(queue) > 0; queue = queue[1:] {
			if seen[queue[0]] {
				continue
			}
			seen[queue[0]] = true
			for _, edge := range queue[0].edges {
				queue = append(queue, edge.to)
				if a := first(edge.asked, func(a asking) bool { return a.stage == at.stage }); a != nil {
					e.lost[clockAt{at.stage, at.clock, a.clocks[at.clock]}] = true
				}
			}
		}
	}
}

func (e *explorer) lostClocks() {
	for _, l := range e.d.Lines() {
		for _, k := range e.d.Clocks {
			e.inLine(*l)
			switch {
			case e.lost[clockAt{l.Name, k.Name, stopped}]:
				e.at.Clock = k.Name
				e.flaw("clock.lost", "回到这里时，「%s」已经不走了：须在回来之前重新起算", k.Title)
			case e.lost[clockAt{l.Name, k.Name, paused}]:
				e.at.Clock = k.Name
				e.flaw("clock.held", "回到这里时，「%s」还停着：须在回来之前恢复", k.Title)
			}
		}
	}
}

// applyClockActs returns the state after some clock operations, and reports those that the clock's state does not allow.
func (e *explorer) move(s state, acts ...Act) state {
	for _, a := range acts {
		was, is := s.clocks[a.Clock], runs
		switch {
		case a.Do == Stop && was == 0:
			continue
		case a.Do == Stop:
			is = stopped
		case was == paused && (a.Do == Start || a.Do == Extend):
			e.flaw("clock.held", "%s还停着，须先恢复", e.d.clockWord(a.Clock))
		case a.Do != Start && was != runs && was != paused:
			e.flaw("clock.lost", "到这里时，%s可能还没有起算，或者已经结束", e.d.clockWord(a.Clock))
		case a.Do == Pause:
			is = paused
		}
		clocks := map[string]clockState{}
		maps.Copy(clocks, s.clocks)
		clocks[a.Clock] = is
		if is == stopped && e.d.Clock(a.Clock) == nil { // a stage's own clock restarts anyway
			delete(clocks, a.Clock)
		}
		s.clocks = clocks
	}
	return s
}
