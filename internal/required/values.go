package required

import (
	"maps"
	"slices"
	"strconv"
	"strings"
)

// isEmpty reports whether nothing was entered. Zero is an entry, and so is a row.
func isEmpty(value any) bool {
	switch v := value.(type) {
	case string:
		return strings.TrimSpace(v) == ""
	case bool:
		return !v
	case []any:
		return len(v) == 0
	case map[string]any:
		for _, member := range v {
			if !isEmpty(member) {
				return false
			}
		}
		return true
	}
	return value == nil
}

// withoutValues returns a copy of a form in which the places are empty.
func withoutValues(values map[string]any, places []place) map[string]any {
	for _, p := range places {
		values = withValue(values, p.steps(), nil).(map[string]any)
	}
	return values
}

// withValue returns a copy of tree with value at a path. A nil value removes the member, and an object
// that it leaves empty.
func withValue(tree any, steps []string, value any) any {
	if len(steps) == 0 {
		return value
	}

	rows, isList := tree.([]any)
	if i, err := strconv.Atoi(steps[0]); isList && err == nil {
		rows = slices.Clone(rows)
		rows[i] = withValue(rows[i], steps[1:], value)
		return rows
	}

	old, _ := tree.(map[string]any)
	object := map[string]any{}
	maps.Copy(object, old)
	member := withValue(old[steps[0]], steps[1:], value)
	object[steps[0]] = member
	if inner, isObject := member.(map[string]any); member == nil || (isObject && len(inner) == 0) {
		delete(object, steps[0])
	}
	return object
}
