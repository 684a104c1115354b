package procedure

import (
	"bytes"
	"encoding/json"
	"maps"
	"reflect"
	"slices"
	"strconv"

	"gongzhi/calendar"
)

// Patch is the difference between two JSON objects, such as a form before and after a correction. Absent, false, zero
// and empty values count as equal.
type Patch struct{ before, after any }

// NewPatch returns the patch that turns before into after.
func NewPatch(before, after json.RawMessage) Patch {
	return Patch{DecodeTree(before), DecodeTree(after)}
}

// DecodeTree decodes raw with numbers as json.Number. It returns nil if raw is empty or invalid.
func DecodeTree(raw json.RawMessage) (tree any) {
	d := json.NewDecoder(bytes.NewReader(raw))
	d.UseNumber()
	_ = d.Decode(&tree) // it is stored JSON, or absent
	return tree
}

func encodeTree(tree any) json.RawMessage {
	raw, _ := json.Marshal(tree) // it was read as JSON
	return raw
}

// isSameTree reports whether two values are equal after pruneEmpty. It prunes only the parts that differ, because every
// read of a corrected case compares all versions of its form.
func isSameTree(a, b any) bool {
	switch one := a.(type) {
	case map[string]any:
		if other, isObject := b.(map[string]any); isObject {
			return isSameObject(one, other)
		}
	case []any:
		if other, isList := b.([]any); isList {
			return slices.EqualFunc(one, other, isSameTree)
		}
	default:
		if a == b {
			return true
		}
	}
	return reflect.DeepEqual(pruneEmpty(a), pruneEmpty(b))
}

//workflowcheck:ignore the order does not change the result
func isSameObject(one, other map[string]any) bool {
	for name, value := range one {
		if !isSameTree(value, other[name]) {
			return false
		}
	}
	for name, value := range other {
		if _, isShared := one[name]; !isShared && pruneEmpty(value) != nil {
			return false
		}
	}
	return true
}

// IsSameJSON reports whether two JSON values are equal, if absent, false, zero and empty values count as equal.
func IsSameJSON(a, b json.RawMessage) bool { return isSameTree(DecodeTree(a), DecodeTree(b)) }

// Members returns the names of the top-level members that differ, sorted.
func (p Patch) Members() []string { return changedMembers(asObject(p.before), asObject(p.after)) }

func asObject(tree any) map[string]any {
	object, _ := tree.(map[string]any)
	return object
}

//workflowcheck:ignore the names are sorted
func changedMembers(before, after map[string]any) []string {
	names := slices.AppendSeq(slices.Collect(maps.Keys(before)), maps.Keys(after))
	slices.Sort(names)
	return slices.DeleteFunc(slices.Compact(names), func(name string) bool {
		return isSameTree(before[name], after[name])
	})
}

// Merge applies the patch to another version of the object. A value is kept if it differs from the old value that the
// patch expects there.
func (p Patch) Merge(version json.RawMessage) json.RawMessage {
	return encodeTree(mergeTrees(DecodeTree(version), p.before, p.after, false))
}

// Overwrite applies the patch to another version of the object, whatever values that has.
func (p Patch) Overwrite(version json.RawMessage) json.RawMessage {
	return encodeTree(mergeTrees(DecodeTree(version), p.before, p.after, true))
}

// mergeTrees applies the change from before to after to version, as a three-way merge. In a conflict after wins if
// force is set, and otherwise version wins. It changes none of its arguments.
func mergeTrees(version, before, after any, force bool) any {
	switch {
	case isSameTree(before, after), isSameTree(version, after):
		return version
	case isSameTree(version, before):
		return after
	case asObject(version) != nil && asObject(after) != nil:
		return mergeObjects(asObject(version), asObject(before), asObject(after), force)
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
		if at := findRow(rows, was, i); at >= 0 && !isSameTree(was[i], is[i]) {
			merged[at] = mergeTrees(rows[at], was[i], is[i], false)
		}
	}

	return merged
}

func mergeObjects(version, before, after map[string]any, force bool) map[string]any {
	merged := maps.Clone(version)
	for _, name := range changedMembers(before, after) {
		merged[name] = mergeTrees(version[name], before[name], after[name], force)
		if merged[name] == nil {
			delete(merged, name)
		}
	}
	return merged
}

// rowKeys are the members that tell the rows of a list apart.
var rowKeys = []string{"name", UnitColumn, PeriodColumn}

// findRow returns the index in rows of the row that is others[i] in another version of the list, or -1.
func findRow(rows, others []any, i int) int {
	wanted := asObject(others[i])
	hasKey := slices.ContainsFunc(rowKeys, func(key string) bool { return wanted[key] != nil })
	isSame := func(row any) bool {
		if !hasKey {
			return isSameTree(row, others[i])
		}
		return !slices.ContainsFunc(rowKeys, func(key string) bool {
			return !isSameTree(asObject(row)[key], wanted[key])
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
	before, after any
	whole         any // the object before the patch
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
	return parse(e.before), parse(e.after)
}

// Edits returns the changed values.
func (p Patch) Edits() []Edit {
	var edits []Edit
	var walk func(path []string, before, after any)
	walk = func(path []string, before, after any) {
		was, _ := before.([]any)
		is, _ := after.([]any)
		switch {
		case isSameTree(before, after):
		case asObject(before) != nil || asObject(after) != nil:
			for _, name := range changedMembers(asObject(before), asObject(after)) {
				walk(append(slices.Clip(path), name), asObject(before)[name], asObject(after)[name])
			}
		case len(was) > 0 && len(was) == len(is):
			for i := range was {
				walk(append(slices.Clip(path), strconv.Itoa(i)), was[i], is[i])
			}
		default:
			edits = append(edits, Edit{Path: path, before: before, after: after, whole: p.before})
		}
	}

	walk(nil, asObject(p.before), asObject(p.after))
	return edits
}

// AppliesTo reports whether another version of the object has the value that the edit replaces.
func (e Edit) AppliesTo(version json.RawMessage) bool {
	value := asObject(DecodeTree(version))[e.Field()]
	before := asObject(e.whole)[e.Field()]
	return !isSameTree(value, mergeTrees(value, before, withValue(before, e.Path[1:], e.after), false))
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
	maps.Copy(object, asObject(tree))
	object[path[0]] = withValue(object[path[0]], path[1:], value)
	return object
}
