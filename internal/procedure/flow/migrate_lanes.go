package flow

import "slices"

// Steps that run side by side, for each unit or for each period are lanes, and each lane fills in its own fields. The
// workflow has only those of a lane's values that the definition's steps used when the lane was answered. So a case
// that has reached its lanes can move to a new version only if that has the same lane fields, and uses no more of them.

const changedLanes = "本办件已到达同时办理、分单位办理或定期办理的步骤，新版修改了其中分别填写的字段，或增加了对这些字段的引用"

// sameLanes reports whether old and next have the same lane fields, and next reads no lane field that
// old does not read.
func sameLanes(old, next *Definition) bool {
	outlines := func(d *Definition) (all []Field) {
		for _, f := range d.Form {
			if d.inLane(f.At) {
				// The wording may change. The title is reused to compare in which lanes the field is filled in.
				f.Title, f.Help = d.describeSets(f.At)+d.unitsField(f.At), ""
				all = append(all, f)
			}
		}
		return all
	}
	was, is := old.usedNames(), next.usedNames()
	return equalJSON(outlines(old), outlines(next)) && !slices.ContainsFunc(next.EmptyLaneValues(), func(v Value) bool {
		return slices.Contains(is, v.Name) && !slices.Contains(was, v.Name)
	})
}

// checkLanes refuses the migration of a case that is in or past lanes whose fields have changed.
func (m *migrator) checkLanes() {
	if m.at.Track == nil || sameLanes(m.old, m.next) {
		return
	}
	for _, done := range m.at.Track.Done {
		top := m.old.Line(done.Line)
		if top != nil && slices.ContainsFunc(flattenLines([]Line{*top})[1:], func(l *Line) bool {
			return l.Ask != nil && (m.old.compileLane(l.Name).Own || m.next.compileLane(l.Name).Own)
		}) {
			m.refuse(changedLanes)
		}
	}
}

// laneValues returns the values in known of the lane fields that l, or a stage nested in l, asks for.
func (d *Definition) laneValues(l Line, known Values) (values Values) {
	for _, f := range d.Form {
		within := f.At == l.Name ||
			slices.ContainsFunc(d.enclosingLists(f.At), func(o enclosingList) bool { return o.line.Name == l.Name })
		if v := known.Get(f.Name); v.Name != "" && within && d.inLane(f.At) {
			values = append(values, v)
		}
	}
	return values
}
