package flow

import (
	"reflect"
	"slices"

	"gongzhi/procedure"
)

// Cleanup returns the compensations for a case that ends after these entries: each row whose last entry has an Otherwise state gets that
// state.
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

// Entries returns the entries of the definition that wrote the rows in a case's event log.
func (d *Definition) Entries(rows []procedure.Registered) (entered []Entry) {
	lines := d.Lines()
	for _, row := range rows {
		if i := slices.IndexFunc(lines, func(l *Line) bool { return l.Enter != nil && reflect.DeepEqual(d.Row(*l.Enter), row) }); i >= 0 {
			entered = append(entered, *lines[i].Enter)
		}
	}
	return entered
}
