package flow

import (
	"slices"
	"strings"
)

// A field that is computed from a private field, or otherwise depends on it, can leak what the private field holds.
// This file finds such fields, so that the author of the definition can be warned.

// Disclosure is a field whose value reveals something about private fields to people who may not read those.
type Disclosure struct {
	Field   Field
	Private []Field // the fields from which it is computed, or on which it depends
}

// Disclosures returns the fields that depend on private ones and have more readers than these. Notices,
// conditions and the names of register rows cannot use a private field directly, so whatever they reveal passes
// through one of these fields.
func (d *Definition) Disclosures() (all []Disclosure) {
	for _, f := range d.Form {
		if private := d.privateInputs(f); len(private) > 0 {
			all = append(all, Disclosure{f, private})
		}
	}
	return all
}

// privateInputs returns the private fields that decide f's value, f's limit or whether f is asked, and that some reader
// of f may not read.
func (d *Definition) privateInputs(f Field) (private []Field) {
	inputs := slices.Concat(d.valueInputs(f), NamesIn(f.When...), []string{f.Within})
	for _, input := range d.Form {
		narrower := len(f.Only) == 0 ||
			slices.ContainsFunc(f.Only, func(stage string) bool { return !slices.Contains(input.Only, stage) })
		if len(input.Only) > 0 && narrower && slices.Contains(inputs, input.Name) {
			private = append(private, input)
		}
	}
	return private
}

// valueInputs names the fields from which f is computed, directly or indirectly. It includes a private source but not
// that source's own sources, which are reported separately. A count of cases has no inputs, because it does not reveal
// the values by which it counts.
func (d *Definition) valueInputs(f Field) (names []string) {
	direct := func(f Field) []string {
		if f.Op() == OpCases {
			return nil
		}
		return f.Sources()
	}
	names = direct(f)
	for _, source := range slices.Backward(d.Form) {
		if len(source.Only) == 0 && slices.Contains(names, source.Name) {
			names = slices.Concat(names, direct(source))
		}
	}
	return names
}

// QuoteTitles returns the titles of fields, each once and in brackets.
func QuoteTitles(fields []Field) (titles string) {
	for _, f := range fields {
		if quoted := "「" + f.Title + "」"; !strings.Contains(titles, quoted) {
			titles += quoted
		}
	}
	return titles
}
