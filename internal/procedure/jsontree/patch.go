package jsontree

import (
	"encoding/json"
	"maps"
	"slices"
	"strconv"

	"gongzhi/calendar"
)

// Patch is the difference between two JSON objects, such as a form before and after a correction. Absent, false, zero
// and empty values count as equal.
type Patch struct{ Before, After any }

// NewPatch returns the patch that turns before into after.
func NewPatch(before, after json.RawMessage) Patch {
	return Patch{Decode(before), Decode(after)}
}

// Members returns the names of the top-level members that differ, sorted.
func (p Patch) Members() []string { return ChangedMembers(AsObject(p.Before), AsObject(p.After)) }

// Merge applies the patch to another version of the object. A value is kept if it differs from the old value that the
// patch expects there.
func (p Patch) Merge(version json.RawMessage) json.RawMessage {
	return Encode(mergeTrees(Decode(version), p.Before, p.After, false))
}

// Overwrite applies the patch to another version of the object, whatever values that has.
func (p Patch) Overwrite(version json.RawMessage) json.RawMessage {
	return Encode(mergeTrees(Decode(version), p.Before, p.After, true))
}

// mergeTrees applies the change from before to after to version, as a three-way merge. In a conflict after wins if
// force is set, and otherwise version wins. It changes none of its arguments.
func mergeTrees(version, before, after any, force bool) any {
	switch {
	case IsSame(before, after), IsSame(version, after):
		return version
	case IsSame(version, before):
		return after
	case AsObject(version) != nil && AsObject(after) != nil:
		return mergeObjects(AsObject(version), AsObject(before), AsObject(after), force)
	case force:
		return after
	}

	rows, _ := version.([]any)
	was, _ := before.([]any)
	is, _ := after.([]any)
	if len(rows) == 0 || len(was) != len(is) {
		return version
	}

	merged := slices.Clone(rows)
	for i := range was {
		if at := findRow(rows, was, i); at >= 0 && !IsSame(was[i], is[i]) {
			merged[at] = mergeTrees(rows[at], was[i], is[i], false)
		}
	}

	return merged
}

func mergeObjects(version, before, after map[string]any, force bool) map[string]any {
	merged := maps.Clone(version)
	for _, name := range ChangedMembers(before, after) {
		merged[name] = mergeTrees(version[name], before[name], after[name], force)
		if merged[name] == nil {
			delete(merged, name)
		}
	}
	return merged
}

// The members of a row that say for which unit and period it is.
const (
	UnitKey   = "unit"
	PeriodKey = "period"
)

// rowKeys are the members that tell the rows of a list apart.
var rowKeys = []string{"name", UnitKey, PeriodKey}

// findRow returns the index in rows of the row that is others[i] in another version of the list, or -1.
func findRow(rows, others []any, i int) int {
	wanted := AsObject(others[i])
	hasKey := slices.ContainsFunc(rowKeys, func(key string) bool { return wanted[key] != nil })
	isSame := func(row any) bool {
		if !hasKey {
			return IsSame(row, others[i])
		}
		return !slices.ContainsFunc(rowKeys, func(key string) bool {
			return !IsSame(AsObject(row)[key], wanted[key])
		})
	}
	if i < len(rows) && (isSame(rows[i]) || (wanted != nil && !hasKey && len(rows) == len(others))) {
		return i
	}
	return slices.IndexFunc(rows, isSame)
}

// Edit is one changed value of a Patch. A list that gains or loses rows is one value.
type Edit struct {
	Path          []string // names of members, and numbers of rows from 0
	Before, After any
	Whole         any // the object before the patch
}

// Field returns the name of the top-level member that holds the value.
func (e Edit) Field() string { return e.Path[0] }

// Days returns the dates before and after the edit. A value that is no date gives the zero Date.
func (e Edit) Days() (was, is calendar.Date) {
	parse := func(value any) calendar.Date {
		text, _ := value.(string)
		day, _ := calendar.ParseDate(text)
		return day
	}
	return parse(e.Before), parse(e.After)
}

// Edits returns the changed values.
func (p Patch) Edits() []Edit {
	var edits []Edit
	var walk func(path []string, before, after any)
	walk = func(path []string, before, after any) {
		was, _ := before.([]any)
		is, _ := after.([]any)
		switch {
		case IsSame(before, after):
		case AsObject(before) != nil || AsObject(after) != nil:
			for _, name := range ChangedMembers(AsObject(before), AsObject(after)) {
				walk(append(slices.Clip(path), name), AsObject(before)[name], AsObject(after)[name])
			}
		case len(was) > 0 && len(was) == len(is):
			for i := range was {
				walk(append(slices.Clip(path), strconv.Itoa(i)), was[i], is[i])
			}
		default:
			edits = append(edits, Edit{Path: path, Before: before, After: after, Whole: p.Before})
		}
	}

	walk(nil, AsObject(p.Before), AsObject(p.After))
	return edits
}

// AppliesTo reports whether another version of the object has the value that the edit replaces.
func (e Edit) AppliesTo(version json.RawMessage) bool {
	value := AsObject(Decode(version))[e.Field()]
	before := AsObject(e.Whole)[e.Field()]
	return !IsSame(value, mergeTrees(value, before, withValue(before, e.Path[1:], e.After), false))
}

// withValue returns a copy of tree with value at path.
func withValue(tree any, path []string, value any) any {
	if len(path) == 0 {
		return value
	}
	if rows, is := tree.([]any); is {
		i, _ := strconv.Atoi(path[0]) // Edits has numbered the row
		rows = slices.Clone(rows)
		rows[i] = withValue(rows[i], path[1:], value)
		return rows
	}
	object := map[string]any{}
	maps.Copy(object, AsObject(tree))
	object[path[0]] = withValue(object[path[0]], path[1:], value)
	return object
}
