package flow

import (
	"reflect"
	"slices"

	"gongzhi/procedure"
)

// Cleanup is what is left to do if a case ends after it has made these entries: a row whose last entry names a state for that gets it.
func (d *Definition) Cleanup(entered []Entry) (u procedure.Cleanup) {
	for i, e := range entered {
		overwritten := slices.ContainsFunc(entered[i+1:], func(later Entry) bool {
			return later.Register == e.Register && later.Fields[0] == e.Fields[0]
		})
		if e.Otherwise != "" && !overwritten {
			u.Rows = append(u.Rows, d.Row(Entry{Register: e.Register, Fields: e.Fields[:1], State: e.Otherwise}))
		}
	}
	return u
}

// Entries finds the entries by which a case has written the rows of its record.
func (d *Definition) Entries(rows []procedure.Registered) (entered []Entry) {
	lines := d.Lines()
	for _, row := range rows {
		if i := slices.IndexFunc(lines, func(l *Line) bool { return l.Enter != nil && reflect.DeepEqual(d.Row(*l.Enter), row) }); i >= 0 {
			entered = append(entered, *lines[i].Enter)
		}
	}
	return entered
}
