package flow

import (
	"reflect"
	"slices"

	"gongzhi/internal/procedure"
)

// A case can write rows into a register, a table that collects rows from many cases. If the case ends early, such a row
// must not stay "in progress" for ever. This file finds the rows that then get their fallback state (Entry.Otherwise).

// Cleanup returns the register rows to write if a case ends unfinished after it has made the entries in entered. It
// returns each row whose last entry has an Otherwise state, with that state and only the column that names the row.
func (d *Definition) Cleanup(entered []Entry) (u procedure.Cleanup) {
	for i, e := range entered {
		overwritten := slices.ContainsFunc(entered[i+1:], func(later Entry) bool {
			return later.Register == e.Register && later.Fields[0] == e.Fields[0]
		})
		if e.Otherwise != "" && !overwritten {
			row := d.Row(e)
			// The default readers depend on the columns, and the name alone may not look personal. Keep the readers of
			// the whole row.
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
