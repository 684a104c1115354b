package sim

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/record"
)

// valueSchema is what the property reads of a form's JSON Schema.
type valueSchema struct {
	Type       any
	Format     string
	MaxLength  int
	ReadOnly   bool
	Properties map[string]valueSchema
	Items      *valueSchema
	OneOf      []struct{ Const any }
	Enum       []any
}

func (s valueSchema) item() valueSchema {
	if s.Items == nil {
		return valueSchema{}
	}
	return *s.Items
}

func (s valueSchema) choices() []any {
	choices := slices.Clone(s.Enum)
	for _, o := range s.OneOf {
		choices = append(choices, o.Const)
	}
	return slices.DeleteFunc(choices, func(c any) bool { return c == nil || c == "" })
}

// typedValue is a value that somebody has written into a form: a leaf, or a list.
type typedValue struct {
	path   []string // names of members, and numbers of rows
	schema valueSchema
	value  any
	former any // what the form had before in a leaf
}

// field returns the path without its rows: votes.name.
func (v typedValue) field() string {
	return strings.Join(slices.DeleteFunc(slices.Clone(v.path), isRowNumber), ".")
}

func isRowNumber(step string) bool {
	_, err := strconv.Atoi(step)
	return err == nil
}

// listWritten returns the values within v that it does not have from before.
func listWritten(v typedValue, before any) (values []typedValue) {
	_, isObject := v.value.(Object) // it may have flags, and one that is not set is a value too
	isTypedZero := before == nil && (isObject || v.value == false || v.value == 0.0)
	if isSameValue(v.value, before) && !isTypedZero {
		return nil
	}

	inner := func(step string, schema valueSchema, value, before any) {
		values = append(values,
			listWritten(typedValue{path: append(slices.Clip(v.path), step), schema: schema, value: value}, before)...)
	}

	switch now := v.value.(type) {
	case nil:
	case Object:
		was, _ := before.(Object)
		for _, name := range slices.Sorted(maps.Keys(now)) {
			if schema, known := v.schema.Properties[name]; known && !schema.ReadOnly {
				inner(name, schema, now[name], was[name])
			}
		}
	case []any:
		was, _ := before.([]any)
		if len(now) > len(was) {
			v.former = before
			values = append(values, v)
		}
		for i, row := range now {
			var earlier any
			if i < len(was) {
				earlier = was[i]
			}
			inner(strconv.Itoa(i), v.schema.item(), row, earlier)
		}
	default:
		v.former = before
		values = append(values, v)
	}

	return values
}

// withValueAt returns a copy of a part of a form with value at a path.
func withValueAt(tree any, path []string, value any) any {
	if len(path) == 0 {
		return value
	}
	if rows, is := tree.([]any); is {
		i, _ := strconv.Atoi(path[0]) // listWritten has numbered the row
		rows = slices.Clone(rows)
		rows[i] = withValueAt(rows[i], path[1:], value)
		return rows
	}
	object := maps.Clone(tree.(Object))
	object[path[0]] = withValueAt(object[path[0]], path[1:], value)
	return object
}

// spoil returns what a hasty person might have entered in place of v. attach uploads another file.
func (w *World) spoil(v typedValue, attach func() string) any {
	others := slices.DeleteFunc(v.schema.choices(), func(c any) bool { return c == v.value })
	if _, isList := v.value.([]any); len(others) > 0 && !isList {
		return Pick(w, others)
	}

	switch value := v.value.(type) {
	case bool:
		return !value
	case float64:
		return w.spoilNumber(int64(value))
	case []any:
		return w.spoilRows(value)
	case string:
		if fileID.MatchString(value) {
			return attach()
		}
		return w.spoilText(value)
	}

	panic(fmt.Sprintf("no slip for %T", v.value))
}

// listNeighbours returns the other texts of each list or column of a form that has the text value: whom one might
// have picked instead.
func listNeighbours(form Object, value any) (others []any) {
	if text, isText := value.(string); !isText || text == "" || fileID.MatchString(text) {
		return nil
	}
	for _, field := range slices.Sorted(maps.Keys(form)) {
		rows, _ := form[field].([]any)
		var names []any
		for _, row := range rows {
			if object, isObject := row.(Object); isObject {
				row = object["name"]
			}
			if _, isText := row.(string); isText {
				names = append(names, row)
			}
		}
		if slices.Contains(names, value) {
			others = append(others, slices.DeleteFunc(names, func(name any) bool { return name == value })...)
		}
	}
	return others
}

var fileID = regexp.MustCompile(`^[A-Z2-7]{26}$`)

// spoilNumber changes one digit, or forgets the last or doubles it.
func (w *World) spoilNumber(n int64) int64 {
	digit := int64(1)
	for range w.Rand.IntN(len(strconv.FormatInt(n, 10))) {
		digit *= 10
	}
	return Pick(w, []int64{n + 1, n - 1, n + digit, n - digit, n + digit, n - digit, n / 10, n * 10})
}

// spoilRows drops a row, swaps two, or swaps one of their columns.
func (w *World) spoilRows(rows []any) []any {
	rows = slices.Clone(rows)
	order := w.Rand.Perm(len(rows))
	if len(rows) == 1 || w.Chance(50) {
		return slices.Delete(rows, order[0], order[0]+1)
	}

	i, j := order[0], order[1]
	a, isRow := rows[i].(Object)
	b, _ := rows[j].(Object)
	if columns := listChanges(a, b); isRow && len(columns) > 0 {
		column := []string{Pick(w, columns)}
		rows[i], rows[j] = withValueAt(a, column, b[column[0]]), withValueAt(b, column, a[column[0]])
		return rows
	}

	rows[i], rows[j] = rows[j], rows[i]
	return rows
}

// spoilText returns another day, time or unit, or the text with another digit or character.
func (w *World) spoilText(text string) string {
	shift := Pick(w, []int{-1, 1, -1, 1, -7, 10, 30})
	if day, err := calendar.ParseDate(text); err == nil {
		return day.AddDays(shift).String()
	}
	if at, err := time.Parse(time.RFC3339, text); err == nil {
		return at.Add(time.Duration(shift) * time.Hour).Format(time.RFC3339)
	}

	for _, level := range [][]record.Unit{w.Communities, w.Streets, w.Departments} {
		others := slices.DeleteFunc(slices.Clone(level), func(u record.Unit) bool { return u.Code == text })
		if len(others) < len(level) {
			return Pick(w, others).Code
		}
	}

	if text == "" {
		return "戊"
	}

	letters := []rune(text)
	var digits []int
	for i, letter := range letters {
		if letter >= '0' && letter <= '9' {
			digits = append(digits, i)
		}
	}

	if len(digits) > 0 {
		i := Pick(w, digits)
		letters[i] = '0' + (letters[i]-'0'+rune(Pick(w, []int{1, 9})))%10
	} else {
		letters[w.Rand.IntN(len(letters))] = Pick(w, []rune("戊己庚辛"))
	}

	return string(letters)
}
