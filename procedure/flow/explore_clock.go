package flow

import "maps"

// lostClocks finds the stages that run under a clock, and are come back to without it.
func (e *explorer) lostClocks() {
	for _, l := range e.d.Lines() {
		for _, k := range e.d.Clocks {
			e.inLine(*l)
			switch seen := e.clockStates[[2]string{l.Name, k.Name}]; {
			case seen[runs] && seen[stopped]:
				e.at.Clock = k.Name
				e.flaw("clock.lost", "回到这里时，「%s」已经不走了：须在回来之前重新起算", k.Title)
			case seen[runs] && seen[paused]:
				e.at.Clock = k.Name
				e.flaw("clock.held", "回到这里时，「%s」还停着：须在回来之前恢复", k.Title)
			}
		}
	}
}

// move does to the clocks of a state what a line says.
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
		if clocks[a.Clock] = is; is == stopped && e.d.Clock(a.Clock) == nil { // that of a stage begins anew anyway
			delete(clocks, a.Clock)
		}
		s.clocks = clocks
	}
	return s
}
