package flow

import "gongzhi/procedure"

// A case waits at a vacant post until somebody is appointed. A copy and a grid worker's first look do not wait, so
// nobody would see them. They go to the unit's head instead.

// CopySeat returns the seat that gets a copy to w.
func (d *Definition) CopySeat(w Who) procedure.Seat {
	seat := d.Seat(w)
	seat.OrHead = !w.isFiler() && w.Person == nil
	return seat
}

// fallsToDirector reports whether the director answers a stage in a community without a grid worker (网格员). The stage
// must end by silence and approve nothing.
func (s *Stage) fallsToDirector() bool {
	endsBySilence := s.Silence != "" && len(s.SilenceWhen) == 0
	return s.Who.Role == procedure.GridWorker && endsBySilence && !s.canAgree()
}
