package flow

import (
	"reflect"
	"slices"

	"gongzhi/procedure"
)

// Cleanup returns the register rows to write if a case ends unfinished after the entries in entered. Each row whose
// last entry has an Otherwise state is returned with that state and only its name column.
func (d *Definition) Cleanup(entered []Entry) (u procedure.Cleanup) {
	for i, e := range entered {
		overwritten := slices.ContainsFunc(entered[i+1:], func(later Entry) bool {
			return later.Register == e.Register && later.Fields[0] == e.Fields[0]
		})
		if e.Otherwise != "" && !overwritten {
			row := d.Row(e)
			// the name alone may not look personal
			if whole := row.WithDefaults(); whole.Readers != procedure.ReadersDistrict {
				row.Readers = whole.Readers
			}
			row.Columns, row.State = row.Columns[:1], e.Otherwise
			u.Rows = append(u.Rows, row)
		}
	}
	return u
}

// Entries returns, for each register row in a case's event log, the definition's entry that wrote it. Unknown
// rows are skipped.
func (d *Definition) Entries(rows []procedure.Registered) (entered []Entry) {
	lines := d.Lines()
	for _, row := range rows {
		row.Columns = slices.DeleteFunc(slices.Clone(row.Columns), isPeopleColumn)
		wrote := func(l *Line) bool {
			return l.Enter != nil &&
				l.Enter.Register == row.Register &&
				l.Enter.State == row.State &&
				reflect.DeepEqual(d.Row(*l.Enter).Columns, row.Columns)
		}
		if i := slices.IndexFunc(lines, wrote); i >= 0 {
			entered = append(entered, *lines[i].Enter)
		}
	}
	return entered
}

// WithoutEntry returns entered without the entries that equal e.
func WithoutEntry(entered []Entry, e Entry) []Entry {
	return slices.DeleteFunc(entered, func(earlier Entry) bool { return reflect.DeepEqual(earlier, e) })
}
