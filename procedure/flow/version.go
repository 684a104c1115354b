package flow

import "slices"

// Format is the latest version of the definition format. The meaning of a version never changes, because running cases replay on it.
const Format = 3

// Readable reports whether this program knows a format.
func Readable(format int) bool { return format >= 1 && format <= Format }

// NeededFormat is the earliest format that can express a definition. It is stored with that one, so that an older worker runs what it can,
// and refuses the rest.
func (d *Definition) NeededFormat() int {
	if d.usesSystems() {
		return 3
	}
	since2 := []bool{
		d.skipsForms(),
		len(d.computedFields()) > 0,
		slices.ContainsFunc(d.allTests(), Test.since2),
		d.whoNeedsFormat2(),
		d.usesReporting(),
		d.usesLanes(),
		d.opensNeedFormat2(),
		d.Schedule != nil,
		slices.ContainsFunc(d.Form, Field.since2),
		slices.ContainsFunc(d.Form, d.widensForResidents),
		d.involvesResidents(),
		d.hasPapers(),
		d.issues(),
		d.pays(),
	}
	if slices.Contains(since2, true) {
		return 2
	}
	return 1
}
