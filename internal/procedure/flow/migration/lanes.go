package migration

import (
	"slices"

	"gongzhi/internal/procedure/flow"
)

// Steps that run side by side, for each unit or for each period are lanes, and each lane fills in its own fields. The
// workflow has only those of a lane's values that the definition's steps used when the lane was answered. So a case
// that has reached its lanes can move to a new version only if that has the same lane fields, and uses no more of them.

// checkLanes refuses the migration of a case that is in or past lanes whose fields have changed.
func (m *migrator) checkLanes() {
	if m.at.Track == nil || flow.SameLanes(m.old, m.next) {
		return
	}
	for _, done := range m.at.Track.Done {
		top := m.old.Line(done.Line)
		if top != nil && slices.ContainsFunc(flow.FlattenLines([]flow.Line{*top})[1:], func(l *flow.Line) bool {
			return l.Ask != nil && (m.old.CompileLane(l.Name).Own || m.next.CompileLane(l.Name).Own)
		}) {
			m.refuse(flow.ChangedLanes)
		}
	}
}

// laneValues returns the values in known of the lane fields that l, or a stage nested in l, asks for.
func laneValues(d *flow.Definition, l flow.Line, known flow.Values) (values flow.Values) {
	for _, f := range d.Form {
		within := f.At == l.Name ||
			slices.ContainsFunc(
				d.EnclosingLists(f.At),
				func(o flow.EnclosingList) bool { return o.Line.Name == l.Name },
			)
		if v := known.Get(f.Name); v.Name != "" && within && d.InLane(f.At) {
			values = append(values, v)
		}
	}
	return values
}
