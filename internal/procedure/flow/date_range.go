package flow

import (
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// isFiledDate reports whether f is a date that the filer enters.
func (f Field) isFiledDate() bool {
	return f.Type == procedure.FieldDate && f.At == "" && f.Computed == nil
}

// isDateRange reports whether two dates of the filing are a first and a last day: the one limits the other, or their
// days are counted.
func (d *Definition) isDateRange(first, last Field) bool {
	if !first.isFiledDate() || !last.isFiledDate() {
		return false
	}
	return last.Within == first.Name || d.findDayCount(first, last) != nil
}

// findDayCount returns the field that counts the days from first to last, or nil.
func (d *Definition) findDayCount(first, last Field) *Field {
	return slicex.Locate(d.Form, func(f Field) bool {
		return f.Op() == OpDays && slices.Equal(f.Sources(), []string{first.Name, last.Name})
	})
}

// addDateRangeHints names the first day for each last day that must be filled in, so that the console can propose a
// range of one day.
func (d *Definition) addDateRangeHints(hints map[string]any) {
	follows := map[string]string{}
	for _, last := range d.Form {
		first := slicex.Locate(d.Form, func(f Field) bool { return d.isDateRange(f, last) })
		if first != nil && last.isMandatory() {
			follows[last.Name] = first.Name
		}
	}
	if len(follows) > 0 {
		hints["follows"] = follows
	}
}
