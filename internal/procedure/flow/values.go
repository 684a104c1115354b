package flow

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// This file holds the named values that a definition's conditions and texts read, and evaluates conditions on them.

// Facts are the part of a form that the workflow receives. They hold only the fields that the definition's steps use.
type Facts struct {
	Title       string   `json:"title"`
	Communities []string `json:"communities"`
	Host        string   `json:"host"` // the unit that filed it signs its notices
	Values      Values   `json:"values,omitempty"`
	Urgent      bool     `json:"urgent,omitempty"`
	// Totals are given by a rehearsal, in which one unit stands for all: see Step.Totals.
	Totals Values `json:"totals,omitempty"`
}

// Value is the value of a name: a field, the last answer of a stage, or a named assignee.
type Value struct {
	Name    string             `json:"name"`
	Is      string             `json:"is"`              // what a test reads; numbers stay as they are written
	Group   string             `json:"group,omitempty"` // a choice's group; for the filer, another post that he holds
	Text    string             `json:"text,omitempty"`  // the text for display; if empty, Is is shown
	Holders []procedure.Holder `json:"holders,omitempty"`
	Chosen  []Choice           `json:"chosen,omitempty"` // the ticked options of a field with several choices
	// of a table, each with its filled cells; only the intake has them
	Rows []Values `json:"-"`
}

// Values is a list rather than a map, since replay must be deterministic. It is never modified in place.
type Values []Value

// Get returns the value of a name, or the zero Value.
func (vs Values) Get(name string) Value {
	if i := vs.index(name); i >= 0 {
		return vs[i]
	}
	return Value{}
}

// Is returns Get(name).Is without copying the value.
func (vs Values) Is(name string) string {
	if i := vs.index(name); i >= 0 {
		return vs[i].Is
	}
	return ""
}

// index returns the position of the value of a name, or -1. Unlike slices.IndexFunc, it copies no value.
func (vs Values) index(name string) int {
	for i := range vs {
		if vs[i].Name == name {
			return i
		}
	}
	return -1
}

// With returns vs with more values, which replace those of the same names. Without any, the result shares the array
// of vs, so clone it before changing it.
func (vs Values) With(more ...Value) Values {
	if len(more) == 0 {
		return slices.Clip(vs)
	}
	return vs.AppendWith(make(Values, 0, len(vs)+len(more)), more)
}

// AppendWith appends the values of vs.With(more...) to out.
func (vs Values) AppendWith(out, more Values) Values {
	for i := range vs {
		if vs[i].Name == "" || more.index(vs[i].Name) < 0 {
			out = append(out, vs[i])
		}
	}
	return append(out, more...)
}

// isSameSlice reports whether vs and other are the same elements of one array, and therefore equal.
func (vs Values) isSameSlice(other Values) bool {
	return len(vs) == len(other) && (len(vs) == 0 || &vs[0] == &other[0])
}

// Hold reports whether all tests hold.
func (vs Values) Hold(tests []Test) bool {
	return !slices.ContainsFunc(tests, func(t Test) bool { return !vs.HoldsTest(t) })
}

// HoldsTest reports whether the values meet a test or one of its alternatives.
func (vs Values) HoldsTest(t Test) bool {
	return vs.MeetsIgnoringNot(t) != t.Not || slices.ContainsFunc(t.Or, vs.HoldsTest)
}

// MeetsIgnoringNot evaluates the comparison of a test, without its Not and Or.
func (vs Values) MeetsIgnoringNot(t Test) bool {
	v := vs.Get(t.Of)
	least, figure := t.Threshold()
	switch earlier, later, gap := t.DateOperands(); {
	case figure:
		n, err := strconv.ParseInt(v.Is, 10, 64)
		return err == nil && n >= least
	case gap != nil:
		from, none := calendar.ParseDate(vs.Get(earlier).Is)
		to, err := calendar.ParseDate(vs.Get(later).Is)
		return none == nil && err == nil && !to.Before(gap.AddTo(from))
	case t.Share != nil:
		n, err := strconv.ParseInt(v.Is, 10, 64)
		whole, none := strconv.ParseInt(vs.Get(t.Share.Of).Is, 10, 64)
		return err == nil && none == nil && t.Share.OK(n, whole)
	case len(v.Chosen) > 0:
		return slices.ContainsFunc(v.Chosen, func(c Choice) bool {
			return Values{{Name: t.Of, Is: c.Title, Group: c.Group}}.MeetsIgnoringNot(t)
		})
	}

	return v.Is != "" && (slices.Contains(t.Is, v.Is) || (v.Group != "" && slices.Contains(t.Is, v.Group)))
}

// Period returns the first of the given periods whose conditions hold for these values. It panics if none does.
func (vs Values) Period(of []Period) Period {
	return of[slices.IndexFunc(of, func(p Period) bool { return vs.Hold(p.When) })] // the last has none
}

// Fill replaces each {name} in text by that value's display text, or by "" if there is none. Inserted texts are
// not scanned again.
func (vs Values) Fill(text string) string {
	return ReplaceVariables(text, func(name string) string {
		v := vs.Get(name)
		return cmp.Or(v.Text, v.Is)
	})
}

// ReplaceVariables replaces each {name} in text by what with returns for the name.
func ReplaceVariables(text string, with func(name string) string) string {
	var out strings.Builder
	for {
		before, rest, opens := strings.Cut(text, "{")
		name, after, closes := strings.Cut(rest, "}")
		if !opens || !closes {
			return out.String() + text
		}
		out.WriteString(before + with(name))
		text = after
	}
}

// VariablesIn returns the names that stand in braces in text.
func VariablesIn(text string) (names []string) {
	ReplaceVariables(text, func(name string) string { names = append(names, name); return "" })
	return names
}
